import { describe, expect, it } from 'vitest';
import { createMutationContext } from '../../../../testing/index.js';
import { parseMessage, type RaftMessage } from '../messages.js';
import { raftByzantineMutator } from '../verification/mutator.js';
import {
  commandEntry,
  makeAppendEntries,
  makeAppendSuccess,
  makeVoteRequest,
  makeVoteResponse,
} from './index.js';

const context = () => createMutationContext('a');
const append = (...texts: readonly string[]): RaftMessage =>
  makeAppendEntries([{ term: 2, kind: 'noop' }, ...texts.map((text) => commandEntry(2, text))], {
    term: 2,
    prevLogIndex: 4,
    prevLogTerm: 1,
    leaderCommit: 4,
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
    const copies: RaftMessage = makeAppendSuccess(5, 2);
    const claimed = raftByzantineMutator.mutate(copies, 'alter-digest', context());
    expect(
      claimed?.type === 'appendEntriesResponse' && claimed.success ? claimed.matchIndex : 0,
    ).toBeGreaterThan(5);
    const vote: RaftMessage = makeVoteResponse(2, false);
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
    expect(raftByzantineMutator.voteFor(makeVoteRequest(3, 0, 0), context())).toEqual([makeVoteResponse(3)]);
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
