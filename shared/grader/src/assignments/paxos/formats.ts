import * as v from 'valibot';
import { defineFormat, type MessageOf, type StepOf, shortText } from '../harness/formats.js';
import type { TestCluster } from '../harness/test-cluster.js';

/**
 * Schema of a ballot number. A correct proposer's next ballot must be valid even after a faulty peer has sent
 * the maximum. The maximum is therefore 2^64, where adding a small number has no effect in floating point.
 */
const ballot = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(2 ** 64));
const value = shortText;

export const formats = {
  messages: [
    defineFormat('Prepare', { ballot }),
    defineFormat('Promise', { ballot, accepted: v.nullable(v.object({ ballot, value })) }),
    defineFormat('Accept', { ballot, value }),
    defineFormat('Accepted', { ballot, value }),
    defineFormat('Nack', { ballot, promised: ballot }),
    defineFormat('Decided', { value }),
  ],
  requests: [defineFormat('propose', { value })],
  outputs: [defineFormat('decide', { value })],
  timers: null,
};

export type PaxosCluster = TestCluster<typeof formats>;
export type PaxosMessage = MessageOf<typeof formats>;
export type PaxosStep = StepOf<typeof formats>;
export type Proposal = { readonly ballot: number; readonly value: string };

export const replyTypes = { Prepare: 'Promise', Accept: 'Accepted' } as const;

/** Returns the node that may use a ballot. */
export function getOwner(ballot: number, nodes: readonly string[]): string {
  return `n${((ballot - 1) % nodes.length) + 1}`;
}
