import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseOptionsTable } from '../../../../testing/index.js';
import { OptionsError, seedRandom } from '../../../core/index.js';
import { defaultOptions, type PbftOptions, parseOptions } from '../options.js';
import { samplePbftOptions } from '../verification/sample-options.js';

const rows = parseOptionsTable(readFileSync(new URL('../README.md', import.meta.url), 'utf8'));

test('the README lists each option with its default and its range', () => {
  const listed = Object.fromEntries(rows.map(({ name, defaultValue }) => [name, defaultValue]));
  expect(listed).toEqual(
    Object.fromEntries(Object.entries(defaultOptions).map(([name, value]) => [name, String(value)])),
  );
  for (const { name, min, max } of rows.filter((row) => Number.isFinite(row.min))) {
    for (const beyond of [min - 1, max + 1])
      expect(() => parseOptions({ [name]: beyond }), name).toThrow(
        `${name} must be a whole number from ${min} to ${max}`,
      );
  }
});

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
