import { setTimeout as sleep } from 'node:timers/promises';
import { majority } from '@quorate/shared/core';
import type { Browser, Page } from 'puppeteer-core';
import { frameKinds } from '../../pages/quorum/protocol.js';
import { launchBrowserWithBackgroundTabs, openPageInRoom } from '../../support/background.js';
import { browserOptions } from '../browser.js';
import { putAtFixedRate } from '../commits.js';
import { waitUntil } from '../detector/room.js';
import type { CpuCostOptions } from '../options.js';
import { frameBytes, withBareWebRtcMesh } from '../quorum.js';
import { log } from '../report-parts.js';
import { readCpuCoreTimes } from '../telemetry/telemetry.js';
import { type CpuTime, findPageThreads, meanTotalMs, type PageThreads, startCpuMeter } from './threads.js';

/** The CPU cost of the tabs in one condition, such as idle or under load. */
export type CpuCostResult = {
  readonly name: string;
  /** CPU milliseconds per second for each tab. The first tab is the leader. */
  readonly tabs: readonly CpuTime[];
  /** Utilisation of all the machine's cores, from 0 to 1. */
  readonly busy: number;
  readonly elections: number;
};

type Opener = Pick<Browser, 'newPage'>;

const commandsPerSecond = 100;
/** Raft's default heartbeat interval. */
const heartbeatMs = 50;
/** Number of message round trips in the baseline measurement without a protocol. They take a few seconds. */
const bareExchanges = 1_000;
/** Time to wait before measuring, so that a page can finish its initial rendering and JIT compilation. */
const settleMs = 3_000;

/**
 * Measures the CPU cost of Raft when idle and under load. It does so with only the leader's tab visible, and
 * again with all tabs visible.
 * For comparison, it also measures the same message rate without a protocol.
 */
export async function measureCpuCost(
  url: string,
  { tabs, size }: CpuCostOptions,
): Promise<readonly CpuCostResult[]> {
  const browser = await launchBrowserWithBackgroundTabs(browserOptions());
  const windows = { newPage: () => browser.newPage({ type: 'window' }) };
  try {
    log('one tab visible');
    const one = await measureRoom(browser, url, tabs, size.costMs);
    log('all visible');
    const all = await measureRoom(windows, url, tabs, size.costMs);
    log('bare exchanges');
    return [...one, ...all, await measureBare(browser, tabs)];
  } finally {
    await browser.close();
  }
}

/** Returns the CPU ms per second of a hidden idle Raft follower, and of a bare page that answers the same heartbeats. */
export async function measureIdleCpu(
  url: string,
  forMs: number,
): Promise<{ readonly voterMs: number; readonly bareMs: number }> {
  const tabs = 5;
  const browser = await launchBrowserWithBackgroundTabs(browserOptions());
  try {
    const [idle] = await measureRoom(browser, url, tabs, forMs);
    const bare = await withBareWebRtcMesh(browser, tabs, async (call, peers, pages) => {
      await pages[0]?.bringToFront();
      const job = { peers, kind: frameKinds.echo, inFlight: 1, frameBytes, answers: peers.length };
      await call('rounds', { ...job, rounds: bareExchanges });
      const heartbeats = { ...job, rounds: Math.round(forMs / heartbeatMs), intervalMs: heartbeatMs };
      return costOf(await findPageThreads(pages), () => call('rounds', heartbeats));
    });
    return { voterMs: meanTotalMs(idle.tabs.slice(1)), bareMs: meanTotalMs(bare.tabs.slice(1)) };
  } finally {
    await browser.close();
  }
}

async function measureRoom(
  opener: Opener,
  url: string,
  tabs: number,
  forMs: number,
): Promise<readonly [idle: CpuCostResult, loaded: CpuCostResult]> {
  const leader = await openPageInRoom(opener, `${url}/?host=1&name=leader`);
  const code = await leader.evaluate(() => window.quorate.room().code);
  const pages = [leader];
  while (pages.length < tabs)
    pages.push(await openPageInRoom(opener, `${url}/?room=${code}&name=follower${pages.length}`));
  await leader.bringToFront();
  await startRaft(leader, tabs);
  await putAtFixedRate(leader, commandsPerSecond, forMs);
  await sleep(settleMs);
  const threads = await findPageThreads(pages);
  const states = await Promise.all(pages.map((page) => page.evaluate(() => document.visibilityState)));
  const visible = states.filter((state) => state === 'visible').length;
  const measure = async (what: string, work: () => Promise<unknown>): Promise<CpuCostResult> => {
    const epoch = await epochOf(leader);
    const costs = await costOf(threads, work);
    return { name: `${visible} visible, ${what}`, ...costs, elections: (await epochOf(leader)) - epoch };
  };
  const figures = [
    await measure('idle', () => sleep(forMs)),
    await measure(`${commandsPerSecond} commands/s`, () => putAtFixedRate(leader, commandsPerSecond, forMs)),
  ] as const;
  await Promise.all(pages.map((page) => page.close()));
  return figures;
}

const epochOf = (page: Page): Promise<number> => page.evaluate(() => window.quorate.status().epoch);

/** Waits for all links, starts Raft with all tabs as voters and makes this page's node the leader. */
async function startRaft(page: Page, tabs: number): Promise<void> {
  const links = () =>
    page.evaluate(() => window.quorate.room().tabs.filter(({ link }) => link === 'direct').length);
  await waitUntil(async () => (await links()) === tabs - 1, 'the links are up');
  await page.evaluate(() => window.quorate.start({ protocol: 'raft' }));
  await waitUntil(() => page.evaluate(() => window.quorate.status().leader !== null), 'a leader is elected');
  await page.evaluate(async () => {
    const self = window.quorate.nodeId();
    if (window.quorate.status().leader !== self) await window.quorate.transferLeadership(self);
  });
}

/**
 * Measures the baseline CPU cost of exchanging messages without protocol, disk or UI, scaled to the
 * benchmark's command rate.
 */
async function measureBare(browser: Browser, tabs: number): Promise<CpuCostResult> {
  return withBareWebRtcMesh(browser, tabs, async (call, peers, pages) => {
    const rounds = bareExchanges;
    const job = {
      peers,
      kind: frameKinds.echo,
      rounds,
      inFlight: 1,
      frameBytes,
      answers: majority(tabs) - 1,
    };
    await call('rounds', job);
    const threads = await findPageThreads(pages);
    const costs = await costOf(threads, () => call('rounds', job), rounds / commandsPerSecond);
    return { name: `${commandsPerSecond} bare exchanges`, ...costs, elections: 0 };
  });
}

/**
 * Measures each tab's CPU time during `work` and divides it by `seconds`, which defaults to the duration of
 * `work`.
 */
async function costOf(
  threads: readonly PageThreads[],
  work: () => Promise<unknown>,
  seconds?: number,
): Promise<Pick<CpuCostResult, 'tabs' | 'busy'>> {
  const [startMs, before, rates] = [performance.now(), readCpuCoreTimes(), threads.map(startCpuMeter)];
  await work();
  const lasted = seconds ?? (performance.now() - startMs) / 1_000;
  const after = readCpuCoreTimes();
  return {
    tabs: rates.map((rate) => rate(lasted)),
    busy: (after.busyMs - before.busyMs) / (after.allMs - before.allMs),
  };
}
