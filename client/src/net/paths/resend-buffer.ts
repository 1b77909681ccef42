import { type FrameLane, QUEUE_LIMITS } from '../framing/index.js';

/**
 * Holds the unacknowledged frames of one priority lane, so that they can be resent when a link switches
 * between WebRTC and the relay.
 */
export class ResendBuffer {
  readonly #lane: FrameLane;
  readonly frames: Uint8Array[] = [];
  /** The sequence number of the first buffered frame. */
  firstSequence = 0;
  #bytes = 0;

  constructor(lane: FrameLane) {
    this.#lane = lane;
  }

  /**
   * Returns true if the frame fits in the buffer. The limit ensures that the whole buffer, plus a few control
   * messages, fits in a new connection's send queue when it is resent.
   */
  hasCapacityFor(frame: Uint8Array): boolean {
    const { maxFrames, maxBytes } = QUEUE_LIMITS[this.#lane];
    return this.frames.length < maxFrames - 16 && this.#bytes + frame.length <= maxBytes - 4096;
  }

  add(frame: Uint8Array): void {
    this.frames.push(frame);
    this.#bytes += frame.length;
  }

  /**
   * Discards the frames that the peer has received. `count` is cumulative: the total number of this buffer's
   * frames that have arrived.
   */
  acknowledge(count: number): void {
    if (count <= this.firstSequence) return;
    for (const frame of this.frames.splice(0, count - this.firstSequence)) this.#bytes -= frame.length;
    this.firstSequence = count;
  }
}
