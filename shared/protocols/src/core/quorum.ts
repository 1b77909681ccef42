/** Returns the size of a majority of `n` nodes, floor(n/2) + 1. Any two majorities intersect. */
export function majority(n: number): number {
  return Math.floor(n / 2) + 1;
}

/** Returns the number of crashes that `n` voters tolerate: n - majority(n). */
export function maxToleratedCrashes(n: number): number {
  return n - majority(n);
}

/** Returns the `count`-th largest of `values`, or 0 if there are fewer than `count` values. */
export function kthLargest(values: readonly number[], count: number): number {
  if (count < 1 || count > values.length) return 0;
  const sorted = [...values].sort((x, y) => y - x);
  return sorted[count - 1] ?? 0;
}

/** Returns the number of Byzantine nodes that `n` nodes tolerate: floor((n - 1) / 3). */
export function byzantineFaultsTolerated(n: number): number {
  return Math.floor((n - 1) / 3);
}

/**
 * Returns the Byzantine quorum size for `n` nodes: ceil((n + f + 1) / 2), which is 2f + 1 when n = 3f + 1.
 * Any two quorums share a correct node, and the correct nodes alone form a quorum.
 */
export function byzantineQuorumSize(n: number): number {
  return Math.ceil((n + byzantineFaultsTolerated(n) + 1) / 2);
}
