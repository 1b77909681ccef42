import { emptyLogObservation, serverInstanceName } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import { expect, test } from 'vitest';
import { applyTraceEvent } from '../../../cluster/state/narration/narration.js';
import type { Narration, NodeStateForNarration } from '../../../cluster/state/narration/narration-state.js';
import { emptyNarration } from '../../../cluster/state/narration/narration-state.js';
import { raftHeadlineRules } from '../../raft/narration.js';
import { protocolViews } from '../../registry.js';
import { computeHeadline } from './headline.js';

const voters = ['n1', 'n2', 'n3'];
const quorum = { voters, needed: 2 };
const sinceMs = 0;

function narrationOf(members: {
  readonly [node: string]: readonly [role: string, epoch: number];
}): Narration {
  const all = Object.entries(members).map(([node, [role, epoch]]): [string, NodeStateForNarration] => [
    node,
    { incarnation: 1, isUp: true, role, hasLeaderRole: role === 'leader', epoch, observation: null },
  ]);
  return { ...emptyNarration, members: new Map(all) };
}

test('the headline reports an election instead of the old leader once there is a candidate in a newer term', () => {
  const narration = narrationOf({ n1: ['leader', 5], n2: ['candidate', 7], n3: ['follower', 7] });
  expect(computeHeadline(raftHeadlineRules, narration, quorum, sinceMs)).toMatchObject({
    kind: 'leader-change',
    step: 'election',
    nodes: ['n2'],
    epoch: 7,
  });
});

test('a commit from before the episode is not its outcome', () => {
  const narration = narrationOf({ n1: ['leader', 5], n2: ['follower', 5], n3: ['follower', 5] });
  const entry = { author: 'n3', text: 'pizza', request: '1/1', index: 3, epoch: 5, seenMs: 0 };
  const events: Narration['events'] = [{ kind: 'committed', atMs: 0, seenMs: 0, count: 1, entry }];
  expect(computeHeadline(raftHeadlineRules, { ...narration, events }, quorum, 1)?.kind).toBe('elected');
});

test('the headline for a committed entry never says that fewer than a quorum of nodes store it', () => {
  const narration = narrationOf({ n1: ['leader', 5], n2: ['follower', 5], n3: ['follower', 5] });
  const entry = { author: 'n3', text: 'pizza', request: '1/1', index: 3, epoch: 5, seenMs: 0 };
  const events: Narration['events'] = [{ kind: 'committed', atMs: 0, seenMs: 0, count: 1, entry }];
  expect(computeHeadline(raftHeadlineRules, { ...narration, events }, quorum, sinceMs)).toMatchObject({
    kind: 'committed',
    holders: 2,
  });
});

test.each([
  ['raft', 'pre-candidate', 'pre-vote'],
  ['multi-paxos', 'preparing', 'phase-1'],
  ['zab', 'prospective-leader', 'discovery'],
  ['pbft', 'view-change', 'view-change'],
] as const)(
  '%s: while there is no leader, a node in the role `%s` makes the headline report the election step `%s`',
  (name, role, step) => {
    const rules = protocolViews[name].headline ?? expect.fail('no headline rules');
    const others = { n2: [role, 6], n3: ['follower', 5] } as const;
    const headline = computeHeadline(rules, narrationOf(others), quorum, sinceMs);
    expect(headline).toMatchObject({ kind: 'leader-change', step, nodes: ['n2'], epoch: 6 });
    expect(computeHeadline(rules, narrationOf({ n1: ['leader', 5], ...others }), quorum, sinceMs)?.kind).toBe(
      'elected',
    );
  },
);

function withNote(narration: Narration, node: string, code: string, data: object): Narration {
  const note = { type: 'note', instance: serverInstanceName, node, code, data } as TraceEvent;
  return applyTraceEvent(protocolViews.raft.trace, narration, note, { atMs: 0, seenMs: 0 });
}

test('the headline does not say that a candidate timed out if leadership was transferred to it', () => {
  const inTerm = (term: number): Narration =>
    withNote(narrationOf({ n1: ['follower', 5], n2: ['candidate', term] }), 'n2', 'timeout-now', { term: 5 });
  expect(computeHeadline(raftHeadlineRules, inTerm(6), quorum, sinceMs)).toMatchObject({ step: 'transfer' });
  expect(computeHeadline(raftHeadlineRules, inTerm(7), quorum, sinceMs)).toMatchObject({ step: 'election' });
});

test.each([
  ['n1', 'election'],
  [null, 'election'],
  ['n3', 'split-vote'],
])('with two candidates and a third vote for %s, the headline reports the step `%s`', (third, step) => {
  const votes: { readonly [node: string]: string | null } = { n1: 'n1', n2: 'n2', n3: third };
  const narration = narrationOf({
    n1: ['candidate', 6],
    n2: ['candidate', 6],
    n3: [third === 'n3' ? 'candidate' : 'follower', 6],
  });
  const members = new Map(
    [...narration.members].map(([node, member]) => {
      const detail = { votedFor: votes[node] ?? null };
      return [
        node,
        { ...member, observation: { ...emptyLogObservation, role: member.role, epoch: 6, detail } },
      ];
    }),
  );
  const headlineAfter = (notes: Narration['notes']) =>
    computeHeadline(raftHeadlineRules, { ...narration, members, notes }, quorum, sinceMs);
  const refusal = { node: 'n2', code: 'vote-refused', data: { to: 'n1', term: 6 }, seenMs: 0 };
  expect(headlineAfter([refusal])).toMatchObject({ step });
  expect(headlineAfter([]), 'before any RequestVote is answered').toMatchObject({ step: 'election' });
});
