import { KeyedTokenBuckets, type NodeId } from '@quorate/shared/core';
import { deflate, inflate, readInflatedLength, traceCompressionDictionary } from '@quorate/shared/wire';
import type { SignedBroadcast } from '../tabs/signed-broadcast.js';
import {
  ControlMessageError,
  decodeControlMessage,
  encodeControlMessage,
  isRoomBroadcast,
  type RoomBroadcast,
} from './messages.js';

const maxInflatedBytes = 1024 * 1024;
/** Maximum size of a signed record. The compressed records of a full room must fit in one frame. */
const maxRecordBytes = { compressed: 12 * 1024, inflated: 48 * 1024 } as const;

/**
 * Rate limits on the broadcasts that one neighbour may send or relay. They allow for the burst when forty tabs
 * join at once. Bytes are counted after decompression.
 */
const neighbourLimits = {
  burst: 2_000,
  perSecond: 500,
  bytesBurst: 8 * 1024 * 1024,
  bytesPerSecond: 1024 * 1024,
} as const;

export function encodeBroadcast(message: RoomBroadcast): Uint8Array<ArrayBuffer> {
  return deflate(encodeControlMessage(message), traceCompressionDictionary);
}

/** Returns the number of bytes for which an encoded broadcast counts in rate limits. */
export function measureBroadcast(body: Uint8Array): number {
  return Math.max(body.length, Math.min(maxInflatedBytes, readInflatedLength(body)));
}

/** Decodes and validates broadcasts within a budget for each neighbour. Its methods throw if either check fails. */
export class BroadcastDecoder {
  readonly #budgets = new KeyedTokenBuckets(neighbourLimits);

  decode(from: NodeId, body: Uint8Array, nowMs: number): RoomBroadcast {
    if (!this.#budgets.tryConsume(from, nowMs, measureBroadcast(body)))
      throw new ControlMessageError('too-often', 'too many broadcasts from one tab; wait a few seconds');
    const message = decodeControlMessage(inflate(body, maxInflatedBytes, traceCompressionDictionary));
    if (isRoomBroadcast(message)) return message;
    throw new ControlMessageError('malformed', `${message.type} cannot be broadcast`);
  }

  /** Decodes a signed broadcast without verifying its signature. */
  decodeSigned(from: NodeId, { origin, stamp, body }: SignedBroadcast, nowMs: number): RoomBroadcast {
    const message = this.decode(from, body, nowMs);
    if (message.type !== 'tab') return message;
    if (body.length > maxRecordBytes.compressed || measureBroadcast(body) > maxRecordBytes.inflated)
      throw new RangeError('the tab record is too large');
    if (message.tab.id === origin && message.tab.stamp === stamp) return message;
    throw new ControlMessageError('malformed', 'the record does not match its broadcast');
  }
}
