import { sampleMultiPaxosOptions } from '@quorate/simulator/samplers/consensus.js';
import { expect, test } from 'vitest';
import { seedRandom } from '../../core/index.js';
import { parseOptions } from '../options.js';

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
