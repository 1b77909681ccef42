import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { Delivery } from '../../core/index.js';
import { maxPreviewLength, type TraceBody } from '../../trace/index.js';
import { previewPayload } from '../../wire/index.js';

/** Long enough to distinguish payloads on screen. */
const digestBytes = 8;

/** Builds the trace event for a delivered broadcast: its id, and its payload's size, digest and preview. */
export function toDeliveryEvent(
  { origin, originIncarnation, sequence, payload }: Delivery,
  isRecovered: boolean,
): Extract<TraceBody, { type: 'delivery' }> {
  const digest = bytesToHex(sha256(payload).subarray(0, digestBytes));
  const preview = previewPayload(payload, maxPreviewLength);
  const id = { origin, originIncarnation, sequence };
  return { type: 'delivery', ...id, bytes: payload.length, digest, preview, isRecovered };
}
