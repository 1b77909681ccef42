import type { NodeId } from '@quorate/protocols/core';

type Done = (up: boolean) => void;

/** Holds the callbacks of pending `Network.connect` calls, at most one for each peer and caller (`owner`). */
export class LinkRequests {
  private readonly waiting = new Map<NodeId, Map<string, Done>>();

  /** Adds a request. It replaces an earlier one by the same owner, whose callback is never called. */
  add(peer: NodeId, owner: string, done: Done): void {
    const waiting = this.waiting.get(peer);
    if (waiting === undefined) this.waiting.set(peer, new Map([[owner, done]]));
    else waiting.set(owner, done);
  }

  drop(peer: NodeId, owner: string): void {
    const waiting = this.waiting.get(peer);
    waiting?.delete(owner);
    if (waiting?.size === 0) this.waiting.delete(peer);
  }

  /** Completes all pending requests for a link to this peer. */
  settle(peer: NodeId, up: boolean): void {
    const waiting = this.waiting.get(peer);
    if (waiting === undefined) return;
    this.waiting.delete(peer);
    for (const done of waiting.values()) done(up);
  }

  clear(): void {
    this.waiting.clear();
  }
}
