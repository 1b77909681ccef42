import { samplePaxosOptions } from '@quorate/simulator/samplers/consensus.js';
import { expect, test } from 'vitest';
import { seedRandom } from '../../core/index.js';
import { parseOptions } from '../options.js';
import { assignRoles } from '../roles.js';

test('keeps at least one acceptor however many proposers are configured', () => {
  expect(assignRoles(['a', 'b', 'c'], parseOptions({ proposers: 8 }))).toEqual({
    proposers: ['a', 'b'],
    acceptors: ['c'],
  });
});

test('sampled options cover the whole allowed range', () => {
  const random = seedRandom(1, 'options');
  const samples = Array.from({ length: 500 }, () => samplePaxosOptions(random));
  const spread = (name: 'proposers' | 'retryMs' | 'backoffMs' | 'askMs' | 'requestTimeoutMs') => {
    const values = samples.map((options) => options[name]);
    return [Math.min(...values), Math.max(...values)];
  };
  expect(spread('proposers')).toEqual([0, 8]);
  expect(spread('requestTimeoutMs')).toEqual([1_000, 60_000]);
  for (const [name, max] of [
    ['retryMs', 5_000],
    ['backoffMs', 1_000],
    ['askMs', 2_000],
  ] as const) {
    const [from = 0, to = 0] = spread(name);
    expect([from < 40, to > 0.95 * max]).toEqual([true, true]);
  }
});
