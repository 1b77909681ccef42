import {
  type ChannelName,
  type FrameLane,
  getChannelForPriorityClass,
  MAX_MESSAGE_BYTES,
  type WirePriorityClass,
} from '../framing/framing.js';
import { SendQueue } from '../framing/send-queue.js';
import type { SendOutcome } from '../types.js';
import type { Connection } from './connection.js';
import type { PeerConnectorDependencies } from './peer-context.js';

/**
 * Sending on a data channel pauses while this many bytes are buffered. The limits are low so that urgent
 * frames do not wait behind much data. The low-priority `bulk` channel buffers only one message, because it
 * shares its congestion window with `main`.
 */
const HIGH_WATER_BYTES: Readonly<Record<ChannelName, number>> = { main: 256 * 1024, bulk: 1 };
export const LOW_WATER_BYTES: Readonly<Record<ChannelName, number>> = { main: 128 * 1024, bulk: 0 };
/** SCTP does not interleave messages, so on a slow link a full-sized `bulk` message blocks `main` for seconds. */
const SLOW_BULK_MESSAGE_BYTES = 4 * 1024;

type FrameSenderDependencies = Pick<PeerConnectorDependencies, 'scheduler' | 'writer'>;

/**
 * Queues the outgoing frames of one link and writes them to its data channels by priority. Frames from one
 * event loop turn are sent together. Nothing is written while `canSend` returns false.
 */
export class FrameSender {
  isLinkSlow = false;
  readonly #connection: Connection;
  readonly #context: FrameSenderDependencies;
  readonly #canSend: () => boolean;
  readonly #queues: Readonly<Record<ChannelName, SendQueue>>;
  #isFlushScheduled = false;

  constructor(connection: Connection, context: FrameSenderDependencies, canSend: () => boolean) {
    this.#connection = connection;
    this.#context = context;
    this.#canSend = canSend;
    this.#queues = {
      main: new SendQueue('main', context.writer),
      bulk: new SendQueue('bulk', context.writer),
    };
  }

  /** Queues a frame, and returns whether it will be sent at the end of this event loop turn. */
  send(lane: FrameLane, frame: Uint8Array): SendOutcome {
    if (!this.queue(lane, frame)) return 'overflow';
    const isBackedUp =
      this.#unsentBytes('main') > HIGH_WATER_BYTES.main ||
      (lane === 'bulk' && this.#unsentBytes('bulk') > MAX_MESSAGE_BYTES);
    return isBackedUp ? 'queued' : 'sent';
  }

  /** Queues a frame. If its lane is full, drops the frame and returns false. */
  queue(lane: WirePriorityClass, frame: Uint8Array): boolean {
    if (!this.#queues[getChannelForPriorityClass(lane)].push(lane, frame)) return false;
    if (this.#isFlushScheduled) return true;
    this.#isFlushScheduled = true;
    this.#context.scheduler.soon(() => {
      this.#isFlushScheduled = false;
      this.flush();
    });
    return true;
  }

  /** Sends an encoded link message ahead of the queue, because the message that ends a link must not wait. */
  sendImmediately(frame: Uint8Array): void {
    const { writer } = this.#context;
    writer.put('link', frame, 0);
    this.#connection.send('main', writer.takeMessage());
  }

  /**
   * Writes queued messages to the data channels until their buffers are full. Low-priority (`bulk`) data is
   * written only when nothing more urgent is queued.
   */
  flush(): void {
    if (!this.#canSend()) return;
    this.#fill('main');
    if (this.#queues.main.isEmpty) this.#fill('bulk');
  }

  #fill(channel: ChannelName): void {
    while (this.#connection.bufferedBytes(channel) < HIGH_WATER_BYTES[channel]) {
      const message = this.#queues[channel].next(
        this.isLinkSlow && channel === 'bulk' ? SLOW_BULK_MESSAGE_BYTES : MAX_MESSAGE_BYTES,
      );
      if (message === null) return;
      this.#connection.send(channel, message);
    }
  }

  #unsentBytes(channel: ChannelName): number {
    return this.#queues[channel].bytes + this.#connection.bufferedBytes(channel);
  }
}
