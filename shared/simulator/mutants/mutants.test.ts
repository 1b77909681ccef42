import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { repositoryRoot } from '../cli/bundle.js';
import { loadRoomMutants } from '../cli/room-fuzzer.js';
import { findSimulatedProtocol } from '../src/index.js';
import { applySourceEdit } from './edits.js';
import { getMutants, listProtocolsWithMutants } from './lists.js';
import { type BaseMutant, simulatorInvariantNames } from './mutant.js';

/** The minimum number of mutants in each set. */
const counts: { readonly [protocol: string]: number } = {
  raft: 25,
  pbft: 25,
  paxos: 6,
  'multi-paxos': 6,
  zab: 6,
  'best-effort': 6,
  reliable: 10,
  gossip: 10,
  detector: 12,
  room: 25,
};
const sets: readonly { name: string; mutants: readonly BaseMutant[]; folder: string }[] = [
  ...listProtocolsWithMutants().map((name) => ({ name, mutants: getMutants(name), folder: 'shared' })),
  { name: 'room', mutants: await loadRoomMutants(), folder: 'client/src' },
];

test('every set with a minimum number of mutants is registered', () => {
  expect(sets.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(counts)));
});

describe.each(sets)('the mutants of $name', ({ name, mutants, folder }) => {
  const sources = path.join(repositoryRoot, folder);

  test('reach the required minimum number and have unique kebab-case names', () => {
    const names = mutants.map((mutant) => mutant.name);
    expect(new Set(names).size).toBeGreaterThanOrEqual(counts[name] ?? 1);
    expect(names).toEqual([...new Set(names)]);
    for (const each of names) expect(each).toMatch(/^[a-z]+(-[a-z]+)*$/);
  });

  test.each(mutants)('$name edits text that occurs exactly once in the source', ({ edits, foundBy }) => {
    expect(foundBy.length).toBeGreaterThan(0);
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
});

describe.each(listProtocolsWithMutants())('the mutants of %s', (name) => {
  test.each(getMutants(name))(
    '$name lists only existing invariants as the ones that should detect it',
    ({ foundBy }) => {
      const invariants = findSimulatedProtocol(name)?.createChecker(['node1'], {}).invariants ?? [];
      const known = [...invariants.map((invariant) => invariant.name), ...simulatorInvariantNames];
      for (const invariant of foundBy) expect(known).toContain(invariant);
    },
  );
});
