import { mkdtemp, rm } from 'node:fs/promises';
import { chromium } from '@playwright/test';
import puppeteer from 'puppeteer-core';
import { asPlaywrightPage } from '../support/background.js';
import { startServer } from '../support/server.js';
import {
  generousRaftTimeouts,
  startRaft,
  type Tab,
  waitForJoin,
  waitForLeader,
  waitForLinks,
} from '../support/tabs.js';
import { browserOptions, createProfile, describeMachine } from './browser.js';
import { measureLatency, measureThroughput, warmUp } from './commits.js';
import { benchSizes } from './options.js';
import { type BenchReport, createReport } from './report-parts.js';
import { median } from './statistics.js';

const names = ['jun', 'minji', 'tomas', 'lea'];
const rounds = 3;
const size = { name: 'quick', ...benchSizes.quick } as const;

type Path = 'direct' | 'relayed';
type RelayResult = { readonly linkMs: number; readonly commitMs: number; readonly perSecond: number };

/** Init script that makes direct WebRTC connections fail, as on a Wi-Fi network with client isolation. */
function blockDirectLinks(): void {
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration?: RTCConfiguration) {
      super({ ...configuration, iceServers: [], iceTransportPolicy: 'relay' });
    }
  };
}

/**
 * Init script that measures the time from connecting to the signaling server until the first link is open.
 */
function measureLink(): void {
  window.WebSocket = class extends WebSocket {
    constructor(url: string | URL) {
      super(url);
      performance.mark('called');
    }
  };
  const timer = setInterval(() => {
    if (document.querySelector('nav') === null) return;
    if (!window.quorate.room().tabs.some(({ link }) => link === 'direct' || link === 'relayed')) return;
    performance.measure('link', 'called');
    clearInterval(timer);
  }, 5);
}

async function measure(url: string, path: Path): Promise<RelayResult> {
  const { args = [], executablePath = chromium.executablePath() } = browserOptions();
  // Use Puppeteer, because Playwright copies every WebSocket frame to itself, which would slow down only the
  // relay.
  const userDataDir = await mkdtemp(`${import.meta.dirname}/profile-`);
  const browser = await puppeteer.launch({ args, executablePath, userDataDir, networkEnabled: false });
  const open = async (query: string): Promise<Tab> => {
    const page = await browser.newPage();
    if (path === 'relayed') await page.evaluateOnNewDocument(blockDirectLinks);
    await page.evaluateOnNewDocument(measureLink);
    await page.goto(`${url}/?${query}`);
    return waitForJoin(asPlaywrightPage(page));
  };
  try {
    const host = await open('host=1&name=ada');
    const tabs: Tab[] = [host];
    const linkMs: number[] = [];
    const code = await host.code();
    for (const name of names) {
      const tab = await open(`room=${code}&name=${name}`);
      tabs.push(tab);
      await waitForLinks(tabs, path);
      await tab.page.waitForFunction(() => performance.getEntriesByName('link').length > 0);
      linkMs.push(await tab.page.evaluate(() => performance.getEntriesByName('link')[0]?.duration ?? 0));
    }
    await warmUp(await startRaft(tabs, generousRaftTimeouts), size);
    const { tookMs } = await measureLatency(await waitForLeader(tabs), size);
    const { perSecond } = await measureThroughput(await waitForLeader(tabs), size);
    await waitForLinks(tabs, path);
    return { linkMs: median(linkMs), commitMs: median(tookMs), perSecond };
  } finally {
    await browser.close();
    await rm(userDataDir, { recursive: true });
  }
}

function formatTable(measured: Readonly<Record<Path, readonly RelayResult[]>>): string[] {
  const line = (name: string, key: keyof RelayResult, digits: number): string => {
    const [direct = 0, relayed = 0] = [measured.direct, measured.relayed].map((all) =>
      median(all.map((each) => each[key])),
    );
    const cells = [direct.toFixed(digits), relayed.toFixed(digits), (relayed / direct).toFixed(2)];
    return name.padEnd(22) + cells.map((cell) => cell.padStart(9)).join('');
  };
  return [
    `${' '.repeat(22)}   direct  relayed    ratio`,
    line('first link, ms', 'linkMs', 0),
    line('commit p50, ms', 'commitMs', 1),
    line('commits per second', 'perSecond', 0),
  ];
}

/**
 * Runs Raft on five tabs, alternately over WebRTC and through the server's relay. Measures commit latency,
 * throughput, and the time from connecting to the server until a tab has its first link.
 */
export async function benchmarkRelay(): Promise<BenchReport> {
  const profile = await createProfile();
  const machine = await describeMachine(await profile.context()).finally(() => profile.close());
  const server = await startServer();
  try {
    const measured: Record<Path, RelayResult[]> = { direct: [], relayed: [] };
    for (let round = 0; round < rounds; round += 1)
      for (const path of ['direct', 'relayed'] as const) measured[path].push(await measure(server.url, path));
    return createReport({ machine, ...measured }, formatTable(measured));
  } finally {
    await server.stop();
  }
}
