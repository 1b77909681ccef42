import * as v from 'valibot';
import type { BroadcastId } from '../../core/index.js';
import { decodeValue, encodeValue } from '../../wire/index.js';
import { positive, sender } from './schemas.js';

const acceptedSchema = v.strictObject({ origin: sender, incarnation: positive, sequence: positive });

/** Encodes the reply to a broadcast request, which is the id assigned to the broadcast. */
export function encodeAccepted({ origin, incarnation, sequence }: BroadcastId): Uint8Array {
  return encodeValue({ origin, incarnation, sequence });
}

/** Decodes the reply to a broadcast request. Throws if the bytes are not a valid reply. */
export function decodeAccepted(result: Uint8Array): BroadcastId {
  return v.parse(acceptedSchema, decodeValue(result));
}
