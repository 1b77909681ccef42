import { type NodeId, nextChance, type RandomState } from '../../core/index.js';
import { type FaultEntry, type FaultsImage, FaultTable, type LinkFault } from '../../faults/index.js';
import type { TouchedBy } from '../../trace/index.js';

/**
 * The effect of injected faults on an outgoing message: how many copies are sent, and which faults affected
 * it.
 */
export type Departure = {
  readonly copies: number;
  readonly touched: readonly Touch[];
  readonly lostTo: TouchedBy | null;
};
export type Touch = { readonly by: TouchedBy; readonly fault: string };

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

  image(): FaultsImage {
    return this.#table.image();
  }

  restore(image: FaultsImage): void {
    this.#table.restore(image);
  }

  replace(entries: readonly FaultEntry[]): void {
    this.#table.replace(entries);
  }

  counts(): { readonly [fault: string]: number } {
    return this.#table.counts();
  }

  /** Returns whether both directions are cut. The `Process` then sees the link as down. */
  separates(peer: NodeId): boolean {
    return this.isCut(this.#self, peer) && this.isCut(peer, this.#self);
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.#table.find('cut', from, to) !== undefined;
  }

  depart(to: NodeId): Departure {
    const touched: Touch[] = [];
    let copies = 1;
    for (const entry of this.#table.on(this.#self, to)) {
      const by = this.#strikes(entry);
      if (by === null || by === 'delay') continue;
      this.#table.touch(entry);
      touched.push({ by, fault: entry.id });
      if (by === 'duplicate') copies = 2;
      else return { copies: 0, touched, lostTo: by };
    }
    return { copies, touched, lostTo: null };
  }

  /** Returns how long delay faults hold back a message from `from`, in cluster ms. */
  delay(from: NodeId): { readonly delayMs: number; readonly touched: readonly Touch[] } {
    const touched: Touch[] = [];
    let delayMs = 0;
    for (const entry of this.#table.on(from, this.#self)) {
      if (entry.fault.kind !== 'delay' || this.#strikes(entry) === null) continue;
      this.#table.touch(entry);
      touched.push({ by: 'delay', fault: entry.id });
      delayMs += entry.fault.ms;
    }
    return { delayMs, touched };
  }

  /** Returns the cut that blocks an incoming message, if any, and counts the hit. */
  cutOnArrival(from: NodeId): Touch | null {
    const entry = this.#table.find('cut', from, this.#self);
    if (entry === undefined) return null;
    this.#table.touch(entry);
    return { by: 'cut', fault: entry.id };
  }

  #strikes({ fault }: FaultEntry<LinkFault>): LinkFault['kind'] | null {
    if (fault.kind === 'cut') return 'cut';
    if (fault.rate >= 1) return fault.kind;
    return nextChance(this.#random, fault.rate) ? fault.kind : null;
  }
}
