import { CounterSchema } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import * as v from 'valibot';
import { PeerProtocolViolation } from '../framing/framing.js';
import { MESH_FRAME_TAG } from '../signaling/forwarding-messages.js';

/*
 * These control messages (markers) go between the frames of a lane. Frames carry no sequence numbers: each
 * path preserves order, so both ends count them. An epoch identifies one end of a link from when it comes up
 * until it goes down, across all the paths that it uses.
 */
const MAX_MARKER_BYTES = 256;
const epoch = v.pipe(v.string(), v.maxLength(32));

const schema = v.variant('kind', [
  /**
   * Acknowledges how many frames of each priority have arrived. It is sent first on each new transport
   * (WebRTC or the relay), and then periodically. `epoch` is an id for the sender's end of the link and
   * `yours` for the receiver's; an id changes when that end restarts.
   */
  v.object({
    kind: v.literal('received'),
    epoch,
    yours: v.nullable(epoch),
    counts: v.object({ control: CounterSchema, protocol: CounterSchema, bulk: CounterSchema }),
  }),
  /**
   * Announces the sequence number of the next frame, so that the receiver can drop duplicates. It is sent for
   * each priority class when the sender switches between WebRTC and the relay.
   */
  v.object({ kind: v.literal('next'), epoch, number: CounterSchema }),
]);

export type TransportSwitchMessage = v.InferOutput<typeof schema>;

export function isTransportSwitchFrame(frame: Uint8Array): boolean {
  return frame[0] === MESH_FRAME_TAG && frame[1] === MESH_FRAME_TAG;
}

export function encodeTransportSwitchMessage(mark: TransportSwitchMessage): Uint8Array {
  return Uint8Array.of(MESH_FRAME_TAG, MESH_FRAME_TAG, ...encodeValue(mark));
}

/**
 * Decodes and validates a control message for switching between WebRTC and the relay. The caller must first
 * check the frame with `isTransportSwitchFrame`.
 */
export function decodeTransportSwitchMessage(
  frame: Uint8Array,
): TransportSwitchMessage | PeerProtocolViolation {
  if (frame.length > MAX_MARKER_BYTES)
    return new PeerProtocolViolation('oversized', `a marker of ${frame.length} bytes is too large`);
  try {
    return v.parse(schema, decodeValue(frame.subarray(2)), { abortEarly: true });
  } catch (error) {
    return new PeerProtocolViolation('malformed', `cannot decode marker: ${String(error)}`);
  }
}
