import { MAX_MESSAGE_BYTES } from '../../net/framing/index.js';

const headerBytes = 4;
/** Maximum number of messages that may overtake a missing one. */
const maxEarlyMessages = 1_024;
const tolerableLossRate = 1 / 200;
/** Bounds how long a link counts as lossy after it has recovered. */
const maxGaps = 3;

/**
 * Numbers the messages of a reliable, unordered data channel, and restores their order at the receiver. The sender
 * may repeat a message. On an ordered channel, the copy would wait for the retransmission of a lost original.
 */
export class MessageSequencer {
  readonly #early = new Map<number, Uint8Array>();
  #nextToSend = 0;
  #nextToDeliver = 0;
  /** The number of gaps in the sequence, less those that the messages received since then have excused. */
  #gaps = 0;

  /** Whether messages overtake others often enough to indicate a lossy link, and not just a full buffer. */
  get isLossy(): boolean {
    return this.#gaps > 1;
  }

  /** Returns a copy of the message with the next sequence number in front. */
  wrap(message: Uint8Array): Uint8Array<ArrayBuffer> {
    const numbered = new Uint8Array(headerBytes + message.length);
    new DataView(numbered.buffer).setInt32(0, this.#nextToSend++);
    numbered.set(message, headerBytes);
    return numbered;
  }

  /**
   * Returns the messages that are now in order, or null if too many are waiting. Data that cannot be a numbered
   * message is returned as it is, for the frame reader to reject.
   */
  unwrap(data: unknown): readonly unknown[] | null {
    if (
      !(data instanceof Uint8Array) ||
      data.length <= headerBytes ||
      data.length > headerBytes + MAX_MESSAGE_BYTES
    )
      return [data];
    const number = new DataView(data.buffer, data.byteOffset).getInt32(0);
    // 32-bit arithmetic lets the numbers wrap around.
    const distance = (number - this.#nextToDeliver) | 0;
    if (distance > maxEarlyMessages) return null;
    const isGap = distance > 0 && this.#early.size === 0;
    this.#gaps = isGap ? Math.min(this.#gaps + 1, maxGaps) : Math.max(0, this.#gaps - tolerableLossRate);
    if (distance >= 0) this.#early.set(this.#nextToDeliver + distance, data.subarray(headerBytes));
    const ready: unknown[] = [];
    for (; this.#early.has(this.#nextToDeliver); this.#early.delete(this.#nextToDeliver++))
      ready.push(this.#early.get(this.#nextToDeliver));
    return ready;
  }
}
