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
 * Timeouts that a machine with more to do than these tests keeps, too: an election must not be the load's doing. Lab ms.
 */
export const patient = {
  electionTimeoutMinMs: 600,
  electionTimeoutMaxMs: 1_200,
  heartbeatMs: 150,
} as const;

/** One tab of a room, driven by its own window.quorate. */
export class Tab {
  readonly page: Page;
  /** The last entry that this tab's commands are known to have become, and in which run. */
  written: { readonly run: string | null; readonly index: number } = { run: null, index: 0 };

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

  /** How this tab sees the tab `id`. */
  async seen(id: string): Promise<TabInfo | undefined> {
    return (await this.room()).tabs.find((tab) => tab.id === id);
  }

  async submit(command: Command): Promise<CommandResult> {
    // As text: the types of what Playwright passes on don't end on values nested without end.
    const result = await this.page.evaluate(
      (text) => window.quorate.submit(JSON.parse(text)),
      JSON.stringify(command),
    );
    if ('index' in result) this.written = { run: (await this.status()).run, index: result.index };
    return result;
  }

  /** Runs an expression such as `quorate.stop()`, and answers with its error's code, or `ok`. */
  codeOf(expression: string): Promise<string> {
    // As text, since most of what is given here the types would not allow.
    return this.page.evaluate(
      `Promise.resolve().then(() => ${expression}).then(() => 'ok', (error) => error.code ?? String(error))`,
    );
  }

  close(): Promise<void> {
    return this.page.close({ runBeforeUnload: false });
  }
}

/** By time, since a hidden page has no frames to wait by. */
const looking = { polling: 50 } as const;

/** Waits until the page is in its room. */
export async function entered(page: Page): Promise<Tab> {
  await page.waitForFunction(
    () => {
      try {
        return window.quorate.room().code.length > 0;
      } catch {
        return false;
      }
    },
    undefined,
    looking,
  );
  return new Tab(page);
}

/** Opens a page and waits until it is in its room. */
export async function openTab(context: BrowserContext, url: string): Promise<Tab> {
  pageErrors.watch(context);
  const page = await context.newPage();
  await page.goto(url);
  return entered(page);
}

/** The host's tab and those that joined it, all linked to each other. */
export async function openRoom(
  context: BrowserContext,
  origin: string,
  names: readonly string[],
): Promise<Tab[]> {
  const [first, ...others] = names;
  const host = await openTab(context, `${origin}/?host=1&name=${first}`);
  const code = await host.code();
  const joined = await Promise.all(
    others.map((name) => openTab(context, `${origin}/?room=${code}&name=${name}`)),
  );
  const tabs = [host, ...joined];
  await meshed(tabs);
  return tabs;
}

/** Waits until every one of these tabs has a link of WebRTC to every other, and to so many more. */
export async function meshed(tabs: readonly Tab[], more = 0): Promise<void> {
  for (const tab of tabs) {
    await tab.page.waitForFunction(
      (count) => {
        const linked = window.quorate
          .room()
          .tabs.filter((other) => ['self', 'direct', 'turn'].includes(other.link));
        return linked.length >= count;
      },
      tabs.length + more,
      looking,
    );
  }
}

/** Waits until each of these tabs has a link to every other, by this path. */
export async function linkedBy(tabs: readonly Tab[], path: LinkPath, timeout = 60_000): Promise<void> {
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  for (const tab of tabs) {
    const paths = async () =>
      (await tab.room()).tabs.flatMap(({ id, self, link }) => (self || !ids.includes(id) ? [] : link));
    await expect.poll(paths, { timeout }).toEqual(tabs.slice(1).map(() => path));
  }
}

export function startRaft(tabs: readonly Tab[], options: Json = patient): Promise<Tab> {
  return startRun(tabs, 'raft', options);
}

/** Starts a run with all these tabs as voters, the first being the host, and answers with the leader. */
export async function startRun(tabs: readonly Tab[], protocol: string, options: Json): Promise<Tab> {
  await host(tabs).page.evaluate(
    (text) => window.quorate.start(JSON.parse(text)),
    JSON.stringify({ protocol, options }),
  );
  return leaderOf(tabs);
}

/** To run in a page: whether each of these words was delivered to its node. */
export function hasHeard(words: readonly string[]): boolean {
  const heard = window.quorate.trace().flatMap((event) => (event.type === 'delivery' ? event.preview : []));
  return words.every((word) => heard.some((preview) => preview.includes(word)));
}

/** The first tab, which has opened the room. */
export function host(tabs: readonly Tab[]): Tab {
  return nth(tabs, 0);
}

export function nth<T>(of: readonly T[], index: number): T {
  const item = of[index];
  if (item === undefined) throw new Error(`there are only ${of.length}`);
  return item;
}

/** All tabs but one. */
export function without(tabs: readonly Tab[], one: Tab): Tab[] {
  return tabs.filter((tab) => tab !== one);
}

/** Longer than an election takes on any machine: a node that has left the others' reign for good is an error, not a reason to wait. */
const leaderTimeoutMs = 120_000;

/** Waits until one of these tabs leads all of them, or is the primary of one view, and answers with it. */
export async function leaderOf(tabs: readonly Tab[]): Promise<Tab> {
  let leader: Tab | undefined;
  await expect(async () => {
    const statuses = await Promise.all(tabs.map((tab) => tab.status()));
    const leaders = new Set(statuses.map((status) => `${status.leader} in ${status.reign}`));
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
 * Waits until all these tabs have applied the same entries, those among them that their commands were answered to be, and answers
 * with the digest that they share. A status is told five times a second: right after an answer all may still tell the same of before.
 */
export async function agreed(tabs: readonly Tab[]): Promise<string> {
  let digest = '';
  await expect(async () => {
    const statuses = await Promise.all(tabs.map((tab) => tab.status()));
    const states = new Set(statuses.map((status) => `${status.appliedIndex} ${status.digest}`));
    expect([...states]).toHaveLength(1);
    for (const { written } of tabs)
      if (written.run === statuses[0]?.run)
        expect(statuses[0]?.appliedIndex).toBeGreaterThanOrEqual(written.index);
    digest = statuses[0]?.digest ?? '';
    expect(digest).not.toBe('');
  }).toPass();
  return digest;
}

/** Runs in the page. Whether it has loaded all chunks that it preloads after joining. */
export function hasPreloaded(): boolean {
  const names = performance.getEntries().map(({ name }) => name);
  return ['worker kept', '/korean-', '/qr-drawing-'].every((part) =>
    names.some((name) => name.includes(part)),
  );
}
