import type { SequenceNumberProgress, SequenceWindowProgress } from '@quorate/shared/core';
import { describe, expect, it } from 'vitest';
import {
  findSkippedSequenceNumber,
  getDisplayedSequenceNumberRange,
  getPbftSequenceTableCell,
} from './sequence-table.js';

const slot = (
  sequence: number,
  phase: SequenceNumberProgress['phase'],
  prepares: number,
  commits: number,
): SequenceNumberProgress => ({
  sequence,
  phase,
  epoch: 3,
  prepares,
  commits,
  digest: 'a41f09c2',
  isNull: false,
});

const slots: SequenceWindowProgress = {
  low: 8,
  high: 24,
  executed: 12,
  last: 20,
  quorum: 3,
  shown: [slot(12, 'executed', 4, 4), slot(13, 'committed', 4, 3), slot(14, 'prepared', 3, 2)],
};

describe('getPbftSequenceTableCell', () => {
  it('caps the prepare and commit counts at the quorum size', () => {
    expect(getPbftSequenceTableCell(slots, 13)).toMatchObject({ prepares: 3, commits: 3, isSolid: true });
    expect(getPbftSequenceTableCell(slots, 14)).toMatchObject({ prepares: 3, commits: 2, isSolid: false });
  });

  it('draws a tentatively executed request differently from a committed one', () => {
    const tentative = { ...slots, shown: [slot(13, 'tentative', 3, 1)] };
    expect(getPbftSequenceTableCell(tentative, 13)).toMatchObject({ isSolid: false });
  });

  it.each([
    [1, 'stable'],
    [8, 'stable'],
    [9, 'executed'],
    [12, 'slot'],
    [15, 'unreported'],
    [20, 'unreported'],
    [21, 'free'],
    [24, 'free'],
    [25, 'outside'],
  ])('classifies sequence number %i as %s', (sequence, kind) => {
    expect(getPbftSequenceTableCell(slots, sequence).kind).toBe(kind);
  });
});

describe('findSkippedSequenceNumber', () => {
  const after = (...shown: readonly SequenceNumberProgress[]) =>
    findSkippedSequenceNumber({ ...slots, shown });

  it('returns the next sequence number to execute if it is uncommitted while a later one is committed', () => {
    expect(after(slot(13, 'pre-prepared', 2, 0), slot(14, 'committed', 4, 4))).toBe(13);
    expect(after(slot(15, 'committed', 4, 4))).toBe(13);
  });

  it('returns null while sequence numbers commit in order', () => {
    expect(findSkippedSequenceNumber(slots)).toBeNull();
    expect(after(slot(13, 'prepared', 3, 1), slot(14, 'pre-prepared', 1, 0))).toBeNull();
    expect(after(slot(12, 'executed', 4, 4))).toBeNull();
  });
});

describe('getDisplayedSequenceNumberRange', () => {
  it('covers the sequence numbers from the oldest checkpoint to just past the latest proposal', () => {
    expect(getDisplayedSequenceNumberRange([slots, { ...slots, low: 4, last: 11 }], 12)).toEqual({
      first: 3,
      last: 23,
    });
    expect(getDisplayedSequenceNumberRange([{ ...slots, last: 23 }], 12)).toEqual({ first: 7, last: 24 });
    expect(getDisplayedSequenceNumberRange([slots], 5)).toEqual({ first: 7, last: 21 });
  });

  it('returns an empty range before the first proposal', () => {
    expect(getDisplayedSequenceNumberRange([], 12)).toEqual({ first: 1, last: 0 });
    expect(
      getDisplayedSequenceNumberRange([{ ...slots, low: 0, executed: 0, last: 0, shown: [] }], 12),
    ).toEqual({
      first: 1,
      last: 0,
    });
  });
});
