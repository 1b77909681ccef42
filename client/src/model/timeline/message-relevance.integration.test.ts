import { findSimulatedProtocol, runSeedSimulation } from '@quorate/shared/simulator';
import { expect, test } from 'vitest';
import { getProtocolView } from '../../protocols/registry.js';
import { applyEventsToViewState } from '../view-state/reduce.js';
import { emptyViewState, type TrackedMessage } from '../view-state/state.js';
import { didMessageContributeToEvent } from './message-relevance.js';
import type { TimelineEvent } from './timeline-events.js';

/**
 * Returns the message kinds that contributed to the first timeline event of each given kind, in a run without
 * faults.
 */
function contributingKinds(
  name: string,
  kinds: readonly TimelineEvent['kind'][],
): readonly (readonly string[] | undefined)[] {
  const protocol = findSimulatedProtocol(name);
  if (protocol === null) throw new Error(`The simulator has no protocol named ${name}.`);
  let view = emptyViewState(null);
  const found = new Map<TimelineEvent['kind'], readonly string[]>();
  runSeedSimulation({
    ...{ protocol, nodes: 5, seed: 1, steps: 100, faults: new Set() },
    onTrace: (events, { scheduler }) => {
      if (found.size === kinds.length) return;
      view = applyEventsToViewState(getProtocolView(name).trace, view, {
        run: null,
        events,
        nowMs: scheduler.nowMs,
      });
      const { completed, flights, narration } = view;
      for (const timelineEvent of narration.events) {
        if (!kinds.includes(timelineEvent.kind) || found.has(timelineEvent.kind)) continue;
        const led = [...completed, ...flights.values()].filter((flight) =>
          didMessageContributeToEvent(timelineEvent, flight, completed, getProtocolView(name).diagram),
        );
        found.set(timelineEvent.kind, [...new Set(led.map(({ info }) => info.kind))].sort());
      }
    },
  });
  return kinds.map((kind) => found.get(kind));
}

test.each([
  [
    'raft',
    { elected: ['RequestVote', 'RequestVoteResponse'] },
    { committed: ['AppendEntries', 'AppendEntriesResponse', 'ClientRequests'] },
  ],
  [
    'multi-paxos',
    { elected: ['Prepare', 'Promise'] },
    { committed: ['Accept', 'Accepted', 'ClientRequests'] },
  ],
  [
    'zab',
    {
      elected: ['Ack', 'AckEpoch', 'Diff', 'FollowerInfo', 'LeaderInfo', 'NewLeader', 'Notification'],
    },
    { committed: ['Ack', 'ClientRequests', 'Commit', 'Propose'] },
  ],
  // PBFT's first primary is not elected.
  ['pbft', { elected: [] }, { committed: ['Commit', 'PrePrepare', 'Prepare', 'Request'] }],
  ['paxos', { proposes: ['Prepare', 'Promise', 'Refused'] }, { chosen: ['Accept', 'Accepted'] }],
] as const)(
  '%s: selects only the message kinds that contributed to an election or a commit',
  (name, ...expected) => {
    const kinds = expected.flatMap((each) => Object.keys(each)) as TimelineEvent['kind'][];
    expect(contributingKinds(name, kinds)).toEqual(expected.flatMap((each) => Object.values(each)));
  },
);

const when = { atMs: 100, seenMs: 100 };

function flight(
  kind: string,
  route: string,
  sentMs: number,
  more: Partial<TrackedMessage['info']> = {},
): TrackedMessage {
  const [from = '', to = ''] = route;
  return {
    ...{ id: `${from}:1:${sentMs}`, from, to, instance: 'server', sentMs, endMs: sentMs + 5, seenMs: 0 },
    ...{ info: { kind, epoch: 1, entries: 0, summary: {}, ...more } },
    ...{ end: 'delivered', reason: null, appliedFaults: [] },
  };
}

test('counts a response to new entries as contributing to a commit, but not a response to a heartbeat', () => {
  const entry = { author: 'a', text: 'kimbap', request: 'a 1', index: 1, epoch: 1, seenMs: 0 };
  const committed: TimelineEvent = { ...when, kind: 'committed', entry, count: 1 };
  const completed = [flight('AppendEntries', 'ab', 0), flight('AppendEntries', 'ab', 20, { entries: 1 })];
  const answers = [5, 25].map((sentMs) => flight('AppendEntriesResponse', 'ba', sentMs, { answer: 'yes' }));
  expect(
    answers.map((each) =>
      didMessageContributeToEvent(committed, each, completed, getProtocolView('raft').diagram),
    ),
  ).toEqual([false, true]);
});

test('counts only the ViewChange messages sent to the new PBFT primary as contributing to its election', () => {
  const leads: TimelineEvent = { ...when, kind: 'elected', node: 'b', epoch: 1, untilMs: null };
  const messages = [flight('ViewChange', 'cb', 0), flight('ViewChange', 'cd', 0), flight('Status', 'cb', 0)];
  expect(
    messages.map((each) => didMessageContributeToEvent(leads, each, [], getProtocolView('pbft').diagram)),
  ).toEqual([true, false, false]);
});
