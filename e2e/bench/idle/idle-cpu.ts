import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Page } from 'puppeteer-core';
import { frameKinds } from '../../pages/quorum/protocol.js';
import { launchBrowserWithBackgroundTabs, openPageInRoom } from '../../support/background.js';
import { browserOptions } from '../browser.js';
import { putAtFixedRate } from '../commits.js';
import { frameBytes, withBareWebRtcMesh } from '../quorum.js';
import { waitUntil } from '../wait-until.js';
import { type CpuTime, findPageThreads, meanTotalMs, startCpuMeter } from './threads.js';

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
