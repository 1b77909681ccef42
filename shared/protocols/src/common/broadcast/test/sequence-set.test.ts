// @module-tag seeded

import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  addSequenceNumber,
  addSequenceNumbersUpTo,
  createSequenceSet,
  findMissingSequenceNumbers,
  getSequenceSetSize,
  hasSequenceNumber,
} from '../sequence-set.js';

const last = 30;
const move = fc.oneof(
  fc.record({ type: fc.constant('add' as const), sequence: fc.integer({ min: 1, max: last }) }),
  fc.record({ type: fc.constant('advance' as const), sequence: fc.integer({ min: 0, max: last }) }),
);

test('a sequence set behaves like a plain set of numbers and stays compact', () => {
  fc.assert(
    fc.property(fc.array(move, { maxLength: 40 }), (moves) => {
      const received = createSequenceSet();
      const model = new Set<number>();
      for (const { type, sequence } of moves) {
        if (type === 'add') {
          expect(addSequenceNumber(received, sequence)).toBe(!model.has(sequence));
          model.add(sequence);
        } else {
          addSequenceNumbersUpTo(received, sequence);
          for (let each = 1; each <= sequence; each++) model.add(each);
        }
      }
      const all = Array.from({ length: last }, (_, i) => i + 1);
      expect(all.filter((sequence) => hasSequenceNumber(received, sequence))).toEqual(
        all.filter((sequence) => model.has(sequence)),
      );
      expect(findMissingSequenceNumbers(received, last, last)).toEqual(
        all.filter((sequence) => !model.has(sequence)),
      );
      expect(getSequenceSetSize(received)).toBe(model.size);
      expect(received.ahead).toEqual([...received.ahead].sort((a, b) => a - b));
      expect(received.ahead).not.toContain(received.upTo + 1);
    }),
  );
});
