import * as v from 'valibot';
import type { BroadcastId } from '../../core/index.js';
import { decodeValue, encodeValue } from '../../encoding/index.js';
import { nodeIdSchema, positiveIntegerSchema } from './schemas.js';

const acceptedSchema = v.strictObject({
  origin: nodeIdSchema,
  originIncarnation: positiveIntegerSchema,
  sequence: positiveIntegerSchema,
});

/** Encodes the reply to a broadcast request, which is the id assigned to the broadcast. */
export function encodeBroadcastReply({ origin, originIncarnation, sequence }: BroadcastId): Uint8Array {
  return encodeValue({ origin, originIncarnation, sequence });
}

/** Decodes the reply to a broadcast request. Throws if the bytes are not a valid reply. */
export function decodeBroadcastReply(result: Uint8Array): BroadcastId {
  return v.parse(acceptedSchema, decodeValue(result));
}
