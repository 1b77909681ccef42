import { byzantineFaultsTolerated, byzantineQuorumSize } from '@quorate/protocols/core';
import * as v from 'valibot';
import { broadcastItemFields, broadcastRequest } from '../common/broadcast.js';
import { defineFormat, type MessageOf, type StepOf } from '../harness/formats.js';
import type { TestCluster } from '../harness/test-cluster.js';

const fields = { origin: v.pipe(v.string(), v.regex(/^n\d{1,2}$/)), ...broadcastItemFields };

export const formats = {
  messages: [defineFormat('Initial', fields), defineFormat('Echo', fields), defineFormat('Ready', fields)],
  requests: [broadcastRequest],
  outputs: [defineFormat('deliver', fields)],
  timers: null,
};

export const deadlineMs = 10_000;

export type BrachaCluster = TestCluster<typeof formats>;
export type BrachaMessage = MessageOf<typeof formats>;
export type BrachaStep = StepOf<typeof formats>;

/** Returns the name that identifies a broadcast, such as `n1/r2`. */
export function getBroadcastName({ origin, id }: { readonly origin: string; readonly id: string }): string {
  return `${origin}/${id}`;
}

/** Returns the number of Byzantine nodes that a cluster tolerates, and the size of its Echo quorum. */
export function getThresholds({ length: n }: readonly string[]) {
  return { f: byzantineFaultsTolerated(n), echoQuorum: byzantineQuorumSize(n) };
}

/**
 * Returns the message that a node received in a step, or null if there is none or it is a forged `Initial`. A
 * client's request counts as an `Initial` from the node itself.
 */
export function getReceivedMessage({
  node,
  input,
}: BrachaStep): { from: string; message: BrachaMessage } | null {
  if (input.kind === 'request')
    return { from: node, message: { ...input.request, type: 'Initial', origin: node } };
  if (input.kind !== 'message') return null;
  return input.message.type === 'Initial' && input.message.origin !== input.from ? null : input;
}
