import { setTimeout as sleep } from 'node:timers/promises';
import type { BrowserContext, Page } from '@playwright/test';
import type { Page as BackgroundPage, Browser } from 'puppeteer-core';
import {
  freezePage,
  hidePages,
  launchBrowserWithBackgroundTabs,
  openPageInRoom,
} from '../../support/background.js';
import { openTab } from '../../support/tabs.js';
import { browserOptions } from '../browser.js';

/** One tab of the benchmark room, in either the browser for visible tabs or the one for hidden tabs. */
export type BenchTab = {
  readonly id: string;
  readonly url: string;
  /** Runs a function in the page. The function can only access its argument, not its closure. */
  readonly run: <Given, Result>(
    script: (given: Given) => Result | Promise<Result>,
    given: Given,
  ) => Promise<Result>;
};
export type VisibleTab = BenchTab & { readonly page: Page };
export type HiddenTab = BenchTab & { readonly page: BackgroundPage };

const maxWaitMs = 120_000;
const pollIntervalMs = 200;

/**
 * A room of visible tabs, which can be closed or killed, and hidden tabs in a second browser, which can be
 * frozen.
 */
export class BenchRoom {
  readonly #context: BrowserContext;
  readonly #browser: Browser;
  #visible: readonly VisibleTab[];
  readonly hidden: readonly HiddenTab[];

  private constructor(
    context: BrowserContext,
    browser: Browser,
    visible: readonly VisibleTab[],
    hidden: readonly HiddenTab[],
  ) {
    this.#context = context;
    this.#browser = browser;
    this.#visible = visible;
    this.hidden = hidden;
  }

  /** Opens a room with the given numbers of tabs and waits for a full mesh. */
  static async open(
    context: BrowserContext,
    origin: string,
    counts: { readonly visible: number; readonly hidden: number },
  ): Promise<BenchRoom> {
    const host = await visibleTab(context, `${origin}/?host=1&name=host`);
    const code = await host.run(() => window.quorate.room().code, null);
    const urls = (kind: string, count: number): string[] =>
      Array.from({ length: count }, (_, i) => `${origin}/?room=${code}&name=${kind}${i + 1}`);
    const visible = [host];
    for (const url of urls('visible', counts.visible - 1)) visible.push(await visibleTab(context, url));
    const browser = await launchBrowserWithBackgroundTabs(browserOptions());
    const hidden: HiddenTab[] = [];
    for (const url of urls('hidden', counts.hidden)) hidden.push(await hiddenTab(browser, url));
    await hidePages(
      browser,
      hidden.map(({ page }) => page),
    );
    const room = new BenchRoom(context, browser, visible, hidden);
    await room.#meshed();
    return room;
  }

  get visible(): readonly VisibleTab[] {
    return this.#visible;
  }

  get tabs(): readonly BenchTab[] {
    return [...this.#visible, ...this.hidden];
  }

  get host(): VisibleTab {
    const [host] = this.#visible;
    if (host === undefined) throw new Error('The room has no host tab.');
    return host;
  }

  /** Starts reliable broadcast, which uses the failure detector, and waits until every node is running. */
  async start(): Promise<void> {
    await this.host.run(() => window.quorate.start({ protocol: 'reliable' }).then(() => null), null);
    for (const tab of this.tabs)
      await waitUntil(() => tab.run(() => window.quorate.status().running, null), 'a node is running');
  }

  /** Closes the tab normally, so that it notifies its peers. */
  async close({ page }: VisibleTab): Promise<void> {
    await page.close({ runBeforeUnload: false });
  }

  /** Crashes the tab's renderer process, including its worker, without notifying its peers. */
  async kill({ page }: VisibleTab): Promise<void> {
    const session = await this.#context.newCDPSession(page);
    const crashed = page.waitForEvent('crash');
    session.send('Page.crash').catch(() => 'the page crashed before it could respond');
    await crashed;
  }

  /** Freezes the tab and returns a function that resumes it. */
  freeze({ page }: HiddenTab): Promise<() => Promise<void>> {
    return freezePage(page);
  }

  /** Reopens a failed tab's URL as the same node and waits until it is linked to all others. */
  async reopen(ended: VisibleTab): Promise<VisibleTab> {
    if (!ended.page.isClosed()) await ended.page.close();
    const back = await visibleTab(this.#context, ended.url);
    this.#visible = this.#visible.map((tab) => (tab === ended ? back : tab));
    await this.#meshed();
    await waitUntil(() => back.run(() => window.quorate.status().running, null), 'the node is running again');
    return back;
  }

  /** Makes the network drop each protocol message with probability `rate`. */
  async setLossRate(rate: number): Promise<void> {
    await this.host.run(
      (given) =>
        window.quorate.faults
          .set(given === 0 ? [] : [{ kind: 'drop', from: '*', to: '*', rate: given }])
          .then(() => null),
      rate,
    );
  }

  async end(): Promise<void> {
    await this.#browser.close();
    for (const { page } of this.#visible) await page.close();
  }

  async #meshed(): Promise<void> {
    const count = this.tabs.length;
    for (const tab of this.tabs) {
      await waitUntil(
        () =>
          tab.run(
            (all) =>
              window.quorate.room().tabs.filter(({ link }) => ['self', 'direct', 'turn'].includes(link))
                .length >= all,
            count,
          ),
        'the links are up',
      );
    }
  }
}

async function visibleTab(context: BrowserContext, url: string): Promise<VisibleTab> {
  const { page } = await openTab(context, url);
  return { ...(await tabOf((text) => page.evaluate(text))), url: page.url(), page };
}

async function hiddenTab(browser: Browser, url: string): Promise<HiddenTab> {
  const page = await openPageInRoom(browser, url);
  return { ...(await tabOf((text) => page.evaluate(text))), url: page.url(), page };
}

/**
 * Wraps a page's `evaluate` function as a benchmark tab. Scripts are passed as text, because Playwright and
 * Puppeteer have incompatible types for `evaluate`.
 */
async function tabOf(evaluate: (text: string) => Promise<unknown>): Promise<Pick<BenchTab, 'id' | 'run'>> {
  const run: BenchTab['run'] = async <Given, Result>(
    script: (given: Given) => Result | Promise<Result>,
    given: Given,
  ) => (await evaluate(`(${script})(${JSON.stringify(given)})`)) as Result;
  return { id: await run(() => window.quorate.nodeId(), null), run };
}

/** Polls until the condition is true. Throws an error that mentions `what` after two minutes. */
export async function waitUntil(condition: () => Promise<boolean>, what: string): Promise<void> {
  const endMs = performance.now() + maxWaitMs;
  while (!(await condition())) {
    if (performance.now() > endMs) throw new Error(`Timed out waiting until ${what}.`);
    await sleep(pollIntervalMs);
  }
}
