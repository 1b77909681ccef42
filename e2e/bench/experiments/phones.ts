import type { Browser, Page } from '@playwright/test';
import { getHostTab, type Tab, waitForJoin } from '../../support/tabs.js';

export const polling = { polling: 50 } as const;
export const protocolNames = {
  raft: 'Raft',
  zab: 'ZAB',
  'multi-paxos': 'Multi-Paxos',
  pbft: 'PBFT',
} as const;

/** Opens a visible page with the size of a phone, and with its own storage and cache. */
export async function openPhone(browser: Browser, url: string): Promise<Page> {
  const context = await browser.newContext({
    viewport: { width: 390, height: 664 },
    reducedMotion: 'reduce',
  });
  context.setDefaultTimeout(120_000);
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

/** Opens a free cluster at the default speed, and waits until these phones are its only voters. */
export async function openTable(browser: Browser, url: string, size: number): Promise<Tab[]> {
  const tabs = [await waitForJoin(await openPhone(browser, `${url}/?host=1&name=Ada&start=cluster`))];
  const link = `${url}/?room=${await getHostTab(tabs).code()}`;
  const join = async (_: unknown, i: number) =>
    waitForJoin(await openPhone(browser, `${link}&name=Friend${i}`));
  tabs.push(...(await Promise.all(Array.from({ length: size - 1 }, join))));
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  const isSeated = (all: string[]) =>
    window.quorate.status().voters.toSorted().join() === all.toSorted().join();
  for (const { page } of tabs) await page.waitForFunction(isSeated, ids, polling);
  return tabs;
}

/** Changes the protocol in the menu, so that each build uses its own options. Returns the time of the click. */
export async function switchProtocol(page: Page, protocol: keyof typeof protocolNames): Promise<number> {
  const name = protocolNames[protocol];
  await page.getByLabel(/^Protocol: /).click();
  // The item asks for confirmation until the page knows that the run has no commands.
  const clickedAtMs = await page
    .getByRole('button', { name, exact: true })
    .and(page.locator(':not([aria-expanded])'))
    .evaluate((button: HTMLElement) => {
      button.click();
      return Date.now();
    });
  await page.waitForFunction((wanted) => window.quorate.status().protocol === wanted, protocol, polling);
  return clickedAtMs;
}

/** Waits until a page knows that a node other than `former` leads. Returns that node and the time. */
export async function waitForNewLeader(page: Page, former = '') {
  const findLeader = (excluded: string) => {
    const nodes = Object.entries(window.quorate.status().nodes);
    const [leader] =
      nodes.find(([id, { observation }]) => id !== excluded && observation.leader === id) ?? [];
    return leader === undefined ? null : { leader, atMs: Date.now() };
  };
  const found = await (await page.waitForFunction(findLeader, former, polling)).jsonValue();
  if (found === null) throw new Error('There is no leader.');
  return found;
}
