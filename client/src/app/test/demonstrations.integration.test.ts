import { beforeEach, expect, test } from 'vitest';
import { tabsExcept, waitForLeader } from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom, type SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { applyNodeInput, applyTraceEvent } from '../../cluster/state/narration/narration.js';
import type { Narration } from '../../cluster/state/narration/narration-state.js';
import { emptyNarration } from '../../cluster/state/narration/narration-state.js';
import type { TimelineEvent } from '../../cluster/state/timeline/timeline-events.js';
import { getProtocolView } from '../../protocols/registry.js';

/*
 * Runs a teacher's demonstrations, with whole tabs in virtual time, and checks their narration.
 */

/** Maximum delay before a node's trace includes the text of a written entry. */
const traceDelayMs = 1_000;

/**
 * The timeline events that the host's screen has derived so far, and the number of trace events that it has
 * processed.
 */
let narrationState: { narration: Narration; traced: number } = { narration: emptyNarration, traced: 0 };
beforeEach(() => {
  narrationState = { narration: emptyNarration, traced: 0 };
});

const protocolOf = ({ host }: SimulatedRoom) =>
  getProtocolView(host.quorate.status().protocol ?? expect.fail('nothing is running'));

function currentNarration(sim: SimulatedRoom): Narration {
  const { host } = sim;
  const events = host.quorate.trace(narrationState.traced).toSorted((a, b) => a.wallMs - b.wallMs);
  const rules = protocolOf(sim).trace;
  const reported = events.reduce(
    (narration, event) =>
      applyTraceEvent(rules, narration, event, { atMs: event.wallMs, seenMs: event.wallMs }),
    narrationState.narration,
  );
  const now = sim.clock.now();
  const narration = host.quorate
    .room()
    .tabs.filter(({ nodeState: node }) => node === 'crashed')
    .reduce(
      (before, { id }) =>
        applyNodeInput(
          rules,
          before,
          { type: 'contact', node: id, contact: 'crashed' },
          { atMs: now, seenMs: now },
        ),
      reported,
    );
  narrationState = { narration, traced: host.quorate.status().traceCursor };
  return narration;
}

/** Advances virtual time until `look` returns a value. */
function waitForValue<Found>(sim: SimulatedRoom, look: () => Found | null | undefined): Found {
  for (let turn = 0; turn < 400; turn++) {
    const found = look();
    if (found !== null && found !== undefined) return found;
    sim.advance(100);
  }
  throw new Error('the expected value did not appear in time');
}

function waitForEvent(sim: SimulatedRoom, kind: TimelineEvent['kind']): TimelineEvent {
  return waitForValue(sim, () => currentNarration(sim).events.find((event) => event.kind === kind));
}

test.each([{}, { preVote: true, checkQuorum: true, leaderNoOp: 'always' }])(
  'a minority leader’s entry is overwritten, retried and committed with the options %j',
  async (options) => {
    const sim = createSimulatedRoom(5, 7);
    const { tabs, host } = sim;
    host.quorate.trace();
    await sim.waitFor(host.quorate.start({ protocol: 'raft', options }));
    const leader = waitForLeader(sim, tabs);
    const [friend, ...others] = tabsExcept(tabs, leader);
    if (friend === undefined) throw new Error('expected five tabs');
    sim.advance(traceDelayMs);
    const sides = [[leader, friend], others];
    await sim.waitFor(
      host.quorate.faults.set(
        sides.flatMap((side, i) =>
          side.flatMap(({ id: from }) =>
            (sides[1 - i] ?? []).map(({ id: to }) => ({ kind: 'cut' as const, from, to })),
          ),
        ),
      ),
    );
    const pizza = leader.quorate.submit({ op: 'put', path: '/pizza', value: 'pizza' });
    const next = waitForLeader(sim, others);
    await sim.waitFor(next.quorate.submit({ op: 'put', path: '/tea', value: 'tea' }));
    waitForEvent(sim, 'committed');
    sim.advance(traceDelayMs);
    await sim.waitFor(host.quorate.speed.set(1 / 20));
    await sim.waitFor(host.quorate.clearFaults());
    waitForEvent(sim, 'overwritten');
    waitForValue(sim, () =>
      [...currentNarration(sim).committed.values()].find(({ text }) => text === 'pizza'),
    );
    expect(await sim.waitFor(pizza)).toMatchObject({ ok: true });
    expect(currentNarration(sim).events.map(({ kind }) => kind)).toEqual([
      'elected',
      'cut',
      'elected',
      'committed',
      'cut',
      'overwritten',
      'retried',
      'committed',
    ]);
  },
);

test('the timeline describes a leader’s crash, the new election and the restart in order', async () => {
  const sim = createSimulatedRoom(5, 9);
  const { tabs, host } = sim;
  host.quorate.trace();
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  const leader = waitForLeader(sim, tabs);
  currentNarration(sim);
  await sim.waitFor(host.quorate.crash(leader.id));
  currentNarration(sim);
  const next = waitForLeader(sim, tabsExcept(tabs, leader));
  await sim.waitFor(host.quorate.restart(leader.id));
  sim.advance(1_000);
  const [first, ...reported] = currentNarration(sim).events;
  expect(first).toMatchObject({ kind: 'elected', node: leader.id });
  expect(reported).toMatchObject([
    { kind: 'crashed', nodes: [leader.id] },
    { kind: 'elected', node: next.id },
    { kind: 'restarted', node: leader.id },
  ]);
});

/** Starts PBFT with four replicas and two clients. */
async function pbft(seed: number) {
  const sim = createSimulatedRoom(6, seed);
  const { tabs, host } = sim;
  const voters = tabs.slice(0, 4);
  host.quorate.trace();
  await sim.waitFor(host.quorate.start({ protocol: 'pbft', voters: voters.map(({ id }) => id) }));
  const clients = tabs.slice(4);
  const submitFromClients = (value: string) =>
    Promise.all(clients.map(({ quorate }) => quorate.submit({ op: 'put', path: '/a', value })));
  // The first command opens each client's session.
  await sim.waitFor(submitFromClients('tea'));
  const leader = waitForLeader(sim, voters);
  return { sim, leader, others: tabsExcept(voters, leader), clients, submitFromClients };
}

test('PBFT exposes an equivocating primary', async () => {
  const { sim, leader, submitFromClients } = await pbft(9);
  expect(currentNarration(sim).events.map(({ kind }) => kind)).not.toContain('equivocation');
  await sim.waitFor(sim.host.quorate.byzantine.add(leader.id, 'equivocating'));
  const submitted = submitFromClients('pizza');
  waitForEvent(sim, 'equivocation');
  expect(waitForValue(sim, () => sim.host.quorate.evidence()[0])).toMatchObject({
    kind: 'signed',
    sender: leader.id,
  });
  await sim.waitFor(submitted);
  const reported = currentNarration(sim).events.find(({ kind }) => kind === 'equivocation');
  if (reported?.kind !== 'equivocation') throw new Error('expected an equivocation event');
  expect(reported.node).toBe(leader.id);
});

test('Raft cannot identify an equivocating leader, because its messages are unsigned', async () => {
  const sim = createSimulatedRoom(5, 3);
  const { tabs, host } = sim;
  host.quorate.trace();
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  const leader = waitForLeader(sim, tabs);
  await sim.waitFor(host.quorate.byzantine.add(leader.id, 'equivocating'));
  for (const value of ['tea', 'pizza'])
    leader.quorate.submit({ op: 'put', path: '/a', value }).catch(() => undefined);
  expect(waitForValue(sim, () => host.quorate.evidence()[0]).kind).not.toBe('signed');
});
