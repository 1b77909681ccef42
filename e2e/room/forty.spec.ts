import { expect } from '@playwright/test';
import type { Browser, Page } from 'puppeteer-core';
import { hidePages, launchBrowserWithBackgroundTabs, openPageInRoom } from '../support/background.js';
import { closeConnectionBetween, getDtlsFingerprints, trackPeerConnections } from '../support/connections.js';
import { test } from '../support/live.js';
import { startServer } from '../support/server.js';
import { getItemOrThrow } from '../support/tabs.js';

const tabCount = 40;
const voterCount = 5;
const closedCount = 10;
/**
 * Number of tabs that open or broadcast at the same time. It is small because either step can occupy a CPU
 * core for a second.
 */
const batch = 4;
/**
 * Long timeouts, so that the CPU load of forty tabs does not cause elections.
 * Slow motion would stretch the timeouts too, but its animations would saturate the CPU.
 */
const longTimeouts = {
  electionTimeoutMinMs: 6_000,
  electionTimeoutMaxMs: 12_000,
  heartbeatMs: 1_500,
} as const;
/**
 * Maximum number of WebRTC links that a non-voting tab may have. Such a tab links only to its neighbours in
 * the gossip overlay.
 */
const maxOverlayLinks = 8;
/** Maximum number of direct links that a voter may have. Most clients reach it through other tabs instead. */
const maxVoterLinks = 32;
/** Polling options for steps that are slow because all forty tabs share one machine. */
const pollOptions = { timeout: 180_000, intervals: [250, 500, 1_000] };

/** Opens forty tabs in one room and moves them all to the background, behind an empty tab. */
async function openForty(browser: Browser, origin: string): Promise<Page[]> {
  const open = (query: string) => openPageInRoom(browser, `${origin}/?${query}`, trackPeerConnections);
  const pages = [await open('host=1&name=tab0')];
  const code = await getItemOrThrow(pages, 0).evaluate(() => window.quorate.room().code);
  while (pages.length < tabCount) {
    const names = Array.from(
      { length: Math.min(batch, tabCount - pages.length) },
      (_, i) => pages.length + i,
    );
    pages.push(...(await Promise.all(names.map((name) => open(`room=${code}&name=tab${name}`)))));
  }
  await hidePages(browser, pages);
  return pages;
}

/** Waits until `predicate` is true for each of the pages. */
async function waitForAll(
  pages: readonly Page[],
  predicate: (page: Page) => Promise<boolean>,
): Promise<void> {
  for (const page of pages) await expect.poll(() => predicate(page), pollOptions).toBe(true);
}

const idOf = (page: Page) => page.evaluate(() => window.quorate.nodeId());
const leaderSeenBy = (page: Page) => page.evaluate(() => window.quorate.status().leader ?? '');
const presentTabCount = (page: Page) =>
  page.evaluate(() => window.quorate.room().tabs.filter(({ presence }) => presence === 'here').length);
/** Returns the IDs of the tabs that this page has an open link to. */
const linkedTo = (page: Page) =>
  page.evaluate(() =>
    window.quorate
      .room()
      .tabs.filter(({ link }) => link === 'direct' || link === 'relayed')
      .map(({ id }) => id),
  );

/** Counts the tabs that can be reached from the first one over the links that the tabs report. */
async function countReachableFromFirst(pages: readonly Page[]): Promise<number> {
  const links = new Map<string, readonly string[]>();
  for (const page of pages) links.set(await idOf(page), await linkedTo(page));
  const reached = new Set([...links.keys()].slice(0, 1));
  for (const id of reached) for (const next of links.get(id) ?? []) if (links.has(next)) reached.add(next);
  return reached.size;
}

/**
 * Waits until gossip has spread every tab's current list of links to all other tabs, which shows that the
 * overlay is connected.
 */
async function waitForGossipConvergence(pages: readonly Page[]): Promise<void> {
  const knownLinks = (page: Page) =>
    page.evaluate(() =>
      window.quorate.room().tabs.map(({ id, links = [] }) => [id, [...links].sort().join()] as const),
    );
  const countOutdated = async (): Promise<number> => {
    const words = new Map<string, string>();
    for (const page of pages) words.set(await idOf(page), (await linkedTo(page)).sort().join());
    const received = (await Promise.all(pages.map(knownLinks))).flat();
    return received.filter(([id, word]) => words.has(id) && words.get(id) !== word).length;
  };
  await expect.poll(countOutdated, pollOptions).toBe(0);
}

/**
 * Picks four of the pages, one of which is a voting node.
 */
const sampleOfFour = (pages: readonly Page[]): Page[] =>
  [0, 1, 2, 3].map((quarter) => getItemOrThrow(pages, 1 + Math.floor((quarter * (pages.length - 1)) / 4)));

/**
 * Broadcasts one message through the replicated log from each page in `from`. Then waits until each page in
 * `to` sees them as committed.
 */
async function broadcastFromAll(from: readonly Page[], about: string, to: readonly Page[]): Promise<void> {
  const words = from.map((_, i) => `${about} ${i}.`);
  let last = 0;
  const isCommitted = async (page: Page, word: string): Promise<boolean> => {
    const index = await page.evaluate(
      (output) =>
        window.quorate.broadcast(output).then(
          ({ sequence }) => sequence,
          () => 0,
        ),
      word,
    );
    last = Math.max(last, index);
    return index > 0;
  };
  // A broadcast fails while there is no leader, so retry it with the same text.
  const say = (page: Page, i: number) =>
    expect.poll(() => isCommitted(page, getItemOrThrow(words, i)), pollOptions).toBe(true);
  for (let i = 0; i < from.length; i += batch)
    await Promise.all(from.slice(i, i + batch).map((page, k) => say(page, i + k)));
  await waitForAll(to, (page) =>
    page.evaluate((index) => window.quorate.status().commitIndex >= index, last),
  );
}

/** Prints the number of seconds between the steps of a test. */
class StepTimer {
  #sinceMs = performance.now();

  add(what: string): void {
    const nowMs = performance.now();
    console.log(`${what}: ${((nowMs - this.#sinceMs) / 1_000).toFixed(1)} s`);
    this.#sinceMs = performance.now();
  }
}

test('@full a room of forty tabs stays connected after losing the server, ten tabs and a link', async ({
  launchOptions,
}) => {
  test.setTimeout(20 * 60_000);
  const timer = new StepTimer();
  const server = await startServer();
  const browser = await launchBrowserWithBackgroundTabs(launchOptions);
  try {
    const pages = await openForty(browser, server.url);
    timer.add('opened');
    await waitForAll(pages, async (page) => (await presentTabCount(page)) === tabCount);
    timer.add('every tab sees all tabs');

    const voters = pages.slice(0, voterCount);
    const watchers = pages.slice(voterCount);
    const voting = await Promise.all(voters.map(idOf));
    await getItemOrThrow(pages, 0).evaluate(
      (text) => window.quorate.start(JSON.parse(text)),
      JSON.stringify({ protocol: 'raft', voters: voting, options: longTimeouts }),
    );
    await waitForAll(pages, async (page) => voting.includes(await leaderSeenBy(page)));
    timer.add('every tab sees a Raft leader');
    await waitForAll(watchers, async (page) => (await linkedTo(page)).length <= maxOverlayLinks);
    timer.add('surplus links are closed');
    expect(await countReachableFromFirst(pages)).toBe(tabCount);
    await broadcastFromAll(pages, 'with the server', pages);
    timer.add('forty broadcasts reach all tabs');
    for (const page of voters) expect((await linkedTo(page)).length).toBeLessThanOrEqual(maxVoterLinks);

    await server.stop();
    await waitForAll(pages, (page) => page.evaluate(() => window.quorate.room().server === 'offline'));
    timer.add('every tab sees the server offline');
    await waitForGossipConvergence(pages);
    timer.add('gossip converges without the server');
    await broadcastFromAll(watchers.slice(0, 1), 'without the server', pages);
    timer.add('a non-voter’s broadcast reaches all tabs');

    const leader = await leaderSeenBy(getItemOrThrow(pages, 0));
    const follower = getItemOrThrow(
      voters,
      voting.findLastIndex((id) => id !== leader),
    );
    const closed = [follower, ...watchers.filter((_, i) => i % 3 === 2)].slice(0, closedCount);
    await Promise.all(closed.map((page) => page.close()));
    const left = pages.filter((page) => !closed.includes(page));
    timer.add('ten closed');
    await broadcastFromAll(sampleOfFour(left), 'after ten have gone', left);
    timer.add('four broadcasts reach the thirty remaining tabs');
    await waitForAll(left, async (page) => (await presentTabCount(page)) === left.length);
    timer.add('every tab knows which tabs remain');
    expect(await countReachableFromFirst(left)).toBe(left.length);
    await waitForGossipConvergence(left);
    timer.add('gossip converges among the thirty tabs');

    const [one, other] = voters.filter((page) => page !== follower);
    if (one === undefined || other === undefined) throw new Error('Expected two remaining voters.');
    const [ofOne, ofOther] = [await idOf(one), await idOf(other)];
    const before = new Set(await getDtlsFingerprints(one, 'own'));
    await closeConnectionBetween(one, other);
    const isRelinked = async () =>
      (await linkedTo(one)).includes(ofOther) &&
      (await linkedTo(other)).includes(ofOne) &&
      (await getDtlsFingerprints(one, 'own')).some((own) => !before.has(own));
    await expect.poll(isRelinked, pollOptions).toBe(true);
    timer.add('the lost link is restored');
    await broadcastFromAll(sampleOfFour(left), 'over the link that is new', left);
    timer.add('four broadcasts reach all tabs');
  } finally {
    await browser.close();
    await server.stop();
  }
});
