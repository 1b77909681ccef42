import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import path from 'node:path';
import process from 'node:process';
import { pipeline } from 'node:stream';
import { promisify } from 'node:util';
import { chromium, expect } from '@playwright/test';
import puppeteer from 'puppeteer-core';
import { asPlaywrightPage } from '../support/background.js';
import { reducedMotionOptions } from '../support/live.js';
import type { LaunchOptions, NetworkNamespaces } from '../support/namespaces.js';
import { openTab, type Tab, waitForJoin } from '../support/tabs.js';

const run = promisify(execFile);

/** A simulated machine: one network namespace in the test network. */
export type NetworkMachine = {
  readonly address: string;
  /** Path of a program that runs its arguments as a command inside the namespace. */
  readonly enter: string;
  /** Runs a command inside the namespace and returns its stdout. */
  run(...command: readonly string[]): Promise<string>;
};

export async function createNetworkMachine(
  namespaces: NetworkNamespaces,
  index: number,
): Promise<NetworkMachine> {
  const enter = await namespaces.createLauncher(index, 'env');
  const runThere = async (...command: readonly string[]) => (await run(enter, command)).stdout;
  return { address: (await runThere('hostname', '-I')).split(' ')[0] ?? '', enter, run: runThere };
}

/** The profile folder, hostname and trusted certificate that a test browser starts with. */
export type BrowserEnvironment = {
  /** An unused folder for the browser profile. */
  readonly folder: string;
  /** An additional line for /etc/hosts. */
  readonly host: string;
  /** Path of an additional CA certificate that the browser trusts, or null. */
  readonly authority: string | null;
};

/**
 * Creates a certificate database at `trust` and writes a script that starts `command` on the machine. Returns
 * the script's path.
 */
async function writeLauncher(
  machine: NetworkMachine,
  { folder, host, authority }: BrowserEnvironment,
  trust: string,
  command: string,
) {
  await mkdir(trust, { recursive: true });
  await run('certutil', ['-N', '--empty-password', '-d', `sql:${trust}`]);
  if (authority !== null)
    await run('certutil', ['-A', '-n', 'school', '-t', 'C,,', '-i', authority, '-d', `sql:${trust}`]);
  await writeFile(path.join(folder, 'hosts'), `127.0.0.1 localhost\n${host}\n`);
  // The namespace has its own mounts, so this hosts file is invisible to other processes.
  const inside = `mount --bind ${folder}/hosts /etc/hosts && HOME=${folder} exec ${command} "$@"`;
  const file = path.join(folder, 'launch');
  await writeFile(file, `#!/bin/sh\nexec ${machine.enter} sh -c '${inside}' sh "$@"\n`, { mode: 0o755 });
  return file;
}

/** A browser that runs on its own simulated machine. */
export type SimulatedLaptop = {
  /** Opens a page and waits until it has joined its room. */
  open(url: string): Promise<Tab>;
  close(): Promise<void>;
};

declare global {
  interface Window {
    /** Every peer connection that this page has created. */
    connections: RTCPeerConnection[];
  }
}

function keepConnections(): void {
  window.connections = [];
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration?: RTCConfiguration) {
      super(configuration);
      window.connections.push(this);
    }
  };
}

export async function launchChromiumOnMachine(
  machine: NetworkMachine,
  home: BrowserEnvironment,
  options: LaunchOptions,
): Promise<SimulatedLaptop> {
  const command = process.env['QUORATE_CHROMIUM'] ?? chromium.executablePath();
  const executablePath = await writeLauncher(machine, home, path.join(home.folder, '.pki/nssdb'), command);
  const browser = await chromium.launch({ ...options, executablePath });
  const context = await browser.newContext(reducedMotionOptions);
  await context.addInitScript(keepConnections);
  return { open: (url) => openTab(context, url), close: () => browser.close() };
}

/** Forwards a local loopback port to the same port on the machine's loopback interface. */
async function forward(machine: NetworkMachine): Promise<{ readonly port: number; readonly server: Server }> {
  const server = createServer((near) => {
    const far = connect(port, machine.address);
    pipeline(near, far, near, () => far.destroy());
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await machine.run('sh', '-c', 'echo 1 > /proc/sys/net/ipv4/conf/all/route_localnet');
  const rule = `tcp dport ${port} dnat to 127.0.0.1`;
  await machine.run(
    'nft',
    `table ip driver { chain in { type nat hook prerouting priority dstnat; ${rule}; }; }`,
  );
  return { port, server: server.unref() };
}

/**
 * Launches the distribution's Firefox on the machine. Its debugging port only listens on loopback, so it is
 * forwarded.
 */
export async function launchFirefoxOnMachine(
  machine: NetworkMachine,
  home: BrowserEnvironment,
): Promise<SimulatedLaptop> {
  const userDataDir = path.join(home.folder, 'profile');
  const { port, server } = await forward(machine);
  const command = process.env['QUORATE_FIREFOX'] ?? '/usr/bin/firefox-esr';
  const browser = await puppeteer.launch({
    browser: 'firefox',
    executablePath: await writeLauncher(machine, home, userDataDir, command),
    userDataDir,
    debuggingPort: port,
    timeout: 120_000,
    extraPrefsFirefox: { 'ui.prefersReducedMotion': 1 },
  });
  const open = async (url: string): Promise<Tab> => {
    const page = await browser.newPage();
    // Firefox reports failed connections as page errors.
    page.on('pageerror', (error) => {
      if (!/WebRTC: | ws:/.test(String(error))) thrown.push(error);
    });
    await page.evaluateOnNewDocument(keepConnections);
    await page.goto(url);
    return waitForJoin(asPlaywrightPage(page));
  };
  const thrown: unknown[] = [];
  const close = async () => {
    await browser.close();
    server.close();
    expect.soft(thrown, 'uncaught errors in Firefox pages').toEqual([]);
  };
  return { open, close };
}

/** Opens a room of five tabs, alternating between the two laptops. The host's tab is first. */
export async function openRoomOnLaptops(
  origin: string,
  one: SimulatedLaptop,
  other: SimulatedLaptop,
): Promise<Tab[]> {
  const host = await one.open(`${origin}/?host=1&name=ada`);
  const tabs = [host];
  for (const [name, laptop] of Object.entries({ jun: other, minji: one, tomas: other, lea: one }))
    tabs.push(await laptop.open(`${origin}/?room=${await host.code()}&name=${name}`));
  return tabs;
}
