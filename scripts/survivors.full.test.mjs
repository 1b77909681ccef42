import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';

it("mutation testing (`npm run survivors`) of the store's tree.ts kills most mutants and lists those that survive", () => {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [path.join(repositoryRoot, 'scripts', 'survivors.mjs'), '--folder', 'store', '--files', 'tree'],
    { cwd: repositoryRoot, encoding: 'utf8' },
  );
  expect(status, stderr).toBe(0);
  const [, dead = 0, all = 0] = (/(\d+) of (\d+) +total/.exec(stdout) ?? []).map(Number);
  expect(all).toBeGreaterThan(50);
  expect(dead / all).toBeGreaterThan(0.7);
  expect(stdout.split('\n').filter((line) => line.includes('tree.ts:'))).toHaveLength(all - dead);
});
