import { sampleReliableOptions } from '@quorate/simulator/samplers/broadcast.js';
import { expect, test } from 'vitest';
import { seedRandom } from '../../core/index.js';
import { parseOptions } from '../options.js';

test('randomly sampled options cover the full range of each option, including both ends', () => {
  const sampled = Array.from({ length: 500 }, (_, seed) => sampleReliableOptions(seedRandom(seed)));
  const span = (of: (options: ReturnType<typeof parseOptions>) => number): readonly number[] => [
    Math.min(...sampled.map(of)),
    Math.max(...sampled.map(of)),
  ];
  expect(span(({ retransmitMs }) => retransmitMs)).toEqual([10, 5_000]);
  expect(span(({ syncEveryMs }) => syncEveryMs)).toEqual([0, 30_000]);
  expect(span(({ windowMax }) => windowMax)).toEqual([1, 1_024]);
  expect(span(({ pendingMax }) => pendingMax)).toEqual([1, 4_096]);
  expect(span(({ storeMax }) => storeMax)).toEqual([4, 65_536]);
  expect(span(({ storeBytesMax }) => storeBytesMax)).toEqual([1_024, 64 * 1_024 * 1_024]);
  expect(span(({ payloadBytesMax }) => payloadBytesMax)).toEqual([256, 65_536]);
  for (const name of ['uniform', 'fifo', 'eager'] as const)
    expect(new Set(sampled.map((options) => options[name]))).toEqual(new Set([false, true]));
});

test.each([
  [{ storeBytesMax: 1_024 }, 'storeBytesMax must be at least twice payloadBytesMax'],
  [{ syncEveryMs: 49 }, 'syncEveryMs must be 0, or at least 50'],
])('rejects %j with the error: %s', (given, message) => {
  expect(() => parseOptions(given)).toThrow(message);
});

test('accepts the smallest allowed store size and digest interval', () => {
  const given = { storeBytesMax: 1_024, payloadBytesMax: 512, syncEveryMs: 50 };
  expect(parseOptions(given)).toMatchObject(given);
});
