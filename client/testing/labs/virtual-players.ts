import { assert } from '@quorate/protocols/core';
import type { Task } from '../../src/activities/lab/by-hand/task.js';
import type { LabDriver, LabScheduler } from '../../src/activities/lab/driver.js';
import type { RoundContext } from '../../src/activities/lab/lab.js';
import { findGoal, findOutcome, getRound } from '../../src/activities/lab/progress.js';
import { listDecided } from '../../src/activities/lab/round-parts.js';
import type { LabProgress } from '../../src/api/labs.js';
import { requireControl } from '../../src/cluster/cluster.js';
import { createLinkCutFaults } from '../../src/cluster/state/faults/partition-faults.js';
import { listKnownPlayers } from '../../src/workbench/byzantine/manual/players.js';
import type { HandOptions, LabPlayers, RoundScript } from './players.js';

const thinkingMs = 1_000;
const pollMs = 100;
const timeoutMs = 90_000;

/** Submits a value as the action bar does. */
export function submitValue(
  { lab, progress, context: { stage } }: LabDriver,
  node: string,
  value: string,
): void {
  const path = getRound(lab, progress).writePath;
  stage.beginSubmit(node, path === undefined ? value : { op: 'put', path, value });
}

/** Returns a function that gives each node a name short enough to appear in full on a button. */
export function createShortNames({ players }: RoundContext) {
  return (node: string) => `P${players.indexOf(node)}`;
}

/** Plays a lab through its drivers. Something else must advance the virtual clock meanwhile. */
export abstract class VirtualPlayers implements LabPlayers {
  /** How long the players wait at the start of each goal. */
  discussionMs = 0;
  /** The tasks by hand that the players have finished, with the accepted choices. */
  readonly decisions: { goal: string | null; player: string; task: Task; chosen: string }[] = [];
  readonly #clock: LabScheduler;

  constructor(clock: LabScheduler) {
    this.#clock = clock;
  }

  /** Returns the driver of a player's page or, by default, of any open page. */
  abstract driverOf(player?: string): LabDriver;
  abstract close(...players: readonly string[]): Promise<void>;
  abstract reopen(...players: readonly string[]): Promise<void>;

  get progress(): LabProgress {
    return this.driverOf().progress;
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.#clock.after(ms, resolve));
  }

  async until<Found>(find: () => Found | false | undefined, awaited = String(find)): Promise<Found> {
    for (let waitedMs = 0; waitedMs < timeoutMs; waitedMs += pollMs) {
      const found = find();
      if (found !== false && found !== undefined) return found;
      await this.sleep(pollMs);
    }
    throw new Error(`waiting for ${awaited}, the lab is stuck at ${JSON.stringify(this.progress)}`, {
      cause: this.driverOf().error.value,
    });
  }

  async untilGoal(name: string): Promise<LabProgress> {
    const { goals, text } = getRound(this.driverOf().lab, this.progress);
    assert(
      name in goals,
      `"${text().title}" has no goal "${name}". Are the solutions in the order of the rounds?`,
    );
    const reached = await this.until(() => {
      const { progress } = this;
      return progress.goal === name && progress;
    }, `the goal "${name}"`);
    if (this.discussionMs > 0) await this.sleep(this.discussionMs);
    return reached;
  }

  async untilDelivered(player: string): Promise<void> {
    await this.until(() => listDecided(this.driverOf(player).context.stage, player).length > 0);
  }

  async press(player: string | null, name: string): Promise<void> {
    const driver = this.driverOf(player ?? undefined);
    const { revision } = this.progress;
    const move = await this.until(
      () =>
        driver.progress.revision >= revision &&
        driver.listMoves().find((each) => each.name === name && each.node === (player ?? each.node)),
      `the move "${name}" of ${player}`,
    );
    await move.play();
  }

  async submit(player: string, value: string): Promise<void> {
    await this.sleep(thinkingMs);
    submitValue(this.driverOf(player), player, value);
  }

  cut(player: string): Promise<void> {
    return this.driverOf(player).context.stage.addFaults(createLinkCutFaults([player], ['*']));
  }

  async reconnect(player: string): Promise<void> {
    const { cluster } = this.driverOf(player);
    // A hidden page updates its faults, and with them its button, only when it is shown again.
    await this.until(() => cluster.faults.value.length > 0);
    for (const { id, fault } of cluster.faults.value)
      if (fault.kind === 'cut' && [fault.from, fault.to].includes(player))
        await requireControl(cluster).faults.remove(id);
  }

  /** Waits until a page remarks on a move, and returns the remark's facts. */
  async untilRemark(name: string) {
    return this.until(() => {
      const { goal, context } = this.driverOf();
      const remark = goal?.remark?.(context);
      return remark !== false && remark?.name === name && (remark.facts ?? {});
    }, `the remark "${name}"`);
  }

  /** Returns the present members whose own pages say that they are Byzantine. */
  listByzantine(): readonly string[] {
    return this.driverOf()
      .listPresent()
      .filter((node) => listKnownPlayers(this.driverOf(node).cluster).includes(node));
  }

  async decideByHand({ until, pick }: HandOptions = {}): Promise<void> {
    await this.until(() => this.progress.phase === 'play');
    for (;;) {
      await this.until(() => !this.driverOf().isStaging);
      const { lab, progress, cluster, readiness } = this.driverOf();
      if (progress.goal === until || findGoal(lab, progress)?.byHand === undefined) return;
      await this.sleep(this.discussionMs);
      for (const player of cluster.hasSharedClock ? progress.players.slice(0, 1) : readiness.awaited) {
        await this.until(() => this.driverOf(player).progress.revision >= progress.revision);
        await this.decide(player, pick);
      }
      await this.until(() => this.progress.revision > progress.revision);
    }
  }

  /** Finishes the tasks that a player's page shows. */
  async decide(player: string, pick: HandOptions['pick'] = () => 0): Promise<void> {
    const driver = this.driverOf(player);
    const { lab, progress, context, cluster } = driver;
    const step = findGoal(lab, progress)?.byHand;
    if (step === undefined || driver.isStaging) return;
    const self = progress.players.includes(player) ? player : null;
    for (const task of step.listTasks(context, { self, nameOf: createShortNames(context) })) {
      const ids = Object.keys(task.choices).slice(pick(task.note ?? '', Object.values(task.choices)));
      const chosen = ids.find((id) => task.getFeedback?.(id).isCorrect !== false) ?? '';
      await task.apply?.(chosen);
      if (task.isPublic) await driver.answer(player, chosen, progress);
      this.decisions.push({ goal: progress.goal, player, task, chosen });
    }
    await (cluster.hasSharedClock ? driver.proceed(progress) : driver.markReady(player, progress));
  }

  proceed(): Promise<void> {
    const driver = this.driverOf();
    return driver.cluster.hasSharedClock ? driver.proceed() : this.markReady(this.progress.players);
  }

  async markReady(players: readonly string[]): Promise<void> {
    const { progress } = this;
    for (const player of players) await this.driverOf(player).markReady(player, progress);
  }

  /** Waits for the verdict, and returns it with its explanation, the facts and each player's latest values. */
  async untilResult() {
    await this.until(() => this.progress.phase === 'result');
    const { lab, progress, context } = this.driverOf();
    const outcome = findOutcome(lab, progress);
    assert(outcome !== undefined, 'the verdict has no text');
    const logs = progress.players.map((node) => listDecided(context.stage, node));
    return { ...progress, ...outcome, logs, explanation: outcome.explain(progress.facts) };
  }

  /** Makes every present member predict correctly, starts the round, plays a script, and returns the result. */
  async playRound(script: RoundScript<this>) {
    const driver = this.driverOf();
    const { lab, progress } = driver;
    for (const member of driver.listPresent())
      await this.driverOf(member).predict(member, getRound(lab, progress).answer, progress);
    await driver.start();
    await script(this);
    return this.untilResult();
  }
}
