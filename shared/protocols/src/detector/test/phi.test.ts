// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseDetectorOptions } from '../options.js';
import {
  addInterval,
  computeIntervalStats,
  computePhi,
  createInitialIntervals,
  deviationsForPhi,
  logNormalTail,
} from '../phi.js';

const options = parseDetectorOptions({ heartbeatMs: 500, windowSize: 10, intervalMaxMs: 2_000 });
const rhythm = fc.record({
  meanMs: fc.double({ min: 1, max: 10_000, noNaN: true }),
  deviationMs: fc.double({ min: 1, max: 5_000, noNaN: true }),
});
const silence = fc.double({ min: 0, max: 100_000, noNaN: true });

describe('the suspicion level φ', () => {
  it.each([
    [0, 0.30103],
    [1.2815516, 1],
    [2.3263479, 2],
    [5.6120012, 8],
    [-2, 0.00999],
    [-30, 0],
  ])('a silence of %d standard deviations above the mean gives φ = %d', (z, expected) => {
    expect(computePhi(1_000 + 100 * z, { meanMs: 1_000, deviationMs: 100 })).toBeCloseTo(expected, 4);
  });

  it('never decreases as the silence gets longer', () => {
    fc.assert(
      fc.property(rhythm, silence, silence, (of, one, other) => {
        const [shorter, longer] = [Math.min(one, other), Math.max(one, other)];
        expect(computePhi(longer, of)).toBeGreaterThanOrEqual(computePhi(shorter, of) - 1e-9);
      }),
    );
  });

  it('is higher for a regular node than for a jittery one after the same silence', () => {
    const steady = computePhi(900, { meanMs: 500, deviationMs: 50 });
    const jittery = computePhi(900, { meanMs: 500, deviationMs: 200 });
    expect(steady).toBeGreaterThan(jittery);
  });

  it('is converted back to a number of standard deviations by `deviationsForPhi`', () => {
    fc.assert(
      fc.property(fc.integer({ min: 4, max: 300 }), (tenths) => {
        expect(-logNormalTail(deviationsForPhi(tenths)) / Math.LN10).toBeCloseTo(tenths / 10, 3);
      }),
    );
  });
});

describe('the sampling window of heartbeat intervals', () => {
  it('keeps only the newest intervals and caps each at the maximum', () => {
    fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: 100_000 }), { maxLength: 50 }), (given) => {
        const intervals = createInitialIntervals(options);
        for (const interval of given) addInterval(intervals, interval, options);
        const expected = [250, 750, ...given.map((interval) => Math.min(2_000, interval))].slice(-10);
        expect(intervals).toEqual(expected);
      }),
    );
  });

  it('never reports a standard deviation below the configured minimum', () => {
    expect(computeIntervalStats([500, 500, 500], options)).toEqual({ meanMs: 500, deviationMs: 100 });
    expect(computeIntervalStats([0, 1_000], options)).toEqual({ meanMs: 500, deviationMs: 500 });
  });
});
