import type { Browser, Page } from '@playwright/test';
import {
  getHostTab,
  getItemOrThrow,
  hasPreloadedChunks,
  type Tab,
  waitForFullMesh,
  waitForJoin,
} from '../../support/tabs.js';
import { type ReplicatedStore, writeTimeoutMs } from './workloads.js';

const polling = { polling: 20 } as const;

/** Opens a page with the size of a phone, and with its own cache and connections. */
async function openPhone(browser: Browser): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 390, height: 664 }, reducedMotion: 'reduce' });
  page.setDefaultTimeout(120_000);
  return page;
}

/** Opens a room of phones, and waits until they are linked and have finished downloading. */
export async function openPhones(browser: Browser, origin: string, count: number): Promise<readonly Tab[]> {
  const tabs: Tab[] = [];
  while (tabs.length < count) {
    const page = await openPhone(browser);
    const room = tabs.length === 0 ? 'host=1' : `room=${await getHostTab(tabs).code()}`;
    await page.goto(`${origin}/?${room}&name=Phone${tabs.length}`);
    tabs.push(await waitForJoin(page));
    await page.waitForFunction(hasPreloadedChunks, undefined, polling);
  }
  await waitForFullMesh(tabs);
  return tabs;
}

/** Starts a run in real time, and waits until every tab takes part. */
export async function startProtocol(
  tabs: readonly Tab[],
  protocol: string,
  options: object = {},
): Promise<void> {
  const run = await getHostTab(tabs).page.evaluate(async (text) => {
    const { quorate } = window;
    if (quorate.status().run !== null) await quorate.stop();
    await quorate.speed.set(1);
    await quorate.start({ ...JSON.parse(text), voters: quorate.room().tabs.map(({ id }) => id) });
    return quorate.status().run;
  }, JSON.stringify({ protocol, options }));
  for (const { page } of tabs)
    await page.waitForFunction((id) => window.quorate.status().run === id, run, polling);
}

export function createTabStore(tabs: readonly Tab[]): ReplicatedStore {
  return {
    write: (node) =>
      getItemOrThrow(tabs, node).page.evaluate((timeoutMs) => {
        const startMs = performance.now();
        return new Promise<number | null>((resolve) => {
          setTimeout(resolve, timeoutMs, null);
          window.quorate.submit({ op: 'put', path: '/a', value: 'pizza' }).then(
            () => resolve(performance.now() - startMs),
            () => resolve(null),
          );
        });
      }, writeTimeoutMs),
    findLeader: async () => {
      const readEpochIfLeader = () => {
        const { leader, epoch } = window.quorate.status();
        return leader === window.quorate.nodeId() ? epoch : null;
      };
      const epochs = await Promise.all(tabs.map(({ page }) => page.evaluate(readEpochIfLeader)));
      return epochs
        .flatMap((epoch, node) => (epoch === null ? [] : { node, epoch }))
        .sort((a, b) => b.epoch - a.epoch)[0];
    },
    kill: async (node) => {
      const { page } = getItemOrThrow(tabs, node);
      await page.evaluate(() => window.quorate.crash());
      return () => page.evaluate(() => window.quorate.restart());
    },
  };
}

/** Broadcasts from each tab in turn, and measures the time until every tab has delivered the message. */
export async function measureBroadcasts(tabs: readonly Tab[], count: number) {
  const samples: number[] = [];
  for (let i = 0; i < count; i++) {
    const startMs = performance.now();
    const text = `pizza ${i}.`;
    await getItemOrThrow(tabs, i % tabs.length).page.evaluate((each) => window.quorate.broadcast(each), text);
    if (await isDeliveredEverywhere(tabs, text)) samples.push(performance.now() - startMs);
  }
  return { samples, failed: count - samples.length };
}

async function isDeliveredEverywhere(tabs: readonly Tab[], text: string): Promise<boolean> {
  const hasDelivered = (word: string): boolean =>
    window.quorate.status().nodes[window.quorate.nodeId()]?.decided.some((each) => each.includes(word)) ===
    true;
  const results = await Promise.allSettled(
    tabs.map(({ page }) => page.waitForFunction(hasDelivered, text, { ...polling, timeout: writeTimeoutMs })),
  );
  return results.every(({ status }) => status === 'fulfilled');
}

/** Lets all tabs propose at once under single-decree Paxos, and measures the time until all know the chosen value. */
export async function measureDecisions(tabs: readonly Tab[], count: number) {
  const samples: number[] = [];
  for (let i = 0; i < count; i++) {
    await startProtocol(tabs, 'paxos');
    const startMs = performance.now();
    const results = await Promise.allSettled(
      tabs.map(({ page }, node) =>
        page.evaluate((value) => window.quorate.propose(value).then(JSON.stringify), `pizza ${node}`),
      ),
    );
    const chosen = new Set(results.map((result) => result.status === 'fulfilled' && result.value));
    if (chosen.size === 1 && !chosen.has(false)) samples.push(performance.now() - startMs);
  }
  return { samples, failed: count - samples.length };
}

/** Page script that returns the time since navigation, once the room's screen is shown and the host is linked. */
function readTimeIfUsable(): number | false {
  return (
    document.querySelector('header .menu') !== null &&
    window.quorate.room().tabs.some(({ host, link }) => host && (link === 'direct' || link === 'relayed')) &&
    performance.now()
  );
}

/** Measures how long a phone takes to join with an empty cache, and then to return after closing the page. */
export async function measureJoin(browser: Browser, url: string) {
  const page = await openPhone(browser);
  const visit = async (): Promise<number> => {
    await page.goto(url, { waitUntil: 'commit' });
    return Number(await (await page.waitForFunction(readTimeIfUsable, undefined, polling)).jsonValue());
  };
  const joinMs = await visit();
  await page.waitForFunction(hasPreloadedChunks, undefined, polling);
  await page.goto('about:blank');
  const returnMs = await visit();
  await page.close();
  return { joinMs, returnMs };
}
