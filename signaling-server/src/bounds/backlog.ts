import type { Socket } from 'socket.io';
import type { Limits } from '../limits.js';

/** What a waiting packet takes of memory beside its data. */
const packetOverheadBytes = 256;

/** Bytes that may be queued for a connection even when the total is over its limit: enough for the longest member list. */
const guaranteedBytes = 64 * 1024;

/** What waits for one connection. */
export type Waiting = {
  /** Whether its network is too far behind to be sent more of this member. */
  isBusy(from: string): boolean;
  /** What is sent to it within `send` comes from this member. */
  sendFrom(from: string, send: () => void): void;
};

/** What the server has sent and the system has not yet taken, for each connection and in all. */
export class Backlog {
  #bytes = 0;

  constructor(private readonly limits: Limits) {}

  get bytes(): number {
    return this.#bytes;
  }

  /** Counts for this connection until it ends. */
  watch(connection: Socket['conn']): Waiting {
    const { waitingBytesOfOneMax, waitingBytesMax, waitingBytesInAllMax } = this.limits;
    let waiting = 0;
    /** The server's own words count under no name. */
    let sender = '';
    const bySender = new Map<string, number>();
    let unflushed: (readonly [from: string, bytes: number])[] = [];
    const add = (from: string, bytes: number) => {
      // Nothing waits for a connection that has ended.
      if (connection.readyState === 'closed') return;
      waiting += bytes;
      this.#bytes += bytes;
      const ofSender = (bySender.get(from) ?? 0) + bytes;
      if (ofSender > 0) bySender.set(from, ofSender);
      else bySender.delete(from);
    };
    connection.on('packetCreate', ({ data }: { readonly data?: string | Uint8Array }) => {
      const bytes = (data?.length ?? 0) + packetOverheadBytes;
      unflushed.push([sender, bytes]);
      add(sender, bytes);
      // Answers and news of members can't be left out, so whoever never reads them has to go.
      const isServerFull = this.#bytes > 2 * waitingBytesInAllMax;
      if (waiting > (isServerFull ? guaranteedBytes : 2 * waitingBytesMax)) connection.close(true);
    });
    connection.on('flush', () => {
      const flushed = unflushed;
      unflushed = [];
      // The connection's own `drain` comes too early: when the transport has the packets, not when it has written them.
      connection.transport.once('drain', () => {
        for (const [from, bytes] of flushed) add(from, -bytes);
      });
    });
    connection.once('close', () => {
      this.#bytes -= waiting;
    });
    return {
      // As the whole fills, each may keep less: those who read have next to nothing waiting, and are served to the last.
      isBusy: (from) =>
        (bySender.get(from) ?? 0) > waitingBytesOfOneMax ||
        waiting > Math.max(0, Math.min(waitingBytesMax, (waitingBytesInAllMax - this.#bytes) / 16)),
      sendFrom: (from, send) => {
        sender = from;
        send();
        sender = '';
      },
    };
  }
}
