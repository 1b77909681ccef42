import type {
  SequenceNumberPhase,
  SequenceNumberProgress,
  SequenceWindowProgress,
} from '@quorate/shared/core';

/** The display state of one PBFT sequence number at one replica. */
export type PbftSequenceTableCell =
  /** The sequence number is at or below the low watermark, so the last stable checkpoint covers it. */
  | { readonly kind: 'stable' }
  /**
   * The sequence number is executed but above the last stable checkpoint. The replica no longer reports its
   * vote counts.
   */
  | { readonly kind: 'executed' }
  /** The sequence number is between the watermarks and has no known proposal. */
  | { readonly kind: 'free' }
  /** The sequence number is above the high watermark, where the replica accepts no proposals. */
  | { readonly kind: 'outside' }
  /** The sequence number has a proposal, but the replica's state report has no details about it. */
  | { readonly kind: 'unreported' }
  | {
      readonly kind: 'slot';
      readonly slot: SequenceNumberProgress;
      /**
       * The number of PREPARE messages received, capped at the quorum size. It sets the length of the cell's
       * upper progress bar.
       */
      readonly prepares: number;
      readonly commits: number;
      readonly isSolid: boolean;
    };

const solid: ReadonlySet<SequenceNumberPhase> = new Set(['committed', 'executed']);

export function getPbftSequenceTableCell(
  slots: SequenceWindowProgress,
  sequence: number,
): PbftSequenceTableCell {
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
 * Returns the uncommitted sequence number that stops a PBFT replica from executing later, committed ones.
 * Returns null if there is no such gap.
 */
export function findSkippedSequenceNumber({ executed, shown }: SequenceWindowProgress): number | null {
  const next = executed + 1;
  const isReady = (sequence: number): boolean =>
    shown.some((slot) => slot.sequence === sequence && solid.has(slot.phase));
  return !isReady(next) && shown.some(({ sequence }) => sequence > next && isReady(sequence)) ? next : null;
}

/** At most one in this many table columns shows a sequence number that has no proposal yet. */
const columnsPerFree = 4;

/**
 * Returns the range of sequence numbers to display for a set of replicas: from just below the lowest
 * watermark to a few after the highest proposal. The range is empty before the first proposal.
 */
export function getDisplayedSequenceNumberRange(
  all: readonly SequenceWindowProgress[],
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
