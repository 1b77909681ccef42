import { type NodeId, seedRandom } from '@quorate/protocols/core';
import type { MutationContext } from '../src/faults/index.js';

/** Creates the context in which the Byzantine node `self` mutates its messages. */
export function createMutationContext<Message = never>(
  self: NodeId,
  voters: readonly NodeId[] = ['a', 'b', 'c'],
  seed = 1,
): MutationContext<Message> {
  return { self, voters, random: seedRandom(seed), reorderedDigests: new Map(), savedMessages: new Map() };
}
