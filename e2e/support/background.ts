import { chromium, type LaunchOptions, type Page as PlaywrightPage } from '@playwright/test';
import puppeteer, { type Browser, type Page } from 'puppeteer-core';

/**
 * A browser whose tabs are hidden when another one is in front, and then can be frozen. By Puppeteer: Playwright's pages
 * always count as visible, and a visible page is never frozen.
 */
export function launchWithBackground(
  { executablePath, args = [] }: LaunchOptions,
  moreArgs: readonly string[] = [],
): Promise<Browser> {
  return puppeteer.launch({
    executablePath: executablePath ?? chromium.executablePath(),
    args: [...args, ...moreArgs],
    ignoreDefaultArgs: [
      '--disable-background-timer-throttling',
      '--disable-backgrounding-occluded-windows',
      '--disable-renderer-backgrounding',
    ],
  });
}

/** Opens a page and waits until it is in its room; `before` runs in it ahead of its own scripts. */
export async function openInRoom(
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

/** Puts an empty page in front of these, and waits until they are hidden. */
export async function hide(browser: Browser, pages: readonly Page[]): Promise<void> {
  const front = await browser.newPage();
  await front.bringToFront();
  // Frames stop in a hidden page, so the wait can't go by them.
  for (const page of pages)
    await page.waitForFunction(() => document.visibilityState === 'hidden', { polling: 50 });
}

/** Freezes a hidden page, its workers with it; what it answers with thaws it. */
export async function freeze(page: Page): Promise<() => Promise<void>> {
  const session = await page.createCDPSession();
  await session.send('Page.setWebLifecycleState', { state: 'frozen' });
  return async () => {
    await session.send('Page.setWebLifecycleState', { state: 'active' });
  };
}

/** All that a Tab needs of Playwright's page, for a browser that Playwright does not drive. */
export function asPlaywrights(page: Page): PlaywrightPage {
  const driven = {
    evaluate: page.evaluate.bind(page),
    waitForFunction: (holds: (argument: unknown) => boolean, argument: unknown) =>
      page.waitForFunction(holds, { polling: 50, timeout: 0 }, argument),
  };
  return driven as unknown as PlaywrightPage;
}
