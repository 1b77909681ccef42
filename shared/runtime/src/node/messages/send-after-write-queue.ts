import type { NodeId, WriteId } from '@quorate/protocols/core';
import { maxMessagesAwaitingDiskWrite } from '../limits.js';

/**
 * Holds outgoing messages until the disk write that they depend on is durable. Each receiver can fill at most
 * half of the queue, so a peer that floods this node with requests loses only its own replies.
 */
export class SendAfterWriteQueue<Send extends { readonly to: NodeId; readonly after?: WriteId | undefined }> {
  private readonly held = new Map<WriteId, Send[]>();
  private readonly counts = new Map<NodeId, number>();
  private count = 0;
  private durableUpTo: WriteId = 0;

  /** The id of the latest durable write. All earlier writes are durable too. */
  get lastDurable(): WriteId {
    return this.durableUpTo;
  }

  /**
   * Holds a message if its write is not durable yet. Returns `due` if it can be sent now, `held` if it is
   * held, and `lost` if the buffer is full.
   */
  hold(send: Send): 'due' | 'held' | 'lost' {
    const { after, to } = send;
    if (after === undefined || after <= this.durableUpTo) return 'due';
    const count = (this.counts.get(to) ?? 0) + 1;
    if (count > maxMessagesAwaitingDiskWrite - this.count) return 'lost';
    this.counts.set(to, count);
    this.count += 1;
    const held = this.held.get(after);
    if (held === undefined) this.held.set(after, [send]);
    else held.push(send);
    return 'held';
  }

  /**
   * Marks `write` as durable and returns the messages that were waiting for it. Writes complete in order, so
   * no message is still waiting for an earlier one.
   */
  release(write: WriteId): readonly Send[] {
    this.durableUpTo = write;
    const held = this.held.get(write) ?? [];
    this.held.delete(write);
    this.count -= held.length;
    for (const { to } of held) this.counts.set(to, (this.counts.get(to) ?? 0) - 1);
    if (this.count === 0) this.counts.clear();
    return held;
  }

  clear(): void {
    this.held.clear();
    this.counts.clear();
    this.count = 0;
  }
}
