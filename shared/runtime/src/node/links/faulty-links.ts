import { type NodeId, nextBoolean, type RandomState } from '@quorate/protocols/core';
import { FaultTable, type FaultWithId, type LinkFault } from '../../faults/index.js';
import type { MessageFaultKind } from '../../trace/index.js';

/**
 * The effect of injected faults on an outgoing message: how many copies are sent, and which faults affected
 * it.
 */
export type SendOutcome = {
  readonly copies: number;
  readonly hits: readonly AppliedFault[];
  readonly lostTo: MessageFaultKind | null;
};
export type AppliedFault = { readonly by: MessageFaultKind; readonly fault: string };

/**
 * Applies injected network faults at one node. Messages are dropped or duplicated when sent, and delayed when
 * received. A cut link blocks them at both ends.
 */
export class FaultyLinks {
  private readonly self: NodeId;
  private readonly random: RandomState;
  private readonly table = new FaultTable();

  constructor(self: NodeId, random: RandomState) {
    this.self = self;
    this.random = random;
  }

  replace(entries: readonly FaultWithId[]): void {
    this.table.replace(entries);
  }

  counts(): { readonly [fault: string]: number } {
    return this.table.counts();
  }

  /** Returns whether both directions are cut. The `Process` then sees the link as down. */
  isPartitionedFrom(peer: NodeId): boolean {
    return this.isCut(this.self, peer) && this.isCut(peer, this.self);
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.table.find('cut', from, to) !== undefined;
  }

  /** Returns the cut links between these nodes. */
  cutsAmong(nodes: readonly NodeId[]): readonly (readonly [from: NodeId, to: NodeId])[] {
    return nodes.flatMap((from) =>
      nodes.filter((to) => to !== from && this.isCut(from, to)).map((to) => [from, to] as const),
    );
  }

  applyOnSend(to: NodeId): SendOutcome {
    const hits: AppliedFault[] = [];
    let copies = 1;
    for (const entry of this.table.faultsOnLink(this.self, to)) {
      const by = this.sampleFault(entry);
      if (by === null || by === 'delay') continue;
      this.table.recordHit(entry);
      hits.push({ by, fault: entry.id });
      if (by === 'duplicate') copies = 2;
      else return { copies: 0, hits, lostTo: by };
    }
    return { copies, hits, lostTo: null };
  }

  /** Returns how long delay faults hold back a message from `from`, in cluster ms. */
  delay(from: NodeId): { readonly delayMs: number; readonly hits: readonly AppliedFault[] } {
    const hits: AppliedFault[] = [];
    let delayMs = 0;
    for (const entry of this.table.faultsOnLink(from, this.self)) {
      if (entry.fault.kind !== 'delay' || this.sampleFault(entry) === null) continue;
      this.table.recordHit(entry);
      hits.push({ by: 'delay', fault: entry.id });
      delayMs += entry.fault.ms;
    }
    return { delayMs, hits };
  }

  /**
   * Returns the injected link cut that blocks a message arriving from `from`, or null if there is none.
   * Increments that fault's count of affected messages.
   */
  cutOnArrival(from: NodeId): AppliedFault | null {
    const entry = this.table.find('cut', from, this.self);
    if (entry === undefined) return null;
    this.table.recordHit(entry);
    return { by: 'cut', fault: entry.id };
  }

  private sampleFault({ fault }: FaultWithId<LinkFault>): LinkFault['kind'] | null {
    if (fault.kind === 'cut') return 'cut';
    if (fault.rate >= 1) return fault.kind;
    return nextBoolean(this.random, fault.rate) ? fault.kind : null;
  }
}
