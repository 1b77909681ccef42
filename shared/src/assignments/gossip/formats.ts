import * as v from 'valibot';
import { broadcastRequest, deliverOutput, itemFields } from '../common/broadcast.js';
import { defineFormat } from '../harness/formats.js';
import type { TestCluster } from '../harness/test-cluster.js';

export const formats = {
  messages: [
    defineFormat('Gossip', { items: v.array(v.object(itemFields)) }),
    defineFormat('Digest', { ids: v.array(v.string()) }),
  ],
  requests: [broadcastRequest],
  outputs: [deliverOutput],
  timers: null,
};

export type GossipCluster = TestCluster<typeof formats>;

/** The time for delivery after the faults stop. It is long, because anti-entropy picks peers at random. */
export const deadlineMs = 30_000;
