import { expect, it } from 'vitest';
import { extractRaftEquivocationClaims } from '../manifest.js';
import type { RaftMessage } from '../messages.js';
import { makeAppendEntries, makeVoteResponse } from './index.js';

const command = (term: number, ...bytes: number[]) =>
  ({ term, kind: 'command', command: Uint8Array.from(bytes) }) as const;
const append = (term: number, ...entries: Extract<RaftMessage, { type: 'appendEntries' }>['entries']) =>
  makeAppendEntries(entries, { term, prevLogIndex: 4, prevLogTerm: 1, round: 1 });
const claimsOf = (message: RaftMessage, self = 'a') =>
  extractRaftEquivocationClaims(message, self).map(({ slot, what }) => [slot, what()]);

it('checks AppendEntries for equivocation only in the entries of the leader’s own term', () => {
  const both = claimsOf(append(3, command(2, 1), command(3, 2)));
  expect(both.map(([slot]) => slot)).toEqual(['entry 3/6']);
  expect(claimsOf(append(3, command(3, 1), command(3, 2)))[1]).toEqual(both[0]);
  expect(claimsOf(append(3, command(2, 1), command(3, 3)))).not.toEqual(both);
  expect(claimsOf(append(3, command(2, 1), { term: 3, kind: 'noop' }))).not.toEqual(both);
});

it('checks granted votes for equivocation, but not rejections or pre-votes', () => {
  expect(claimsOf(makeVoteResponse(3), 'b')).toEqual([['vote 3', 'b']]);
  expect(claimsOf(makeVoteResponse(3, false))).toEqual([]);
  expect(claimsOf({ type: 'requestPreVoteResponse', term: 3, requestTerm: 3, voteGranted: true })).toEqual(
    [],
  );
});
