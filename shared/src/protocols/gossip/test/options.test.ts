import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseOptionsTable } from '../../../../testing/index.js';
import { seedRandom } from '../../../core/index.js';
import { defaultOptions, optionSpecs, parseOptions } from '../options.js';
import { sampleOptions } from '../verification/sample-options.js';

test('the README lists each option with its default and its range', () => {
  const rows = parseOptionsTable(readFileSync(new URL('../README.md', import.meta.url), 'utf8'));
  expect(Object.fromEntries(rows.map(({ name, defaultValue }) => [name, defaultValue]))).toEqual(
    Object.fromEntries(Object.entries(defaultOptions).map(([name, value]) => [name, String(value)])),
  );
  for (const { name, min, max } of rows.filter((row) => Number.isFinite(row.min)))
    for (const beyond of [min - 1, max + 1])
      expect(() => parseOptions({ [name]: beyond }), name).toThrow(
        `${name} must be a whole number from ${min} to ${max}`,
      );
});

test('randomly sampled options include the minimum, default and maximum of every option', () => {
  const sampled = Array.from({ length: 400 }, (_, seed) => sampleOptions(seedRandom(seed, 'options')));
  for (const [name, option] of Object.entries(optionSpecs)) {
    const values = new Set(sampled.map((options) => options[name as keyof typeof optionSpecs]));
    const ends = typeof option === 'boolean' ? [false, true] : [option.min, option.defaultValue, option.max];
    expect([name, ...ends.filter((end) => !values.has(end))]).toEqual([name]);
  }
});
