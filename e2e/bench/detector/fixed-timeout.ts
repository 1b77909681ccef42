import type { DetectorObservation } from './observations.js';

/*
 * A textbook fixed-timeout failure detector, evaluated on the message arrivals that were recorded for the
 * real detector.
 */

/** Returns the time of the last message from `node` before `untilMs`, or null if there is none. */
export function findLastReceivedMs(
  seen: readonly DetectorObservation[],
  node: string,
  untilMs: number,
): number | null {
  return (
    seen.findLast((one) => one.node === node && one.what === 'received' && one.atMs < untilMs)?.atMs ?? null
  );
}

/**
 * Counts the false suspicions of a fixed timeout: the gaps between two messages from one node that exceed
 * `timeoutMs`.
 */
export function countFalseSuspicions(seen: readonly DetectorObservation[], timeoutMs: number): number {
  const last = new Map<string, number>();
  let count = 0;
  for (const { what, node, atMs } of seen) {
    if (what !== 'received') continue;
    const before = last.get(node);
    if (before !== undefined && atMs - before > timeoutMs) count += 1;
    last.set(node, atMs);
  }
  return count;
}
