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
  it('detects a deliberate bug through the invariant that the bug is expected to violate', () => {
    const { status, stdout } = cli('mutants raft/vote-twice --workers 1');
    expect(stdout).toMatch(/^raft\/vote-twice: violates one-vote-per-term with seed \d+ of /m);
    expect(status).toBe(0);
  });
});
