import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { listProtocolNames } from '@quorate/shared/manifest';
import { expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';

// The unmodified protocols are simulated separately, by `npm run swarm`.
it.each(listProtocolNames())(
  'the simulator detects every deliberate bug (mutant) in %s',
  (protocol) => {
    const tool = path.join(repositoryRoot, 'scripts', 'mutants.mjs');
    const args = [tool, '--protocol', protocol, '--no-baseline'];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, {
      cwd: repositoryRoot,
      encoding: 'utf8',
    });
    expect(status, `${stdout}\n${stderr}`).toBe(0);
  },
  3_600_000,
);
