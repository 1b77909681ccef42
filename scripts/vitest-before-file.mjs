// Vitest runs this before each test file.
import { Buffer } from 'node:buffer';
import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import fc from 'fast-check';
import { expect, TestRunner, vi } from 'vitest';

// Without a seed, fast-check would derive one from the time.
const [seed = 1] = listSeeds([1], 1);
fc.configureGlobal({ seed });

// In a misnamed file, a stub would instead break whichever file happens to run later.
if (TestRunner.getCurrentSuite().file.projectName === 'pure')
  vi.stubGlobal = () => expect.fail('A file that stubs globals must be named NAME.page.test.ts.');

/**
 * Compares two byte arrays of the same class, and returns undefined for other values. Vitest's own comparison is
 * thousands of times slower.
 * @param {unknown} one
 * @param {unknown} other
 */
function areBytesEqual(one, other) {
  const areBytes = one instanceof Uint8Array && other instanceof Uint8Array;
  return areBytes && one.constructor === other.constructor ? Buffer.compare(one, other) === 0 : undefined;
}

// Files that share a module cache also share the list of testers.
if (!Reflect.has(expect, 'areBytesEqual')) {
  Object.assign(expect, { areBytesEqual }).addEqualityTesters([areBytesEqual]);
}
