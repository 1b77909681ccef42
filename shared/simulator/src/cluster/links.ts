import { type NodeId, nextFloat, type RandomState } from '@quorate/protocols/core';
import type { Scheduler } from '@quorate/runtime/util';

/** A node as seen by its links: its id, whether it is up, and a callback for link changes. */
export type LinkEndpoint = {
  readonly id: NodeId;
  readonly up: boolean;
  readonly link: (peer: NodeId, up: boolean) => void;
};

/** Maximum delay before a node notices that a link has gone up or down, in ms. */
const maxNoticeDelayMs = 60;

/**
 * Simulates connections. Two nodes are linked while both are up and at least one direction is not cut. Each
 * end notices a change after its own random delay.
 */
export class VirtualLinks {
  private readonly scheduler: Scheduler;
  private readonly random: RandomState;
  private readonly ends: () => readonly LinkEndpoint[];
  private readonly isCut: (from: NodeId, to: NodeId) => boolean;
  private readonly connected = new Set<string>();
  /**
   * For each end of a link, the time at which its latest up or down notification is due. Used to keep
   * notifications in order.
   */
  private readonly dueMs = new Map<string, number>();

  constructor(
    scheduler: Scheduler,
    random: RandomState,
    ends: () => readonly LinkEndpoint[],
    isCut: (from: NodeId, to: NodeId) => boolean,
  ) {
    this.scheduler = scheduler;
    this.random = random;
    this.ends = ends;
    this.isCut = isCut;
  }

  /** Re-evaluates every pair of nodes. Call it whenever a node or a cut changes. */
  update(): void {
    const ends = this.ends();
    ends.forEach((a, i) => {
      for (const b of ends.slice(i + 1)) this.updatePair(a, b);
    });
  }

  private updatePair(a: LinkEndpoint, b: LinkEndpoint): void {
    const pair = `${a.id} ${b.id}`;
    const isConnected = a.up && b.up && !(this.isCut(a.id, b.id) && this.isCut(b.id, a.id));
    if (isConnected === this.connected.has(pair)) return;
    if (isConnected) this.connected.add(pair);
    else this.connected.delete(pair);
    this.notice(a, b.id, isConnected);
    this.notice(b, a.id, isConnected);
  }

  private notice(end: LinkEndpoint, peer: NodeId, up: boolean): void {
    const key = `${end.id} ${peer}`;
    const { nowMs } = this.scheduler;
    const dueMs = Math.max(nowMs + nextFloat(this.random) * maxNoticeDelayMs, this.dueMs.get(key) ?? 0);
    this.dueMs.set(key, dueMs);
    this.scheduler.schedule(dueMs - nowMs, () => end.link(peer, up));
  }
}
