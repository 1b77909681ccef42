import { findGoal, getRound, isAwaitingPlayers } from '../../src/activities/lab/progress.js';
import { without } from '../../src/activities/stage/nodes.js';
import { splitVotes } from '../labs/solutions.js';
import { createShortNames } from '../labs/virtual-players.js';
import { getModel } from './models.js';
import { playMove, reopenTabs } from './moves.js';
import { heal, type Move } from './round-model.js';
import type { Page, Table } from './table.js';

const moveIntervalMs = 2_000;
/** How long a group watches the effect of its moves before it tries them again. */
const watchMs = 20_000;
/** A step is a dead end if it lasts this long after the last disturbance. */
const deadEndMs = 180_000;

/** Does what the screens ask for. The students never restart a round unless a screen offers that, or a player has gone home. */
export class Students {
  readonly #table: Table;
  #step = '';
  #sinceMs = 0;
  #nextMoveAtMs = 0;
  /** How long the group waits for absent members, and ignores the offer of a new run. */
  #waitMs = 0;
  #plan: Move[] = [];

  constructor(table: Table) {
    this.#table = table;
  }

  play(): void {
    const table = this.#table;
    const [page] = table.pages;
    const { nowMs } = table;
    if (page !== undefined) this.#followStep(page);
    if (nowMs < Math.max(this.#nextMoveAtMs, table.talksUntilMs)) return;
    this.#nextMoveAtMs = nowMs + moveIntervalMs;
    if (page === undefined) return reopenTabs(table);
    const { progress, isPausedByTeacher } = page.driver.store.read();
    if (isPausedByTeacher) return;
    table.oracle.attempt = progress;
    const hasWaited = nowMs - this.#sinceMs >= this.#waitMs;
    if (progress.phase === 'play' && !isAwaitingPlayers(table.lab, progress))
      return this.#pursueGoal(page, hasWaited);
    reopenTabs(table);
    if (progress.phase === 'predict') {
      const isComplete = page.driver.listPresent().length === table.room.students.length;
      if (isComplete || hasWaited) table.act(() => page.driver.start(progress));
    } else if (progress.phase !== 'setUp') this.#proceed(page, hasWaited);
  }

  #followStep({ driver }: Page): void {
    const table = this.#table;
    const { round, attemptId, phase, goal } = driver.progress;
    const step = `${round}/${goal ?? phase} of attempt ${attemptId}`;
    if (step !== this.#step) {
      [this.#step, this.#sinceMs, this.#plan] = [step, table.nowMs, []];
      this.#nextMoveAtMs = table.nowMs + table.pick([500, 1_500, 4_000]);
      this.#waitMs = table.pick([8_000, 40_000]);
    }
    if (table.nowMs - Math.max(this.#sinceMs, table.disturbedAtMs) > deadEndMs)
      table.fail(
        `${step} is a dead end ${table.pages.flatMap((page) => page.driver.error.value ?? []).join()}`,
      );
  }

  #proceed(first: Page, hasWaited: boolean): void {
    const table = this.#table;
    const { progress } = first.driver;
    for (const page of table.pages) {
      const { tab, driver } = page;
      const isDue = !driver.isStaging && !driver.readiness.ready.includes(tab.id);
      if (isDue && driver.progress.revision === progress.revision) table.act(() => this.#finishTasks(page));
    }
    if (!hasWaited || without(first.driver.readiness.awaited, ...first.driver.listPresent()).length === 0)
      return;
    table.note('the group continues without waiting');
    table.act(() => first.driver.proceed(progress));
  }

  async #finishTasks({ tab, driver }: Page): Promise<void> {
    const table = this.#table;
    const { progress, context } = driver;
    const self = progress.players.includes(tab.id) ? tab.id : null;
    const viewer = { self, nameOf: createShortNames(context) };
    for (const task of findGoal(table.lab, progress)?.byHand?.listTasks(context, viewer) ?? []) {
      const ids = Object.keys(task.choices);
      const isMistake = ids.length > 0 && progress.attempt === 1 && table.chance(0.2);
      const chosen = isMistake
        ? table.pick(ids)
        : (ids[splitVotes(task.note ?? '', Object.values(task.choices))] ?? '');
      task.getFeedback?.(chosen);
      await task.apply?.(chosen);
    }
    await driver.markReady(tab.id, progress);
  }

  #pursueGoal({ driver }: Page, hasWaited: boolean): void {
    const table = this.#table;
    const { oracle, lab } = table;
    const { progress } = driver;
    const [silent] = driver.listUnconfirmed();
    if (silent !== undefined && oracle.isDown(silent)) {
      table.note(`the group confirms that ${silent} is closed`);
      return table.act(() => driver.confirmCrash(silent, progress));
    }
    const isNewRunOffered =
      progress.run !== driver.cluster.readStatus().run || driver.listReplaced().length > 0;
    const hasLostPlayer = table.room.tabs.some(
      (tab) => progress.players.includes(tab.id) && !table.room.students.includes(tab),
    );
    if ((isNewRunOffered || hasLostPlayer) && hasWaited) {
      table.note('the group starts a new run');
      return table.act(() => driver.restart(progress));
    }
    if (this.#plan.length === 0) {
      const goal = getModel(getRound(lab, progress)).goals?.[progress.goal ?? ''];
      this.#plan = [...(goal?.plan(progress.facts, oracle) ?? []), { waitMs: watchMs }];
    }
    const move = this.#plan.shift() ?? heal;
    if ('waitMs' in move && move.waitMs > moveIntervalMs)
      this.#plan.unshift({ waitMs: move.waitMs - moveIntervalMs });
    playMove(table, move);
  }
}
