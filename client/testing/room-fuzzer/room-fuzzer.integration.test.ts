// @module-tag seeded

import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { beforeEach, expect, test, vi } from 'vitest';
import { fuzzGroups } from './group-fuzzer.js';
import { computeFuzzFingerprint, fuzzRoom } from './room-fuzzer.js';
import { fuzzSeats } from './seat-fuzzer.js';
import { fuzzSigners } from './signer-fuzzer.js';

beforeEach(() => {
  // Tabs log every attack that they detect, which would flood the test output.
  vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
});

// `npm run rooms` runs thousands of seeds.
test.each(listSeeds([1, 2, 3, 4], 8))('a fuzzed room with seed %d violates no invariant', async (seed) => {
  const { violation, transcript } = await fuzzRoom({ seed, tabs: 3 + (seed % 4), steps: 30 });
  expect(violation, transcript.join('\n')).toBeNull();
});

test.each(listSeeds([5, 10], 4))('fuzzed groups with seed %d stay isolated and can restart', async (seed) => {
  const { violation, transcript } = await fuzzGroups({ seed, tabs: 7 + (seed % 4), steps: 30 });
  expect(violation, transcript.join('\n')).toBeNull();
});

test.each(listSeeds([25, 26, 27, 41], 4))(
  'a room with seed %d recovers from a hostile signer',
  async (seed) => {
    const { violation, transcript } = await fuzzSigners({ seed, steps: 30 });
    expect(violation, transcript.join('\n')).toBeNull();
  },
);

test.each([
  { seed: 23_000_012, attack: 'makes a restarted server refuse a member' },
  { seed: 30_000_117, attack: 'records another co-host as replaced by an unknown key' },
])('a room recovers from a hostile signer who $attack', async ({ seed }) => {
  const { violation, transcript } = await fuzzSigners({ seed, steps: 40 });
  expect(violation, transcript.join('\n')).toBeNull();
});

// With the first seed, a locked phone's record still lists a link to the student who returns.
test.each([155_036_680, ...listSeeds([20, 40], 4)])(
  'students with seed %d keep their seats however they return',
  async (seed) => {
    const { violation, transcript } = await fuzzSeats({ seed, tabs: 7 + (seed % 3), steps: 30 });
    expect(violation, transcript.join('\n')).toBeNull();
  },
);

test('the room fuzzer produces identical runs for the same seed and different runs for different seeds', async () => {
  const fingerprints = await Promise.all(
    [5, 5, 6].map((seed) => computeFuzzFingerprint({ seed, tabs: 4, steps: 8 })),
  );
  expect(fingerprints[1]).toBe(fingerprints[0]);
  expect(fingerprints[2]).not.toBe(fingerprints[0]);
});
