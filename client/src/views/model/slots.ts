import type { ObservedSlot, ObservedSlots, SlotPhase } from '@quorate/shared/core';

/** The display state of one PBFT sequence number at one replica. */
export type SlotCell =
  /** At or below the low watermark, and therefore covered by the last stable checkpoint. */
  | { readonly kind: 'stable' }
  /** Executed but above the checkpoint. The replica no longer reports its vote counts. */
  | { readonly kind: 'executed' }
  /** Between the watermarks, with no known proposal. */
  | { readonly kind: 'free' }
  /** Above the high watermark, where the replica accepts no proposals. */
  | { readonly kind: 'outside' }
  /** Proposed, but beyond the slots that the replica reports individually. */
  | { readonly kind: 'unreported' }
  | {
      readonly kind: 'slot';
      readonly slot: ObservedSlot;
      /**
       * The numbers of prepares and commits, capped at the quorum size. They set the lengths of the upper and
       * lower bars.
       */
      readonly prepares: number;
      readonly commits: number;
      readonly isSolid: boolean;
    };

const solid: ReadonlySet<SlotPhase> = new Set(['committed', 'executed']);

export function slotCellAt(slots: ObservedSlots, sequence: number): SlotCell {
  if (sequence > slots.high) return { kind: 'outside' };
  if (sequence <= slots.low) return { kind: 'stable' };
  const slot = slots.shown.find((each) => each.sequence === sequence);
  if (slot !== undefined) {
    const { quorum } = slots;
    const prepares = Math.min(quorum, slot.prepares);
    const commits = Math.min(quorum, slot.commits);
    return { kind: 'slot', slot, prepares, commits, isSolid: solid.has(slot.phase) };
  }
  if (sequence <= slots.executed) return { kind: 'executed' };
  const lastReported = slots.shown.at(-1)?.sequence ?? 0;
  return { kind: sequence > lastReported && sequence <= slots.last ? 'unreported' : 'free' };
}

/**
 * Returns the next sequence number to execute if it is not committed although a later one is, or null
 * otherwise. A replica that received a different batch from a Byzantine primary is blocked there until a
 * checkpoint or view change.
 */
export function missingSequenceOf({ executed, shown }: ObservedSlots): number | null {
  const next = executed + 1;
  const isReady = (sequence: number): boolean =>
    shown.some((slot) => slot.sequence === sequence && solid.has(slot.phase));
  return !isReady(next) && shown.some(({ sequence }) => sequence > next && isReady(sequence)) ? next : null;
}

/**
 * One in this many columns shows a free sequence number after the last proposal, up to the high watermark.
 */
const columnsPerFree = 4;

/**
 * Returns the range of sequence numbers to display for a set of replicas: from just below the lowest
 * watermark to a few after the highest proposal. The range is empty before the first proposal.
 */
export function slotRange(
  all: readonly ObservedSlots[],
  maxColumns: number,
): { readonly first: number; readonly last: number } {
  const last = Math.max(0, ...all.map((slots) => Math.max(slots.last, slots.low)));
  if (last === 0) return { first: 1, last: 0 };
  const first = Math.max(1, Math.min(...all.map(({ low }) => low)) - 1);
  return {
    first,
    last: Math.min(last + Math.floor(maxColumns / columnsPerFree), Math.max(...all.map(({ high }) => high))),
  };
}
