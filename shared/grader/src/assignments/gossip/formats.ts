import * as v from 'valibot';
import { broadcastItemFields, broadcastRequest, deliverOutput } from '../common/broadcast.js';
import { defineFormat } from '../harness/formats.js';
import type { TestCluster } from '../harness/test-cluster.js';

/**
 * Maximum number of items in a `Gossip` message. A handler may perform only a limited number of actions, and
 * the receiver must be able to deliver every item in one call.
 */
const maxItems = 500;

export const formats = {
  messages: [
    defineFormat('Gossip', { items: v.pipe(v.array(v.object(broadcastItemFields)), v.maxLength(maxItems)) }),
    defineFormat('Digest', { ids: v.array(v.string()) }),
  ],
  requests: [broadcastRequest],
  outputs: [deliverOutput],
  timers: null,
};

export type GossipCluster = TestCluster<typeof formats>;

/**
 * Time allowed for delivering every broadcast after the faults stop. It is long, because anti-entropy picks
 * peers at random.
 */
export const deadlineMs = 30_000;
