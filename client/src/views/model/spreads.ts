import { forgetOldest } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';

/**
 * How one broadcast spread through an overlay: the total number of copies received and the largest hop count.
 */
export type Spread = {
  readonly copies: number;
  readonly hops: number;
  /**
   * True if a message that carries unnamed broadcasts, such as a repair, has arrived since the first copy.
   * `copies` may then be too low.
   */
  readonly isUnsure: boolean;
  /** The number of the run's trace events that this tab was missing when the first copy arrived. */
  readonly missedBefore: number;
};
/** Gossip statistics keyed by broadcast name, oldest first. */
export type Spreads = ReadonlyMap<string, Spread>;

const spreadsMax = 100;

/**
 * Updates the statistics for a delivered message. Only payloads that name their broadcast and round are
 * counted. `missed` returns the number of trace events that this tab is missing.
 */
export function withCopy(
  all: Spreads,
  { info }: TraceEvent & { readonly type: 'delivered' },
  missed: () => number,
): Spreads {
  const { message, round } = info.summary;
  if (info.entries === 0) return all;
  if (typeof message !== 'string' || typeof round !== 'number')
    return all.size === 0
      ? all
      : new Map([...all].map(([id, spread]) => [id, { ...spread, isUnsure: true }]));
  const known = all.get(message) ?? { copies: 0, hops: 0, isUnsure: false, missedBefore: missed() };
  const next = new Map(all).set(message, {
    ...known,
    copies: known.copies + 1,
    // The sender's own copies are round 0, and have travelled one hop on arrival.
    hops: Math.max(known.hops, round + 1),
  });
  forgetOldest(next, spreadsMax);
  return next;
}

/**
 * Returns the relative message redundancy (Leitão et al.): the surplus copies per receiving node. Returns
 * null if the broadcast reached no other node or some copies may be uncounted. `missed` is the number of
 * trace events that this tab is missing now.
 */
export function redundancy(spread: Spread, reached: number, missed: number): number | null {
  const { copies, isUnsure, missedBefore } = spread;
  const isWhole = missed <= missedBefore && !isUnsure && copies >= reached - 1;
  return reached < 2 || !isWhole ? null : copies / (reached - 1) - 1;
}
