import { describe, expect, it } from 'vitest';
import { type MutationContext, seedRandom } from '../../../core/index.js';
import { parseMessage, type RaftMessage } from '../messages.js';
import { raftByzantineMutator } from '../verification/mutator.js';
import { commandEntry } from './index.js';

const context = (): MutationContext => ({
  self: 'a',
  voters: ['a', 'b', 'c'],
  random: seedRandom(1),
  reorderedDigests: new Map(),
  savedMessages: new Map<string, never>(),
});
const append = (...texts: readonly string[]): RaftMessage => ({
  type: 'appendEntries',
  term: 2,
  prevLogIndex: 4,
  prevLogTerm: 1,
  entries: [{ term: 2, kind: 'noop' }, ...texts.map((text) => commandEntry(2, text))],
  leaderCommit: 4,
  round: 0,
});

describe('the Raft message mutator', () => {
  it('replaces commands while keeping their terms and indexes', () => {
    const swapped = raftByzantineMutator.mutate(append('x', 'y'), 'reorder', context());
    expect(swapped).toEqual(append('y', 'x'));
    const alone = raftByzantineMutator.mutate(append('x'), 'reorder', context());
    expect(alone).toMatchObject({ entries: [{ kind: 'noop' }, { term: 2, kind: 'noop' }] });
    expect(raftByzantineMutator.mutate(append('x'), 'alter-digest', context())).not.toEqual(append('x'));
  });

  it('inflates the match index and inverts votes', () => {
    const copies: RaftMessage = {
      type: 'appendEntriesResponse',
      success: true,
      term: 2,
      matchIndex: 5,
      round: 0,
    };
    const claimed = raftByzantineMutator.mutate(copies, 'alter-digest', context());
    expect(
      claimed?.type === 'appendEntriesResponse' && claimed.success ? claimed.matchIndex : 0,
    ).toBeGreaterThan(5);
    const vote: RaftMessage = { type: 'requestVoteResponse', term: 2, voteGranted: false };
    expect(raftByzantineMutator.mutate(vote, 'alter-digest', context())).toEqual({
      ...vote,
      voteGranted: true,
    });
  });

  it('makes a candidate claim a longer and newer log', () => {
    const asked = { term: 9, lastLogIndex: 4, lastLogTerm: 2, leadershipTransfer: false };
    const original: RaftMessage = { type: 'requestVote', ...asked };
    expect(raftByzantineMutator.classify(original, [])).toMatchObject({ kind: 'view-change' });
    expect(raftByzantineMutator.mutate(original, 'omit', context())).toEqual({
      ...original,
      lastLogIndex: 1_004,
      lastLogTerm: 8,
    });
  });

  it('falsifies the results sent to clients', () => {
    const original: RaftMessage = {
      type: 'clientResponses',
      applied: 0,
      leader: 'a',
      responses: [{ request: 1, status: 'ok', result: Uint8Array.of(4) }],
    };
    const mutation = raftByzantineMutator.mutate(original, 'alter-result', context());
    expect(mutation).toMatchObject({ responses: [{ request: 1, status: 'ok' }] });
    expect(mutation).not.toEqual(original);
  });

  it('grants every vote and acknowledges every entry', () => {
    expect(
      raftByzantineMutator.voteFor(
        { type: 'requestVote', term: 3, lastLogIndex: 0, lastLogTerm: 0, leadershipTransfer: false },
        context(),
      ),
    ).toEqual([{ type: 'requestVoteResponse', term: 3, voteGranted: true }]);
    expect(raftByzantineMutator.voteFor(append('x'), context())).toMatchObject([
      { success: true, matchIndex: 6 },
    ]);
  });

  it('produces messages that pass validation, and cannot impersonate other nodes', () => {
    for (const [original, mutation] of [
      [append('x', 'y'), 'reorder'],
      [append('x'), 'alter-digest'],
    ] as const) {
      const mutated = raftByzantineMutator.mutate(original, mutation, context());
      expect(parseMessage(structuredClone(mutated))).toEqual(mutated);
    }
    expect(raftByzantineMutator.impersonate(append('x'), 'b', context())).toBeNull();
  });
});
