import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { listProtocolNames } from '@quorate/shared/manifest';
import { describe, expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';

/** @param {string} commandLine */
function cli(commandLine) {
  const args = [path.join(repositoryRoot, 'scripts', 'cli.mjs'), ...commandLine.split(' ')];
  return spawnSync(process.execPath, args, { cwd: repositoryRoot, encoding: 'utf8' });
}

describe.each(listProtocolNames())('%s', { timeout: 3_600_000 }, (protocol) => {
  // The unmodified protocols are simulated separately, by `npm run swarm`.
  it('has every deliberate bug (mutant) detected by the simulator', () => {
    const { status, stdout, stderr } = cli(`mutants --protocol ${protocol} --no-baseline --record`);
    expect(status, `${stdout}\n${stderr}`).toBe(0);
  });

  it('has the same outcome in 250 simulations when nodes are saved and restored midway', () => {
    const { status, stdout, stderr } = cli(
      `sim --protocol ${protocol} --seeds 250 --steps 1500 --checkpoints`,
    );
    expect(status, `${stdout}\n${stderr}`).toBe(0);
  });
});

describe('npm run rooms', () => {
  it('fails if a mutant is not detected within the given seeds', () => {
    const { status, stderr } = cli('rooms --mutants co-hosts-appoint --seeds 1 --steps 1');
    expect(stderr).toContain('co-hosts-appoint: no violation in 1 seeds; expected rights');
    expect(status).toBe(1);
  });
});

it('loads the compiled browser benchmarks', () => {
  const options = { cwd: repositoryRoot };
  const { stdout, stderr } = spawnSync(process.execPath, ['scripts/bench.mjs', '--help'], options);
  expect(String(stdout), String(stderr)).toContain('targets');
});
