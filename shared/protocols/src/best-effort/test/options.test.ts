import { sampleBestEffortOptions } from '@quorate/simulator/samplers/broadcast.js';
import { expect, test } from 'vitest';
import { seedRandom } from '../../core/index.js';
import { parseOptions } from '../options.js';

test('randomly sampled options cover the full range of each option, including both ends', () => {
  const sampled = Array.from({ length: 500 }, (_, seed) => sampleBestEffortOptions(seedRandom(seed)));
  const span = (name: keyof ReturnType<typeof parseOptions>): readonly number[] => {
    const values = sampled.map((options) => options[name]);
    return [Math.min(...values), Math.max(...values)];
  };
  expect(span('retransmitMs')).toEqual([0, 5_000]);
  expect(span('windowMax')).toEqual([1, 1_024]);
  expect(span('pendingMax')).toEqual([1, 16_384]);
  expect(span('payloadBytesMax')).toEqual([256, 65_536]);
});

test('rejects a non-zero retransmission interval below 10 ms', () => {
  expect(() => parseOptions({ retransmitMs: 9 })).toThrow('must be 0, or at least 10');
  expect(parseOptions({ retransmitMs: 10 }).retransmitMs).toBe(10);
});
