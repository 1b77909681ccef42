/** A set of integers, stored as ascending `[first, last]` ranges that neither overlap nor touch. */
export type IntegerRangeSet = [number, number][];
export type ReadonlyIntegerRangeSet = readonly (readonly [number, number])[];

export function rangesContain(ranges: ReadonlyIntegerRangeSet, value: number): boolean {
  const range = ranges[findRangeIndex(ranges, value)];
  return range !== undefined && range[0] <= value;
}

/** Adds one number to the set, merging ranges that become adjacent. */
export function addToRanges(ranges: IntegerRangeSet, value: number): void {
  const at = findRangeIndex(ranges, value);
  const above = ranges[at];
  if (above !== undefined && above[0] <= value) return;
  const below = ranges[at - 1];
  const joinsBelow = below !== undefined && below[1] === value - 1;
  const joinsAbove = above !== undefined && above[0] === value + 1;
  if (joinsBelow && joinsAbove) {
    below[1] = above[1];
    ranges.splice(at, 1);
  } else if (joinsBelow) below[1] = value;
  else if (joinsAbove) above[0] = value;
  else ranges.splice(at, 0, [value, value]);
}

/** Adds all numbers from 1 to `last` to the set. */
export function addIntegersFromOneTo(ranges: IntegerRangeSet, last: number): void {
  if (last < 1) return;
  let end = last;
  let covered = 0;
  for (const [first, rangeEnd] of ranges) {
    if (first > last + 1) break;
    end = Math.max(end, rangeEnd);
    covered += 1;
  }
  ranges.splice(0, covered, [1, end]);
}

/** Returns whether `others` contains a number that `ranges` does not. */
export function isMissingIntegersOfOtherSet(
  ranges: ReadonlyIntegerRangeSet,
  others: ReadonlyIntegerRangeSet,
): boolean {
  return others.some(([first, last]) => {
    const holding = ranges[findRangeIndex(ranges, first)];
    return holding === undefined || holding[0] > first || holding[1] < last;
  });
}

/**
 * Returns whether the ranges are well formed: starting at 1 or above, ascending, and neither overlapping nor
 * touching.
 */
export function areValidRanges(ranges: ReadonlyIntegerRangeSet): boolean {
  return ranges.every(
    ([first, last], i) => first >= 1 && last >= first && first > (ranges[i - 1]?.[1] ?? -1) + 1,
  );
}

/** Returns the index of the first range that ends at or after `value`, using binary search. */
function findRangeIndex(ranges: ReadonlyIntegerRangeSet, value: number): number {
  let low = 0;
  let high = ranges.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ranges[middle]?.[1] ?? 0) < value) low = middle + 1;
    else high = middle;
  }
  return low;
}
