import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { describe, expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';

/** @param {readonly string[]} args */
function mutants(...args) {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [path.join(repositoryRoot, 'scripts', 'mutants.mjs'), '--no-baseline', '--workers', '1', ...args],
    { cwd: repositoryRoot, encoding: 'utf8' },
  );
  return { status, stdout, stderr };
}

describe('npm run mutants', () => {
  it('detects each deliberate bug through the invariant that the bug is expected to violate', () => {
    // mutants.full.test.mjs covers all mutants.
    const names = ['ack-before-durable', 'runtime-sends-without-waiting'];
    const { status, stdout } = mutants('--json', '--only', names.join(','));
    const findings = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(findings.map(({ name, verdict }) => ({ name, verdict }))).toEqual(
      names.map((name) => ({ name, verdict: 'found' })),
    );
    expect(status).toBe(0);
  }, 60_000);

  it('prints the results as a table', () => {
    const { stdout } = mutants('--only', 'vote-twice');
    expect(stdout).toMatch(/^\| `vote-twice` \| .+ \| `one-vote-per-term` \| \d+ \/ \d+ \| 3 \| [\d.]+ \|$/m);
  }, 60_000);

  it('lists the available mutants when given an unknown name', () => {
    const { status, stderr } = mutants('--only', 'vote-thrice');
    expect(stderr).toMatch(/raft has no mutant "vote-thrice"\. Available: vote-twice, /);
    expect(status).toBe(1);
  }, 60_000);
});
