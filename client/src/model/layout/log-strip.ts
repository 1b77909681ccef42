import { getEpochAtIndex, type Index, type Observation } from '@quorate/shared/core';

/**
 * A column of the log display: either one log index, or a placeholder for the hidden indexes from `first` to
 * `last`.
 */
export type LogColumn =
  | { readonly kind: 'index'; readonly index: Index }
  | { readonly kind: 'fold'; readonly first: Index; readonly last: Index };

/** The number of entries shown at the start of a long log, before its collapsed middle. */
const headShown = 2;

/**
 * Returns at most `maxColumns` columns for the log indexes from `start` to `last`. If they do not fit, it
 * keeps the first and the newest entries and collapses the middle into one column.
 */
export function computeLogColumns(last: Index, maxColumns: number, start: Index = 1): readonly LogColumn[] {
  const index = (from: Index, to: Index): LogColumn[] =>
    Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => ({ kind: 'index', index: from + i }));
  if (last - start < maxColumns) return index(start, last);
  const head = maxColumns >= 11 ? headShown : 0;
  const tail = Math.max(1, maxColumns - head - 1);
  const fold: LogColumn = { kind: 'fold', first: start + head, last: last - tail };
  return [...index(start, start + head - 1), fold, ...index(last - tail + 1, last)];
}

/**
 * Ensures that a log table has a column for `index`. If that index is hidden, returns new columns that start
 * at it, without increasing the number of columns.
 */
export function keepIndexInView(
  columns: readonly LogColumn[],
  index: Index | undefined,
): readonly LogColumn[] {
  const end = columns.at(-1);
  if (index === undefined || end?.kind !== 'index' || index > end.index) return columns;
  if (columns.some((column) => column.kind === 'index' && column.index === index)) return columns;
  const later = computeLogColumns(end.index, columns.length - 1, index + 1);
  return [{ kind: 'index', index } as const, ...later].slice(0, columns.length);
}

/** Collapses the indexes for which `isHidden` returns true. Adjacent collapsed columns become one. */
export function foldColumns(
  columns: readonly LogColumn[],
  isHidden: (index: Index) => boolean,
): readonly LogColumn[] {
  const result: LogColumn[] = [];
  for (const given of columns) {
    const column: LogColumn =
      given.kind === 'index' && isHidden(given.index)
        ? { kind: 'fold', first: given.index, last: given.index }
        : given;
    const previous = result.at(-1);
    if (column.kind === 'fold' && previous?.kind === 'fold')
      result[result.length - 1] = { ...previous, last: column.last };
    else result.push(column);
  }
  return result;
}

export type LogCell =
  | { readonly kind: 'none' }
  /** The entry has been compacted into a snapshot. */
  | { readonly kind: 'compacted' }
  | {
      readonly kind: 'entry';
      readonly epoch: number;
      readonly committed: boolean;
      readonly applied: boolean;
    };

/** Returns the highest index at which a node has a log entry or an accepted value. */
export function getLastReportedIndex({ lastIndex, accepted }: Observation): Index {
  return Math.max(lastIndex, accepted?.at(-1)?.[0] ?? 0);
}

/**
 * Returns the cell for one index of a node's log. It includes values accepted beyond the end of
 * the log, which may have gaps before them.
 */
export function getLogCell(observation: Observation, index: Index): LogCell {
  const accepted = observation.accepted?.find(([slot]) => slot === index);
  if (accepted !== undefined) return { kind: 'entry', epoch: accepted[1], committed: false, applied: false };
  if (index > observation.lastIndex || index < 1) return { kind: 'none' };
  if (index < observation.firstIndex) return { kind: 'compacted' };
  return {
    kind: 'entry',
    epoch: getEpochAtIndex(observation, index),
    committed: index <= observation.commitIndex,
    applied: index <= observation.appliedIndex,
  };
}
