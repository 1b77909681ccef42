import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { findSimulatedProtocol } from '../src/simulator/index.js';
import { applySourceEdit } from './edits.js';
import { findMutants, listProtocolsWithMutants } from './lists.js';
import { simulatorInvariantNames } from './mutant.js';

/** The minimum number of mutants for each protocol. */
const counts: { readonly [protocol: string]: number } = {
  raft: 25,
  pbft: 25,
  'best-effort': 6,
  reliable: 10,
  gossip: 10,
  detector: 12,
};
const sources = path.join(import.meta.dirname, '../src');

describe.each(listProtocolsWithMutants())('the mutants of %s', (name) => {
  const mutants = findMutants(name)?.mutants ?? [];

  test('reach the required minimum number and have unique kebab-case names', () => {
    const names = mutants.map((mutant) => mutant.name);
    expect(new Set(names).size).toBeGreaterThanOrEqual(counts[name] ?? 6);
    expect(names).toEqual([...new Set(names)]);
    for (const each of names) expect(each).toMatch(/^[a-z]+(-[a-z]+)*$/);
  });

  test.each(mutants)('$name edits text that occurs exactly once in the source', ({ edits }) => {
    expect(edits.length).toBeGreaterThan(0);
    // Apply the edits in order, because a mutant may change one file twice.
    const texts = new Map<string, string>();
    for (const edit of edits) {
      const text = texts.get(edit.file) ?? readFileSync(path.join(sources, `${edit.file}.ts`), 'utf8');
      const changed = applySourceEdit(text, edit);
      expect(changed).not.toBe(text);
      texts.set(edit.file, changed);
    }
  });

  test.each(mutants)(
    '$name lists only existing invariants as the ones that should detect it',
    ({ foundBy }) => {
      const invariants =
        findSimulatedProtocol(name)?.invariants.createChecker(['node1'], {}).invariants ?? [];
      const known = [...invariants.map((invariant) => invariant.name), ...simulatorInvariantNames];
      expect(foundBy.length).toBeGreaterThan(0);
      for (const invariant of foundBy) expect(known).toContain(invariant);
    },
  );
});
