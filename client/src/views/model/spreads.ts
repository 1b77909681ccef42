import { forgetOldest } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';

/** How one broadcast went through an overlay: copies that came in anywhere, and how far the last of them had come. */
export type Spread = {
  readonly copies: number;
  readonly hops: number;
  /** Since its first copy something came in that carries broadcasts without naming them, as a repair does. */
  readonly isUnsure: boolean;
  /** How many events of the run were missing here when its first copy came. */
  readonly missedBefore: number;
};
/** By the broadcast's name, the newest last. */
export type Spreads = ReadonlyMap<string, Spread>;

const spreadsMax = 100;

/** With one more message delivered; only payloads that say their broadcast and their round are counted. `missed`: the events that are missing here by now. */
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
 * Relative message redundancy (Leitão et al.): copies beyond the one that each of the others needs. Null where it reached
 * nobody else, and where copies may have come that were not counted: `missed` events of the run are missing here by now.
 */
export function redundancy(spread: Spread, reached: number, missed: number): number | null {
  const { copies, isUnsure, missedBefore } = spread;
  const isWhole = missed <= missedBefore && !isUnsure && copies >= reached - 1;
  return reached < 2 || !isWhole ? null : copies / (reached - 1) - 1;
}
