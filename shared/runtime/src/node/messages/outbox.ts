import type { NodeId } from '@quorate/protocols/core';

type PendingMessage = { ready: boolean; message: unknown; readonly send: (message: unknown) => void };

/**
 * Keeps outgoing messages in order per peer while they are signed asynchronously. The messages to one peer
 * can fill at most half of the outbox.
 */
export class Outbox {
  private readonly max: number;
  private readonly peers = new Map<NodeId, PendingMessage[]>();
  private count = 0;

  constructor(max: number) {
    this.max = max;
  }

  /**
   * Queues a message. `prepare` produces its final form, synchronously or later, and `send` is called with it
   * in queue order. Returns false if the outbox is full and the message is dropped.
   */
  add(
    to: NodeId,
    prepare: (done: (message: unknown) => void) => void,
    send: (message: unknown) => void,
  ): boolean {
    const queue = this.peers.get(to);
    if ((queue?.length ?? 0) + 1 > this.max - this.count) return false;
    const pending: PendingMessage = { ready: false, message: null, send };
    if (queue === undefined) this.peers.set(to, [pending]);
    else queue.push(pending);
    this.count += 1;
    prepare((message) => {
      pending.message = message;
      pending.ready = true;
      this.drain(to);
    });
    return true;
  }

  /** Discards all pending messages. */
  close(): void {
    this.peers.clear();
    this.count = 0;
  }

  private drain(to: NodeId): void {
    for (;;) {
      const queue = this.peers.get(to);
      const first = queue?.[0];
      if (queue === undefined || first?.ready !== true) return;
      queue.shift();
      this.count -= 1;
      if (queue.length === 0) this.peers.delete(to);
      first.send(first.message);
    }
  }
}
