import { type Signal, signal } from '@preact/signals';
import { maxActionLogDurationMs } from '../../cluster/action-log/action-log.js';
import { BranchManager, type ReplayProgressListener } from '../../cluster/action-log/branches.js';
import { parseSavedBranches, serialiseBranches } from '../../cluster/action-log/saved-branches.js';
import type { Simulation } from '../../cluster/action-log/simulation.js';
import type { SimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import {
  type App,
  type FreePlaygroundControls,
  getViewedTimelinePosition,
  type PlaygroundBranch,
  showTimelinePosition,
} from '../index.js';
import { runInRealTime } from './in-real-time.js';
import { browserPageEnvironment } from './page.js';
import { PlaygroundApp } from './playground-app.js';
import { type PlaygroundUrlState, playgroundNavigation, savePlaygroundToUrl } from './playground-url.js';

/**
 * Limits the memory and CPU spent on fast rewinding, which keeps paused copies (checkpoints) of the
 * simulation. The value is the total number of simulated tabs in all copies, by device type.
 */
const checkpointTabBudget = { laptop: 100, phone: 40 } as const;
const narrowPx = 720;
/**
 * Maximum number of paused copies (checkpoints) of the simulation that are kept for fast rewinding. With this
 * many, rewinding a ten-minute run replays at most 30 seconds.
 */
const maxCheckpoints = 20;
const minCheckpointGapMs = 15_000;
/**
 * Rooms with more tabs than this get no fast rewinding. It needs copies (checkpoints) of the simulation, and
 * creating a large one would block the page.
 */
const maxTabsForCheckpoints = 12;
const checkpointIntervalMs = 200;
const checkpointPauseMs = 10;
/**
 * Length of one time slice, in real ms, for preparing the copies (checkpoints) of the simulation that make
 * rewinding fast. It is longer while the run is paused, because nothing is animating.
 */
const checkpointWorkMs = { running: 4, still: 35 } as const;
/**
 * How long background simulation work is suspended after the user switches branches, so that the new branch
 * is rendered first.
 */
const checkpointDelayMs = 500;
const safetyCheckIntervalMs = 100;
/** Interval between URL updates. Browsers allow only about three history updates per second. */
const urlUpdateIntervalMs = 400;
/** Interval between URL updates while the user does nothing and only the simulation time changes. */
const idleUrlUpdateIntervalMs = 2_000;

/**
 * Runs the playground: a simulated room that the user can experiment with, rewind and branch. The URL stores
 * the current branch, and `history.state` preserves the other branches across reloads.
 */
export class Playground {
  readonly #controls: FreePlaygroundControls;
  readonly #show: (app: App) => void;
  readonly #branches: BranchManager;
  readonly #branchList: Signal<readonly PlaygroundBranch[]> = signal([]);
  readonly #apps = new WeakMap<Simulation, PlaygroundApp>();
  readonly #stopsAtBreak = signal(false);
  readonly #isTooLong = signal(false);
  #shownAtMs = 0;
  #violationCount = 0;
  #actionCount = 0;
  #savedBranches: unknown = null;
  #written = { what: '', atMs: 0 };

  /** `createRoom` must return an identical initial room on every call. `show` mounts an app on the page. */
  constructor(
    tabs: number,
    createRoom: () => SimulatedRoom,
    show: (app: App) => void,
    onProgress?: ReplayProgressListener,
  ) {
    this.#show = show;
    const tabBudget = checkpointTabBudget[innerWidth < narrowPx ? 'phone' : 'laptop'];
    const maxCount =
      tabs > maxTabsForCheckpoints ? 0 : Math.min(maxCheckpoints, Math.floor(tabBudget / tabs));
    const branches = new BranchManager(createRoom, { maxCount, minGapMs: minCheckpointGapMs }, onProgress);
    this.#branches = branches;
    const go = async (going: Promise<void>): Promise<void> => {
      await going;
      this.#onBranchShown();
    };
    this.#controls = {
      ...playgroundNavigation,
      challenge: null,
      tabs,
      branches: this.#branchList,
      isTooLong: this.#isTooLong,
      behindMs: () => this.#app?.behindMs() ?? 0,
      actions: () => branches.changes,
      branchAt: (wallMs) => go(branches.branchAt(this.#app?.simulationTimeAt(wallMs) ?? 0)),
      branchWithout: (done) => go(branches.leaveOut(done)),
      undo: () => go(branches.undo()),
      pausesOnViolation: this.#stopsAtBreak,
      setPauseOnViolation: (isWanted) => {
        this.#stopsAtBreak.value = isWanted;
        this.#violationCount = this.#countViolations();
      },
      show: (id) => go(branches.show(id)),
    };
  }

  /**
   * Replays the action log from the URL and then runs the simulation in real time. `savedBranches` comes from
   * `history.state`.
   */
  async enter({ log, past }: PlaygroundUrlState, savedBranches: unknown = null): Promise<void> {
    await this.#branches.restore(log, parseSavedBranches(savedBranches));
    this.#onBranchShown();
    if (past !== null && this.#app !== null) showTimelinePosition(this.#app, past);
    const { scheduler } = browserPageEnvironment;
    runInRealTime(scheduler, async (ms) => {
      await this.#app?.advance(ms);
      if (this.#branches.resetOnNewRun()) this.#enterNewRun();
      if (
        this.#branches.simulation !== null &&
        this.#branches.simulation.actions.length !== this.#actionCount
      )
        this.#publishBranches();
    });
    every(checkpointIntervalMs, () => this.#advanceCheckpoints());
    every(safetyCheckIntervalMs, async () => {
      if (!this.#stopsAtBreak.value || this.#countViolations() <= this.#violationCount) return;
      this.#stopsAtBreak.value = false;
      await this.#branches.simulation?.quorate.pause();
    });
    every(urlUpdateIntervalMs, async () => this.#updateUrl());
  }

  /**
   * Prepares for fast rewinding by advancing background copies (checkpoints) of the simulation to their
   * target times. It works in short time slices.
   */
  async #advanceCheckpoints(): Promise<void> {
    const { scheduler } = browserPageEnvironment;
    while (scheduler.now() - this.#shownAtMs >= checkpointDelayMs) {
      const isPaused = this.#branches.simulation?.quorate.status().paused === true;
      const untilMs = scheduler.now() + checkpointWorkMs[isPaused ? 'still' : 'running'];
      while (scheduler.now() < untilMs) if (!(await this.#branches.advanceCheckpoints())) return;
      await new Promise<void>((resolve) => scheduler.after(checkpointPauseMs, resolve));
    }
  }

  #updateUrl(): void {
    const app = this.#app;
    if (app === null) return;
    const { simulation } = app;
    const past = getViewedTimelinePosition(app);
    const what = JSON.stringify([this.#branches.current, simulation.actions.length, past]);
    const atMs = browserPageEnvironment.scheduler.now();
    if (what === this.#written.what && atMs - this.#written.atMs < idleUrlUpdateIntervalMs) return;
    this.#written = { what, atMs };
    savePlaygroundToUrl({ log: simulation, past }, this.#savedBranches);
    this.#isTooLong.value = simulation.nowMs > maxActionLogDurationMs;
  }

  #countViolations(): number {
    const invariants = this.#branches.simulation?.quorate.safety()?.invariants ?? [];
    return invariants.filter(({ verdict }) => verdict === 'violated').length;
  }

  get #app(): PlaygroundApp | null {
    const { simulation } = this.#branches;
    return simulation === null ? null : this.#appOf(simulation);
  }

  #appOf(play: Simulation): PlaygroundApp {
    const app = this.#apps.get(play) ?? new PlaygroundApp(play, this.#controls);
    this.#apps.set(play, app);
    return app;
  }

  #enterNewRun(): void {
    this.#stopsAtBreak.value = false;
    this.#publishBranches();
    this.#savedBranches = serialiseBranches(this.#branches.all, this.#branches.current);
  }

  #onBranchShown(): void {
    const app = this.#app;
    if (app === null) return;
    this.#publishBranches();
    this.#show(app);
    this.#savedBranches = serialiseBranches(this.#branches.all, this.#branches.current);
    this.#updateUrl();
    this.#shownAtMs = browserPageEnvironment.scheduler.now();
  }

  #publishBranches(): void {
    const { all, current, simulation } = this.#branches;
    this.#actionCount = simulation?.actions.length ?? 0;
    this.#branchList.value = all.map((branch) => {
      const { id, from, leftOut } = branch;
      const change = this.#branches.divergingAction(branch);
      return {
        id,
        from,
        isShown: id === current,
        app: branch.simulation === null ? null : this.#appOf(branch.simulation),
        change: change === null ? null : { ...change, isLeftOut: leftOut !== null },
      };
    });
  }
}

/** Runs an asynchronous task repeatedly, waiting `ms` between runs so that they never overlap. */
function every(ms: number, run: () => Promise<void>): void {
  const next = async (): Promise<void> => {
    await run();
    browserPageEnvironment.scheduler.after(ms, next);
  };
  browserPageEnvironment.scheduler.after(ms, next);
}
