// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import * as logs from '../log.js';
import { commandEntry } from './index.js';

function logOf(terms: readonly number[]): logs.Log {
  const log: logs.Log = logs.createLog({ term: 0 });
  for (const term of terms) logs.appendRaftEntry(log, commandEntry(term));
  return log;
}

describe('the Raft log', () => {
  it('finds the first and last index of each term', () => {
    const rises = fc.array(fc.nat(2), { maxLength: 30 });
    fc.assert(
      fc.property(rises, fc.nat(10), (given, compacted) => {
        let term = 1;
        const terms = given.map((rise) => (term += Math.max(0, rise - 1)));
        const log = logOf(terms);
        const offset = Math.min(compacted, terms.length);
        logs.compactLog(log, offset, { term: terms[offset - 1] ?? 0 });
        for (let index = offset + 1; index <= terms.length; index++) {
          const held = terms[index - 1] ?? 0;
          expect(logs.getTermAtIndex(log, index)).toBe(held);
          expect(logs.findLastIndexOfTerm(log, held, terms.length)).toBe(terms.lastIndexOf(held) + 1);
          expect(logs.findFirstIndexWithSameTerm(log, index)).toBe(Math.max(terms.indexOf(held), offset) + 1);
        }
        expect(logs.lastTerm(log)).toBe(terms.at(-1) ?? 0);
        expect(logs.findLastIndexOfTerm(log, term + 1, terms.length)).toBeNull();
      }),
    );
  });

  it('finds the last index of a term only up to the given limit', () => {
    const log = logOf([1, 2, 2, 3]);
    expect([1, 2, 3, 4].map((limit) => logs.findLastIndexOfTerm(log, 2, limit))).toEqual([null, 2, 3, 3]);
  });

  it('estimates entry sizes, using the maximum size for configurations', () => {
    const configuration = { voters: ['a'], incoming: null, learners: [] };
    expect(logs.estimateEntryBytes(commandEntry(1, 'x'.repeat(60)))).toBe(100);
    expect(logs.estimateEntryBytes({ term: 1, kind: 'configuration', configuration })).toBe(2_048);
    expect(logs.estimateEntryBytes({ term: 1, kind: 'noop' })).toBe(40);
  });

  it('throws when an entry has a lower term than the previous one', () => {
    const log = logOf([3]);
    expect(() => logs.appendRaftEntry(log, commandEntry(2))).toThrow('terms in a log never decrease');
    logs.compactLog(log, 1, { term: 3 });
    expect(() => logs.appendRaftEntry(log, commandEntry(2))).toThrow('terms in a log never decrease');
  });
});
