import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { repositoryRoot } from './process.mjs';
import { applyMutant } from './rooms/bundle.mjs';
import { roomMutants } from './rooms/mutants.mjs';

test('the room simulation defines at least 25 deliberate bugs (mutants), each with a unique name', () => {
  expect(new Set(roomMutants.map(({ name }) => name)).size).toBeGreaterThanOrEqual(25);
  expect(new Set(roomMutants.map(({ name }) => name)).size).toBe(roomMutants.length);
});

test.each(roomMutants)(
  'the mutant $name replaces text that occurs exactly once in its source file',
  (mutant) => {
    const source = readFileSync(path.join(repositoryRoot, 'client', 'src', `${mutant.file}.ts`), 'utf8');
    expect(applyMutant(source, mutant)).not.toBe(source);
    expect(mutant.foundBy.length).toBeGreaterThan(0);
  },
);
