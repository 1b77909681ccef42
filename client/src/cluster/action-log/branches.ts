import { maxMessageLatencyMs } from '@quorate/shared/simulator';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';
import {
  type ActionLog,
  isOutcomeChangingAction,
  isSameGesture,
  listOutcomeChangingActions,
  type RecordedAction,
} from './action-log.js';
import { type ReplayCheckpointOptions, ReplayCheckpoints } from './replay-checkpoints.js';
import { Simulation } from './simulation.js';

/** How much virtual time is replayed at once. Between chunks, the browser gets a chance to render. */
const replayChunkMs = 1_000;
/**
 * Maximum number of inactive simulations kept in memory. Other branches are replayed from their action logs
 * when they are shown again.
 */
const maxCachedSimulations = 3;
const maxBranches = 100;

/**
 * One alternative history of a simulated run in the playground. It holds the user's actions and, if it is
 * still in memory, the simulation that they produced.
 */
export type SimulationBranch = {
  readonly id: number;
  /** The id of the parent branch, or null for the root. */
  readonly from: number | null;
  /**
   * Number of user actions at the start of this branch's history that are the same as in its parent branch.
   */
  readonly common: number;
  /** The parent's action that this branch omits, or null if it omits none. */
  readonly leftOut: RecordedAction | null;
  readonly log: ActionLog;
  readonly simulation: Simulation | null;
};

/**
 * The alternative histories (branches) of a simulation, as saved across a page reload. The current branch is
 * saved without its action log, which is in the URL.
 */
export type SavedBranches = {
  readonly shown: Omit<SimulationBranch, 'log' | 'simulation'>;
  readonly others: readonly Omit<SimulationBranch, 'simulation'>[];
};

/**
 * Called during a replay with the completed fraction, and with 1 at the end. It may yield to the page.
 * Resolving to `stop` ends the replay at the current point.
 */
export type ReplayProgressListener = (fraction: number) => Promise<'stop' | undefined>;

/**
 * Manages the branches of a playground run, so that the user can undo an action or continue from an earlier
 * time. Branches are kept until the next run starts.
 */
export class BranchManager {
  readonly #createRoom: () => SimulatedRoom;
  readonly #checkpoints: ReplayCheckpoints;
  readonly #onProgress: ReplayProgressListener;
  #all: readonly SimulationBranch[] = [];
  #active: { readonly branch: SimulationBranch; readonly simulation: Simulation } | null = null;
  /**
   * The index of the action that started the current protocol run, as last seen. When it changes, a new run
   * has started.
   */
  #runStart = 0;
  #isReplaying = false;

  /** `createRoom` must return an identical initial room on every call. */
  constructor(
    createRoom: () => SimulatedRoom,
    checkpoints: ReplayCheckpointOptions,
    onProgress: ReplayProgressListener = async () => undefined,
  ) {
    this.#createRoom = createRoom;
    this.#checkpoints = new ReplayCheckpoints(createRoom, checkpoints);
    this.#onProgress = onProgress;
  }

  /** All branches, in creation order. */
  get all(): readonly SimulationBranch[] {
    return this.#all;
  }

  /** The id of the current branch, or null before `restore` has completed. */
  get current(): number | null {
    return this.#active?.branch.id ?? null;
  }

  /** The current simulation, or null while a replay is in progress. */
  get simulation(): Simulation | null {
    return this.#isReplaying ? null : (this.#active?.simulation ?? null);
  }

  /**
   * The user's actions in the current run that affect its outcome, oldest first. Only these can be undone or
   * left out.
   */
  get changes(): readonly RecordedAction[] {
    return this.simulation === null
      ? []
      : listOutcomeChangingActions(this.simulation.actions.slice(this.simulation.runStart));
  }

  /**
   * If a new run has started, discards the other branches, which belong to the previous run, and returns
   * true.
   */
  resetOnNewRun(): boolean {
    const { simulation } = this;
    if (simulation === null || this.#active === null || simulation.runStart === this.#runStart) return false;
    const branch = { ...this.#active.branch, from: null, common: 0, leftOut: null };
    this.#all = [branch];
    this.#active = { branch, simulation };
    this.#runStart = simulation.runStart;
    return true;
  }

  /**
   * Replays an action log and makes the result the current branch. `saved` holds the other branches to
   * restore, if there are any.
   */
  async restore(log: ActionLog, saved: SavedBranches | null = null): Promise<void> {
    const { shown, others } = saved ?? { shown: { id: 1, from: null, common: 0, leftOut: null }, others: [] };
    this.#all = others.map((other) => ({ ...other, simulation: null }));
    await this.#switchTo({ ...shown, log, simulation: null });
  }

  /** Creates a branch at the virtual time `nowMs` and shows it paused. */
  async branchAt(nowMs: number): Promise<void> {
    const before = this.simulation?.actions.filter(({ atMs }) => atMs < nowMs);
    if (before !== undefined) await this.#branch({ actions: before, nowMs });
  }

  /** Undoes the user's latest outcome-changing action by creating a branch that ends just before it. */
  async undo(): Promise<void> {
    const actions = this.simulation?.actions ?? [];
    const undone = this.changes.at(-1);
    if (undone !== undefined)
      await this.#branch({ actions: actions.slice(0, actions.indexOf(undone)), nowMs: undone.atMs });
  }

  /** Creates a branch that omits one action, and replays it up to the current time. */
  async leaveOut(left: RecordedAction): Promise<void> {
    if (this.simulation === null) return;
    const { actions, nowMs } = this.simulation;
    await this.#branch({ actions: actions.filter((action) => !isSameGesture(action, left)), nowMs }, left);
  }

  async show(id: number): Promise<void> {
    const branch = this.#all.find((each) => each.id === id);
    if (branch !== undefined && id !== this.current) await this.#switchTo(branch);
  }

  /**
   * Returns the action in which a branch first differs from its parent, or null if it does not differ yet.
   */
  divergingAction({ simulation, log, common, leftOut }: SimulationBranch): RecordedAction | null {
    return (
      leftOut ?? (simulation?.actions ?? log.actions).slice(common).find(isOutcomeChangingAction) ?? null
    );
  }

  /**
   * Prepares for fast rewinding by advancing a background copy of the simulation a little (see
   * `ReplayCheckpoints`). Resolves to false if there is nothing to do.
   */
  async advanceCheckpoints(): Promise<boolean> {
    return this.simulation !== null && (await this.#checkpoints.advance(this.simulation));
  }

  async #branch({ actions, nowMs }: ActionLog, leftOut: RecordedAction | null = null): Promise<void> {
    const left = this.#active?.branch;
    if (left === undefined) return;
    await this.#switchTo({
      id: Math.max(...this.#all.map(({ id }) => id)) + 1,
      from: this.#isUnchanged(left) ? left.from : left.id,
      common: actions.length,
      leftOut,
      log: { actions, nowMs },
      simulation: null,
    });
  }

  /**
   * Whether the user has done nothing on a branch that affects the outcome, so that it is only an earlier
   * state of its parent.
   */
  #isUnchanged(branch: SimulationBranch): boolean {
    return branch.from !== null && this.divergingAction(branch) === null;
  }

  async #switchTo(branch: SimulationBranch): Promise<void> {
    if (this.#isReplaying) return;
    this.#isReplaying = true;
    try {
      const left = this.#active;
      // Pause the branch that is being left, because only the visible branch advances.
      await left?.simulation.pauseNow();
      const simulation = branch.simulation ?? (await this.#replay(branch.log, left?.simulation ?? null));
      const isThere = simulation.nowMs >= branch.log.nowMs;
      // After a page reload, a running branch keeps running.
      if (left !== null && branch.from !== null) await simulation.pauseNow();
      if (isThere) await this.#loadParent(branch.from);
      const isLeft = (each: SimulationBranch): boolean => each.id === left?.branch.id;
      const others = this.#all.filter(
        (each) => each.id !== branch.id && !(isLeft(each) && this.#isUnchanged(each)),
      );
      const shown = { ...branch, simulation };
      this.#all = [...evictOldBranches(others, branch.from), shown].sort((a, b) => a.id - b.id);
      this.#active = { branch: shown, simulation };
      this.#runStart = simulation.runStart;
    } finally {
      this.#isReplaying = false;
    }
  }

  /**
   * Loads the parent branch's simulation, which the UI compares with the current branch. It stays unloaded if
   * the user stops the replay.
   */
  async #loadParent(id: number | null): Promise<void> {
    const branch = this.#all.find((each) => each.id === id);
    if (branch === undefined || branch.simulation !== null) return;
    const simulation = await this.#replay(branch.log, null);
    if (simulation.nowMs < branch.log.nowMs) return;
    await simulation.pauseNow();
    this.#all = this.#all.map((each) => (each === branch ? { ...branch, simulation } : each));
  }

  async #replay({ actions, nowMs }: ActionLog, from: Simulation | null): Promise<Simulation> {
    // Start far enough back that the replay itself records the messages that are in flight at the target
    // time.
    const checkpoint = from && this.#checkpoints.take({ actions, nowMs: nowMs - maxMessageLatencyMs }, from);
    const simulation = checkpoint ?? new Simulation(this.#createRoom());
    simulation.recordTrace(checkpoint && from);
    const fromMs = simulation.nowMs;
    try {
      while (
        simulation.nowMs < nowMs &&
        (await this.#onProgress((simulation.nowMs - fromMs) / (nowMs - fromMs))) !== 'stop'
      )
        await simulation.replay(actions, Math.min(nowMs, simulation.nowMs + replayChunkMs));
    } finally {
      await this.#onProgress(1);
    }
    return simulation;
  }
}

/**
 * Limits memory use by deleting the oldest branches and freeing the simulations of older ones. The newest
 * simulations stay in memory, as does that of the parent branch `from`.
 */
function evictOldBranches(
  branches: readonly SimulationBranch[],
  from: number | null,
): readonly SimulationBranch[] {
  const byPriority = branches.toSorted((a, b) => Number(a.id === from) - Number(b.id === from));
  const cached = new Set(
    byPriority.filter(({ simulation }) => simulation !== null).slice(-maxCachedSimulations),
  );
  return branches.slice(1 - maxBranches).map((branch) =>
    branch.simulation === null || cached.has(branch)
      ? branch
      : {
          ...branch,
          log: { actions: branch.simulation.actions, nowMs: branch.simulation.nowMs },
          simulation: null,
        },
  );
}
