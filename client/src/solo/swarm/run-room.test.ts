import { beforeEach, expect, test, vi } from 'vitest';
import { fingerprintOf, runRoom } from './run-room.js';

beforeEach(() => {
  // Tabs tell of each other's mischief, of which there is much here.
  vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
});

// `npm run rooms` plays them by the thousand.
test.each(Array.from({ length: 8 }, (_, i) => i + 1))('the room of seed %d keeps its rules', async (seed) => {
  const { broken, story } = await runRoom({ seed, tabs: 3 + (seed % 4), steps: 30 });
  expect(broken, story.join('\n')).toBeNull();
});

test('equal seeds give equal rooms', async () => {
  const steps = process.env['QUORATE_FULL'] === '1' ? 30 : 8;
  const fingerprints = await Promise.all([5, 5, 6].map((seed) => fingerprintOf({ seed, tabs: 4, steps })));
  expect(fingerprints[1]).toBe(fingerprints[0]);
  expect(fingerprints[2]).not.toBe(fingerprints[0]);
});
