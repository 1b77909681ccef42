import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { root } from './process.mjs';
import { applyMutant } from './rooms/bundle.mjs';
import { mutants } from './rooms/mutants.mjs';

test('there are at least 25 room mutants, with unique names', () => {
  expect(new Set(mutants.map(({ name }) => name)).size).toBeGreaterThanOrEqual(25);
  expect(new Set(mutants.map(({ name }) => name)).size).toBe(mutants.length);
});

test.each(mutants)('the mutant $name replaces text that occurs exactly once in its source file', (mutant) => {
  const source = readFileSync(path.join(root, 'client', 'src', `${mutant.file}.ts`), 'utf8');
  expect(applyMutant(source, mutant)).not.toBe(source);
  expect(mutant.foundBy.length).toBeGreaterThan(0);
});
