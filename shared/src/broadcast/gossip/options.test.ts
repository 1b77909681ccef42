import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { seedRandom } from '../../core/index.js';
import { optionRows } from '../../testing/index.js';
import { drawOptions } from './draw-options.js';
import { defaultOptions, known, parseOptions } from './options.js';

test('the README lists each option with its default and its range', () => {
  const rows = optionRows(readFileSync(new URL('README.md', import.meta.url), 'utf8'));
  expect(Object.fromEntries(rows.map(({ name, byDefault }) => [name, byDefault]))).toEqual(
    Object.fromEntries(Object.entries(defaultOptions).map(([name, value]) => [name, String(value)])),
  );
  for (const { name, min, max } of rows.filter((row) => Number.isFinite(row.min)))
    for (const beyond of [min - 1, max + 1])
      expect(() => parseOptions({ [name]: beyond }), name).toThrow(
        `${name} must be a whole number from ${min} to ${max}`,
      );
});

test('samples the minimum, default and maximum of every option', () => {
  const drawn = Array.from({ length: 400 }, (_, seed) => drawOptions(seedRandom(seed, 'options')));
  for (const [name, option] of Object.entries(known)) {
    const values = new Set(drawn.map((options) => options[name as keyof typeof known]));
    const ends = typeof option === 'boolean' ? [false, true] : [option.min, option.byDefault, option.max];
    expect([name, ...ends.filter((end) => !values.has(end))]).toEqual([name]);
  }
});
