import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Page } from 'puppeteer-core';
import { frameKinds } from '../../pages/quorum/protocol.js';
import { launchBrowserWithBackgroundTabs, openPageInRoom } from '../../support/background.js';
import { browserOptions } from '../browser.js';
import { putAtFixedRate } from '../commits.js';
import { frameBytes, withBareWebRtcMesh } from '../quorum.js';
import { waitUntil } from '../wait-until.js';

const commandsPerSecond = 100;
/** Raft's default heartbeat interval. */
const heartbeatMs = 50;
/** Number of round trips that warm up the bare pages. They take a few seconds. */
const bareExchanges = 1_000;
/** Time to wait before measuring, so that a page can finish its initial rendering and JIT compilation. */
const settleMs = 3_000;

/** Returns the CPU ms per second of a hidden idle Raft follower, and of a bare page that answers the same heartbeats. */
export async function measureIdleCpu(
  url: string,
  forMs: number,
): Promise<{ readonly voterMs: number; readonly bareMs: number }> {
  const tabs = 5;
  const browser = await launchBrowserWithBackgroundTabs(browserOptions());
  try {
    const idle = await measureIdleRoom(browser, url, tabs, forMs);
    const bare = await withBareWebRtcMesh(browser, tabs, async (call, peers, pages) => {
      await pages[0]?.bringToFront();
      const job = { peers, kind: frameKinds.echo, inFlight: 1, frameBytes, answers: peers.length };
      await call('rounds', { ...job, rounds: bareExchanges });
      const heartbeats = { ...job, rounds: Math.round(forMs / heartbeatMs), intervalMs: heartbeatMs };
      return costOf(pages, () => call('rounds', heartbeats));
    });
    return { voterMs: meanTotalMs(idle.slice(1)), bareMs: meanTotalMs(bare.slice(1)) };
  } finally {
    await browser.close();
  }
}

/** Returns the CPU time of each tab of an idle Raft cluster, after a warm-up. Only the first tab, the leader, is visible. */
async function measureIdleRoom(
  browser: Browser,
  url: string,
  tabs: number,
  forMs: number,
): Promise<readonly CpuTime[]> {
  const leader = await openPageInRoom(browser, `${url}/?host=1&name=leader`);
  const code = await leader.evaluate(() => window.quorate.room().code);
  const pages = [leader];
  while (pages.length < tabs)
    pages.push(await openPageInRoom(browser, `${url}/?room=${code}&name=follower${pages.length}`));
  await leader.bringToFront();
  await startRaft(leader, tabs);
  await putAtFixedRate(leader, commandsPerSecond, forMs);
  await sleep(settleMs);
  const figures = await costOf(pages, () => sleep(forMs));
  await Promise.all(pages.map((page) => page.close()));
  return figures;
}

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

/** Returns each page's CPU time during `work`, in ms per second. */
async function costOf(pages: readonly Page[], work: () => Promise<unknown>): Promise<readonly CpuTime[]> {
  const threads = await findPageThreads(pages);
  const [startMs, rates] = [performance.now(), threads.map(startCpuMeter)];
  await work();
  const seconds = (performance.now() - startMs) / 1_000;
  return rates.map((rate) => rate(seconds));
}

/**
 * CPU time of a page's process in milliseconds, split into the main thread, the workers and all other threads
 * (WebRTC, compilation, garbage collection).
 */
type CpuTime = { readonly main: number; readonly workers: number; readonly others: number };

/** The ID of a page's process and the IDs of its worker threads. */
type PageThreads = { readonly processId: number; readonly workerIds: readonly string[] };

/**
 * Length of the clock tick in which Linux reports CPU time to programs, regardless of the kernel's own tick
 * rate.
 */
const tickMs = 10;

/**
 * Finds the process and worker threads of each page. Each page must have its own process and a running
 * worker.
 */
async function findPageThreads(pages: readonly Page[]): Promise<readonly PageThreads[]> {
  const threads: PageThreads[] = [];
  for (const page of pages) {
    // Only a performance trace reveals a page's process ID, and a browser records one trace at a time.
    await page.tracing.start({ categories: ['disabled-by-default-devtools.timeline'] });
    const trace = new TextDecoder().decode(await page.tracing.stop());
    const processId = Number(/"processId":(\d+)/.exec(trace)?.[1]);
    const workerIds = readdirSync(`/proc/${processId}/task`).filter((id) =>
      readFileSync(`/proc/${processId}/task/${id}/comm`, 'utf8').startsWith('DedicatedWorker'),
    );
    if (workerIds.length === 0) throw new Error(`${page.url()} has no worker`);
    threads.push({ processId, workerIds });
  }
  return threads;
}

/**
 * Starts measuring a page's CPU time. The returned function gives the time used since then, divided by
 * `seconds`.
 */
function startCpuMeter(threads: PageThreads): (seconds: number) => CpuTime {
  const before = readCpuTime(threads);
  return (seconds) => {
    const now = readCpuTime(threads);
    const rate = (kind: keyof CpuTime): number => (now[kind] - before[kind]) / seconds;
    return { main: rate('main'), workers: rate('workers'), others: rate('others') };
  };
}

/** Reads the CPU time used since the process started. */
function readCpuTime({ processId, workerIds }: PageThreads): CpuTime {
  const threadMs = (id: string | number): number =>
    Number(readFileSync(`/proc/${processId}/task/${id}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
  const main = threadMs(processId);
  const workers = workerIds.reduce((sum, id) => sum + threadMs(id), 0);
  // Use the process total, which includes threads that have exited. It is in fields 14 and 15, and field 2 is
  // a name in brackets.
  const stat = readFileSync(`/proc/${processId}/stat`, 'utf8');
  const [user = 0, system = 0] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(12, 14).map(Number);
  return { main, workers, others: (user + system) * tickMs - main - workers };
}

/** Returns the mean CPU time of the tabs, over all their threads. */
function meanTotalMs(tabs: readonly CpuTime[]): number {
  return tabs.reduce((sum, { main, workers, others }) => sum + main + workers + others, 0) / tabs.length;
}
