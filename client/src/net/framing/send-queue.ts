import {
  type ChannelName,
  MAX_FRAME_BYTES,
  type MessageWriter,
  PRIORITY_CLASSES_BY_CHANNEL,
  type WirePriorityClass,
} from './framing.js';

export type QueueLimits = { readonly maxBytes: number; readonly maxFrames: number };

/**
 * Send queue limits for each priority class (lane). Every class that carries application data can hold at
 * least two frames of the maximum size.
 */
export const QUEUE_LIMITS: Readonly<Record<WirePriorityClass, QueueLimits>> = {
  link: { maxBytes: 64 * 1024, maxFrames: 256 },
  control: { maxBytes: 2 * MAX_FRAME_BYTES, maxFrames: 4_096 },
  protocol: { maxBytes: 2 * MAX_FRAME_BYTES, maxFrames: 16_384 },
  bulk: { maxBytes: 4 * MAX_FRAME_BYTES, maxFrames: 16_384 },
};

/**
 * The number of sent frames after which the queue's array is compacted. Compaction is batched because it
 * copies all remaining frames.
 */
const COMPACTION_THRESHOLD = 1_024;

class LaneQueue {
  readonly lane: WirePriorityClass;
  readonly #limits: QueueLimits;
  #frames: Uint8Array[] = [];
  #head = 0;
  /** The number of bytes of the first queued frame that have already been written to messages. */
  #offset = 0;
  bytes = 0;

  constructor(lane: WirePriorityClass, limits: QueueLimits) {
    this.lane = lane;
    this.#limits = limits;
  }

  get count(): number {
    return this.#frames.length - this.#head;
  }

  push(frame: Uint8Array): boolean {
    if (this.count >= this.#limits.maxFrames || this.bytes + frame.length > this.#limits.maxBytes)
      return false;
    this.#frames.push(frame);
    this.bytes += frame.length;
    return true;
  }

  /**
   * Writes queued frames into the outgoing message. Returns true if all of them fitted, or false if the
   * message is full.
   */
  fill(writer: MessageWriter, maxBytes?: number): boolean {
    for (;;) {
      const frame = this.#frames[this.#head];
      if (frame === undefined) return true;
      const offset = writer.put(this.lane, frame, this.#offset, maxBytes);
      if (offset === null) return false;
      this.bytes -= offset - this.#offset;
      this.#offset = offset;
      if (offset < frame.length) return false;
      this.#shift();
    }
  }

  #shift(): void {
    this.#offset = 0;
    this.#head += 1;
    if (this.#head === this.#frames.length || this.#head >= COMPACTION_THRESHOLD) {
      this.#frames = this.#frames.slice(this.#head);
      this.#head = 0;
    }
  }
}

/**
 * Queues outgoing frames for one data channel and sends higher priorities first. Each priority class (lane)
 * has its own size limit.
 */
export class SendQueue {
  readonly #lanes: readonly LaneQueue[];
  readonly #writer: MessageWriter;

  constructor(channel: ChannelName, writer: MessageWriter, limits = QUEUE_LIMITS) {
    this.#lanes = PRIORITY_CLASSES_BY_CHANNEL[channel].map((lane) => new LaneQueue(lane, limits[lane]));
    this.#writer = writer;
  }

  get bytes(): number {
    return this.#lanes.reduce((sum, lane) => sum + lane.bytes, 0);
  }

  get isEmpty(): boolean {
    return this.#lanes.every((lane) => lane.count === 0);
  }

  /**
   * Queues a frame. If the queue for its priority class (`lane`) is full, drops the frame and returns false.
   */
  push(lane: WirePriorityClass, frame: Uint8Array): boolean {
    return this.#lanes.find((queue) => queue.lane === lane)?.push(frame) ?? false;
  }

  /**
   * Returns the next message, or `null` if the queue is empty. The message must be sent before the next call.
   */
  next(maxBytes?: number): Uint8Array<ArrayBuffer> | null {
    for (const lane of this.#lanes) {
      if (!lane.fill(this.#writer, maxBytes)) break;
    }
    return this.#writer.isEmpty ? null : this.#writer.takeMessage();
  }
}
