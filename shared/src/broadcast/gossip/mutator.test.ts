import { expect, it } from 'vitest';
import { type MutationContext, seedRandom } from '../../core/index.js';
import { claimsOf } from './claims.js';
import type { GossipMessage } from './messages.js';
import { gossipMutator } from './mutator.js';
import { deliveriesIn, makeBroadcast, makeGossip, receiversOf, TestNode } from './testing/node.js';

const context: MutationContext = {
  self: 'b',
  voters: ['a', 'b', 'c'],
  random: seedRandom(1),
  reorderedDigests: new Map(),
  savedMessages: new Map<string, never>(),
};

it('delivers an impersonated broadcast and then ignores the real one with the same id', () => {
  const own = makeGossip(makeBroadcast('b', 1));
  const forged = gossipMutator.impersonate(own, 'c', context);
  if (forged === null) throw new Error('impersonation failed');
  const node = TestNode.withNeighbours(['b', 'c']);
  expect(deliveriesIn(node.deliver('b', forged))).toHaveLength(1);
  expect(deliveriesIn(node.deliver('c', makeGossip(makeBroadcast('c', 1))))).toEqual([]);
  expect(gossipMutator.impersonate(makeGossip(makeBroadcast('x', 1)), 'c', context)).toBeNull();
});

it('sends GRAFT to a vote-for-all node that announced a message it does not have', () => {
  const announced: GossipMessage = {
    type: 'ihave',
    announcements: [{ origin: 'c', originIncarnation: 1, sequence: 1, round: 1 }],
  };
  const [vote] = gossipMutator.voteFor(announced, context);
  if (vote === undefined) throw new Error('it votes');
  const node = TestNode.withNeighbours(['b', 'c']);
  node.deliver('b', vote);
  node.now += 300;
  expect(receiversOf(node.timeout('missing'), 'graft')).toEqual(['b']);
});

it('makes a claim only for a broadcast received directly from its origin', () => {
  const own = makeGossip(makeBroadcast('b', 1));
  if (own.type !== 'gossip') throw new Error('expected a gossip message');
  expect(claimsOf({ ...own, round: 0 }).map(({ slot }) => slot)).toEqual(['broadcast 1/1']);
  expect(claimsOf({ ...own, round: 1 })).toEqual([]);
});
