import * as v from 'valibot';
import { broadcastRequest, deliverOutput, itemFields } from '../common/broadcast.js';
import { defineFormat } from '../harness/formats.js';
import type { TestCluster } from '../harness/test-cluster.js';

/** The receiver must be able to deliver all items of a message within one handler's limit on actions. */
const maxItems = 500;

export const formats = {
  messages: [
    defineFormat('Gossip', { items: v.pipe(v.array(v.object(itemFields)), v.maxLength(maxItems)) }),
    defineFormat('Digest', { ids: v.array(v.string()) }),
  ],
  requests: [broadcastRequest],
  outputs: [deliverOutput],
  timers: null,
};

export type GossipCluster = TestCluster<typeof formats>;

/** The time for delivery after the faults stop. It is long, because anti-entropy picks peers at random. */
export const deadlineMs = 30_000;
