import { sampleDetectorOptions } from '@quorate/simulator/samplers/detector.js';
import { describe, expect, it } from 'vitest';
import { seedRandom } from '../../core/index.js';
import { optionSpecs, parseDetectorOptions } from '../options.js';

const defaults = parseDetectorOptions({});

describe('failure detector options', () => {
  it.each([
    [{ heartbeat: 5 }, 'no option "heartbeat"'],
    [{ heartbeatMs: 0 }, 'heartbeatMs must be a whole number from 20 to 10000'],
    [{ helpers: 17 }, 'helpers must be a whole number from 0 to 16'],
    [{ heartbeatMs: 2_000 }, 'intervalMaxMs must be at least twice heartbeatMs'],
    [{ probePhiTenths: 90 }, 'probePhiTenths must not be above suspectPhiTenths'],
    [{ heartbeatMs: 500.5 }, 'heartbeatMs must be a whole number'],
    [[], 'Options must be an object'],
    ['fast', 'Options must be an object'],
  ])('rejects %j with the error: %s', (given, message) => {
    expect(() => parseDetectorOptions(given)).toThrow(message);
  });

  it('uses the defaults supplied by the enclosing protocol', () => {
    const own = { watchedMax: 3, rotateMs: 9_000 };
    expect(parseDetectorOptions({ watchedMax: 4 }, own)).toEqual({
      ...defaults,
      watchedMax: 4,
      rotateMs: 9_000,
    });
    for (const nothing of [null, undefined])
      expect(parseDetectorOptions(nothing, own)).toEqual({ ...defaults, ...own });
  });

  it('randomly sampled options cover each numeric option’s full range, including both ends', () => {
    const sampled = Array.from({ length: 2_000 }, (_, seed) => sampleDetectorOptions(seedRandom(seed)));
    const { probesClosedLinks: _, ...ranges } = optionSpecs;
    for (const [name, { min, max }] of Object.entries(ranges)) {
      const values = sampled.map((options) => options[name as keyof typeof ranges]);
      expect([Math.min(...values), Math.max(...values)], name).toEqual([min, max]);
    }
  });
});
