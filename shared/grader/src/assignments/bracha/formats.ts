import { byzantineFaultsTolerated, byzantineQuorumSize } from '@quorate/protocols/core';
import * as v from 'valibot';
import { broadcastItemFields, broadcastRequest, type Diagnosis } from '../common/broadcast.js';
import { last, receives, receivesRequest, sends } from '../harness/cause.js';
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

/** Returns a diagnosis that blames the last of the messages of this type that required a node to act. */
export function blameReceipt(
  advice: string,
  node: string,
  type: BrachaMessage['type'],
  name: string,
  value: string,
): Diagnosis {
  const message = describeMessage(type, name, value);
  // A request counts as an `Initial`, and a node's own vote counts as soon as it is sent.
  const own = type === 'Initial' ? receivesRequest({ id: message.id }) : sends(message);
  return { advice, cause: last('noReaction', node, receives(message), own) };
}

/** Returns the fields of a message of the broadcast with this name. */
export function describeMessage(type: BrachaMessage['type'], name: string, value: string) {
  const slash = name.indexOf('/');
  return { type, origin: name.slice(0, slash), id: name.slice(slash + 1), value };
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
