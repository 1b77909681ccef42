import { type Signal, signal } from '@preact/signals';
import { browserPageEnvironment } from '../../room/browser/page.js';
import { RoomSignals } from '../../room/index.js';
import type { Cluster, ClusterBranch, ClusterRewind } from '../cluster.js';
import { repeatEvery, runInRealTime } from '../real-time.js';
import { SimulatedCluster } from '../simulated-cluster.js';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { ActionLog } from './action-log.js';
import { BranchManager, type ReplayProgressListener } from './branches.js';
import { insertCrashEvents } from './crashes.js';
import { parseSavedBranches, serialiseBranches } from './saved-branches.js';
import type { Simulation } from './simulation.js';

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

/** A branch that is in memory: its cluster, the simulated room in which that runs, and its action log. */
export type LoadedBranch = {
  readonly cluster: Cluster;
  readonly room: RoomSignals;
  readonly log: ActionLog;
};

export type BranchingSimulationOptions = {
  readonly tabs: number;
  /** Must return an identical initial room on every call. */
  readonly createRoom: () => SimulatedRoom;
  /** Called whenever another branch is shown. */
  readonly onShow: (branch: LoadedBranch) => void;
  readonly onProgress?: ReplayProgressListener | undefined;
};

/** Runs a simulation in real time, and exposes each of its branches as a cluster that can be rewound. */
export class BranchingSimulation {
  readonly #manager: BranchManager;
  readonly #onShow: (branch: LoadedBranch) => void;
  readonly #branches: Signal<readonly ClusterBranch[]> = signal([]);
  readonly #loaded = new WeakMap<Simulation, LoadedBranch>();
  readonly #pausesOnViolation = signal(false);
  #shownAtMs = 0;
  #violationCount = 0;
  #actionCount = 0;
  #saved: unknown = null;

  constructor({ tabs, createRoom, onShow, onProgress }: BranchingSimulationOptions) {
    const tabBudget = checkpointTabBudget[innerWidth < narrowPx ? 'phone' : 'laptop'];
    const maxCount =
      tabs > maxTabsForCheckpoints ? 0 : Math.min(maxCheckpoints, Math.floor(tabBudget / tabs));
    this.#manager = new BranchManager(createRoom, { maxCount, minGapMs: minCheckpointGapMs }, onProgress);
    this.#onShow = onShow;
  }

  /** The displayed branch, or null while a replay is in progress. */
  get shown(): LoadedBranch | null {
    const { simulation } = this.#manager;
    return simulation === null ? null : this.#load(simulation);
  }

  /** All branches that are in memory. */
  get loaded(): readonly LoadedBranch[] {
    return this.#manager.all.flatMap(({ simulation }) => (simulation === null ? [] : this.#load(simulation)));
  }

  /** The branches as plain data, which `start` accepts after a reload. */
  get saved(): unknown {
    return this.#saved;
  }

  /** Replays an action log, restores the other branches from `saved`, and then runs in real time. */
  async start(log: ActionLog, saved: unknown): Promise<void> {
    await this.#switchBranch(this.#manager.restore(log, parseSavedBranches(saved)));
    const { scheduler } = browserPageEnvironment;
    runInRealTime(scheduler, (ms) => this.#advance(ms));
    repeatEvery(scheduler, checkpointIntervalMs, () => this.#advanceCheckpoints());
    repeatEvery(scheduler, safetyCheckIntervalMs, async () => {
      if (!this.#pausesOnViolation.value || this.#countViolations() <= this.#violationCount) return;
      this.#pausesOnViolation.value = false;
      await this.#manager.simulation?.quorate.pause();
    });
  }

  async #advance(ms: number): Promise<void> {
    await this.#manager.simulation?.advance(ms);
    if (this.#manager.resetOnNewRun()) {
      this.#pausesOnViolation.value = false;
      this.#publishBranches();
      this.#save();
    }
    const { simulation } = this.#manager;
    if (simulation !== null && simulation.actions.length !== this.#actionCount) this.#publishBranches();
  }

  /**
   * Prepares for fast rewinding by advancing background copies (checkpoints) of the simulation to their
   * target times. It works in short time slices.
   */
  async #advanceCheckpoints(): Promise<void> {
    const { scheduler } = browserPageEnvironment;
    while (scheduler.now() - this.#shownAtMs >= checkpointDelayMs) {
      const isPaused = this.#manager.simulation?.quorate.status().paused === true;
      const untilMs = scheduler.now() + checkpointWorkMs[isPaused ? 'still' : 'running'];
      while (scheduler.now() < untilMs) if (!(await this.#manager.advanceCheckpoints())) return;
      await new Promise<void>((resolve) => scheduler.after(checkpointPauseMs, resolve));
    }
  }

  #countViolations(): number {
    const invariants = this.#manager.simulation?.quorate.safety()?.invariants ?? [];
    return invariants.filter(({ verdict }) => verdict === 'violated').length;
  }

  /** Returns a simulation's cluster and room, creating them on first use. */
  #load(simulation: Simulation): LoadedBranch {
    const known = this.#loaded.get(simulation);
    if (known !== undefined) return known;
    const host = simulation.sim.host.room;
    const room = new RoomSignals(simulation.quorate);
    // The trace subscription is fixed, because changing the view must not affect the simulation.
    room.setTraceScope('run');
    room.follow(host);
    const simulationTimeAt = (wallMs: number): number => {
      const startMs = host.page.wallMs() - simulation.nowMs;
      return Math.max(0, Math.min(wallMs - cluster.behindMsAt(wallMs) - startMs, simulation.nowMs));
    };
    const cluster: SimulatedCluster = new SimulatedCluster(room, {
      rewind: this.#createRewind({ simulationTimeAt, behindMs: () => cluster.behindMs() }),
      history: () => insertCrashEvents(simulation.trace.all),
    });
    const branch = { cluster, room, log: simulation };
    this.#loaded.set(simulation, branch);
    return branch;
  }

  #createRewind(clock: Pick<ClusterRewind, 'behindMs' | 'simulationTimeAt'>): ClusterRewind {
    const manager = this.#manager;
    return {
      ...clock,
      branches: this.#branches,
      actions: () => manager.changes,
      branchAt: (wallMs) => this.#switchBranch(manager.branchAt(clock.simulationTimeAt(wallMs))),
      branchWithout: (action) => this.#switchBranch(manager.leaveOut(action)),
      undo: () => this.#switchBranch(manager.undo()),
      show: (id) => this.#switchBranch(manager.show(id)),
      pausesOnViolation: this.#pausesOnViolation,
      setPauseOnViolation: (isWanted) => {
        this.#pausesOnViolation.value = isWanted;
        this.#violationCount = this.#countViolations();
      },
    };
  }

  async #switchBranch(replay: Promise<void>): Promise<void> {
    await replay;
    const { shown } = this;
    if (shown === null) return;
    this.#publishBranches();
    this.#save();
    this.#onShow(shown);
    this.#shownAtMs = browserPageEnvironment.scheduler.now();
  }

  #save(): void {
    this.#saved = serialiseBranches(this.#manager.all, this.#manager.current);
  }

  #publishBranches(): void {
    const { all, current, simulation } = this.#manager;
    this.#actionCount = simulation?.actions.length ?? 0;
    this.#branches.value = all.map((branch) => {
      const { id, from, leftOut } = branch;
      const change = this.#manager.divergingAction(branch);
      return {
        id,
        from,
        isShown: id === current,
        cluster: branch.simulation === null ? null : this.#load(branch.simulation).cluster,
        change: change === null ? null : { ...change, isLeftOut: leftOut !== null },
      };
    });
  }
}
