import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';

/** @param {string} commandLine */
function cli(commandLine) {
  const args = [path.join(repositoryRoot, 'scripts', 'cli.mjs'), ...commandLine.split(' ')];
  return spawnSync(process.execPath, args, { cwd: repositoryRoot, encoding: 'utf8' });
}

// `npm run test:sweep` checks all mutants. A stale seed does not fail this test, because further seeds are tried.
it('detects a sample of mutants, each through a different invariant', { timeout: 1_800_000 }, () => {
  const { status, stdout, stderr } = cli('simulator mutants --sample');
  expect(status, `${stdout}\n${stderr}`).toBe(0);
});

it('ends a sweep at its deadline, and reports the jobs that it interrupted', () => {
  const args = [
    'scripts/sweep.mjs',
    '--only',
    'simulator',
    '--minutes',
    '0.001',
    '--seed',
    '7',
    '--workers',
    '1',
  ];
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: repositoryRoot, encoding: 'utf8' });
  expect(stdout).toMatch(/^simulator: 0 of \d+ targets covered/m);
  expect(stdout).toMatch(/^ {2}interrupted: npm run sim -- --protocol /m);
  expect(stdout).toContain('sweep with --seed 7: 0 failed');
  expect(status).toBe(0);
});

it('fails a sweep of the mutants that ends before all of them are detected', () => {
  const args = ['scripts/sweep.mjs', '--only', 'mutants', '--minutes', '0.001'];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: repositoryRoot, encoding: 'utf8' });
  expect(stderr).toContain('the time ended before the search was complete');
  expect(status).toBe(1);
});

it('loads the compiled browser benchmarks', () => {
  const options = { cwd: repositoryRoot };
  const { stdout, stderr } = spawnSync(process.execPath, ['scripts/bench.mjs', '--help'], options);
  expect(String(stdout), String(stderr)).toContain('targets');
});
