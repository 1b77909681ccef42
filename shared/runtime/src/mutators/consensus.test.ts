import { parseMessage, type RaftMessage } from '@quorate/protocols/raft/messages.js';
import { describe, expect, it } from 'vitest';
import { commandEntry, makeAppendEntries } from '../../../protocols/src/raft/test/index.js';
import { createMutationContext } from '../../testing/index.js';
import { raftMutator } from './consensus.js';

const append = (...texts: readonly string[]): RaftMessage =>
  makeAppendEntries([{ term: 2, kind: 'noop' }, ...texts.map((text) => commandEntry(2, text))], {
    term: 2,
    prevLogIndex: 4,
    prevLogTerm: 1,
    leaderCommit: 4,
  });

const context = createMutationContext<RaftMessage>('a');

describe('the Raft message mutator', () => {
  it('replaces commands while keeping their terms and indexes', () => {
    const swapped = raftMutator.equivocate(append('x', 'y'), context);
    expect(swapped).toEqual(append('y', 'x'));
    const alone = raftMutator.equivocate(append('x'), context);
    expect(alone).toMatchObject({ entries: [{ kind: 'noop' }, { term: 2, kind: 'noop' }] });
    for (const mutated of [swapped, alone]) expect(parseMessage(structuredClone(mutated))).toEqual(mutated);
  });
});
