import { chromium, type LaunchOptions, type Page as PlaywrightPage } from '@playwright/test';
import puppeteer, { type Browser, type Page } from 'puppeteer-core';

/**
 * Launches a browser whose background tabs are hidden and can be frozen. It uses Puppeteer, because
 * Playwright's pages always count as visible.
 */
export function launchBrowserWithBackgroundTabs(
  { executablePath, args = [] }: LaunchOptions,
  moreArgs: readonly string[] = [],
): Promise<Browser> {
  return puppeteer.launch({
    executablePath: executablePath ?? chromium.executablePath(),
    args: [...args, ...moreArgs],
    // Reporting every request and WebSocket frame would slow down a room with many tabs.
    networkEnabled: false,
    ignoreDefaultArgs: [
      '--disable-background-timer-throttling',
      '--disable-backgrounding-occluded-windows',
      '--disable-renderer-backgrounding',
    ],
  });
}

/** Opens a page and waits until it has joined its room. `before` runs ahead of the page's own scripts. */
export async function openPageInRoom(
  browser: Pick<Browser, 'newPage'>,
  url: string,
  before?: () => void,
): Promise<Page> {
  const page = await browser.newPage();
  if (before !== undefined) await page.evaluateOnNewDocument(before);
  await page.goto(url);
  await page.waitForFunction(
    () => {
      try {
        return window.quorate.room().code.length > 0;
      } catch {
        return false;
      }
    },
    // The test's own time limit applies: with dozens of tabs open, one can take longer than the default 30 s.
    { polling: 50, timeout: 0 },
  );
  return page;
}

/** Brings an empty page to the front and waits until the given pages are hidden. */
export async function hidePages(browser: Browser, pages: readonly Page[]): Promise<void> {
  const front = await browser.newPage();
  await front.bringToFront();
  // Poll with a timer, because hidden pages get no animation frames.
  for (const page of pages)
    await page.waitForFunction(() => document.visibilityState === 'hidden', { polling: 50 });
}

/** Freezes a hidden page and its workers. Returns a function that resumes them. */
export async function freezePage(page: Page): Promise<() => Promise<void>> {
  const session = await page.createCDPSession();
  await session.send('Page.setWebLifecycleState', { state: 'frozen' });
  return async () => {
    await session.send('Page.setWebLifecycleState', { state: 'active' });
  };
}

/** Wraps a Puppeteer page in the subset of Playwright's page interface that `Tab` needs. */
export function asPlaywrightPage(page: Page): PlaywrightPage {
  const driven = {
    close: page.close.bind(page),
    evaluate: page.evaluate.bind(page),
    waitForFunction: (holds: (argument: unknown) => boolean, argument: unknown) =>
      page.waitForFunction(holds, { polling: 50, timeout: 0 }, argument),
  };
  return driven as unknown as PlaywrightPage;
}
