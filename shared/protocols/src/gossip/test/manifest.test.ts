import { expect, it } from 'vitest';
import { extractEquivocationClaims } from '../manifest.js';
import { makeGossipMessage, makeTestBroadcastMessage } from './node.js';

it('only a broadcast received directly from its origin is used for equivocation detection', () => {
  const own = makeGossipMessage(makeTestBroadcastMessage('b', 1));
  if (own.type !== 'gossip') throw new Error('expected a gossip message');
  expect(extractEquivocationClaims({ ...own, round: 0 }).map(({ slot }) => slot)).toEqual(['broadcast 1/1']);
  expect(extractEquivocationClaims({ ...own, round: 1 })).toEqual([]);
});
