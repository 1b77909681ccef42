import { majority } from '@quorate/shared/core';
import { beforeEach, expect, test } from 'vitest';
import { tabsExcept, waitForLeader } from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom, type SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import {
  findCorrectPollChoice,
  type KnownByzantineNodes,
  type PollTopic,
  type SuggestedPoll,
  suggestPolls,
} from '../../features/polls/templates/index.js';
import { createLeaseBreakingClockFault } from '../../model/faults/node-faults.js';
import { createPartitionFaults } from '../../model/faults/partition-faults.js';
import { applyTraceEvent, markNodeCrashed } from '../../model/narration/narration.js';
import type { Narration } from '../../model/narration/narration-state.js';
import { emptyNarration } from '../../model/narration/narration-state.js';
import { addNodeDigests, findFirstDivergence, type NodeDigests } from '../../model/view-state/digests.js';
import { textbookRaft } from '../../protocols/raft/options.js';
import { getProtocolView } from '../../protocols/registry.js';

/*
 * Runs a teacher's demonstrations, with whole tabs in virtual time, and checks their narration
 * and polls.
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
    .reduce((before, { id }) => markNodeCrashed(before, id, { atMs: now, seenMs: now }), reported);
  narrationState = { narration, traced: host.quorate.status().traceCursor };
  return narration;
}

const quorumOf = ({ host }: SimulatedRoom) => {
  const { voters } = host.quorate.status();
  return { voters, needed: majority(voters.length) };
};

/** Returns the host's knowledge of Byzantine nodes and of the evidence against them. */
function byzantineState({ host, tabs }: SimulatedRoom): KnownByzantineNodes {
  const stores = host.quorate
    .trace()
    .reduce<NodeDigests>(
      (all, event) =>
        event.type === 'applied' ? addNodeDigests(all, event.node, [[event.last, event.digest]]) : all,
      new Map(),
    );
  const evidence = host.quorate.evidence();
  return {
    revealed: new Set(),
    proved: new Set(evidence.flatMap(({ kind, sender }) => (kind === 'signed' ? [sender] : []))),
    unsignedClaims: evidence.flatMap((each) =>
      each.kind === 'signed'
        ? []
        : [[each.sender, each.claims[0].reportedBy, each.claims[1].reportedBy] as const],
    ),
    hasDiverged:
      findFirstDivergence(
        stores,
        tabs.map(({ id }) => id),
      ) !== null,
  };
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

/** Waits until a poll on this topic applies to the current state, and returns it. */
function waitForPoll(sim: SimulatedRoom, topic: PollTopic, slow: readonly string[] = []): SuggestedPoll {
  return waitForValue(sim, () => {
    const scene = {
      narration: currentNarration(sim),
      protocol: protocolOf(sim),
      quorum: quorumOf(sim),
      electionTimeouts: new Map(quorumOf(sim).voters.map((node) => [node, 1] as const)),
      sendersInFlight: new Set<string>(),
      slow: new Set(slow),
      byzantine: byzantineState(sim),
    };
    return suggestPolls(scene).find((question) => question.topic === topic);
  });
}

/** Waits until the run determines the poll's correct answer, and returns that choice. */
function actualAnswer(sim: SimulatedRoom, question: SuggestedPoll): string | undefined {
  const since = sim.clock.now();
  const scene = () => ({
    narration: currentNarration(sim),
    protocol: protocolOf(sim),
    quorum: quorumOf(sim),
    byzantine: byzantineState(sim),
    watchedMs: sim.clock.now() - since,
  });
  const right = waitForValue(sim, () => findCorrectPollChoice(question, scene()));
  return right === 'none' ? right : question.choices[right];
}

test.each([textbookRaft, {}])(
  'a minority leader’s entry is overwritten, retried and committed with the options %j',
  async (options) => {
    const sim = createSimulatedRoom(5, 7);
    const { tabs, host } = sim;
    host.quorate.trace();
    await sim.waitFor(host.quorate.start({ protocol: 'raft', options }));
    const leader = waitForLeader(sim, tabs);
    const [friend, ...others] = tabsExcept(tabs, leader);
    if (friend === undefined) throw new Error('expected five tabs');
    // Open the session now, because the minority partition could not commit it.
    await sim.waitFor(leader.quorate.openSession());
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
    const overwritePoll = waitForPoll(sim, 'is-overwritten');
    sim.advance(traceDelayMs);
    await sim.waitFor(host.quorate.speed.set(1 / 20));
    await sim.waitFor(host.quorate.clearFaults());
    expect(actualAnswer(sim, overwritePoll)).toBe('overwritten');
    expect(actualAnswer(sim, waitForPoll(sim, 'retry-outcome'))).toBe('behind');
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
  const electionTimeouts = new Map(quorumOf(sim).voters.map((node) => [node, 1] as const));
  const scene = {
    narration: currentNarration(sim),
    protocol: protocolOf(sim),
    quorum: quorumOf(sim),
    electionTimeouts,
  };
  const asked = (isStuck: boolean) =>
    suggestPolls({ ...scene, sendersInFlight: new Set(), isStuck }).map(({ topic }) => topic);
  expect(asked(false)).toContain('next-leader');
  // The poll is not offered when a partition prevents any election.
  expect(asked(true)).not.toContain('next-leader');
  const next = waitForLeader(sim, tabsExcept(tabs, leader));
  await sim.waitFor(host.quorate.restart(leader.id));
  sim.advance(1_000);
  const [first, ...reported] = currentNarration(sim).events;
  expect(first).toMatchObject({ kind: 'elected', node: leader.id });
  expect(reported).toMatchObject([
    { kind: 'crashed', nodes: [leader.id], leader: leader.id },
    { kind: 'elected', node: next.id },
    { kind: 'restarted', node: leader.id },
  ]);
});

test('a command stays uncommitted without a majority, and commits once a node restarts', async () => {
  const sim = createSimulatedRoom(5, 8);
  const { tabs, host } = sim;
  host.quorate.trace();
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  const leader = waitForLeader(sim, tabs);
  await sim.waitFor(leader.quorate.submit({ op: 'put', path: '/tea', value: 'tea' }));
  await sim.waitFor(host.quorate.speed.set(1 / 20));
  const gone = tabsExcept(tabs, leader).slice(0, 3);
  for (const { id } of gone) await sim.waitFor(host.quorate.crash(id));
  const pizza = leader.quorate.submit({ op: 'put', path: '/pizza', value: 'pizza' });
  const question = waitForPoll(sim, 'when-committed');
  await sim.waitFor(host.quorate.restart(gone[0]?.id));
  expect(actualAnswer(sim, question)).toBe('after-restart');
  expect(await sim.waitFor(pizza)).toMatchObject({ ok: true });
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

test('PBFT exposes an equivocating primary and shows which request each backup received', async () => {
  const { sim, leader, clients, submitFromClients } = await pbft(9);
  expect(currentNarration(sim).events.map(({ kind }) => kind)).not.toContain('equivocation');
  await sim.waitFor(sim.host.quorate.byzantine.add(leader.id, 'equivocating'));
  const submitted = submitFromClients('pizza');
  const question = waitForPoll(sim, 'who-is-byzantine');
  expect(question.choices[0]).toBe(leader.id);
  expect(actualAnswer(sim, question)).toBe(leader.id);
  await sim.waitFor(submitted);
  const reported = currentNarration(sim).events.find(({ kind }) => kind === 'equivocation');
  if (reported?.kind !== 'equivocation') throw new Error('expected an equivocation event');
  expect(reported.node).toBe(leader.id);
  const [first, second] = reported.proposals;
  expect(first.command?.text).toBe('pizza');
  expect(clients.map(({ id }) => id)).toContain(first.command?.author);
  expect(second.command?.author).not.toBe(first.command?.author);
  expect([first.to, second.to]).not.toContain(leader.id);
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
  const question = waitForPoll(sim, 'who-is-byzantine');
  expect(actualAnswer(sim, question)).toBe('cannot-know');
});

test('ZAB does not elect a node that lacks a committed entry', async () => {
  const sim = createSimulatedRoom(5, 6);
  const { tabs, host } = sim;
  host.quorate.trace();
  await sim.waitFor(host.quorate.start({ protocol: 'zab' }));
  const leader = waitForLeader(sim, tabs);
  const [late, ...others] = tabsExcept(tabs, leader, host);
  if (late === undefined) throw new Error('expected five tabs');
  const decide = async (value: string): Promise<void> => {
    await sim.waitFor(leader.quorate.submit({ op: 'put', path: '/a', value }));
    waitForValue(sim, () => [...currentNarration(sim).committed.values()].find(({ text }) => text === value));
  };
  await decide('tea');
  await sim.waitFor(
    host.quorate.faults.set(
      tabsExcept(tabs, late).flatMap(({ id }) => [
        { kind: 'cut' as const, from: late.id, to: id },
        { kind: 'cut' as const, from: id, to: late.id },
      ]),
    ),
  );
  await decide('pizza');
  await sim.waitFor(host.quorate.speed.set(1 / 20));
  await sim.waitFor(host.quorate.crash(leader.id));
  const question = waitForPoll(sim, 'next-leader');
  await sim.waitFor(host.quorate.faults.clear());
  expect(question.nodeStates.find(({ node }) => node === late.id)?.missingCommand).toBe('pizza');
  expect([host, ...others].map(({ id }) => id)).toContain(actualAnswer(sim, question));
});

test.each([
  ['best-effort', 'no'],
  ['reliable', 'yes'],
])(
  '%s broadcast: a class poll correctly resolves whether all nodes deliver after the sender crashes',
  async (protocol, expected) => {
    const sim = createSimulatedRoom(5, 4);
    const { tabs, host } = sim;
    host.quorate.trace();
    await sim.waitFor(host.quorate.start({ protocol }));
    const [sender, , ...rest] = tabsExcept(tabs, host);
    if (sender === undefined) throw new Error('expected five tabs');
    await sim.waitFor(host.quorate.speed.set(1 / 20));
    await sim.waitFor(
      host.quorate.faults.set(rest.map(({ id }) => ({ kind: 'cut' as const, from: sender.id, to: id }))),
    );
    await sim.waitFor(sender.quorate.broadcast('hello'));
    waitForValue(sim, () =>
      [...currentNarration(sim).broadcasts.values()].some(({ deliveredBy }) => deliveredBy.size > 1)
        ? true
        : null,
    );
    await sim.waitFor(host.quorate.crash(sender.id));
    const question = waitForPoll(sim, 'will-deliver');
    expect(question.about.slice(0, 2)).toEqual([sender.id, 'hello']);
    await sim.waitFor(host.quorate.faults.clear());
    if (expected === 'no') await sim.waitFor(host.quorate.restart(sender.id));
    sim.advanceUntil(
      () => expected === 'yes' || host.quorate.room().tabs.every(({ nodeState: node }) => node === 'running'),
    );
    expect(actualAnswer(sim, question)).toBe(expected);
  },
);

test('a partitioned leader with a slow clock serves a stale read under its lease', async () => {
  const sim = createSimulatedRoom(5, 4);
  const { tabs, host } = sim;
  host.quorate.trace();
  await sim.waitFor(host.quorate.start({ protocol: 'multi-paxos' }));
  await sim.waitFor(host.quorate.speed.set(1 / 20));
  const leader = waitForLeader(sim, tabs);
  const others = tabsExcept(tabs, leader);
  const write = (value: string) =>
    sim.waitFor(host.quorate.submitAt(others[0]?.id ?? '', { op: 'put', path: '/lunch', value }));
  await write('pizza');
  const cuts = createPartitionFaults(
    [leader.id],
    others.map(({ id }) => id),
    [],
  );
  await sim.waitFor(host.quorate.faults.set([createLeaseBreakingClockFault(leader.id, 1 / 20), ...cuts]));
  waitForLeader(sim, others);
  await write('bulgogi');
  const question = waitForPoll(sim, 'stale-read', [leader.id]);
  // The run is paused during the poll.
  await sim.waitFor(host.quorate.polls.open(question));
  sim.advance(60_000);
  await sim.waitFor(host.quorate.polls.close());
  expect(question.about.slice(0, 3)).toEqual([leader.id, 'lunch', 'bulgogi']);
  expect(question.choices).toEqual(['pizza', 'bulgogi', 'no-answer']);
  const read = host.quorate.submitAt(leader.id, { op: 'get', path: '/lunch' });
  expect(actualAnswer(sim, question)).toBe('pizza');
  await sim.waitFor(read);
  const own = await sim.waitFor(leader.quorate.submit({ op: 'get', path: '/lunch' }));
  expect(own).toMatchObject({ value: 'pizza' });
});
