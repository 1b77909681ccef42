import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { NodeNameSchema } from '../../core/index.js';
import { maxPreviewLength } from '../../trace/index.js';
import { decodeValue, encodeValue, previewPayload } from '../../wire/index.js';
import type { Value } from './messages.js';

/** Length of a value's digest in bytes. It matches the digests of deliveries in the trace. */
const digestBytes = 8;

/** Returns a string that identifies a value by its submitter and the digest of its payload. */
export function valueId({ by, payload }: Value): string {
  return `${by}/${digestOf(payload)}`;
}

function digestOf(payload: Uint8Array): string {
  return bytesToHex(sha256(payload).subarray(0, digestBytes));
}

/** A summary of a value for trace notes: its submitter, a preview of its payload and its digest. */
export type ValueSummary = { readonly by: string; readonly value: string; readonly digest: string };

/**
 * Caches summaries by payload, which is immutable. `observe` needs one at every step, and hashing 64 kB is
 * slow.
 */
const summaryCache = new WeakMap<Uint8Array, ValueSummary>();

export function summarizeValue({ by, payload }: Value): ValueSummary {
  const known = summaryCache.get(payload);
  if (known?.by === by) return known;
  const summary = { by, value: previewPayload(payload, maxPreviewLength), digest: digestOf(payload) };
  summaryCache.set(payload, summary);
  return summary;
}

const decisionSchema = v.strictObject({ by: NodeNameSchema, payload: v.instance(Uint8Array) });

/** Encodes the chosen value as the reply to a `propose` request. */
export function encodeDecision({ by, payload }: Value): Uint8Array {
  return encodeValue({ by, payload });
}

/** Decodes the reply to a `propose` request. Throws if it is malformed. */
export function decodeDecision(result: Uint8Array): Value {
  return v.parse(decisionSchema, decodeValue(result));
}
