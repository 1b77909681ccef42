import { execFile, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { chmod, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect } from '@playwright/test';
import { repositoryRoot } from '../support/root.js';
import type { NetworkMachine } from './machines.js';

const run = promisify(execFile);
const deploy = path.join(repositoryRoot, 'signaling-server/deploy');

export const turnServerHostname = 'turn.school.test';

export type CoturnServer = {
  readonly address: string;
  readonly secret: string;
  /** Path of the certificate of the CA that signed coturn's certificate. */
  readonly authority: string;
  stop(): Promise<void>;
};

async function certify(folder: string): Promise<void> {
  const request = (name: string, ...more: string[]) => {
    const args = `req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=${name} -keyout ${name}.key -out ${name}.pem`;
    return run('openssl', [...args.split(' '), ...more], { cwd: folder });
  };
  await request('authority');
  const extensions = [`subjectAltName=DNS:${turnServerHostname}`, 'basicConstraints=CA:FALSE'].flatMap(
    (each) => ['-addext', each],
  );
  await request('turn', '-CA', 'authority.pem', '-CAkey', 'authority.key', ...extensions);
}

/**
 * Starts the distribution's coturn as described in docs/hosting.md, with Quorate's two configuration files
 * followed by site-specific settings.
 */
export async function startCoturn(
  machine: NetworkMachine,
  folder: string,
  ...more: readonly string[]
): Promise<CoturnServer> {
  await certify(folder);
  await chmod(folder, 0o755);
  const { address } = machine;
  const secret = randomBytes(32).toString('hex');
  const lines = [
    await readFile(path.join(deploy, 'turnserver.conf'), 'utf8'),
    ...['listening-ip', 'relay-ip', 'allowed-peer-ip'].map((name) => `${name}=${address}`),
    `cert=${folder}/turn.pem`,
    `pkey=${folder}/turn.key`,
    `static-auth-secret=${secret}`,
    ...more,
  ];
  const file = path.join(folder, 'turnserver.conf');
  await writeFile(file, `${lines.join('\n')}\n`);
  await run('chown', ['turnserver', path.join(folder, 'turn.key')]);
  await machine.run('nft', '-f', path.join(deploy, 'turnserver.nft'));
  // Like the systemd unit, run as a dedicated user that may bind port 443.
  const user =
    '--reuid turnserver --regid turnserver --clear-groups --inh-caps +net_bind_service --ambient-caps +net_bind_service';
  const args = ['setpriv', ...user.split(' '), 'turnserver', '-c', file, '--pidfile=', '--log-file=stdout'];
  const child = spawn(machine.enter, args, { stdio: 'ignore' });
  const exited = once(child, 'exit');
  const stop = async () => {
    child.kill('SIGKILL');
    await exited;
  };
  try {
    await expect.poll(() => machine.run('ss', '-Htln')).toContain(`${address}:443`);
  } catch (error) {
    await stop();
    throw error;
  }
  return { address, secret, authority: path.join(folder, 'authority.pem'), stop };
}
