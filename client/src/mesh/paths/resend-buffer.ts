import { type Lane, QUEUE_LIMITS } from '../../framing/index.js';

/** Holds one lane's unacknowledged frames so that they can be resent on a new path. */
export class ResendBuffer {
  readonly #lane: Lane;
  readonly frames: Uint8Array[] = [];
  /** The sequence number of the first buffered frame. */
  firstSequence = 0;
  #bytes = 0;

  constructor(lane: Lane) {
    this.#lane = lane;
  }

  /**
   * Returns true if the frame fits. The buffer never holds more than a new path can queue at once, allowing
   * for the markers that are sent first.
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
   * Discards the frames that the peer has received. `count` is the total number that it has received on this
   * lane.
   */
  acknowledge(count: number): void {
    if (count <= this.firstSequence) return;
    for (const frame of this.frames.splice(0, count - this.firstSequence)) this.#bytes -= frame.length;
    this.firstSequence = count;
  }
}
