import { signal } from '@preact/signals';
import { maxActionLogDurationMs } from '../../cluster/action-log/action-log.js';
import {
  BranchingSimulation,
  type BranchingSimulationOptions,
  type LoadedBranch,
} from '../../cluster/action-log/branching-simulation.js';
import type { Cluster } from '../../cluster/cluster.js';
import { repeatEvery } from '../../cluster/real-time.js';
import { browserPageEnvironment } from '../../room/browser/page.js';
import { createStores, type Stores } from '../../stores/index.js';
import type { PlaygroundState } from './context.js';
import { type PlaygroundUrlState, savePlaygroundToUrl } from './playground-url.js';
import { getViewedTimelinePosition, showTimelinePosition } from './viewed-position.js';

/** Interval between URL updates. Browsers allow only about three history updates per second. */
const urlUpdateIntervalMs = 400;
/** Interval between URL updates while the user does nothing and only the simulation time changes. */
const idleUrlUpdateIntervalMs = 2_000;

export type PlaygroundOptions = Omit<BranchingSimulationOptions, 'onShow'> & {
  /** Renders the displayed branch. It is called whenever another branch is shown. */
  readonly show: (stores: Stores) => void;
};

/**
 * Runs the playground: a simulated cluster that the user can experiment with, rewind and branch. The URL
 * stores the current branch, and `history.state` preserves the other branches across reloads.
 */
export class Playground implements PlaygroundState {
  readonly tabs: number;
  readonly isTooLong = signal(false);
  readonly #simulation: BranchingSimulation;
  readonly #stores = new WeakMap<Cluster, Stores>();
  #written: { readonly branch: LoadedBranch; readonly what: string; readonly atMs: number } | null = null;

  constructor({ show, ...options }: PlaygroundOptions) {
    this.tabs = options.tabs;
    this.#simulation = new BranchingSimulation({
      ...options,
      onShow: ({ cluster }) => {
        show(this.storesOf(cluster));
        this.#updateUrl();
      },
    });
  }

  /** Replays the action log from the URL and runs on in real time. `savedBranches` is `history.state`. */
  async enter({ log, past }: PlaygroundUrlState, savedBranches: unknown = null): Promise<void> {
    await this.#simulation.start(log, savedBranches);
    const { shown } = this.#simulation;
    if (past !== null && shown !== null) showTimelinePosition(this.storesOf(shown.cluster), past);
    repeatEvery(browserPageEnvironment.scheduler, urlUpdateIntervalMs, async () => this.#updateUrl());
  }

  storesOf(cluster: Cluster): Stores {
    const known = this.#stores.get(cluster);
    if (known !== undefined) return known;
    const room = this.#simulation.loaded.find((branch) => branch.cluster === cluster)?.room ?? null;
    const stores = createStores({ cluster, room, connection: null });
    this.#stores.set(cluster, stores);
    return stores;
  }

  #updateUrl(): void {
    const branch = this.#simulation.shown;
    if (branch === null) return;
    const past = getViewedTimelinePosition(this.storesOf(branch.cluster).viewStore);
    const what = JSON.stringify([branch.log.actions.length, past]);
    const atMs = browserPageEnvironment.scheduler.now();
    const last = this.#written;
    if (last?.branch === branch && last.what === what && atMs - last.atMs < idleUrlUpdateIntervalMs) return;
    this.#written = { branch, what, atMs };
    savePlaygroundToUrl({ log: branch.log, past }, this.#simulation.saved);
    this.isTooLong.value = branch.log.nowMs > maxActionLogDurationMs;
  }
}
