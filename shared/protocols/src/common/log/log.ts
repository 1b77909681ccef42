import { assert, type DiskContents, type Epoch, type Index } from '../../core/index.js';

/**
 * An in-memory log that holds the entries after index `offset`. A snapshot covers the earlier ones.
 * - `Position` identifies an entry when servers compare logs: Raft's term or ZAB's zxid.
 * - `offsetPosition` is the position of the entry at `offset`.
 * - `epochRuns` lists `[first index, epoch]` for each epoch in the log, for fast searches.
 */
export type Log<Position, Entry extends Position> = {
  offset: Index;
  offsetPosition: Position;
  readonly entries: Entry[];
  /** A close upper bound on the encoded size of each entry, in bytes. */
  readonly sizes: number[];
  readonly epochRuns: [Index, Epoch][];
};

type AnyLog = Log<unknown, unknown>;

export function createLog<Position, Entry extends Position>(
  offsetPosition: Position,
  offset: Index = 0,
): Log<Position, Entry> {
  return { offset, offsetPosition, entries: [], sizes: [], epochRuns: [] };
}

export function lastIndex({ offset, entries }: AnyLog): Index {
  return offset + entries.length;
}

export function getLastLogPosition<Position>({ offsetPosition, entries }: Log<Position, Position>): Position {
  return entries.at(-1) ?? offsetPosition;
}

/**
 * Returns the term (Raft) or zxid (ZAB) of the entry at `index`, or null if `index` has been compacted or is
 * beyond the end of the log.
 */
export function getLogPosition<Position>(log: Log<Position, Position>, index: Index): Position | null {
  return index === log.offset ? log.offsetPosition : (log.entries[index - log.offset - 1] ?? null);
}

export function getLogEntry<Entry>(log: Log<unknown, Entry>, index: Index): Entry {
  const entry = log.entries[index - log.offset - 1];
  assert(entry !== undefined, 'the requested entry is in the log');
  return entry;
}

export function appendEntry<Entry>(
  log: Log<unknown, Entry>,
  entry: Entry,
  epoch: Epoch,
  bytes: number,
): Index {
  log.entries.push(entry);
  log.sizes.push(bytes);
  const index = lastIndex(log);
  if (log.epochRuns.at(-1)?.[1] !== epoch) log.epochRuns.push([index, epoch]);
  return index;
}

/** Loads the log entries after the log's offset from disk into memory. Throws if their indexes have a gap. */
export function restoreEntries(log: AnyLog, disk: DiskContents, append: (value: unknown) => Index): void {
  for (const { index, value } of disk.log) {
    if (index > log.offset) assert(append(value) === index, 'the log on disk has no gaps');
  }
  assert((disk.snapshot?.index ?? 0) <= lastIndex(log), 'the log on disk reaches the snapshot index');
}

/** Deletes the entries from `index` onwards. */
export function truncateLogFrom(log: AnyLog, index: Index): void {
  assert(index > log.offset && index <= lastIndex(log), 'the truncation index is within the log');
  log.entries.length = index - log.offset - 1;
  log.sizes.length = log.entries.length;
  while ((log.epochRuns.at(-1)?.[0] ?? 0) >= index) log.epochRuns.pop();
}

/** Discards the entries up to and including `index`, which a snapshot now covers. */
export function compactLog<Position>(
  log: Log<Position, Position>,
  index: Index,
  offsetPosition: Position,
): void {
  assert(index >= log.offset && index <= lastIndex(log), 'the compaction index is within the log');
  log.entries.splice(0, index - log.offset);
  log.sizes.splice(0, index - log.offset);
  log.offset = index;
  log.offsetPosition = offsetPosition;
  const { epochRuns } = log;
  const firstRetained = epochRuns.findIndex(
    (_, i) => (epochRuns[i + 1]?.[0] ?? lastIndex(log) + 1) > index + 1,
  );
  epochRuns.splice(0, firstRetained < 0 ? epochRuns.length : firstRetained);
  if (epochRuns[0] !== undefined) epochRuns[0][0] = index + 1;
}

/**
 * Discards the whole log and restarts it after `offset`. Used when an installed snapshot conflicts with the
 * log.
 */
export function resetLog<Position>(
  log: Log<Position, Position>,
  offset: Index,
  offsetPosition: Position,
): void {
  log.offset = offset;
  log.offsetPosition = offsetPosition;
  log.entries.length = 0;
  log.sizes.length = 0;
  log.epochRuns.length = 0;
}

/** Returns the total size in bytes of the entries after `from`, up to and including `to`. */
export function sumEntryBytesInRange({ offset, sizes }: AnyLog, from: Index, to: Index): number {
  let bytes = 0;
  for (let index = from + 1; index <= to; index++) bytes += sizes[index - offset - 1] ?? 0;
  return bytes;
}

/**
 * Returns the index up to which the log should be discarded after a snapshot at `index`. Some entries before
 * the snapshot are kept for slow followers, up to `maxEntries` entries and `maxBytes` bytes.
 */
export function findCompactionIndex(log: AnyLog, index: Index, maxEntries: number, maxBytes: number): Index {
  let from = index;
  let bytes = 0;
  while (from > log.offset && index - from < maxEntries) {
    bytes += log.sizes[from - log.offset - 1] ?? 0;
    if (bytes > maxBytes) break;
    from -= 1;
  }
  return from;
}

export type LogSlice<Entry> = { readonly entries: readonly Entry[]; readonly bytes: number };

/**
 * Returns consecutive log entries starting at `from`, up to a maximum count and `maxBytes` in total. The
 * first entry is included even if it exceeds `maxBytes`.
 */
export function getEntryBatch<Entry>(
  { offset, entries, sizes }: Log<unknown, Entry>,
  from: Index,
  maxEntries: number,
  maxBytes: number,
): LogSlice<Entry> {
  const start = from - offset - 1;
  assert(start >= 0, 'the requested entries have not been compacted');
  let end = start;
  let bytes = 0;
  while (end < entries.length && end - start < maxEntries) {
    const more = sizes[end] ?? 0;
    if (bytes + more > maxBytes && end > start) break;
    bytes += more;
    end += 1;
  }
  return { entries: entries.slice(start, end), bytes };
}
