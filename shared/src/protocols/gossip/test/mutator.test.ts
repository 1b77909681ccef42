import { expect, it } from 'vitest';
import { createMutationContext } from '../../../../testing/index.js';
import { extractEquivocationClaims } from '../verification/claims.js';
import { gossipMutator } from '../verification/mutator.js';
import { GossipTestNode, getDeliveries, makeGossipMessage, makeTestBroadcastMessage } from './node.js';

const context = createMutationContext('b');

it('a delivered forgery makes a node ignore the real broadcast with the same id', () => {
  const own = makeGossipMessage(makeTestBroadcastMessage('b', 1));
  const forged = gossipMutator.impersonate(own, 'c', context);
  if (forged === null) throw new Error('impersonation failed');
  const node = GossipTestNode.withNeighbours(['b', 'c']);
  expect(getDeliveries(node.deliver('b', forged))).toHaveLength(1);
  expect(getDeliveries(node.deliver('c', makeGossipMessage(makeTestBroadcastMessage('c', 1))))).toEqual([]);
  expect(
    gossipMutator.impersonate(makeGossipMessage(makeTestBroadcastMessage('x', 1)), 'c', context),
  ).toBeNull();
});

it('only a broadcast received directly from its origin is used for equivocation detection', () => {
  const own = makeGossipMessage(makeTestBroadcastMessage('b', 1));
  if (own.type !== 'gossip') throw new Error('expected a gossip message');
  expect(extractEquivocationClaims({ ...own, round: 0 }).map(({ slot }) => slot)).toEqual(['broadcast 1/1']);
  expect(extractEquivocationClaims({ ...own, round: 1 })).toEqual([]);
});
