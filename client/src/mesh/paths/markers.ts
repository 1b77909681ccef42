import { CounterSchema } from '@quorate/shared/core';
import { decodeValue, encodeValue } from '@quorate/shared/wire';
import * as v from 'valibot';
import { MeshViolation } from '../../framing/index.js';
import { MESH_FRAME_TAG } from '../forwarding-messages.js';

/*
 * Markers are control messages placed between the frames of a lane. Frames carry no sequence numbers: each
 * path preserves order, so both ends count them. An epoch identifies one end of a link from when it comes up
 * until it goes down, across all the paths that it uses.
 */
const MAX_MARKER_BYTES = 256;
const epoch = v.pipe(v.string(), v.maxLength(32));

const schema = v.variant('kind', [
  /**
   * An acknowledgement of how many frames have arrived from the receiver's epoch `yours`. It is sent on the
   * control lane, first on each new path and then periodically.
   */
  v.object({
    kind: v.literal('received'),
    epoch,
    yours: v.nullable(epoch),
    counts: v.object({ control: CounterSchema, protocol: CounterSchema, bulk: CounterSchema }),
  }),
  /**
   * Sent on each lane when the sender switches to this path. It gives the sequence number of the next frame.
   */
  v.object({ kind: v.literal('next'), epoch, number: CounterSchema }),
]);

export type PathMarker = v.InferOutput<typeof schema>;

export function isMarker(frame: Uint8Array): boolean {
  return frame[0] === MESH_FRAME_TAG && frame[1] === MESH_FRAME_TAG;
}

export function encodeMarker(mark: PathMarker): Uint8Array {
  return Uint8Array.of(MESH_FRAME_TAG, MESH_FRAME_TAG, ...encodeValue(mark));
}

/** Decodes and validates a frame for which `isMarker` is true. */
export function decodeMarker(frame: Uint8Array): PathMarker | MeshViolation {
  if (frame.length > MAX_MARKER_BYTES)
    return new MeshViolation('oversized', `a marker of ${frame.length} bytes is too large`);
  try {
    return v.parse(schema, decodeValue(frame.subarray(2)));
  } catch (error) {
    return new MeshViolation('malformed', `cannot decode marker: ${String(error)}`);
  }
}
