import { majority } from '@quorate/shared/core';
import type { Browser, Page } from 'puppeteer-core';
import { kinds } from '../pages/quorum/protocol.js';
import { launchWithBackground, openInRoom } from '../support/background.js';
import { browserOptions } from './browser.js';
import { putEvenly } from './commits.js';
import { pause, until } from './detector/room.js';
import type { CostOptions } from './options.js';
import { frameBytes, withRawMesh } from './quorum.js';
import { coreTimes } from './telemetry.js';
import { type Spent, spentSince, type Threads, threadsOf } from './threads.js';

/** The CPU cost of one room state. */
export type CostFigures = {
  readonly name: string;
  /** CPU milliseconds per second for each tab. The first tab is the leader. */
  readonly tabs: readonly Spent[];
  /** Utilisation of all the machine's cores, from 0 to 1. */
  readonly busy: number;
  readonly elections: number;
};

type Opener = Pick<Browser, 'newPage'>;

const commandsPerSecond = 100;
/** Number of exchanges in the baseline, which takes a few seconds. */
const bareExchanges = 1_000;
/** Time to wait after opening a page or applying load, while it renders history and compiles code. */
const settleMs = 3_000;

/**
 * Measures the CPU cost of Raft when idle and under load, first with only the leader's tab visible and then
 * with all tabs visible. The baseline is the same rate of bare message exchanges.
 */
export async function measureCost(
  url: string,
  { tabs, size }: CostOptions,
  say: (text: string) => void,
): Promise<readonly CostFigures[]> {
  const browser = await launchWithBackground(browserOptions());
  const windows = { newPage: () => browser.newPage({ type: 'window' }) };
  try {
    say('one tab visible');
    const one = await measureRoom(browser, url, tabs, size.costMs);
    say('all visible');
    const all = await measureRoom(windows, url, tabs, size.costMs);
    say('bare exchanges');
    return [...one, ...all, await measureBare(browser, tabs)];
  } finally {
    await browser.close();
  }
}

async function measureRoom(
  opener: Opener,
  url: string,
  tabs: number,
  forMs: number,
): Promise<readonly CostFigures[]> {
  const leader = await openInRoom(opener, `${url}/?host=1&name=leader`);
  const code = await leader.evaluate(() => window.quorate.room().code);
  const pages = [leader];
  while (pages.length < tabs)
    pages.push(await openInRoom(opener, `${url}/?room=${code}&name=follower${pages.length}`));
  await leader.bringToFront();
  await startRaft(leader, tabs);
  await putEvenly(leader, commandsPerSecond, forMs);
  await pause(settleMs);
  const threads = await threadsOf(pages);
  const states = await Promise.all(pages.map((page) => page.evaluate(() => document.visibilityState)));
  const visible = states.filter((state) => state === 'visible').length;
  const measure = async (what: string, work: () => Promise<unknown>): Promise<CostFigures> => {
    const reign = await reignOf(leader);
    const costs = await costOf(threads, work);
    return { name: `${visible} visible, ${what}`, ...costs, elections: (await reignOf(leader)) - reign };
  };
  const figures = [
    await measure('idle', () => pause(forMs)),
    await measure(`${commandsPerSecond} commands/s`, () => putEvenly(leader, commandsPerSecond, forMs)),
  ];
  await Promise.all(pages.map((page) => page.close()));
  return figures;
}

const reignOf = (page: Page): Promise<number> => page.evaluate(() => window.quorate.status().reign);

/** Waits for all links, starts Raft with all tabs as voters and makes this page's node the leader. */
async function startRaft(page: Page, tabs: number): Promise<void> {
  const links = () =>
    page.evaluate(() => window.quorate.room().tabs.filter(({ link }) => link === 'direct').length);
  await until(async () => (await links()) === tabs - 1, 'the links are up');
  await page.evaluate(() => window.quorate.start({ protocol: 'raft' }));
  await until(() => page.evaluate(() => window.quorate.status().leader !== null), 'a leader is elected');
  await page.evaluate(async () => {
    const self = window.quorate.nodeId();
    if (window.quorate.status().leader !== self) await window.quorate.transferLeadership(self);
  });
}

/** Measures the same messages without protocol, disk or UI, and scales their cost to the command rate. */
async function measureBare(browser: Browser, tabs: number): Promise<CostFigures> {
  return withRawMesh(browser, tabs, async (call, peers, pages) => {
    const rounds = bareExchanges;
    const job = { peers, kind: kinds.echo, rounds, inFlight: 1, frameBytes, answers: majority(tabs) - 1 };
    await call('rounds', job);
    const threads = await threadsOf(pages);
    const costs = await costOf(threads, () => call('rounds', job), rounds / commandsPerSecond);
    return { name: `${commandsPerSecond} bare exchanges`, ...costs, elections: 0 };
  });
}

/**
 * Measures each tab's CPU time during `work` and divides it by `seconds`, which defaults to the duration of
 * `work`.
 */
async function costOf(
  threads: readonly Threads[],
  work: () => Promise<unknown>,
  seconds?: number,
): Promise<Pick<CostFigures, 'tabs' | 'busy'>> {
  const [beganMs, before, rates] = [performance.now(), coreTimes(), threads.map(spentSince)];
  await work();
  const lasted = seconds ?? (performance.now() - beganMs) / 1_000;
  const after = coreTimes();
  return {
    tabs: rates.map((rate) => rate(lasted)),
    busy: (after.busyMs - before.busyMs) / (after.allMs - before.allMs),
  };
}
