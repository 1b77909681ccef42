import type { SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { ActionLog } from './action-log.js';
import { Simulation } from './simulation.js';

/**
 * Virtual time by which a checkpoint (a background simulation) is advanced in one step. A step takes a few
 * milliseconds of real time.
 */
const chunkMs = 200;

export type ReplayCheckpointOptions = {
  /** Maximum number of checkpoints. Each uses several megabytes. */
  readonly maxCount: number;
  /** Minimum virtual time between two checkpoints. */
  readonly minGapMs: number;
};

/**
 * Makes rewinding fast by keeping checkpoints: background simulations that are stopped at evenly spaced
 * earlier times. A rewind replays only from the nearest earlier checkpoint. Checkpoints of a branch that the
 * user has left are kept while there is capacity, because users often return to it.
 */
export class ReplayCheckpoints {
  readonly #createRoom: () => SimulatedRoom;
  readonly #options: ReplayCheckpointOptions;
  #simulations: readonly Simulation[] = [];
  /**
   * Virtual duration of the longest action log seen so far. It determines the spacing of the checkpoints, so
   * switching to a short branch does not move them.
   */
  #longestMs = 0;

  constructor(createRoom: () => SimulatedRoom, options: ReplayCheckpointOptions) {
    this.#createRoom = createRoom;
    this.#options = options;
  }

  /**
   * Does a small step of work to space the checkpoints (paused copies of the simulation) evenly in time. It
   * advances a checkpoint into the widest gap, creating one if necessary. Resolves to false if no gap is too
   * wide.
   */
  async advance({ actions, nowMs }: ActionLog): Promise<boolean> {
    const { maxCount, minGapMs } = this.#options;
    this.#longestMs = Math.max(this.#longestMs, nowMs);
    const gapMs = Math.max(minGapMs, this.#longestMs / (maxCount + 1));
    const behind = this.#checkpointsOn({ actions, nowMs });
    // While there is capacity, a new checkpoint can start behind the earliest one.
    const gaps = [...behind, ...(behind.length < maxCount ? [null] : [])].map((simulation, i) => ({
      simulation,
      ms: (behind[i - 1]?.nowMs ?? nowMs) - (simulation?.nowMs ?? 0),
    }));
    const [widest] = gaps.sort((a, b) => b.ms - a.ms);
    if (widest === undefined || widest.ms < gapMs + chunkMs) return false;
    if (widest.simulation === null) this.#addCheckpoint(behind);
    else await widest.simulation.replay(actions, widest.simulation.nowMs + chunkMs);
    return true;
  }

  /**
   * Removes and returns the latest checkpoint from before the point where the two action logs diverge, or
   * null if there is none.
   */
  take(one: ActionLog, other: ActionLog): Simulation | null {
    const nearest = this.#checkpointsOn(one).find((simulation) => simulation.isPrefixOf(other)) ?? null;
    this.#simulations = this.#simulations.filter((simulation) => simulation !== nearest);
    return nearest;
  }

  /** Returns the checkpoints whose history is a prefix of this action log, latest first. */
  #checkpointsOn(log: ActionLog): readonly Simulation[] {
    return this.#simulations
      .filter((simulation) => simulation.isPrefixOf(log))
      .sort((a, b) => b.nowMs - a.nowMs);
  }

  /**
   * Adds a checkpoint (a paused copy of the simulation) at time zero. If the limit is reached, the earliest
   * checkpoint of another branch is evicted.
   */
  #addCheckpoint(wanted: readonly Simulation[]): void {
    const [spare] = this.#simulations
      .filter((simulation) => !wanted.includes(simulation))
      .sort((a, b) => a.nowMs - b.nowMs);
    const isFull = this.#simulations.length >= this.#options.maxCount;
    const simulation = new Simulation(this.#createRoom());
    simulation.skipDetailedTrace();
    this.#simulations = [...this.#simulations.filter((each) => !isFull || each !== spare), simulation];
  }
}
