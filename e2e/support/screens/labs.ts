import { type BrowserContext, expect, type Page } from '@playwright/test';
import type { LabProgress } from '../../../client/src/api/labs.js';
import type { HandOptions, LabPlayers, RoundScript } from '../../../client/testing/labs/players.js';
import { getItemOrThrow, openRoom, type Tab, waitForJoin } from '../tabs.js';

/** How long a step may take on a busy machine. */
const patiently = { timeout: 60_000 };
const studentNames = ['Ada', 'Jun', 'Minji', 'Lea', 'Oto', 'Nele'];

/** Returns the state and the log of a page's own node, as a screen reader gets them. */
export function locateOwnRow(page: Page) {
  return page.getByRole('row', { name: /· you/ });
}

/** Finishes the pages' tasks by hand, until all of them show the goal `until` or another kind of screen. */
export async function decideByHand(
  pages: readonly Page[],
  { until = '', pick }: HandOptions = {},
): Promise<void> {
  const end = `.lab:is([data-goal="${until}"], [data-phase="result"], [data-goal]:not(:has(.hand-actions)))`;
  const readState = (selector: string) =>
    document.querySelector(selector) ? 'end' : document.querySelector('[data-task]') ? 'task' : 'waiting';
  let states: readonly string[] = [];
  do {
    await expect(async () => {
      states = await Promise.all(pages.map((page) => page.evaluate(readState, end)));
      expect(states.includes('task') || !states.includes('waiting'), states.join()).toBe(true);
    }).toPass({ ...patiently, intervals: [250] });
    for (const [i, page] of pages.entries()) if (states[i] === 'task') await finishTask(page, pick);
  } while (states.includes('task'));
}

async function finishTask(page: Page, pick: HandOptions['pick'] = () => 0): Promise<void> {
  const task = page.locator('[data-task]');
  const main = task.locator('.button.main');
  const [id, text] = [await task.getAttribute('data-task'), await task.innerText()];
  const choices = task.locator('.hand-choices').getByRole('button');
  for (const button of (await choices.all()).slice(pick(text, await choices.allInnerTexts()))) {
    await button.click();
    await expect(button).toHaveAttribute('aria-pressed', 'true');
    if (await main.isEnabled()) break;
  }
  const overflow = await page.evaluate(() => document.documentElement.scrollHeight - innerHeight);
  expect(overflow, `the task ${id} must fit the screen`).toBe(0);
  await main.click();
  await expect(page.locator(`[data-task="${id}"]`)).toHaveCount(0, patiently);
}

/** The members of one group on real tabs. They play by pressing buttons, and by closing and reopening their tabs. */
export class LabTabs implements LabPlayers {
  readonly #pages = new Map<string, Page>();

  async add(...tabs: readonly Tab[]): Promise<void> {
    for (const tab of tabs) this.#pages.set(await tab.id(), tab.page);
  }

  get openPages(): readonly Page[] {
    return [...this.#pages.values()].filter((page) => !page.isClosed());
  }

  /** Returns a player's page or, by default, any open page. */
  pageOf(player?: string): Page {
    const page = player === undefined ? this.openPages[0] : this.#pages.get(player);
    if (page === undefined) throw new Error('there is no such page');
    return page;
  }

  async untilGoal(name: string): Promise<LabProgress> {
    const read = (page: Page) => page.evaluate(() => window.quorate.room().group?.lab);
    for (const page of this.openPages) {
      await expect.poll(() => read(page), patiently).toMatchObject({ goal: name });
      await expect(page.locator('.lab')).toHaveAttribute('data-goal', name);
      const overflow = await page.evaluate(() => document.documentElement.scrollHeight - innerHeight);
      expect(overflow, `the goal ${name} must fit the screen`).toBe(0);
    }
    const progress = await read(this.pageOf());
    if (!progress) throw new Error('the group has no lab');
    return progress;
  }

  async press(player: string | null, move: string): Promise<void> {
    const buttons = this.openPages.map((page) =>
      page.locator(`[data-move^="${move} ${player ?? ''}"]`).first(),
    );
    const listShown = () => Promise.all(buttons.map((button) => button.isVisible()));
    await expect.poll(listShown, patiently).toContain(true);
    await getItemOrThrow(buttons, (await listShown()).indexOf(true)).click();
  }

  async submit(player: string, value: string): Promise<void> {
    await this.pageOf(player).locator('.action-bar').getByRole('button', { name: value }).click();
  }

  async cut(player: string): Promise<void> {
    await this.pageOf(player).getByRole('button', { name: 'Cut my links' }).click();
    await expect(this.pageOf(player).getByRole('button', { name: /^Restore/ })).toBeVisible();
  }

  async reconnect(player: string): Promise<void> {
    await this.pageOf(player)
      .getByRole('button', { name: /^Restore/ })
      .click();
  }

  async untilDelivered(player: string): Promise<void> {
    await expect(locateOwnRow(this.pageOf(player))).toContainText(/(pizza|tea)(;|$)/, patiently);
  }

  async decideByHand(options: HandOptions = {}): Promise<void> {
    await decideByHand(this.openPages, options);
  }

  async proceed(...buttons: readonly RegExp[]): Promise<void> {
    for (const page of await this.#listPlayerPages())
      for (const name of buttons) await page.getByRole('button', { name }).first().click();
  }

  async close(...players: readonly string[]): Promise<void> {
    await Promise.all(players.map((player) => this.pageOf(player).close()));
  }

  /** Comes back as the lab's page advises: by opening the home page and pressing one's name. */
  async reopen(...players: readonly string[]): Promise<void> {
    for (const player of players) {
      const closed = this.pageOf(player);
      if (!closed.isClosed()) continue;
      const { origin, searchParams } = new URL(closed.url());
      const page = await closed.context().newPage();
      await page.goto(origin);
      await page
        .getByRole('button', { name: `${searchParams.get('name')} in ${searchParams.get('room')}` })
        .click();
      expect(await (await waitForJoin(page)).id()).toBe(player);
      this.#pages.set(player, page);
    }
  }

  /** Makes every member choose the first prediction, and presses Start. */
  async startRound(): Promise<void> {
    for (const page of this.openPages)
      await page.locator('[data-phase="predict"] .step-choices button').first().click();
    await this.pageOf().getByRole('button', { name: 'Start round', exact: true }).click();
  }

  /** Waits for the verdict, reopens every closed tab, and checks that all members see the verdict. Returns it. */
  async untilResult(): Promise<string> {
    const verdict = await this.pageOf().locator('.lab-verdict').innerText();
    await this.reopen(...this.#pages.keys());
    for (const page of this.openPages)
      await expect(page.locator('.lab-verdict')).toHaveText(verdict, patiently);
    return verdict;
  }

  /** Plays a round and moves on to the next. Returns the verdict. */
  async playRound(script: RoundScript<this>): Promise<string> {
    await this.startRound();
    await script(this);
    const verdict = await this.untilResult();
    const name = /Next round|Finish the lab/;
    await expect(this.pageOf().getByRole('button', { name }), verdict).toBeVisible();
    // The right choice and the member's own each have a reply.
    for (const choice of await this.pageOf().locator('.lab-choice').all())
      await expect(choice).toHaveText(/ – .+\.$/);
    await this.proceed(name);
    return verdict;
  }

  async chooseFromMenu(name: string | RegExp): Promise<void> {
    await this.pageOf().locator('.lab .top-bar > .menu > summary').click();
    await this.pageOf().getByRole('button', { name, exact: true }).click();
    await this.pageOf().getByRole('button', { name: 'Confirm for the whole group' }).click();
  }

  /** Omits latecomers, because the group moves on without waiting for them. */
  async #listPlayerPages(): Promise<readonly Page[]> {
    const players = await this.pageOf().evaluate(() => window.quorate.room().group?.lab?.players ?? []);
    return players.map((player) => this.pageOf(player));
  }
}

/** Opens a room with a teacher and one group, and assigns a lab. */
export async function openLab(context: BrowserContext, origin: string, id: string, size: number) {
  const tabs = await openRoom(context, origin, ['Teacher', ...studentNames.slice(0, size)]);
  const teacher = getItemOrThrow(tabs, 0);
  await teacher.page.evaluate((count) => window.quorate.groups.split(count), size);
  await teacher.page.evaluate((lab) => window.quorate.groups.start({ kind: 'lab', id: lab }), id);
  const group = new LabTabs();
  await group.add(...tabs.slice(1));
  for (const page of group.openPages) await expect(page.locator('.lab-heading')).toBeVisible(patiently);
  return { teacher, group };
}
