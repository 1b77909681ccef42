import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { DeliveredBroadcast } from '@quorate/protocols/core';
import { formatPayloadPreview, maxPayloadPreviewLength } from '@quorate/protocols/encoding';
import type { TraceEventBody } from '../../trace/index.js';

/** Number of bytes of a payload's hash that are traced, which is enough to distinguish payloads on screen. */
const digestBytes = 8;

/** Builds the trace event for a delivered broadcast: its id, and its payload's size, digest and preview. */
export function toDeliveryEvent(
  { origin, originIncarnation, sequence, payload }: DeliveredBroadcast,
  isRecovered: boolean,
): Extract<TraceEventBody, { type: 'delivery' }> {
  const digest = bytesToHex(sha256(payload).subarray(0, digestBytes));
  const preview = formatPayloadPreview(payload, maxPayloadPreviewLength);
  const id = { origin, originIncarnation, sequence };
  return { type: 'delivery', ...id, bytes: payload.length, digest, preview, isRecovered };
}
