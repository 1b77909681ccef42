// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  appendEntry,
  compactLog,
  createLog,
  findCompactionIndex,
  getEntryBatch,
  getLastLogPosition,
  getLogEntry,
  getLogPosition,
  type Log,
  lastIndex,
  sumEntryBytesInRange,
  truncateLogFrom,
} from '../index.js';

type Position = { readonly epoch: number };

function logOf(epochs: readonly number[]): Log<Position, Position> {
  const log: Log<Position, Position> = createLog({ epoch: 0 });
  for (const epoch of epochs) appendEntry(log, { epoch }, epoch, 100);
  return log;
}

type LogOperation =
  | { readonly kind: 'append'; readonly increment: number }
  | { readonly kind: 'truncate' | 'compact'; readonly fraction: number };

const operations: fc.Arbitrary<readonly LogOperation[]> = fc.array(
  fc.oneof(
    { weight: 4, arbitrary: fc.record({ kind: fc.constant('append' as const), increment: fc.nat(2) }) },
    fc.record({
      kind: fc.constantFrom('truncate' as const, 'compact' as const),
      fraction: fc.double({ min: 0, max: 1, noNaN: true }),
    }),
  ),
  { maxLength: 60 },
);

/**
 * Applies the operations to a log and to a plain array that serves as a reference model. The array holds each
 * entry's epoch (term) and is never compacted.
 */
function run(all: readonly LogOperation[]): {
  readonly log: Log<Position, Position>;
  readonly epochs: readonly number[];
} {
  const log = logOf([]);
  const epochs: number[] = [];
  for (const operation of all) {
    const span = epochs.length - log.offset;
    if (operation.kind === 'append') {
      const epoch = (epochs.at(-1) ?? 1) + Math.max(0, operation.increment - 1);
      epochs.push(epoch);
      appendEntry(log, { epoch }, epoch, epoch);
    } else if (span > 0) {
      const index = log.offset + 1 + Math.floor(operation.fraction * (span - 1));
      if (operation.kind === 'compact') compactLog(log, index, { epoch: epochs[index - 1] ?? 0 });
      else {
        truncateLogFrom(log, index);
        epochs.length = index - 1;
      }
    }
  }
  return { log, epochs };
}

test('a log matches a plain list after any sequence of appends, truncations and compactions', () => {
  fc.assert(
    fc.property(operations, (all) => {
      const { log, epochs } = run(all);
      expect(lastIndex(log)).toBe(epochs.length);
      expect(getLastLogPosition(log).epoch).toBe(epochs.at(-1) ?? 0);
      expect(getLogPosition(log, epochs.length + 1)).toBeNull();
      expect(getLogPosition(log, log.offset - 1)).toBeNull();
      expect(getLogPosition(log, log.offset)?.epoch).toBe(epochs[log.offset - 1] ?? 0);
      const runs: [number, number][] = [];
      for (let index = log.offset + 1; index <= epochs.length; index++) {
        const epoch = epochs[index - 1] ?? 0;
        expect(getLogPosition(log, index)?.epoch).toBe(epoch);
        if (runs.at(-1)?.[1] !== epoch) runs.push([index, epoch]);
      }
      expect(log.epochRuns).toEqual(runs);
      expect(log.sizes).toEqual(epochs.slice(log.offset));
    }),
  );
});

test('a log throws when an index is out of range', () => {
  const log = logOf([3]);
  expect(() => truncateLogFrom(log, 2)).toThrow('truncation index is within the log');
  expect(() => compactLog(log, 2, { epoch: 3 })).toThrow('compaction index is within the log');
  expect(() => getLogEntry(log, 2)).toThrow('requested entry is in the log');
  compactLog(log, 1, { epoch: 3 });
  appendEntry(log, { epoch: 3 }, 3, 1);
  expect(() => truncateLogFrom(log, 1)).toThrow('truncation index is within the log');
});

describe('log size limits', () => {
  test('keeps a batch within the entry and byte limits, but includes at least one entry', () => {
    const log = logOf([1, 1, 1, 1, 1]);
    const taken = (from: number, entriesMax: number, bytesMax: number): readonly [number, number] => {
      const { entries, bytes } = getEntryBatch(log, from, entriesMax, bytesMax);
      return [entries.length, bytes];
    };
    expect(taken(1, 3, 1_000)).toEqual([3, 300]);
    expect(taken(1, 9, 300)).toEqual([3, 300]);
    expect(taken(1, 9, 299)).toEqual([2, 200]);
    expect(taken(5, 9, 1)).toEqual([1, 100]);
    expect(taken(6, 9, 1_000)).toEqual([0, 0]);
    compactLog(log, 1, { epoch: 1 });
    expect(taken(2, 9, 1_000)).toEqual([4, 400]);
    expect(() => taken(1, 9, 1_000)).toThrow('have not been compacted');
  });

  test('keeps the entries retained after a snapshot within the entry and byte limits', () => {
    const log = logOf([1, 1, 1, 1, 1]);
    expect(findCompactionIndex(log, 4, 2, 1_000)).toBe(2);
    expect(findCompactionIndex(log, 4, 9, 300)).toBe(1);
    expect(findCompactionIndex(log, 4, 9, 299)).toBe(2);
    expect(findCompactionIndex(log, 4, 0, 1_000)).toBe(4);
    compactLog(log, 3, { epoch: 1 });
    expect(findCompactionIndex(log, 4, 9, 1_000)).toBe(3);
    expect(sumEntryBytesInRange(log, 3, 5)).toBe(200);
  });
});
