import type { NodeId } from '@quorate/protocols/core';
import { takeNodes, without } from '../../src/activities/stage/nodes.js';
import type { Stage } from '../../src/activities/stage/stage.js';
import type { PollsApi } from '../../src/api/types.js';
import { createLeaseBreakingClockFault } from '../../src/cluster/state/faults/node-faults.js';
import {
  createLinkCutFaults,
  createPartitionFaults,
} from '../../src/cluster/state/faults/partition-faults.js';
import { broadcastPartially } from '../../src/course/broadcast/set-up.js';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';
import { createRoomStage } from './room-stage.js';

/*
 * Named cluster states for developing and testing the UI. Each runs in a simulated room of nine tabs, with
 * five voters by default.
 */

/** A simulation speed slow enough that a short-lived state stays on screen for inspection. */
const slow = 1 / 20;
const voterCount = 5;

const scripts: { readonly [name: string]: (stage: Stage, sim: SimulatedRoom) => Promise<void> } = {
  lobby: async () => {
    // The lobby, with the invitation in the projector view.
  },
  'leader-elected': async (stage) => {
    await startWithCommand(stage, 'raft');
  },
  'quota-exceeded': async (stage, sim) => {
    await startWithCommand(stage, 'raft');
    const value = 'x'.repeat(16_000);
    const put = (_: unknown, i: number) => sim.tab(6).quorate.submit({ op: 'put', path: `/x${i}`, value });
    await sim.waitFor(Promise.all(Array.from({ length: 140 }, put)));
    await stage.sleep(2_000);
  },
  'leader-crashed': async (stage) => {
    const leader = await startWithCommand(stage, 'raft');
    await stage.setSpeed(slow);
    await stage.crash(leader);
    await stage.sleep(2_000);
  },
  'all-crashed': async (stage) => {
    const voters = await start(stage, 'raft');
    await broadcast(stage, 2, 'kimbap', 'tea', 'pizza');
    await stage.crash(...voters);
    await stage.sleep(1_000);
  },
  'two-leaders': async (stage) => {
    await leaveLeaderInMinority(stage);
  },
  healed: async (stage) => {
    await leaveLeaderInMinority(stage);
    await stage.sleep(300);
    await stage.setFaults([]);
    await stage.sleep(3_000);
  },
  'three-partitions': async (stage) => {
    await startWithCommand(stage, 'raft');
    const [a, b, c, d, e] = takeNodes(5, stage.status.voters);
    await stage.setFaults([...createLinkCutFaults([a, b], [c, d, e]), ...createLinkCutFaults([c, d], [e])]);
    await stage.sleep(8_000);
  },
  'one-way': async (stage) => {
    const voters = await start(stage, 'raft');
    const leader = await stage.untilLeader();
    const [follower] = takeNodes(1, without(voters, leader));
    // Otherwise the follower would time out and depose the leader.
    await stage.hold({ event: 'timeout', timer: 'election' }, [follower]);
    await stage.setFaults([{ kind: 'cut', from: leader, to: follower }]);
    await broadcast(stage, 8, 'kimbap');
  },
  'seven-voters': async (stage) => {
    const leader = await startWithCommand(stage, 'raft', 7);
    await stage.setFaults(stage.isolationFaults(...takeNodes(1, without(stage.status.voters, leader))));
    await broadcast(stage, 8, 'tea', 'pizza', 'bulgogi');
  },
  'long-timeline': async (stage) => {
    await start(stage, 'raft');
    for (const message of ['kimbap', 'tea', 'pizza', 'bulgogi', 'soup', 'rice']) {
      await broadcast(stage, 1, message);
      const leader = await stage.untilLeader();
      await stage.crash(leader);
      await stage.untilLeader();
      await stage.restart(leader);
    }
  },
  'long-names': async (stage, sim) => {
    const names = [
      'Ms Kim-Hernández (room 204)',
      'Maximilian Alexander',
      'Maximilian Alexandrov',
      '김하늘빛나는별이름',
    ];
    for (const [i, name] of names.entries())
      await sim.waitFor(sim.host.quorate.members.rename(sim.tab(i).id, name));
    await start(stage, 'raft');
    await broadcast(stage, 1, 'spaghetti with tomatoes and basil', 'spaghetti with tomatoes and onion');
  },
  pbft: async (stage) => {
    const voters = await start(stage, 'pbft', 4);
    await broadcast(stage, 3, 'kimbap');
    await stage.setSpeed(slow);
    await stage.setFaults(stage.isolationFaults(...takeNodes(2, without(voters, await stage.untilLeader()))));
    stage.beginSubmit(nodeAt(stage, 3), 'tea');
    await stage.sleep(7_000);
  },
  zab: async (stage) => {
    await startWithCommand(stage, 'zab');
  },
  'multi-paxos': async (stage) => {
    await startWithCommand(stage, 'multi-paxos');
  },
  paxos: async (stage) => {
    await start(stage, 'paxos');
    await stage.submit(nodeAt(stage, 1), 'red');
    await stage.sleep(1_000);
  },
  'paxos-partial-accept': async (stage) => {
    await start(stage, 'paxos');
    await stage.setSpeed(slow);
    await leaveQuorumWithOneAcceptance(stage, nodeAt(stage, 1), 'red');
    await stage.sleep(1_500);
  },
  'partial-broadcast': async (stage) => {
    const [host, sender, receiver] = takeNodes(3, await start(stage, 'best-effort'));
    const hold = await broadcastPartially(stage, { message: 'hello', sender, receivers: [host, receiver] });
    await stage.crash(sender);
    await hold.release();
    await stage.sleep(5_000);
  },
  'best-effort': async (stage) => {
    await start(stage, 'best-effort');
    await broadcast(stage, 1, 'hello');
    await broadcast(stage, 2, 'good morning');
  },
  'slow-clock': async (stage) => {
    const voters = await start(stage, 'multi-paxos');
    const leader = await stage.untilLeader();
    const rest = without(voters, leader);
    const [writer] = takeNodes(1, rest);
    await stage.submit(writer, { op: 'put', path: '/lunch', value: 'pizza' });
    // The lease outlasts the election of a new leader, so the old leader would serve a stale read.
    await stage.setFaults([
      createLeaseBreakingClockFault(leader, stage.status.speed),
      ...createPartitionFaults([leader], rest, stage.clients),
    ]);
    await stage.untilLeader(rest);
    await stage.submit(writer, { op: 'put', path: '/lunch', value: 'bulgogi' });
  },
  poll: async (stage, sim) => {
    const leader = await startWithCommand(stage, 'raft');
    await stage.crash(leader);
    const rest = without(stage.status.voters, leader);
    await openPoll(sim, {
      topic: 'own',
      about: ['Who is the next leader?'],
      choices: sim.tabs.filter(({ id }) => rest.includes(id)).map(({ name }) => name),
    });
    for (const { quorate } of sim.tabs.slice(6)) await sim.waitFor(quorate.polls.answer(1));
    await stage.sleep(1_000);
  },
};

export const uiFixtureNames: readonly string[] = Object.keys(scripts);

/** Brings a simulated room into the named state. Throws a `RangeError` if there is no such fixture. */
export function setUpUiFixture(name: string, sim: SimulatedRoom): Promise<void> {
  const script = scripts[name];
  if (script === undefined) throw new RangeError(`there is no fixture named ${name}`);
  return script(createRoomStage(sim), sim);
}

/** Starts a protocol on the first tabs, lets it settle, and returns the voters. */
async function start(stage: Stage, protocol: string, count = voterCount): Promise<readonly NodeId[]> {
  const voters = stage.nodes.slice(0, count);
  await stage.start({ protocol, voters });
  await stage.sleep(2_000);
  return voters;
}

/** Starts a protocol, commits one command, and returns the leader. */
async function startWithCommand(stage: Stage, protocol: string, count?: number): Promise<NodeId> {
  await start(stage, protocol, count);
  await broadcast(stage, 1, 'kimbap');
  return stage.untilLeader();
}

function nodeAt(stage: Stage, tab: number): NodeId {
  return takeNodes(1, stage.nodes.slice(tab))[0];
}

async function broadcast(stage: Stage, tab: number, ...messages: readonly string[]): Promise<void> {
  for (const message of messages) {
    await stage.submit(nodeAt(stage, tab), message);
    await stage.sleep(300);
  }
}

async function openPoll(sim: SimulatedRoom, poll: Parameters<PollsApi['open']>[0]): Promise<void> {
  await sim.waitFor(sim.host.quorate.polls.open(poll));
  sim.advance(1_000);
}

/**
 * Partitions the leader and one follower from the majority, and waits until the majority elects a second
 * leader. Then submits a different command to each leader.
 */
async function leaveLeaderInMinority(stage: Stage): Promise<void> {
  const voters = await start(stage, 'raft');
  await broadcast(stage, 1, 'kimbap');
  const leader = await stage.untilLeader();
  const [follower, ...majority] = takeNodes(4, without(voters, leader));
  await stage.setFaults(createPartitionFaults([leader, follower], majority, stage.clients));
  const next = await stage.untilLeader(majority);
  stage.beginSubmit(leader, 'pizza');
  stage.beginSubmit(next, 'bulgogi');
  await stage.sleep(50);
}

type InterruptedProposal = {
  readonly value: string;
  readonly proposer: NodeId;
  /** The only node besides the proposer that accepts the value. */
  readonly acceptor: NodeId;
  /** The nodes that promise but do not accept. With the proposer and `acceptor`, they must form a quorum. */
  readonly promisers: readonly NodeId[];
};

/**
 * Crashes a Paxos proposer in phase 2, when exactly one other node has accepted its value and stored it on
 * disk. Leaves the run paused, before that node has reported its acceptance to anyone.
 */
async function interruptProposal(
  stage: Stage,
  { value, proposer, acceptor, promisers }: InterruptedProposal,
): Promise<void> {
  const holds = [
    await stage.hold({ event: 'send', exceptTo: [acceptor, ...promisers] }, [proposer]),
    await stage.hold({ event: 'send', minEntries: 1, to: promisers }, [proposer]),
  ];
  await stage.runTo({ event: 'send', kind: 'Accepted' }, [acceptor], () =>
    stage.beginSubmit(proposer, value),
  );
  await stage.crash(proposer);
  for (const hold of holds) await hold.release();
}

/**
 * Interrupts a proposal, and also crashes the nodes that only promised. With an odd number of voters, at least
 * five, exactly a quorum is left running, so the next proposer is certain to learn of the accepted value.
 */
export async function leaveQuorumWithOneAcceptance(
  stage: Stage,
  proposer: NodeId,
  value: string,
): Promise<void> {
  const others = without(stage.status.voters, proposer);
  const [acceptor] = takeNodes(1, others);
  const promisers = others.slice(1, others.length / 2);
  await interruptProposal(stage, { value, proposer, acceptor, promisers });
  await stage.crash(...promisers);
}
