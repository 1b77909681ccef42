import { expect, it } from 'vitest';
import { type LiarContext, seedRandom } from '../../core/index.js';
import { forgery } from './forge.js';
import type { GossipMessage } from './messages.js';
import { sayings } from './sayings.js';
import { broadcastOf, delivered, gossipOf, receivers, TestNode } from './testing/node.js';

const context: LiarContext = {
  self: 'b',
  voters: ['a', 'b', 'c'],
  random: seedRandom(1),
  otherOrders: new Map(),
  kept: new Map<string, never>(),
};

it('delivers an impersonated broadcast and then ignores the real one with the same id', () => {
  const own = gossipOf(broadcastOf('b', 1));
  const forged = forgery.impersonate(own, 'c', context);
  if (forged === null) throw new Error('impersonation failed');
  const node = TestNode.withNeighbours(['b', 'c']);
  expect(delivered(node.deliver('b', forged))).toHaveLength(1);
  expect(delivered(node.deliver('c', gossipOf(broadcastOf('c', 1))))).toEqual([]);
  expect(forgery.impersonate(gossipOf(broadcastOf('x', 1)), 'c', context)).toBeNull();
});

it('sends GRAFT to a vote-for-all node that announced a message it does not have', () => {
  const announced: GossipMessage = {
    type: 'ihave',
    announcements: [{ origin: 'c', incarnation: 1, sequence: 1, round: 1 }],
  };
  const [vote] = forgery.agree(announced, context);
  if (vote === undefined) throw new Error('it votes');
  const node = TestNode.withNeighbours(['b', 'c']);
  node.deliver('b', vote);
  node.now += 300;
  expect(receivers(node.timeout('missing'), 'graft')).toEqual(['b']);
});

it('makes a claim only for a broadcast received directly from its origin', () => {
  const own = gossipOf(broadcastOf('b', 1));
  if (own.type !== 'gossip') throw new Error('expected a gossip message');
  expect(sayings({ ...own, round: 0 }).map(({ slot }) => slot)).toEqual(['broadcast 1/1']);
  expect(sayings({ ...own, round: 1 })).toEqual([]);
});
