import { ServerResponse } from 'node:http';
import type { Socket } from 'socket.io';
import type { ServerLimits } from '../limits.js';

/** Estimated memory overhead of a queued packet, in addition to its data. */
const packetOverheadBytes = 256;

/**
 * Number of bytes that may always be queued for one connection, even when the server's total send backlog is
 * over its limit. Enough for the longest member list.
 */
const guaranteedBytes = 64 * 1024;

/** The outgoing queue of one connection, with usage tracked per sender. */
export type SendQueue = {
  /** Whether the queue is too full to accept more messages from the member `from`. */
  isBusy(from: string): boolean;
  /** Calls `send` and attributes the packets that it queues to the member `from`. */
  sendFrom(from: string, send: () => void): void;
};

/**
 * Tracks outgoing bytes that have not yet been written to the operating system, per connection and in total.
 */
export class SendBacklog {
  #bytes = 0;

  constructor(private readonly limits: ServerLimits) {}

  get bytes(): number {
    return this.#bytes;
  }

  /** Tracks the outgoing queue of a connection until the connection closes. */
  track(connection: Socket['conn']): SendQueue {
    const { maxQueuedBytesPerSender, maxQueuedBytes, maxTotalQueuedBytes } = this.limits;
    let queuedBytes = 0;
    /** The member to whom new packets are attributed, or an empty string for the server's own messages. */
    let sender = '';
    const bySender = new Map<string, number>();
    let unflushed: (readonly [from: string, bytes: number])[] = [];
    const unfinishedPolls = new Set<ServerResponse>();
    const add = (from: string, bytes: number) => {
      // The `close` handler has already subtracted this connection's bytes.
      if (connection.readyState === 'closed') return;
      queuedBytes += bytes;
      this.#bytes += bytes;
      const senderBytes = (bySender.get(from) ?? 0) + bytes;
      if (senderBytes > 0) bySender.set(from, senderBytes);
      else bySender.delete(from);
    };
    connection.on('packetCreate', ({ data }: { readonly data?: string | Uint8Array }) => {
      const bytes = (data?.length ?? 0) + packetOverheadBytes;
      unflushed.push([sender, bytes]);
      add(sender, bytes);
      // Replies and membership events cannot be dropped, so a client that never reads them is disconnected.
      const isServerFull = this.#bytes > 2 * maxTotalQueuedBytes;
      if (queuedBytes > (isServerFull ? guaranteedBytes : 2 * maxQueuedBytes)) connection.close(true);
    });
    connection.on('flush', () => {
      const flushed = unflushed;
      unflushed = [];
      const release = () => {
        for (const [from, bytes] of flushed) add(from, -bytes);
      };
      // The connection's own `drain` event fires before the packets are written, and so does a polling transport's.
      const response: unknown = Reflect.get(connection.transport, 'res');
      if (!(response instanceof ServerResponse)) return void connection.transport.once('drain', release);
      unfinishedPolls.add(response);
      response.once('close', () => {
        unfinishedPolls.delete(response);
        release();
      });
    });
    connection.once('close', () => {
      this.#bytes -= queuedBytes;
      for (const response of unfinishedPolls) if (response.writableLength > 0) response.destroy();
    });
    return {
      // The per-connection limit shrinks as the total grows. Clients that read promptly have almost nothing
      // queued, so they are affected last.
      isBusy: (from) =>
        (bySender.get(from) ?? 0) > maxQueuedBytesPerSender ||
        queuedBytes > Math.max(0, Math.min(maxQueuedBytes, (maxTotalQueuedBytes - this.#bytes) / 16)),
      sendFrom: (from, send) => {
        sender = from;
        send();
        sender = '';
      },
    };
  }
}
