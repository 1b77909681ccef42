import type { BrowserContext } from '@playwright/test';
import { reducedMotionOptions, test } from './live.js';
import { pageErrors } from './page-errors.js';
import { getHostTab, openRoom, openTab, type Tab, waitForFullMesh } from './tabs.js';

/** A room that the tests of one file share, because opening the tabs takes longer than most tests. */
export class SharedRoom {
  /** The tabs, with the host first. Empty until the first test starts. `reopen` replaces a tab in place. */
  readonly tabs: Tab[] = [];
  /** The node IDs, in the order of `tabs`. */
  readonly ids: string[] = [];
  #context: BrowserContext | null = null;

  get context(): BrowserContext {
    if (this.#context === null) throw new Error('The shared room is open only while its tests run.');
    return this.#context;
  }

  get host(): Tab {
    return getHostTab(this.tabs);
  }

  async open(context: BrowserContext, origin: string, names: readonly string[]): Promise<void> {
    this.#context = context;
    const tabs = await openRoom(context, origin, names);
    this.tabs.splice(0, Infinity, ...tabs);
    this.ids.splice(0, Infinity, ...(await Promise.all(tabs.map((tab) => tab.id()))));
  }

  /** Opens a closed tab's URL again, which restores its node, and returns the new tab. */
  async reopen(closed: Tab): Promise<Tab> {
    const tab = await openTab(this.context, closed.page.url());
    this.tabs[this.tabs.indexOf(closed)] = tab;
    return tab;
  }

  /** Reopens the closed tabs, clears the faults and stops every run, so that the next test starts in the lobby. */
  async reset(): Promise<void> {
    const closed = this.tabs.filter(({ page }) => page.isClosed());
    await Promise.all(closed.map((tab) => this.reopen(tab)));
    await this.host.page.evaluate(() => window.quorate.room().groupWork && window.quorate.groups.merge());
    await waitForFullMesh(this.tabs);
    await this.host.page.evaluate(async () => {
      const { quorate } = window;
      if (quorate.status().run === null) return;
      await quorate.clearFaults();
      await quorate.stop();
    });
    for (const { page } of this.tabs)
      await page.waitForFunction(() => window.quorate.status().run === null, undefined, { polling: 50 });
  }
}

/**
 * Opens a room with one tab per name before the first test of the current file or `describe` block, and closes it
 * after the last. After a failure, Playwright starts a new worker, which opens a new room.
 * @param prepare runs before the tabs open, for example to add an init script
 */
export function useSharedRoom(
  names: readonly string[],
  prepare?: (context: BrowserContext) => Promise<unknown>,
): SharedRoom {
  const room = new SharedRoom();
  test.beforeAll(async ({ browser, server }) => {
    const context = await browser.newContext(reducedMotionOptions);
    pageErrors.watch(context);
    await prepare?.(context);
    await room.open(context, server.url, names);
  });
  test.afterAll(() => room.context.close());
  return room;
}
