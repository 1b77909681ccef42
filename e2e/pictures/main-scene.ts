import { setTimeout as sleep } from 'node:timers/promises';
import { type Browser, expect as baseExpect, type Locator, type Page } from '@playwright/test';
import UPNG from 'upng-js';
import { findNodeName, getActionBar, getLog, getNodeRows } from '../support/screens/cluster-view.js';
import { getItemOrThrow, waitForJoin } from '../support/tabs.js';

const names = ['Ada', 'Jun', 'Minji', 'Lea'];
const phone = { width: 390, height: 664 };
const picture = { width: 1640, height: 810 };
/** Minimum real time between two frames. */
const captureMs = 200;
/** Duration of a frame in the animation. Messages need time to be read, but a timeout does not. */
const playbackMs = { messages: 250, waiting: 70 };
const paletteSize = 128;
const expect = baseExpect.configure({ timeout: 60_000 });

/** A phone without a tab has a label instead of a screenshot. */
type Frame = { readonly caption: string; readonly screens: (Buffer | string)[]; readonly durationMs: number };

const getButton = (scope: Page | Locator, name: string | RegExp) =>
  scope.getByRole('button', { name, exact: true });

class Recorder {
  readonly frames: Frame[] = [];
  caption = '';
  readonly #pages: readonly Page[];

  constructor(pages: readonly Page[]) {
    this.#pages = pages;
  }

  async addFrame(durationMs: number): Promise<Frame> {
    const screens = await Promise.all(
      this.#pages.map((page) => {
        if (page.isClosed()) return 'Tab closed';
        return page.url() === 'about:blank' ? 'Not here yet' : page.screenshot();
      }),
    );
    const frame = { caption: this.caption, screens, durationMs };
    this.frames.push(frame);
    return frame;
  }

  /** Outlines a button for one frame, and presses it. */
  async press(button: Locator): Promise<void> {
    await button.evaluate(({ style }) => style.setProperty('box-shadow', 'inset 0 0 0 5px #1d232b'));
    await this.addFrame(700);
    await button.evaluate(({ style }) => style.removeProperty('box-shadow'));
    await button.click();
  }

  /** Adds frames until every open tab passes the check. */
  async recordUntil(check: (page: Page) => Promise<void>, durationMs = playbackMs.waiting): Promise<void> {
    const passed = Promise.all(
      this.#pages.filter((page) => !page.isClosed() && page.url() !== 'about:blank').map(check),
    );
    for (;;) {
      const next = Promise.race([passed.then(() => true), sleep(captureMs, false)]);
      const [hasPassed] = await Promise.all([next, this.addFrame(durationMs)]);
      if (hasPassed) return;
    }
  }
}

async function playScene(browser: Browser, url: string): Promise<Frame[]> {
  const pages: Page[] = [];
  for (const _ of names) {
    const context = await browser.newContext({ viewport: phone, colorScheme: 'light', locale: 'en-US' });
    pages.push(await context.newPage());
  }
  const tabOf = (name: string) => getItemOrThrow(pages, names.indexOf(name));
  await tabOf('Ada').goto(url);
  await getButton(tabOf('Ada'), 'Start a cluster').click();
  const code = await (await waitForJoin(tabOf('Ada'))).code();
  const join = async (name: string) => {
    await tabOf(name).goto(`${url}/?room=${code}&name=${name}`);
    await expect(getLog(tabOf(name), name)).toBeAttached();
  };
  const early = names.slice(0, -1);
  for (const name of early.slice(1)) await join(name);
  for (const page of early.map(tabOf)) {
    await expect(getNodeRows(page).getByRole('rowheader')).toHaveText(early);
    await expect(page.locator('tr[data-look=leader]')).toHaveCount(1);
    await expect(getNodeRows(page).filter({ hasText: 'follower' })).toHaveCount(2);
  }

  const recorder = new Recorder(pages);
  const commit = async (client: string, value: string, replicas: string[]) => {
    await recorder.press(getButton(getActionBar(tabOf(client)), new RegExp(value)));
    await recorder.recordUntil(async (page) => {
      for (const name of replicas) await expect(getLog(page, name)).toHaveText(new RegExp(`${value}(;|$)`));
    }, playbackMs.messages);
  };
  const leader = await findNodeName(tabOf('Ada'), 'leader');
  recorder.caption = 'Three friends run Raft and commit a command.';
  await commit(leader, 'pizza', early);
  await recorder.addFrame(1_000);

  recorder.caption = 'Lea opens the link, receives the log, and becomes a voter.';
  await join('Lea');
  await recorder.recordUntil(async (page) => {
    await expect(getNodeRows(page).getByRole('rowheader')).toHaveText(names);
    await expect(getNodeRows(page).filter({ hasText: 'follower' })).toHaveCount(3);
    await expect(getLog(page, 'Lea')).toContainText('pizza');
    await expect(page.getByText(/now a voter/).first()).toBeVisible();
  });
  await recorder.addFrame(2_000);

  recorder.caption = `${leader}, the leader, closes the tab. The others elect a new leader.`;
  await tabOf(leader).close({ runBeforeUnload: true });
  await expect.poll(() => tabOf(leader).isClosed()).toBe(true);
  await recorder.recordUntil((page) =>
    expect(page.locator('tr[data-look=leader] th').filter({ hasNotText: leader })).toHaveCount(1),
  );
  await recorder.addFrame(2_000);
  const survivors = names.filter((name) => name !== leader);
  recorder.caption = 'Three of four nodes are a majority, so the log goes on.';
  await commit(getItemOrThrow(survivors, 1), 'tea', survivors);
  const newLeader = await recorder.addFrame(2_500);

  pages[names.indexOf(leader)] = await tabOf(leader).context().newPage();
  await join(leader);
  await expect(getNodeRows(tabOf('Ada')).filter({ hasText: 'follower' })).toHaveCount(3);
  for (const name of names) await expect(getLog(tabOf('Ada'), name)).toContainText('pizza');
  await tabOf('Ada').getByLabel('Protocol: Raft').click();
  await getButton(tabOf('Ada'), 'PBFT').click();
  await getButton(tabOf('Ada'), 'Erase and start PBFT').click();
  for (const page of pages) await expect(getNodeRows(page).filter({ hasText: 'backup' })).toHaveCount(3);
  for (const page of pages) await expect(getButton(page, 'Close')).toBeHidden();

  const backup = leader === 'Minji' ? 'Jun' : 'Minji';
  recorder.caption = `${leader} returns. They switch to PBFT, and ${backup} turns Byzantine.`;
  const bar = getActionBar(tabOf(backup));
  await recorder.addFrame(1_000);
  await recorder.press(bar.locator('summary', { hasText: 'Byzantine' }));
  await recorder.press(getButton(bar, /^Lie/));
  await recorder.recordUntil((page) =>
    expect(getNodeRows(page).filter({ hasText: 'Byzantine' })).toHaveCount(1),
  );
  await recorder.addFrame(1_000);
  recorder.caption = `${backup} sends conflicting votes. The other three still agree.`;
  await commit(
    'Ada',
    'soup',
    names.filter((name) => name !== backup),
  );
  await recorder.addFrame(3_000);
  for (const page of pages) await page.context().close();
  // Many viewers show only the first frame.
  return [
    { ...newLeader, caption: 'Each tab is a Raft node. Close the leader, and the others elect a new one.' },
    ...recorder.frames,
  ];
}

function renderFrame({ caption, screens }: Frame): string {
  const phones = screens.map((png, index) => {
    if (typeof png === 'string') return `<div class="absent"><h2>${names[index]}</h2><p>${png}</p></div>`;
    const image = `<img src="data:image/png;base64,${png.toString('base64')}">`;
    return `<div><h2>${names[index]} · Quorate <span>×</span></h2><p>${image}</p></div>`;
  });
  return `<!doctype html><style>
    body { display: flex; flex-wrap: wrap; justify-content: space-evenly; margin: 0; background: #1d232b;
      align-content: start; color: white; font: 26px sans-serif; text-align: center }
    h1 { width: 100%; margin: 0; font-size: 38px; line-height: 90px }
    div { overflow: hidden; border-radius: 12px; background: #c9ced9 }
    h2 { display: flex; justify-content: space-between; width: 220px; margin: 6px 0 0 12px; padding: 0 14px;
      border-radius: 10px 10px 0 0; background: white; color: #181c26; font: bold 18px/34px sans-serif }
    p { display: grid; place-items: center; width: ${phone.width}px; height: ${phone.height}px; margin: 0 }
    .absent { outline: 2px solid #4f586b; outline-offset: -2px }
    .absent, .absent h2 { background: none; color: #a3acbd }
  </style><h1>${caption}</h1>${phones.join('')}`;
}

/** Records four tabs of a live cluster side by side, and returns an animated PNG. `url` is a signaling server's. */
export async function recordMainScene(browser: Browser, url: string): Promise<Uint8Array> {
  const frames = await playScene(browser, url);
  const page = await browser.newPage({ viewport: picture });
  const pixels: ArrayBuffer[] = [];
  for (const frame of frames) {
    await page.setContent(renderFrame(frame));
    pixels.push(...UPNG.toRGBA8(UPNG.decode(new Uint8Array(await page.screenshot()).buffer)));
  }
  await page.close();
  const durations = frames.map(({ durationMs }) => durationMs);
  return new Uint8Array(UPNG.encode(pixels, picture.width, picture.height, paletteSize, durations));
}
