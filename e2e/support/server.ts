import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { insecureHostname } from './harness.js';
import { repositoryRoot } from './root.js';

export type RunningServer = {
  /** URL of the server as a secure context. */
  readonly url: string;
  /**
   * URL of the server as an insecure context. It works only in browsers launched with `insecureHostnameArg`.
   */
  readonly plainUrl: string;
  readonly port: number;
  stop(): Promise<void>;
};

/**
 * Starts the real signaling server in a child process and resolves once it is listening. Port 0 selects a
 * free port.
 */
export function startServer(port = 0, ...options: readonly string[]): Promise<RunningServer> {
  // The quick suite has its own bundle of the client.
  const client = process.env['QUORATE_CLIENT'];
  return startServerIn(repositoryRoot, port, ...(client ? ['--static', client] : []), ...options);
}

/** Starts the signaling server of a built checkout, which serves that checkout's client. */
export function startServerIn(root: string, port = 0, ...options: readonly string[]): Promise<RunningServer> {
  return startServerWith(process.execPath, root, port, ...options);
}

/** Starts a checkout's signaling server with `node`, which may be the launcher of a network namespace. */
export async function startServerWith(
  node: string,
  root: string,
  port = 0,
  ...options: readonly string[]
): Promise<RunningServer> {
  const main = path.resolve(root, 'signaling-server/dist/src/main.js');
  const args = [main, '--port', String(port), '--host', '0.0.0.0', '--log-level', 'error', ...options];
  const child = spawn(node, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const listening = await readServerPort(child);
  return {
    url: `http://localhost:${listening}`,
    plainUrl: `http://${insecureHostname}:${listening}`,
    port: listening,
    stop: async () => {
      if (child.exitCode !== null || child.signalCode !== null) return;
      child.kill('SIGKILL');
      await once(child, 'exit');
    },
  };
}

/** Starts the signaling server with `--https`. It stores its certificate under `home`. */
export function startHttpsServer(
  port: number,
  home: string,
  ...options: readonly string[]
): Promise<RunningServer> {
  const { env } = process;
  process.env = { ...env, HOME: home, USERPROFILE: home };
  const starting = startServer(port, '--https', ...options);
  process.env = env;
  return starting;
}

/** Reads the port from the addresses that the server prints. */
export function readServerPort(child: ChildProcess): Promise<number> {
  return new Promise((resolve, reject) => {
    let printed = '';
    child.stdout?.on('data', (chunk: Buffer) => {
      printed += chunk.toString();
      const match = /https?:\/\/(?:localhost|127\.0\.0\.1):(\d+)/.exec(printed);
      if (match?.[1] !== undefined) resolve(Number(match[1]));
    });
    child.once('exit', (code) => reject(new Error(`The server exited with code ${code}: ${printed}`)));
  });
}
