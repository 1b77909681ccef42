import { waitForLeader } from '../../../testing/simulated-room/room-helpers.js';
import type { SimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../cluster/simulated-room/virtual-tab.js';
import { createLinkCutFaults, createPartitionFaults } from '../../model/faults/partition-faults.js';

/*
 * Named cluster states for developing and testing the UI. Each runs in a simulated room of nine tabs, with
 * five voters by default.
 */

/** A simulation speed slow enough that a short-lived state stays on screen for inspection. */
const slow = 1 / 20;
const voterCount = 5;

export const uiFixtures: { readonly [name: string]: (sim: SimulatedRoom) => Promise<void> } = {
  lobby: async () => {
    // The lobby, with the invitation in the projector view.
  },
  'leader-elected': async (sim) => {
    await startProtocol(sim, 'raft');
    await broadcast(sim, 1, 'kimbap');
  },
  'leader-crashed': async (sim) => {
    const leader = await startProtocol(sim, 'raft');
    await broadcast(sim, 1, 'kimbap');
    await sim.waitFor(sim.host.quorate.pace.set(slow));
    await sim.waitFor(sim.host.quorate.crash(leader.id));
    sim.advance(2_000);
  },
  'all-crashed': async (sim) => {
    await startProtocol(sim, 'raft');
    for (const message of ['kimbap', 'tea', 'pizza']) await broadcast(sim, 2, message);
    for (const { id } of sim.tabs.slice(0, voterCount)) await sim.waitFor(sim.host.quorate.crash(id));
    sim.advance(1_000);
  },
  'two-leaders': async (sim) => {
    await leaveInMinority(sim);
  },
  healed: async (sim) => {
    const stale = await leaveInMinority(sim);
    sim.advanceUntil(() => stale.quorate.status().role !== 'leader');
    await sim.waitFor(sim.host.quorate.clearFaults());
    sim.advance(3_000);
  },
  'three-partitions': async (sim) => {
    await startProtocol(sim, 'raft');
    await broadcast(sim, 1, 'kimbap');
    const [a = '', b = '', c = '', d = '', e = ''] = sim.tabs.map(({ id }) => id);
    const cuts = [...createLinkCutFaults([a, b], [c, d, e]), ...createLinkCutFaults([c, d], [e])];
    await sim.waitFor(sim.host.quorate.faults.set(cuts));
    sim.advance(8_000);
  },
  'one-way': async (sim) => {
    const leader = await startProtocol(sim, 'raft');
    const to = others(sim, leader)[0]?.id ?? '';
    await sim.waitFor(sim.host.quorate.faults.set([{ kind: 'cut', from: leader.id, to }]));
    await broadcast(sim, 8, 'kimbap');
  },
  'seven-voters': async (sim) => {
    const leader = await startProtocol(sim, 'raft', 7);
    await broadcast(sim, 1, 'kimbap');
    const away = others(sim, leader)[0]?.id ?? '';
    const rest = sim.tabs.map(({ id }) => id).filter((id) => id !== away);
    await sim.waitFor(sim.host.quorate.faults.set(createLinkCutFaults([away], rest)));
    for (const message of ['tea', 'pizza', 'bulgogi']) await broadcast(sim, 8, message);
  },
  'long-timeline': async (sim) => {
    const { host } = sim;
    await startProtocol(sim, 'raft');
    for (const message of ['kimbap', 'tea', 'pizza', 'bulgogi', 'soup', 'rice']) {
      await broadcast(sim, 1, message);
      const leader = waitForLeader(sim, running(sim));
      await sim.waitFor(host.quorate.crash(leader.id));
      waitForLeader(sim, running(sim));
      await sim.waitFor(host.quorate.restart(leader.id));
    }
  },
  'long-names': async (sim) => {
    const { members } = sim.host.quorate;
    const names = [
      'Ms Kim-Hernández (room 204)',
      'Maximilian Alexander',
      'Maximilian Alexandrov',
      '김하늘빛나는별이름',
    ];
    for (const [i, name] of names.entries()) await sim.waitFor(members.rename(sim.tab(i).id, name));
    await startProtocol(sim, 'raft');
    for (const message of ['spaghetti with tomatoes and basil', 'spaghetti with tomatoes and onion'])
      await broadcast(sim, 1, message);
  },
  pbft: async (sim) => {
    const leader = await startProtocol(sim, 'pbft', 4);
    // The first command opens the client's session.
    await broadcast(sim, 3, 'kimbap');
    await sim.waitFor(sim.host.quorate.pace.set(slow));
    const [one, two] = others(sim, leader).map(({ id }) => id);
    if (one === undefined || two === undefined) throw new RangeError('expected four voters');
    const rest = sim.tabs.map(({ id }) => id).filter((id) => id !== one && id !== two);
    await sim.waitFor(sim.host.quorate.faults.set(createLinkCutFaults([one, two], rest)));
    fireAndForget(sim.tab(3).quorate.broadcast('tea'));
    sim.advance(7_000);
  },
  zab: async (sim) => {
    await startProtocol(sim, 'zab');
    await broadcast(sim, 1, 'kimbap');
  },
  'multi-paxos': async (sim) => {
    await startProtocol(sim, 'multi-paxos');
    await broadcast(sim, 1, 'kimbap');
  },
  paxos: async (sim) => {
    await startProtocol(sim, 'paxos');
    await sim.waitFor(sim.tab(1).quorate.propose('red'));
    sim.advance(1_000);
  },
  /**
   * Sets up a Paxos run in which a proposer crashes after only one acceptor has accepted its value. Another
   * acceptor, which had only promised, has crashed too.
   */
  'paxos-partial-accept': async (sim) => {
    await startProtocol(sim, 'paxos');
    const { quorate } = sim.host;
    const [, proposer, acceptor, promising, ...rest] = sim.tabs;
    if (proposer === undefined || acceptor === undefined || promising === undefined)
      throw new RangeError('expected five voters');
    const apart = [sim.host, ...rest].map(({ id }) => id);
    await sim.waitFor(quorate.pace.set(slow));
    await sim.waitFor(quorate.faults.set(apart.map((to) => ({ kind: 'cut', from: proposer.id, to }))));
    fireAndForget(proposer.quorate.propose('red'));
    sim.advanceUntil(() => proposer.quorate.status().role === 'proposing');
    sim.advance(300);
    await sim.waitFor(quorate.crash(promising.id));
    sim.advance(1_500);
    await sim.waitFor(quorate.crash(proposer.id));
    await sim.waitFor(quorate.faults.clear());
    sim.advance(1_500);
  },
  'partial-broadcast': async (sim) => {
    await startProtocol(sim, 'best-effort');
    const { quorate } = sim.host;
    const [, sender, , ...rest] = sim.tabs;
    if (sender === undefined) throw new RangeError('expected five voters');
    await sim.waitFor(quorate.faults.set(rest.map(({ id }) => ({ kind: 'cut', from: sender.id, to: id }))));
    await broadcast(sim, 1, 'hello');
    await sim.waitFor(quorate.crash(sender.id));
    await sim.waitFor(quorate.faults.clear());
    sim.advance(5_000);
  },
  'best-effort': async (sim) => {
    await startProtocol(sim, 'best-effort');
    await broadcast(sim, 1, 'hello');
    await broadcast(sim, 2, 'good morning');
  },
  /**
   * Sets up a run in which a partitioned leader with a slow clock is about to read a value that the other
   * nodes have changed.
   */
  'slow-clock': async (sim) => {
    const { quorate } = sim.host;
    const stale = await startProtocol(sim, 'multi-paxos');
    const rest = others(sim, stale);
    const [writer = ''] = rest.map(({ id }) => id);
    const write = (value: string) =>
      sim.waitFor(quorate.submitAt(writer, { op: 'put', path: '/lunch', value }));
    await write('pizza');
    const cuts = createPartitionFaults(
      [stale.id],
      rest.map(({ id }) => id),
      sim.tabs.slice(voterCount).map(({ id }) => id),
    );
    await sim.waitFor(quorate.faults.set([{ kind: 'clock', node: stale.id, rate: 0.001 }, ...cuts]));
    waitForLeader(sim, rest);
    await write('bulgogi');
    await sim.waitFor(
      quorate.polls.open({
        topic: 'stale-read',
        about: [stale.id, 'lunch', 'bulgogi', '5'],
        choices: ['pizza', 'bulgogi', 'no-answer'],
        nodeStates: [stale, ...rest].map(({ id }) => ({
          node: id,
          isUp: true,
          timeoutRemaining: null,
          missingCommand: id === stale.id ? 'bulgogi' : null,
        })),
      }),
    );
    sim.advance(1_000);
  },
  poll: async (sim) => {
    const { host, tabs } = sim;
    const leader = await startProtocol(sim, 'raft');
    await broadcast(sim, 1, 'kimbap');
    await sim.waitFor(host.quorate.crash(leader.id));
    const rest = others(sim, leader).map(({ id }) => id);
    await sim.waitFor(
      host.quorate.polls.open({
        topic: 'next-leader',
        about: [leader.id, '1'],
        choices: [...rest, 'nobody'],
        nodeStates: [leader.id, ...rest].map((node, i) => ({
          node,
          isUp: i > 0,
          timeoutRemaining: [null, 0.62, 0.2, 0.4, 0.85][i] ?? null,
          missingCommand: i === 2 ? 'tea' : null,
        })),
      }),
    );
    sim.advance(1_000);
    for (const { quorate } of tabs.slice(6)) await sim.waitFor(quorate.polls.answer(1));
    sim.advance(1_000);
  },
};

/** Starts a protocol and returns the leader, or the host's tab if there is no leader. */
async function startProtocol(sim: SimulatedRoom, protocol: string, of = voterCount): Promise<VirtualTab> {
  const voters = sim.tabs.slice(0, of);
  await sim.waitFor(sim.host.quorate.start({ protocol, voters: voters.map(({ id }) => id) }));
  sim.advance(2_000);
  return sim.host.quorate.status().leader === null ? sim.host : waitForLeader(sim, voters);
}

async function broadcast(sim: SimulatedRoom, tab: number, message: string): Promise<void> {
  await sim.waitFor(sim.tab(tab).quorate.broadcast(message));
  sim.advance(300);
}

/**
 * Partitions the leader and one follower from the majority, and waits until the majority elects a second
 * leader. Then submits a different command to each leader and returns the old one.
 */
async function leaveInMinority(sim: SimulatedRoom): Promise<VirtualTab> {
  const { host } = sim;
  await startProtocol(sim, 'raft');
  const voters = sim.tabs.slice(0, voterCount);
  // Open every client's session now, because the minority could not commit one.
  for (const { quorate } of voters) await sim.waitFor(quorate.broadcast('kimbap'));
  const clients = sim.tabs.slice(voterCount).map(({ id }) => id);
  const leads = ({ quorate }: VirtualTab): boolean => quorate.status().role === 'leader';
  for (;;) {
    const stale = waitForLeader(sim, voters);
    const [friend, ...rest] = others(sim, stale);
    const away = [stale.id, friend?.id ?? ''];
    const cuts = createPartitionFaults(
      away,
      rest.map(({ id }) => id),
      clients,
    );
    await sim.waitFor(host.quorate.faults.set(cuts));
    sim.advanceUntil(() => rest.some(leads));
    const next = rest.find(leads);
    // The old leader may already have stepped down, in which case the loop retries.
    if (next !== undefined && leads(stale)) {
      fireAndForget(stale.quorate.broadcast('pizza'));
      fireAndForget(next.quorate.broadcast('bulgogi'));
      return stale;
    }
    await sim.waitFor(host.quorate.clearFaults());
  }
}

/** Starts a call without waiting for it, and logs a failure. */
function fireAndForget(call: Promise<unknown>): void {
  call.catch((error: unknown) => console.warn(error));
}

function others(sim: SimulatedRoom, than: VirtualTab): readonly VirtualTab[] {
  const { voters } = sim.host.quorate.status();
  return sim.tabs.filter((tab) => tab !== than && voters.includes(tab.id));
}

function running(sim: SimulatedRoom): readonly VirtualTab[] {
  const up = new Set(
    sim.host.quorate
      .room()
      .tabs.filter(({ nodeState }) => nodeState !== 'crashed')
      .map(({ id }) => id),
  );
  return sim.tabs.slice(0, voterCount).filter(({ id }) => up.has(id));
}
