import * as v from 'valibot';
import { broadcastItemFields, broadcastRequest, deliverOutput } from '../common/broadcast.js';
import { defineFormat } from '../harness/formats.js';
import type { TestCluster } from '../harness/test-cluster.js';

export const formats = {
  messages: [defineFormat('Data', broadcastItemFields), defineFormat('Ack', { id: v.string() })],
  requests: [broadcastRequest],
  outputs: [deliverOutput],
  timers: null,
};

export type BroadcastCluster = TestCluster<typeof formats>;

export const deadlineMs = 10_000;
