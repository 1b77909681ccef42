// @module-tag seeded

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { compactLog, createLog, lastIndex } from '../../common/log/index.js';
import {
  appendToHistory,
  findLastIndexUpToZxid,
  getZxidAtIndex,
  type TransactionHistory,
} from '../history.js';
import { compareZxids, initialZxid, nextZxid, type Zxid } from '../zxid.js';

const command = Uint8Array.of(1);

/** Builds a history with `counts[i]` transactions in epoch i + 1. */
function historyOf(counts: readonly number[]): TransactionHistory {
  const history: TransactionHistory = createLog({ zxid: initialZxid });
  counts.forEach((count, i) => {
    for (let counter = 1; counter <= count; counter++)
      appendToHistory(history, { zxid: { epoch: i + 1, counter }, command });
  });
  return history;
}

const counts = fc.array(fc.nat({ max: 4 }), { maxLength: 5 });
const zxids: fc.Arbitrary<Zxid> = fc.record({ epoch: fc.nat({ max: 6 }), counter: fc.nat({ max: 5 }) });

test('finds the last transaction at or before a given zxid', () => {
  fc.assert(
    fc.property(counts, zxids, fc.nat({ max: 20 }), (given, zxid, compacted) => {
      const history = historyOf(given);
      const all = Array.from({ length: lastIndex(history) + 1 }, (_, index) =>
        getZxidAtIndex(history, index),
      );
      const expected = all.findLastIndex((each) => each !== null && compareZxids(each, zxid) <= 0);
      const offset = Math.min(compacted, lastIndex(history));
      compactLog(history, offset, { zxid: all[offset] ?? initialZxid });
      expect(findLastIndexUpToZxid(history, zxid)).toBe(expected < offset ? null : expected);
    }),
  );
});

test('summarises a history as ranges of transactions with the same epoch', () => {
  expect(historyOf([3, 0, 2]).epochRuns).toEqual([
    [1, 1],
    [4, 3],
  ]);
});

test('restarts the zxid counter at 1 in each epoch', () => {
  expect(nextZxid({ epoch: 2, counter: 7 }, 2)).toEqual({ epoch: 2, counter: 8 });
  expect(nextZxid({ epoch: 2, counter: 7 }, 3)).toEqual({ epoch: 3, counter: 1 });
});

test('estimates a transaction’s size as its command plus 48 bytes', () => {
  expect(historyOf([2]).sizes).toEqual([49, 49]);
});

test('throws when an appended zxid is not after the last one', () => {
  const again = (): unknown => appendToHistory(historyOf([2]), { zxid: { epoch: 1, counter: 2 }, command });
  expect(again).toThrow('strictly increasing');
});
