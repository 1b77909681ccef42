import { type Index, type Observation, reignAt } from '@quorate/shared/core';

/**
 * A column of the log display: either one index, or a fold that replaces the indexes from `first` to `last`.
 */
export type Column =
  | { readonly kind: 'index'; readonly index: Index }
  | { readonly kind: 'fold'; readonly first: Index; readonly last: Index };

/** The number of entries shown before the fold. */
const headShown = 2;

/**
 * Returns at most `maxColumns` columns for the indexes from `start` to `last`. If they do not fit, it keeps
 * the first and the newest entries and folds the middle.
 */
export function columnsOf(last: Index, columnsMax: number, start: Index = 1): readonly Column[] {
  const index = (from: Index, to: Index): Column[] =>
    Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => ({ kind: 'index', index: from + i }));
  if (last - start < columnsMax) return index(start, last);
  const head = columnsMax >= 11 ? headShown : 0;
  const tail = Math.max(1, columnsMax - head - 1);
  const fold: Column = { kind: 'fold', first: start + head, last: last - tail };
  return [...index(start, start + head - 1), fold, ...index(last - tail + 1, last)];
}

export type Cell =
  | { readonly kind: 'none' }
  /** The entry has been compacted into a snapshot. */
  | { readonly kind: 'compacted' }
  | {
      readonly kind: 'entry';
      readonly reign: number;
      readonly committed: boolean;
      readonly applied: boolean;
    };

/** Returns the highest index at which a node has a log entry or an accepted value. */
export function lastShown({ lastIndex, accepted }: Observation): Index {
  return Math.max(lastIndex, accepted?.at(-1)?.[0] ?? 0);
}

/**
 * Returns the cell for one index of a node's log. It includes Multi-Paxos values accepted beyond the end of
 * the log, which may have gaps before them.
 */
export function cellAt(observation: Observation, index: Index): Cell {
  const accepted = observation.accepted?.find(([slot]) => slot === index);
  if (accepted !== undefined) return { kind: 'entry', reign: accepted[1], committed: false, applied: false };
  if (index > observation.lastIndex || index < 1) return { kind: 'none' };
  if (index < observation.firstIndex) return { kind: 'compacted' };
  return {
    kind: 'entry',
    reign: reignAt(observation, index),
    committed: index <= observation.commitIndex,
    applied: index <= observation.appliedIndex,
  };
}
