import fc from 'fast-check';
import { expect, test } from 'vitest';
import { maxCounter } from '../../core/index.js';
import { ballotOwner, nextBallot } from './ballots.js';

const voters = ['a', 'b', 'c', 'd', 'e'];

test('gives each voter the lowest ballot it owns above a given ballot', () => {
  fc.assert(
    fc.property(fc.nat({ max: 1_000 }), fc.constantFrom(...voters), (above, self) => {
      const ballot = nextBallot(above, self, voters) ?? 0;
      expect(ballot).toBeGreaterThan(above);
      expect(ballot - above).toBeLessThanOrEqual(voters.length);
      expect(ballotOwner(ballot, voters)).toBe(self);
    }),
  );
});

test('allows ballots up to the maximum counter and none beyond it', () => {
  const last = ballotOwner(maxCounter, voters) ?? '';
  expect(nextBallot(maxCounter - 1, last, voters)).toBe(maxCounter);
  expect(nextBallot(maxCounter - 1, voters.find((voter) => voter !== last) ?? '', voters)).toBeNull();
});

test('returns no ballot after a Byzantine node has used the maximum counter', () => {
  expect(nextBallot(maxCounter, 'a', voters)).toBeNull();
});
