import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { listProtocolNames } from '@quorate/shared/manifest';
import { expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';

it.each(listProtocolNames())(
  '250 %s simulations have the same outcome when nodes are saved and restored midway',
  (protocol) => {
    const tool = path.join(repositoryRoot, 'scripts', 'sim.mjs');
    const args = [tool, '--protocol', protocol, '--seeds', '250', '--steps', '1500', '--checkpoints'];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, {
      cwd: repositoryRoot,
      encoding: 'utf8',
    });
    expect(status, `${stdout}\n${stderr}`).toBe(0);
  },
  3_600_000,
);
