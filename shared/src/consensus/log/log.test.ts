import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  appendEntry,
  bytesBetween,
  compactTo,
  createLog,
  entryAt,
  type Log,
  lastIndex,
  lastPosition,
  positionAt,
  sliceFrom,
  trailingFrom,
  truncateFrom,
} from './index.js';

type Position = { readonly reign: number };

function logOf(reigns: readonly number[]): Log<Position, Position> {
  const log: Log<Position, Position> = createLog({ reign: 0 });
  for (const reign of reigns) appendEntry(log, { reign }, reign, 100);
  return log;
}

type Act =
  | { readonly kind: 'append'; readonly rise: number }
  | { readonly kind: 'truncate' | 'compact'; readonly share: number };

const acts: fc.Arbitrary<readonly Act[]> = fc.array(
  fc.oneof(
    { weight: 4, arbitrary: fc.record({ kind: fc.constant('append' as const), rise: fc.nat(2) }) },
    fc.record({
      kind: fc.constantFrom('truncate' as const, 'compact' as const),
      share: fc.double({ min: 0, max: 1, noNaN: true }),
    }),
  ),
  { maxLength: 60 },
);

/** Applies the operations both to a log and to a reference list of epochs that is never compacted. */
function run(all: readonly Act[]): {
  readonly log: Log<Position, Position>;
  readonly reigns: readonly number[];
} {
  const log = logOf([]);
  const reigns: number[] = [];
  for (const act of all) {
    const span = reigns.length - log.offset;
    if (act.kind === 'append') {
      const reign = (reigns.at(-1) ?? 1) + Math.max(0, act.rise - 1);
      reigns.push(reign);
      appendEntry(log, { reign }, reign, reign);
    } else if (span > 0) {
      const index = log.offset + 1 + Math.floor(act.share * (span - 1));
      if (act.kind === 'compact') compactTo(log, index, { reign: reigns[index - 1] ?? 0 });
      else {
        truncateFrom(log, index);
        reigns.length = index - 1;
      }
    }
  }
  return { log, reigns };
}

test('a log matches a plain list after any sequence of appends, truncations and compactions', () => {
  fc.assert(
    fc.property(acts, (all) => {
      const { log, reigns } = run(all);
      expect(lastIndex(log)).toBe(reigns.length);
      expect(lastPosition(log).reign).toBe(reigns.at(-1) ?? 0);
      expect(positionAt(log, reigns.length + 1)).toBeNull();
      expect(positionAt(log, log.offset - 1)).toBeNull();
      expect(positionAt(log, log.offset)?.reign).toBe(reigns[log.offset - 1] ?? 0);
      const runs: [number, number][] = [];
      for (let index = log.offset + 1; index <= reigns.length; index++) {
        const reign = reigns[index - 1] ?? 0;
        expect(positionAt(log, index)?.reign).toBe(reign);
        if (runs.at(-1)?.[1] !== reign) runs.push([index, reign]);
      }
      expect(log.runs).toEqual(runs);
      expect(log.sizes).toEqual(reigns.slice(log.offset));
    }),
  );
});

test('a log throws when an index is out of range', () => {
  const log = logOf([3]);
  expect(() => truncateFrom(log, 2)).toThrow('truncation index is within the log');
  expect(() => compactTo(log, 2, { reign: 3 })).toThrow('compaction index is within the log');
  expect(() => entryAt(log, 2)).toThrow('requested entry is in the log');
  compactTo(log, 1, { reign: 3 });
  appendEntry(log, { reign: 3 }, 3, 1);
  expect(() => truncateFrom(log, 1)).toThrow('truncation index is within the log');
});

describe('log size limits', () => {
  test('keeps a batch within the entry and byte limits, but includes at least one entry', () => {
    const log = logOf([1, 1, 1, 1, 1]);
    const taken = (from: number, entriesMax: number, bytesMax: number): readonly [number, number] => {
      const { entries, bytes } = sliceFrom(log, from, entriesMax, bytesMax);
      return [entries.length, bytes];
    };
    expect(taken(1, 3, 1_000)).toEqual([3, 300]);
    expect(taken(1, 9, 300)).toEqual([3, 300]);
    expect(taken(1, 9, 299)).toEqual([2, 200]);
    expect(taken(5, 9, 1)).toEqual([1, 100]);
    expect(taken(6, 9, 1_000)).toEqual([0, 0]);
    compactTo(log, 1, { reign: 1 });
    expect(taken(2, 9, 1_000)).toEqual([4, 400]);
    expect(() => taken(1, 9, 1_000)).toThrow('have not been compacted');
  });

  test('keeps the entries retained after a snapshot within the entry and byte limits', () => {
    const log = logOf([1, 1, 1, 1, 1]);
    expect(trailingFrom(log, 4, 2, 1_000)).toBe(2);
    expect(trailingFrom(log, 4, 9, 300)).toBe(1);
    expect(trailingFrom(log, 4, 9, 299)).toBe(2);
    expect(trailingFrom(log, 4, 0, 1_000)).toBe(4);
    compactTo(log, 3, { reign: 1 });
    expect(trailingFrom(log, 4, 9, 1_000)).toBe(3);
    expect(bytesBetween(log, 3, 5)).toBe(200);
  });
});
