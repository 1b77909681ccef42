import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { listProtocolNames } from '@quorate/shared/manifest';
import { expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';

/** @param {readonly string[]} args */
function findsAll(...args) {
  const tool = path.join(repositoryRoot, '.tools', 'mutants.mjs');
  const { status, stdout, stderr } = spawnSync(process.execPath, [tool, ...args], {
    cwd: repositoryRoot,
    encoding: 'utf8',
  });
  expect(status, `${stdout}\n${stderr}`).toBe(0);
}

const withBaseline = ['raft', ...listProtocolNames('broadcast')];

it.each(withBaseline)(
  'the simulator detects every deliberate bug (mutant) in %s, and reports nothing for the unmodified protocol',
  (protocol) => findsAll('--protocol', protocol),
  3_600_000,
);

// The baselines of these protocols are run separately, with thousands of seeds.
it.each(listProtocolNames().filter((name) => !withBaseline.includes(name)))(
  'the simulator detects every deliberate bug (mutant) in %s',
  (protocol) => findsAll('--protocol', protocol, '--no-baseline'),
  3_600_000,
);
