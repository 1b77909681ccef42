import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseDetectorOptions } from './options.js';
import { rhythmOf } from './phi.js';
import { createState, newWatch, silenceMaxMs, suspectAfterMs } from './state.js';

const options = parseDetectorOptions({});
const { intervalMaxMs } = options;
const state = createState({ self: 'a', run: 'run', voters: ['a'], seed: 1, options });

function suspectAfter(intervals: readonly number[]): number {
  return suspectAfterMs(state, { ...newWatch(0, options), rhythm: rhythmOf(intervals, options) });
}

it('suspects a silent node within the maximum detection time for any heartbeat history', () => {
  const interval = fc.integer({ min: 0, max: intervalMaxMs });
  fc.assert(
    fc.property(fc.array(interval, { minLength: 1, maxLength: 20 }), (intervals) => {
      expect(suspectAfter(intervals)).toBeLessThanOrEqual(silenceMaxMs(options));
    }),
  );
  // The most irregular history, whose mean is half of the longest interval.
  expect(silenceMaxMs(options) - suspectAfter([0, intervalMaxMs])).toBeCloseTo(intervalMaxMs / 2);
});
