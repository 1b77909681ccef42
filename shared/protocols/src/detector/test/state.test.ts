// @module-tag seeded

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseDetectorOptions } from '../options.js';
import { computeIntervalStats } from '../phi.js';
import {
  computeSuspectTimeoutMs,
  createDetectorState,
  createMonitoredPeer,
  maxDetectionTimeMs,
} from '../state.js';

const options = parseDetectorOptions({});
const { intervalMaxMs } = options;
const state = createDetectorState({ self: 'a', run: 'run', voters: ['a'], seed: 1, options });

function suspectAfter(intervals: readonly number[]): number {
  return computeSuspectTimeoutMs(state, {
    ...createMonitoredPeer(0, options),
    intervalStats: computeIntervalStats(intervals, options),
  });
}

it('the detector suspects a silent node within the maximum detection time, whatever its earlier heartbeat intervals', () => {
  const interval = fc.integer({ min: 0, max: intervalMaxMs });
  fc.assert(
    fc.property(fc.array(interval, { minLength: 1, maxLength: 20 }), (intervals) => {
      expect(suspectAfter(intervals)).toBeLessThanOrEqual(maxDetectionTimeMs(options));
    }),
  );
  // The most irregular history, whose mean is half of the longest interval.
  expect(maxDetectionTimeMs(options) - suspectAfter([0, intervalMaxMs])).toBeCloseTo(intervalMaxMs / 2);
});
