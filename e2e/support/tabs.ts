import { type BrowserContext, expect, type Page } from '@playwright/test';
import type {
  Command,
  CommandResult,
  Json,
  LinkPath,
  QuorateApi,
  RoomInfo,
  Status,
  TabInfo,
} from '../../client/src/api/types.js';
import { pageErrors } from './page-errors.js';

declare global {
  interface Window {
    readonly quorate: QuorateApi;
  }
}

/**
 * Raft timeouts, in milliseconds of cluster time, that are long enough to avoid elections on a busy machine.
 */
export const tolerantTimeouts = {
  electionTimeoutMinMs: 600,
  electionTimeoutMaxMs: 1_200,
  heartbeatMs: 150,
} as const;

/** One browser tab in a room, controlled through its `window.quorate`. */
export class Tab {
  readonly page: Page;
  /** The run and log index of the last command that this tab is known to have committed. */
  lastWrite: { readonly run: string | null; readonly index: number } = { run: null, index: 0 };

  constructor(page: Page) {
    this.page = page;
  }

  id(): Promise<string> {
    return this.page.evaluate(() => window.quorate.nodeId());
  }

  status(): Promise<Status> {
    return this.page.evaluate(() => window.quorate.status());
  }

  room(): Promise<RoomInfo> {
    return this.page.evaluate(() => window.quorate.room());
  }

  async code(): Promise<string> {
    return (await this.room()).code;
  }

  /** Returns this tab's view of the tab `id`. */
  async tabInfo(id: string): Promise<TabInfo | undefined> {
    return (await this.room()).tabs.find((tab) => tab.id === id);
  }

  async submit(command: Command): Promise<CommandResult> {
    // Pass JSON text, because Playwright's argument types cannot handle recursive value types.
    const result = await this.page.evaluate(
      (text) => window.quorate.submit(JSON.parse(text)),
      JSON.stringify(command),
    );
    if ('index' in result) this.lastWrite = { run: (await this.status()).run, index: result.index };
    return result;
  }

  /**
   * Evaluates an expression such as `quorate.stop()` in the page. Returns its error code, or `ok` on success.
   */
  errorCodeOf(expression: string): Promise<string> {
    // Pass source text, because most of these expressions would not type-check.
    return this.page.evaluate(
      `Promise.resolve().then(() => ${expression}).then(() => 'ok', (error) => error.code ?? String(error))`,
    );
  }

  close(): Promise<void> {
    return this.page.close({ runBeforeUnload: false });
  }
}

/** Polls with a timer, because hidden pages get no animation frames. */
const timerPolling = { polling: 50 } as const;

/** Waits until the page has joined its room. */
export async function waitForJoin(page: Page): Promise<Tab> {
  await page.waitForFunction(
    () => {
      try {
        return window.quorate.room().code.length > 0;
      } catch {
        return false;
      }
    },
    undefined,
    timerPolling,
  );
  return new Tab(page);
}

/** Opens a page and waits until it has joined its room. */
export async function openTab(context: BrowserContext, url: string): Promise<Tab> {
  pageErrors.watch(context);
  const page = await context.newPage();
  await page.goto(url);
  return waitForJoin(page);
}

/** Opens a room with one tab per name and waits for a full mesh. The first tab is the host. */
export async function openRoom(
  context: BrowserContext,
  origin: string,
  names: readonly string[],
): Promise<Tab[]> {
  const [first, ...others] = names;
  const hostTab = await openTab(context, `${origin}/?host=1&name=${first}`);
  const code = await hostTab.code();
  const joined = await Promise.all(
    others.map((name) => openTab(context, `${origin}/?room=${code}&name=${name}`)),
  );
  const tabs = [hostTab, ...joined];
  await waitForFullMesh(tabs);
  return tabs;
}

/** Waits until each tab has WebRTC links to all the other tabs, and to `more` additional ones. */
export async function waitForFullMesh(tabs: readonly Tab[], more = 0): Promise<void> {
  for (const tab of tabs) {
    await tab.page.waitForFunction(
      (count) => {
        const linked = window.quorate
          .room()
          .tabs.filter((other) => ['self', 'direct', 'turn'].includes(other.link));
        return linked.length >= count;
      },
      tabs.length + more,
      timerPolling,
    );
  }
}

/** Waits until each tab is linked to all the other tabs by the given path. */
export async function waitForLinks(tabs: readonly Tab[], path: LinkPath, timeout = 60_000): Promise<void> {
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  for (const tab of tabs) {
    const paths = async () =>
      (await tab.room()).tabs.flatMap(({ id, self, link }) => (self || !ids.includes(id) ? [] : link));
    await expect.poll(paths, { timeout }).toEqual(tabs.slice(1).map(() => path));
  }
}

export function startRaft(tabs: readonly Tab[], options: Json = tolerantTimeouts): Promise<Tab> {
  return startRun(tabs, 'raft', options);
}

/** Starts a run from the first tab, with all tabs as voters, and returns the leader. */
export async function startRun(tabs: readonly Tab[], protocol: string, options: Json): Promise<Tab> {
  await hostTab(tabs).page.evaluate(
    (text) => window.quorate.start(JSON.parse(text)),
    JSON.stringify({ protocol, options }),
  );
  return waitForLeader(tabs);
}

/** Page script that returns whether all of these messages have been delivered. */
export function hasDelivered(words: readonly string[]): boolean {
  const received = window.quorate
    .trace()
    .flatMap((event) => (event.type === 'delivery' ? event.preview : []));
  return words.every((word) => received.some((preview) => preview.includes(word)));
}

/** Returns the first tab, which opened the room. */
export function hostTab(tabs: readonly Tab[]): Tab {
  return nth(tabs, 0);
}

export function nth<T>(of: readonly T[], index: number): T {
  const item = of[index];
  if (item === undefined) throw new Error(`Index out of range: the list has only ${of.length} items.`);
  return item;
}

/** Returns all tabs except `one`. */
export function tabsExcept(tabs: readonly Tab[], one: Tab): Tab[] {
  return tabs.filter((tab) => tab !== one);
}

/**
 * Longer than an election takes on any machine. A node that is still in a different epoch by then indicates a
 * bug.
 */
const leaderTimeoutMs = 120_000;

/** Waits until all tabs agree on one leader (or primary) among them, and returns its tab. */
export async function waitForLeader(tabs: readonly Tab[]): Promise<Tab> {
  let leader: Tab | undefined;
  await expect(async () => {
    const statuses = await Promise.all(tabs.map((tab) => tab.status()));
    const leaders = new Set(statuses.map((status) => `${status.leader} in ${status.epoch}`));
    expect([...leaders]).toHaveLength(1);
    const index = statuses.findIndex(
      ({ role }) => role === 'leader' || role === 'leading' || role === 'primary',
    );
    expect(index).toBeGreaterThanOrEqual(0);
    leader = tabs[index];
    expect(await leader?.id()).toBe(statuses[0]?.leader);
  }).toPass({ timeout: leaderTimeoutMs });
  if (leader === undefined) throw new Error('no leader');
  return leader;
}

/**
 * Waits until all tabs have applied the same entries, including their own acknowledged writes, and returns
 * their common digest. The writes must be checked because a status is only updated five times per second, so
 * equal statuses may all be stale.
 */
export async function waitForAgreement(tabs: readonly Tab[]): Promise<string> {
  let digest = '';
  await expect(async () => {
    const statuses = await Promise.all(tabs.map((tab) => tab.status()));
    const states = new Set(statuses.map((status) => `${status.appliedIndex} ${status.digest}`));
    expect([...states]).toHaveLength(1);
    for (const { lastWrite } of tabs)
      if (lastWrite.run === statuses[0]?.run)
        expect(statuses[0]?.appliedIndex).toBeGreaterThanOrEqual(lastWrite.index);
    digest = statuses[0]?.digest ?? '';
    expect(digest).not.toBe('');
  }).toPass();
  return digest;
}

/** Page script that returns whether the page has loaded all the chunks that it preloads after joining. */
export function hasPreloaded(): boolean {
  const names = performance.getEntries().map(({ name }) => name);
  return ['worker cached', '/korean-', '/qr-drawing-'].every((part) =>
    names.some((name) => name.includes(part)),
  );
}
