// @module-tag seeded

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { maxCounter } from '../../../core/index.js';
import { getBallotOwner, nextBallot } from '../ballots.js';

const voters = ['a', 'b', 'c', 'd', 'e'];

test('`nextBallot` returns the lowest ballot that belongs to a voter and exceeds a given ballot', () => {
  fc.assert(
    fc.property(fc.nat({ max: 1_000 }), fc.constantFrom(...voters), (above, self) => {
      const ballot = nextBallot(above, self, voters) ?? 0;
      expect(ballot).toBeGreaterThan(above);
      expect(ballot - above).toBeLessThanOrEqual(voters.length);
      expect(getBallotOwner(ballot, voters)).toBe(self);
    }),
  );
});

test('`nextBallot` returns ballots up to the maximum ballot number and none beyond it', () => {
  const last = getBallotOwner(maxCounter, voters) ?? '';
  expect(nextBallot(maxCounter - 1, last, voters)).toBe(maxCounter);
  expect(nextBallot(maxCounter - 1, voters.find((voter) => voter !== last) ?? '', voters)).toBeNull();
});

test('`nextBallot` returns null after a Byzantine node has used the maximum ballot number', () => {
  expect(nextBallot(maxCounter, 'a', voters)).toBeNull();
});
