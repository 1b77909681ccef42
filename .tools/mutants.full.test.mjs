import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { runnableProtocols } from '@quorate/shared/manifest';
import { expect, it } from 'vitest';
import { root } from './process.mjs';

/** @param {readonly string[]} args */
function findsAll(...args) {
  const tool = path.join(root, '.tools', 'mutants.mjs');
  const { status, stdout, stderr } = spawnSync(process.execPath, [tool, ...args], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(status, `${stdout}\n${stderr}`).toBe(0);
}

const withBaseline = ['raft', ...runnableProtocols('broadcast')];

it.each(withBaseline)(
  'finds every mutant of %s, and no violation in ten times as many seeds of the original protocol',
  (protocol) => findsAll('--protocol', protocol),
  3_600_000,
);

// The baselines of these protocols are run separately, with thousands of seeds.
it.each(runnableProtocols().filter((name) => !withBaseline.includes(name)))(
  'finds every mutant of %s',
  (protocol) => findsAll('--protocol', protocol, '--no-baseline'),
  3_600_000,
);
