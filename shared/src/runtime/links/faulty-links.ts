import { type NodeId, nextChance, type RandomState } from '../../core/index.js';
import { type FaultEntry, type FaultsCheckpoint, FaultTable, type LinkFault } from '../../faults/index.js';
import type { MessageFaultKind } from '../../trace/index.js';

/**
 * The effect of injected faults on an outgoing message: how many copies are sent, and which faults affected
 * it.
 */
export type SendOutcome = {
  readonly copies: number;
  readonly hits: readonly FaultHit[];
  readonly lostTo: MessageFaultKind | null;
};
export type FaultHit = { readonly by: MessageFaultKind; readonly fault: string };

/**
 * Applies injected network faults at one node: drops and duplicates on sending, delays on receiving, and cuts
 * on both.
 */
export class FaultyLinks {
  readonly #self: NodeId;
  readonly #random: RandomState;
  readonly #table = new FaultTable();

  constructor(self: NodeId, random: RandomState) {
    this.#self = self;
    this.#random = random;
  }

  checkpoint(): FaultsCheckpoint {
    return this.#table.checkpoint();
  }

  restore(checkpoint: FaultsCheckpoint): void {
    this.#table.restore(checkpoint);
  }

  replace(entries: readonly FaultEntry[]): void {
    this.#table.replace(entries);
  }

  counts(): { readonly [fault: string]: number } {
    return this.#table.counts();
  }

  /** Returns whether both directions are cut. The `Process` then sees the link as down. */
  isPartitionedFrom(peer: NodeId): boolean {
    return this.isCut(this.#self, peer) && this.isCut(peer, this.#self);
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.#table.find('cut', from, to) !== undefined;
  }

  applyOnSend(to: NodeId): SendOutcome {
    const hits: FaultHit[] = [];
    let copies = 1;
    for (const entry of this.#table.faultsOnLink(this.#self, to)) {
      const by = this.#sampleFault(entry);
      if (by === null || by === 'delay') continue;
      this.#table.recordHit(entry);
      hits.push({ by, fault: entry.id });
      if (by === 'duplicate') copies = 2;
      else return { copies: 0, hits, lostTo: by };
    }
    return { copies, hits, lostTo: null };
  }

  /** Returns how long delay faults hold back a message from `from`, in cluster ms. */
  delay(from: NodeId): { readonly delayMs: number; readonly hits: readonly FaultHit[] } {
    const hits: FaultHit[] = [];
    let delayMs = 0;
    for (const entry of this.#table.faultsOnLink(from, this.#self)) {
      if (entry.fault.kind !== 'delay' || this.#sampleFault(entry) === null) continue;
      this.#table.recordHit(entry);
      hits.push({ by: 'delay', fault: entry.id });
      delayMs += entry.fault.ms;
    }
    return { delayMs, hits };
  }

  /** Returns the cut that blocks an incoming message, if any, and counts the hit. */
  cutOnArrival(from: NodeId): FaultHit | null {
    const entry = this.#table.find('cut', from, this.#self);
    if (entry === undefined) return null;
    this.#table.recordHit(entry);
    return { by: 'cut', fault: entry.id };
  }

  #sampleFault({ fault }: FaultEntry<LinkFault>): LinkFault['kind'] | null {
    if (fault.kind === 'cut') return 'cut';
    if (fault.rate >= 1) return fault.kind;
    return nextChance(this.#random, fault.rate) ? fault.kind : null;
  }
}
