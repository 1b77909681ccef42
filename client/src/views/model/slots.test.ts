import type { ObservedSlot, ObservedSlots } from '@quorate/shared/core';
import { describe, expect, it } from 'vitest';
import { computeDisplayedSlotRange, findMissingSequence, getSlotCell } from './slots.js';

const slot = (
  sequence: number,
  phase: ObservedSlot['phase'],
  prepares: number,
  commits: number,
): ObservedSlot => ({
  sequence,
  phase,
  epoch: 3,
  prepares,
  commits,
  digest: 'a41f09c2',
  isNull: false,
});

const slots: ObservedSlots = {
  low: 8,
  high: 24,
  executed: 12,
  last: 20,
  quorum: 3,
  shown: [slot(12, 'executed', 4, 4), slot(13, 'committed', 4, 3), slot(14, 'prepared', 3, 2)],
};

describe('getSlotCell', () => {
  it('caps the prepare and commit counts at the quorum size', () => {
    expect(getSlotCell(slots, 13)).toMatchObject({ prepares: 3, commits: 3, isSolid: true });
    expect(getSlotCell(slots, 14)).toMatchObject({ prepares: 3, commits: 2, isSolid: false });
  });

  it('does not draw a tentatively executed sequence number in the solid style of a committed one', () => {
    const tentative = { ...slots, shown: [slot(13, 'tentative', 3, 1)] };
    expect(getSlotCell(tentative, 13)).toMatchObject({ isSolid: false });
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
    expect(getSlotCell(slots, sequence).kind).toBe(kind);
  });
});

describe('findMissingSequence', () => {
  const after = (...shown: readonly ObservedSlot[]) => findMissingSequence({ ...slots, shown });

  it('returns the next sequence number to execute if it is uncommitted while a later one is committed', () => {
    expect(after(slot(13, 'pre-prepared', 2, 0), slot(14, 'committed', 4, 4))).toBe(13);
    expect(after(slot(15, 'committed', 4, 4))).toBe(13);
  });

  it('returns null while sequence numbers commit in order', () => {
    expect(findMissingSequence(slots)).toBeNull();
    expect(after(slot(13, 'prepared', 3, 1), slot(14, 'pre-prepared', 1, 0))).toBeNull();
    expect(after(slot(12, 'executed', 4, 4))).toBeNull();
  });
});

describe('computeDisplayedSlotRange', () => {
  it('spans from the lowest checkpoint to just past the highest proposal, within the high watermark', () => {
    expect(computeDisplayedSlotRange([slots, { ...slots, low: 4, last: 11 }], 12)).toEqual({
      first: 3,
      last: 23,
    });
    expect(computeDisplayedSlotRange([{ ...slots, last: 23 }], 12)).toEqual({ first: 7, last: 24 });
    expect(computeDisplayedSlotRange([slots], 5)).toEqual({ first: 7, last: 21 });
  });

  it('returns an empty range before the first proposal', () => {
    expect(computeDisplayedSlotRange([], 12)).toEqual({ first: 1, last: 0 });
    expect(computeDisplayedSlotRange([{ ...slots, low: 0, executed: 0, last: 0, shown: [] }], 12)).toEqual({
      first: 1,
      last: 0,
    });
  });
});
