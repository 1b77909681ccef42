import process from 'node:process';
import { beforeEach, expect, test, vi } from 'vitest';
import { computeFuzzFingerprint, fuzzRoom } from './room-fuzzer.js';

const isFull = process.env['QUORATE_FULL'] === '1';

beforeEach(() => {
  // Tabs log every attack that they detect, which would flood the test output.
  vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
});

// `npm run rooms` runs thousands of seeds.
test.each(Array.from({ length: isFull ? 8 : 4 }, (_, i) => i + 1))(
  'a fuzzed room with seed %d violates no invariant',
  async (seed) => {
    const { violation, transcript } = await fuzzRoom({ seed, tabs: 3 + (seed % 4), steps: 30 });
    expect(violation, transcript.join('\n')).toBeNull();
  },
);

test('the room fuzzer produces identical runs for the same seed and different runs for different seeds', async () => {
  const steps = isFull ? 30 : 8;
  const fingerprints = await Promise.all(
    [5, 5, 6].map((seed) => computeFuzzFingerprint({ seed, tabs: 4, steps })),
  );
  expect(fingerprints[1]).toBe(fingerprints[0]);
  expect(fingerprints[2]).not.toBe(fingerprints[0]);
});
