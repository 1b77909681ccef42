import { type Lane, QUEUE_LIMITS } from '../../framing/index.js';

/** Holds one lane's unacknowledged frames so that they can be resent on a new path. */
export class Unacknowledged {
  readonly #lane: Lane;
  readonly frames: Uint8Array[] = [];
  /** The sequence number of the first buffered frame. */
  first = 0;
  #bytes = 0;

  constructor(lane: Lane) {
    this.#lane = lane;
  }

  /**
   * Returns true if the frame fits. The buffer never holds more than a new path can queue at once, allowing
   * for the markers that are sent first.
   */
  hasRoomFor(frame: Uint8Array): boolean {
    const { framesMax, bytesMax } = QUEUE_LIMITS[this.#lane];
    return this.frames.length < framesMax - 16 && this.#bytes + frame.length <= bytesMax - 4096;
  }

  keep(frame: Uint8Array): void {
    this.frames.push(frame);
    this.#bytes += frame.length;
  }

  /**
   * Discards the frames that the peer has received. `count` is the total number that it has received on this
   * lane.
   */
  acknowledge(count: number): void {
    if (count <= this.first) return;
    for (const frame of this.frames.splice(0, count - this.first)) this.#bytes -= frame.length;
    this.first = count;
  }
}
