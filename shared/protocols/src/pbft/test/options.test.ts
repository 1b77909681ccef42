import { samplePbftOptions } from '@quorate/simulator/samplers/consensus.js';
import { expect, test } from 'vitest';
import { OptionsError, seedRandom } from '../../core/index.js';
import { defaultOptions, type PbftOptions, parseOptions } from '../options.js';

test.each<[string, Partial<PbftOptions>]>([
  ['a window smaller than two checkpoint intervals', { checkpointInterval: 16, window: 16 }],
  ['a window that is not a multiple of the checkpoint interval', { checkpointInterval: 16, window: 40 }],
  ['a maximum view timeout below the initial one', { viewTimeoutMs: 1_001, viewTimeoutMaxMs: 1_000 }],
  [
    'a maximum view timeout below four status intervals',
    { viewTimeoutMs: 100, viewTimeoutMaxMs: 399, statusMs: 100 },
  ],
  ['a minimum retry delay above the maximum', { retryMinMs: 1_001, retryMaxMs: 1_000 }],
])('option validation rejects %s', (_what, given) => {
  expect(() => parseOptions(given)).toThrow(OptionsError);
});

test('option validation accepts values exactly at their limits', () => {
  const given = {
    checkpointInterval: 16,
    window: 32,
    viewTimeoutMs: 400,
    viewTimeoutMaxMs: 400,
    statusMs: 100,
    retryMinMs: 1_000,
    retryMaxMs: 1_000,
  };
  expect(parseOptions(given)).toEqual({ ...defaultOptions, ...given });
});

test('randomly sampled options are valid and vary widely in `statusMs`', () => {
  const random = seedRandom(1, 'options');
  const sampled = Array.from({ length: 300 }, () => samplePbftOptions(random));
  for (const options of sampled) expect(parseOptions(options)).toEqual(options);
  const ratios = sampled.map(({ statusMs, viewTimeoutMaxMs }) => viewTimeoutMaxMs / statusMs);
  expect(Math.min(...ratios)).toBeLessThan(4.1);
  expect(Math.max(...ratios)).toBeGreaterThan(50);
  expect(new Set(sampled.map(({ checkpointInterval }) => checkpointInterval)).size).toBe(7);
});
