import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { test as base } from '../support/live.js';
import { NetworkNamespaces } from '../support/namespaces.js';
import { repositoryRoot } from '../support/root.js';
import type { Tab } from '../support/tabs.js';
import {
  createNetworkMachine,
  launchChromiumOnMachine,
  launchFirefoxOnMachine,
  type NetworkMachine,
  openRoomOnLaptops,
  type SimulatedLaptop,
} from './machines.js';

/**
 * Two simulated machines on the same Wi-Fi as the server: the teacher's runs Chromium and the other runs
 * Firefox.
 */
export type SimulatedClassroomNetwork = {
  readonly namespaces: NetworkNamespaces;
  /**
   * Makes both machines silently drop incoming packets that match these nftables rules, including packets
   * from their own tabs.
   */
  filter(...rules: readonly string[]): Promise<void>;
  /** Gives the teacher's machine a new IP address, as if it had joined another Wi-Fi network. */
  switchWifi(): Promise<void>;
  /** Opens a room of five tabs, alternating between the two machines. The host's tab is first. */
  openRoom(servedBy?: 'school' | 'teacher'): Promise<Tab[]>;
};

async function filter(machine: NetworkMachine, rules: readonly string[]): Promise<void> {
  const chain = `chain in { type filter hook input priority filter; ${rules.map((rule) => `${rule} drop;`).join(' ')} }`;
  await machine.run('nft', `table inet wifi; delete table inet wifi; table inet wifi { ${chain}; }`);
}

async function switchWifi(machine: NetworkMachine, router: string): Promise<void> {
  const address = machine.address.replace(/\d+$/, '200');
  const [, device = ''] = /dev (\S+)/.exec(await machine.run('ip', 'route', 'show', 'default')) ?? [];
  await machine.run('ip', 'address', 'flush', 'dev', device);
  await machine.run('ip', 'address', 'add', `${address}/24`, 'dev', device);
  await machine.run('ip', 'route', 'add', 'default', 'via', router);
}

/** Starts a signaling server on the machine's default port. Returns a function that stops it. */
async function serveOn(machine: NetworkMachine): Promise<() => Promise<void>> {
  const main = path.join(repositoryRoot, 'signaling-server/dist/src/main.js');
  const child = spawn(machine.enter, [process.execPath, main], { stdio: ['ignore', 'pipe', 'inherit'] });
  await once(child.stdout, 'data');
  return async () => void child.kill('SIGKILL');
}

/**
 * Opens a room in which a tab on the teacher's machine initiates a link to the other machine. Without signaling,
 * a link that Firefox initiated does not follow the teacher to a new address; see the roadmap's known limitations.
 * The tab with the lower id initiates, and ids are random, so one room in ten has to be replaced.
 */
async function openRoomWithTeacherOffer(
  origin: string,
  teacher: SimulatedLaptop,
  student: SimulatedLaptop,
): Promise<Tab[]> {
  for (;;) {
    const tabs = await openRoomOnLaptops(origin, teacher, student);
    const ids = await Promise.all(tabs.map((tab) => tab.id()));
    const teacherIds = ids.filter((_id, i) => i % 2 === 0);
    const studentIds = ids.filter((_id, i) => i % 2 === 1);
    if (teacherIds.some((own) => studentIds.some((other) => own < other))) return tabs;
    for (const { page } of tabs) await page.close();
  }
}

/**
 * Playwright test with a simulated classroom network. Requires root and the Debian packages nftables,
 * libnss3-tools and firefox-esr.
 */
export const test = base.extend<{ classroom: SimulatedClassroomNetwork }>({
  classroom: async ({ launchOptions, server }, use) => {
    const folder = await mkdtemp(path.join(tmpdir(), 'quorate-class-'));
    const namespaces = await NetworkNamespaces.create(2);
    const cleanups: (() => Promise<void>)[] = [
      () => rm(folder, { recursive: true }),
      () => namespaces.close(),
    ];
    const home = (name: string) => ({ folder: path.join(folder, name), host: '', authority: null });
    try {
      const [teacher, student] = await Promise.all([
        createNetworkMachine(namespaces, 0),
        createNetworkMachine(namespaces, 1),
      ]);
      const openRoom = async (servedBy = 'school'): Promise<Tab[]> => {
        const chromium = await launchChromiumOnMachine(teacher, home('chromium'), launchOptions);
        cleanups.push(chromium.close);
        const firefox = await launchFirefoxOnMachine(student, home('firefox'));
        cleanups.push(firefox.close);
        if (servedBy === 'school')
          return openRoomOnLaptops(`http://${namespaces.address}:${server.port}`, chromium, firefox);
        cleanups.push(await serveOn(teacher));
        // The teacher's own tabs reach the server as localhost.
        const own = {
          ...chromium,
          open: (url: string) => chromium.open(url.replace(teacher.address, 'localhost')),
        };
        return openRoomWithTeacherOffer(`http://${teacher.address}:3000`, own, firefox);
      };
      await use({
        namespaces,
        filter: async (...rules) =>
          void (await Promise.all([teacher, student].map((each) => filter(each, rules)))),
        switchWifi: () => switchWifi(teacher, namespaces.address),
        openRoom,
      });
    } finally {
      for (const end of cleanups.reverse()) await end();
    }
  },
});
