import { execFile, execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import { type BrowserContext, chromium } from '@playwright/test';
import { reducedMotionOptions } from './live.js';

const run = promisify(execFile);
const ip = (...args: readonly string[]): Promise<unknown> => run('ip', args);

/** Returns whether network namespaces can be created, which requires Linux, root and iproute2. */
export function canCreateNetworkNamespaces(): boolean {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return false;
  const probe = `quorate-${process.pid}`;
  try {
    execFileSync('ip', ['netns', 'add', probe], { stdio: 'ignore' });
    execFileSync('ip', ['netns', 'delete', probe], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
}

type Namespace = { readonly name: string; readonly outside: string };

/**
 * A set of network namespaces joined by a bridge, like machines on a switch. Each has its own interfaces and
 * can be disconnected.
 */
export class NetworkNamespaces {
  /** This machine's address on the bridge. */
  readonly address: string;
  readonly #bridge: string;
  readonly #folder: string;
  readonly #spaces: Namespace[] = [];
  readonly #net: string;

  private constructor(folder: string) {
    let number = process.pid % 200;
    // Another test may be using the number, or may have been killed before it could clean up.
    while (existsSync(`/sys/class/net/qr${number}`) || existsSync(`/run/netns/qr${number}-0`)) number += 1;
    this.#net = `10.77.${number}`;
    this.address = `${this.#net}.1`;
    this.#bridge = `qr${number}`;
    this.#folder = folder;
  }

  static async create(count: number): Promise<NetworkNamespaces> {
    const namespaces = new NetworkNamespaces(await mkdtemp(path.join(tmpdir(), 'quorate-net-')));
    try {
      await namespaces.#open(count);
    } catch (error) {
      await namespaces.close();
      throw error;
    }
    return namespaces;
  }

  nameOf(index: number): string {
    return this.#space(index).name;
  }

  addressOf(index: number): string {
    return `${this.#net}.${index + 10}`;
  }

  /**
   * Writes a script that runs `command` with the script's arguments inside a namespace, and returns its path.
   */
  async createLauncher(index: number, command: string): Promise<string> {
    const name = this.nameOf(index);
    const executable = path.join(this.#folder, `${path.basename(command)}-${index}`);
    await writeFile(executable, `#!/bin/sh\nexec ip netns exec ${name} '${command}' "$@"\n`);
    await chmod(executable, 0o755);
    return executable;
  }

  /** Disconnects a namespace from the bridge. */
  async disconnect(index: number): Promise<void> {
    await ip('link', 'set', this.#space(index).outside, 'down');
  }

  async reconnect(index: number): Promise<void> {
    await ip('link', 'set', this.#space(index).outside, 'up');
  }

  /**
   * Blocks multicast between the namespaces, as many school Wi-Fi networks do. `.local` names then cannot be
   * resolved.
   */
  async filterMulticast(): Promise<void> {
    for (const { outside } of this.#spaces)
      await ip('link', 'set', outside, 'type', 'bridge_slave', 'mcast_flood', 'off');
  }

  async close(): Promise<void> {
    const ends = [
      ...this.#spaces.map(({ name }) => ['netns', 'delete', name]),
      ...this.#spaces.map(({ outside }) => ['link', 'delete', outside]),
      ['link', 'delete', this.#bridge],
    ];
    // Deleting a namespace also deletes its veth pair, so some of these commands are expected to fail.
    for (const end of ends) await Promise.allSettled([ip(...end)]);
    await rm(this.#folder, { recursive: true, force: true });
  }

  async #open(count: number): Promise<void> {
    await ip('link', 'add', this.#bridge, 'type', 'bridge');
    await ip('address', 'add', `${this.address}/24`, 'dev', this.#bridge);
    await ip('link', 'set', this.#bridge, 'up');
    for (let index = 0; index < count; index++) await this.#add(index);
  }

  async #add(index: number): Promise<void> {
    const name = `${this.#bridge}-${index}`;
    const outside = `${this.#bridge}o${index}`;
    const inside = `${this.#bridge}i${index}`;
    this.#spaces.push({ name, outside });
    await ip('netns', 'add', name);
    await ip('link', 'add', outside, 'type', 'veth', 'peer', 'name', inside, 'netns', name);
    await ip('link', 'set', outside, 'master', this.#bridge);
    await ip('link', 'set', outside, 'up');
    const within = (...args: readonly string[]): Promise<unknown> => ip('-n', name, ...args);
    await within('link', 'set', 'lo', 'up');
    await within('address', 'add', `${this.addressOf(index)}/24`, 'dev', inside);
    await within('link', 'set', inside, 'up');
    // A browser without a default route considers itself offline.
    await within('route', 'add', 'default', 'via', this.address);
  }

  #space(index: number): Namespace {
    const space = this.#spaces[index];
    if (space === undefined) throw new RangeError(`There is no namespace ${index}.`);
    return space;
  }
}

export type LaunchOptions = NonNullable<Parameters<typeof chromium.launch>[0]>;

/** Launches Chromium inside one of the network namespaces. */
export async function launchInNamespace(
  namespaces: NetworkNamespaces,
  index: number,
  launchOptions: LaunchOptions,
): Promise<{ readonly context: BrowserContext; readonly close: () => Promise<void> }> {
  const command = process.env['QUORATE_CHROMIUM'] ?? chromium.executablePath();
  const browser = await chromium.launch({
    ...launchOptions,
    executablePath: await namespaces.createLauncher(index, command),
  });
  return { context: await browser.newContext(reducedMotionOptions), close: () => browser.close() };
}
