import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseOptionsTable } from '../../../../testing/index.js';
import { seedRandom } from '../../../core/index.js';
import { parseOptions, sampleMultiPaxosOptions } from '../options.js';

test('the README lists each option with its default and its range', () => {
  const rows = parseOptionsTable(readFileSync(new URL('../README.md', import.meta.url), 'utf8'));
  const defaults = Object.entries(parseOptions({})).map(([name, value]) => [name, String(value)]);
  expect(rows.map(({ name, defaultValue }) => [name, defaultValue])).toEqual(defaults);
  for (const { name, min, max } of rows.filter(({ min }) => !Number.isNaN(min)))
    expect(() => parseOptions({ [name]: max + 1 })).toThrow(
      `${name} must be a whole number from ${min} to ${max}`,
    );
});

test.each([
  [{ electionTimeoutMinMs: 300 }, { electionTimeoutMinMs: 301 }, 'must not be above electionTimeoutMaxMs'],
  [{ heartbeatMs: 75 }, { heartbeatMs: 76 }, 'twice heartbeatMs'],
  [{ retryMinMs: 2_000 }, { retryMinMs: 2_001 }, 'must not be above retryMaxMs'],
])('option validation accepts %j but rejects %j', (valid, invalid, reason) => {
  expect(parseOptions(valid)).toMatchObject(valid);
  expect(() => parseOptions(invalid)).toThrow(reason);
});

test('the simulator samples valid options, including the smallest limits', () => {
  const random = seedRandom(1, 'options');
  const samples = Array.from({ length: 100 }, () => sampleMultiPaxosOptions(random));
  for (const smallest of [
    { window: 1 },
    { valuesPerMessageMax: 1 },
    { snapshotEverySlots: 1 },
    { leaseReads: false },
  ])
    expect(samples).toContainEqual(expect.objectContaining(smallest));
});
