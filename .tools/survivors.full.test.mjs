import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { expect, it } from 'vitest';
import { root } from './process.mjs';

it("npm run survivors kills most mutants of the store's tree.ts and lists the rest", () => {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [path.join(root, '.tools', 'survivors.mjs'), '--folder', 'store', '--files', 'tree'],
    { cwd: root, encoding: 'utf8' },
  );
  expect(status, stderr).toBe(0);
  const [, dead = 0, all = 0] = (/(\d+) of (\d+) +total/.exec(stdout) ?? []).map(Number);
  expect(all).toBeGreaterThan(50);
  expect(dead / all).toBeGreaterThan(0.7);
  expect(stdout.split('\n').filter((line) => line.includes('tree.ts:'))).toHaveLength(all - dead);
});
