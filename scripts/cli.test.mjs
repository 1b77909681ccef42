import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { describe, expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';

/** @param {string} commandLine */
function cli(commandLine) {
  const args = [path.join(repositoryRoot, 'scripts', 'cli.mjs'), ...commandLine.split(' ')];
  return spawnSync(process.execPath, args, { cwd: repositoryRoot, encoding: 'utf8' });
}

describe('npm run mutants', () => {
  it('detects each deliberate bug through the invariant that the bug is expected to violate', () => {
    // cli.full.test.mjs covers the mutants of all protocols.
    const names = ['ack-before-durable', 'runtime-sends-without-waiting'];
    const { status, stdout } = cli(`mutants --no-baseline --workers 1 --json --only ${names.join(',')}`);
    const findings = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(findings).toMatchObject(names.map((name) => ({ name, verdict: 'found' })));
    expect(status).toBe(0);
  });

  it('prints the results as a table', () => {
    const { stdout } = cli('mutants --no-baseline --workers 1 --only vote-twice');
    expect(stdout).toMatch(/^\| `vote-twice` \| .+ \| `one-vote-per-term` \| \d+ \/ \d+ \| 3 \| [\d.]+ \|$/m);
  });

  it('lists the available mutants when given an unknown name', () => {
    const { status, stderr } = cli('mutants --only vote-thrice');
    expect(stderr).toMatch(/there is no mutant "vote-thrice"\. Available: vote-twice, /);
    expect(status).toBe(1);
  });
});
