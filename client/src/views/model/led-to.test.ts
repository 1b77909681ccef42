import { findSimulated, runSeed } from '@quorate/shared/sim';
import { expect, test } from 'vitest';
import type { Moment } from '../../story/index.js';
import { profileOf } from '../protocols.js';
import { hasLedTo } from './led-to.js';
import { reduce } from './reduce.js';
import { emptyView, type Flight } from './state.js';

/**
 * Returns the message kinds that contributed to the first timeline event of each given kind, in a run without
 * faults.
 */
function ledIn(name: string, kinds: readonly Moment['kind'][]): readonly (readonly string[] | undefined)[] {
  const protocol = findSimulated(name);
  if (protocol === null) throw new Error(`The simulator has no protocol named ${name}.`);
  let view = emptyView(null);
  const found = new Map<Moment['kind'], readonly string[]>();
  runSeed({
    ...{ protocol, nodes: 5, seed: 1, steps: 100, faults: new Set() },
    onTrace: (events, { scheduler }) => {
      if (found.size === kinds.length) return;
      view = reduce(view, { run: null, events, nowMs: scheduler.nowMs });
      const { landed, flights, story } = view;
      for (const moment of story.moments) {
        if (!kinds.includes(moment.kind) || found.has(moment.kind)) continue;
        const led = [...landed, ...flights.values()].filter((flight) =>
          hasLedTo(moment, flight, landed, profileOf(name)),
        );
        found.set(moment.kind, [...new Set(led.map(({ info }) => info.kind))].sort());
      }
    },
  });
  return kinds.map((kind) => found.get(kind));
}

test.each([
  [
    'raft',
    { leads: ['RequestVote', 'RequestVoteResponse'] },
    { decided: ['AppendEntries', 'AppendEntriesResponse', 'ClientRequests'] },
  ],
  ['multi-paxos', { leads: ['Prepare', 'Promise'] }, { decided: ['Accept', 'Accepted', 'ClientRequests'] }],
  [
    'zab',
    {
      leads: ['Ack', 'AckEpoch', 'Diff', 'FollowerInfo', 'LeaderInfo', 'NewLeader', 'Notification'],
    },
    { decided: ['Ack', 'ClientRequests', 'Commit', 'Propose'] },
  ],
  // PBFT's first primary is not elected.
  ['pbft', { leads: [] }, { decided: ['Commit', 'PrePrepare', 'Prepare', 'Request'] }],
  ['paxos', { proposes: ['Prepare', 'Promise', 'Refused'] }, { chosen: ['Accept', 'Accepted'] }],
] as const)('%s: selects only the message kinds that contributed to an election or a commit', (name, ...expected) => {
  const kinds = expected.flatMap((each) => Object.keys(each)) as Moment['kind'][];
  expect(ledIn(name, kinds)).toEqual(expected.flatMap((each) => Object.values(each)));
});

const when = { atMs: 100, seenMs: 100 };

function flight(kind: string, way: string, sentMs: number, more: Partial<Flight['info']> = {}): Flight {
  const [from = '', to = ''] = way;
  return {
    ...{ id: `${from}:1:${sentMs}`, from, to, instance: 'server', sentMs, endMs: sentMs + 5, seenMs: 0 },
    ...{ info: { kind, reign: 1, entries: 0, summary: {}, ...more } },
    ...{ end: 'delivered', reason: null, touched: [] },
  };
}

test('counts a response to new entries as contributing to a commit, but not a response to a heartbeat', () => {
  const word = { author: 'a', text: 'kimbap', request: 'a 1', index: 1, reign: 1, seenMs: 0 };
  const decided: Moment = { ...when, kind: 'decided', word, count: 1 };
  const landed = [flight('AppendEntries', 'ab', 0), flight('AppendEntries', 'ab', 20, { entries: 1 })];
  const answers = [5, 25].map((sentMs) => flight('AppendEntriesResponse', 'ba', sentMs, { answer: 'yes' }));
  expect(answers.map((each) => hasLedTo(decided, each, landed, profileOf('raft')))).toEqual([false, true]);
});

test('counts only the ViewChange messages sent to the new PBFT primary as contributing to its election', () => {
  const leads: Moment = { ...when, kind: 'leads', node: 'b', reign: 1, untilMs: null };
  const told = [flight('ViewChange', 'cb', 0), flight('ViewChange', 'cd', 0), flight('Status', 'cb', 0)];
  expect(told.map((each) => hasLedTo(leads, each, [], profileOf('pbft')))).toEqual([true, false, false]);
});
