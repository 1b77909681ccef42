import { stringifyState } from '@quorate/shared/sdk';

type EntryRow = {
  readonly index: number;
  readonly change: 'kept' | 'removed' | 'added';
  /** The entry's values by their paths, such as `command.key`. */
  readonly cells: ReadonlyMap<string, unknown>;
};

export type EntryRows = { readonly columns: readonly string[]; readonly rows: readonly EntryRow[] };

const maxColumns = 10;

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Compares two versions of an array of objects, such as a log. Returns null for values that do not fit a table. */
export function compareEntries(before: unknown, after: unknown): EntryRows | null {
  if (!Array.isArray(before) || !Array.isArray(after) || ![...before, ...after].some(isRecord)) return null;
  const rows: EntryRow[] = [];
  for (let index = 0; index < Math.max(before.length, after.length); index++) {
    const isKept = stringifyState(before[index]) === stringifyState(after[index]);
    if (index < before.length)
      rows.push({ index, change: isKept ? 'kept' : 'removed', cells: flatten(before[index]) });
    if (index < after.length && !isKept) rows.push({ index, change: 'added', cells: flatten(after[index]) });
  }
  const columns = [...new Set(rows.flatMap(({ cells }) => [...cells.keys()]))];
  return columns.length > maxColumns ? null : { columns, rows };
}

function flatten(entry: unknown): Map<string, unknown> {
  if (!isRecord(entry)) return new Map([['–', entry]]);
  return new Map(
    Object.entries(entry).flatMap(([name, value]): [string, unknown][] =>
      isRecord(value) && Object.keys(value).length > 0
        ? Object.entries(value).map(([key, inner]) => [`${name}.${key}`, inner])
        : [[name, value]],
    ),
  );
}
