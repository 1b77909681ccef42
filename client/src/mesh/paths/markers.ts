import { CounterSchema } from '@quorate/shared/core';
import { decodeValue, encodeValue } from '@quorate/shared/wire';
import * as v from 'valibot';
import { MeshViolation } from '../../framing/index.js';
import { MESH_FRAME_TAG } from '../forwarding-messages.js';

/*
 * These control messages (markers) go between the frames of a lane. Frames carry no sequence numbers: each
 * path preserves order, so both ends count them. An epoch identifies one end of a link from when it comes up
 * until it goes down, across all the paths that it uses.
 */
const MAX_MARKER_BYTES = 256;
const epoch = v.pipe(v.string(), v.maxLength(32));

const schema = v.variant('kind', [
  /**
   * An acknowledgement of how many frames have arrived on each priority lane. `epoch` and `yours` identify
   * the sender's and the receiver's ends of the link, and change when the link restarts. It is sent first on
   * each new path (WebRTC or the relay), and then periodically.
   */
  v.object({
    kind: v.literal('received'),
    epoch,
    yours: v.nullable(epoch),
    counts: v.object({ control: CounterSchema, protocol: CounterSchema, bulk: CounterSchema }),
  }),
  /**
   * Announces the sequence number of the next frame. It is sent on each priority lane when the sender
   * switches between WebRTC and the relay.
   */
  v.object({ kind: v.literal('next'), epoch, number: CounterSchema }),
]);

export type PathControlMessage = v.InferOutput<typeof schema>;

export function isPathControlFrame(frame: Uint8Array): boolean {
  return frame[0] === MESH_FRAME_TAG && frame[1] === MESH_FRAME_TAG;
}

export function encodePathControlMessage(mark: PathControlMessage): Uint8Array {
  return Uint8Array.of(MESH_FRAME_TAG, MESH_FRAME_TAG, ...encodeValue(mark));
}

/**
 * Decodes and validates a control message for switching between WebRTC and the relay. The caller must first
 * check the frame with `isPathControlFrame`.
 */
export function decodePathControlMessage(frame: Uint8Array): PathControlMessage | MeshViolation {
  if (frame.length > MAX_MARKER_BYTES)
    return new MeshViolation('oversized', `a marker of ${frame.length} bytes is too large`);
  try {
    return v.parse(schema, decodeValue(frame.subarray(2)));
  } catch (error) {
    return new MeshViolation('malformed', `cannot decode marker: ${String(error)}`);
  }
}
