import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import path from 'node:path';
import process from 'node:process';
import { waitUntil } from '../wait-until.js';

/**
 * A set of child processes and a temporary folder for their data. Both are cleaned up when this process
 * exits.
 */
export class ChildProcesses {
  readonly folder: string;
  readonly #log: string;
  #running: readonly ChildProcess[] = [];
  #extraPaths: readonly string[] = [];
  readonly #onExit = (): void => this.end();

  /** Creates the temporary folder inside `within`. */
  constructor(within: string) {
    this.folder = mkdtempSync(path.join(within, 'quorate-peers-'));
    this.#log = path.join(this.folder, 'log');
    process.once('exit', this.#onExit);
    for (const signal of signals) process.once(signal, exitOnSignal);
  }

  start(command: string, args: readonly string[]): ChildProcess {
    const log = openSync(this.#log, 'a');
    // Each child leads its own process group, so that its descendants can be killed with it.
    const child = spawn(command, args, { stdio: ['ignore', log, log], detached: true });
    closeSync(log);
    this.#running = [...this.#running, child];
    return child;
  }

  /** Registers a path outside the temporary folder for removal on exit. */
  removeOnExit(place: string): void {
    this.#extraPaths = [...this.#extraPaths, place];
  }

  /** Polls until the condition is true. Throws with the children's output if one of them exits first. */
  async until(condition: () => Promise<boolean>, what: string): Promise<void> {
    await waitUntil(() => {
      const ended = this.#running.find((child) => !isRunning(child));
      if (ended !== undefined)
        throw new Error(`${ended.spawnfile} ended:\n${readFileSync(this.#log, 'utf8')}`);
      return condition();
    }, what);
  }

  /** Kills all child processes and resolves once they have exited. */
  async stop(): Promise<void> {
    const ending = this.#running.filter(isRunning).map((child) => once(child, 'exit'));
    this.#kill();
    await Promise.all(ending);
  }

  /** Synchronously kills all child processes and deletes their data. */
  end(): void {
    process.off('exit', this.#onExit);
    for (const signal of signals) process.off(signal, exitOnSignal);
    this.#kill();
    for (const place of [this.folder, ...this.#extraPaths])
      rmSync(place, { recursive: true, force: true, maxRetries: 5 });
  }

  #kill(): void {
    for (const child of this.#running.filter(isRunning))
      if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
    this.#running = [];
  }
}

/** Without a handler, these signals would terminate this process without an `exit` event. */
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const exitOnSignal = (): never => process.exit(1);

const isRunning = ({ exitCode, signalCode }: ChildProcess): boolean =>
  exitCode === null && signalCode === null;

/**
 * Returns the path of a program, searching PATH and then `debianFolder`. Throws an error that names the
 * Debian package if it is missing.
 */
export function findProgram(program: string, debianFolder: string, debianPackage: string): string {
  const folders = [...(process.env['PATH'] ?? '').split(path.delimiter), debianFolder];
  const found = folders.map((folder) => path.join(folder, program)).find((file) => existsSync(file));
  if (found === undefined)
    throw new Error(`${program} is missing: install Debian's package ${debianPackage}`);
  return found;
}

/** Returns `count` unused loopback ports. */
export async function findFreePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map(portOf);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

function portOf(server: Server): number {
  const address = server.address();
  if (address === null || typeof address === 'string')
    throw new Error('The server is not listening on a TCP port.');
  return address.port;
}

/** Returns the response body of a GET request, or an empty string if the server is not reachable. */
export async function fetchText(url: string): Promise<string> {
  const response = await fetch(url).catch(() => null);
  return (await response?.text()) ?? '';
}
