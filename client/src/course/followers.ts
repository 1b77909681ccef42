import type { VirtualClass } from '../solo/virtual-class.js';
import type { Course } from './course.js';
import { Play } from './play.js';

/** Virtual time that a checkpoint advances in one step, which takes a few milliseconds of real time. */
const atOnceMs = 200;

export type FollowersOptions = {
  /** Maximum number of checkpoints. Each uses several megabytes. */
  readonly most: number;
  /** Minimum virtual time between two checkpoints. */
  readonly gapMinMs: number;
};

/**
 * Keeps background simulations at evenly spaced times behind the visible one. Rewinding then replays only
 * from the nearest earlier checkpoint. Checkpoints on an abandoned branch are kept while there is capacity,
 * because users often return to it.
 */
export class Followers {
  readonly #begin: () => VirtualClass;
  readonly #options: FollowersOptions;
  #plays: readonly Play[] = [];
  /**
   * Duration of the longest branch so far. The spacing is derived from it, so a short branch does not move
   * the checkpoints.
   */
  #longestMs = 0;

  constructor(begin: () => VirtualClass, options: FollowersOptions) {
    this.#begin = begin;
    this.#options = options;
  }

  /**
   * Advances or creates the checkpoint behind the widest gap by one step, so that the gaps left by taken
   * checkpoints do not merge. Resolves to false if there is nothing to do.
   */
  async comeAfter({ deeds, nowMs }: Course): Promise<boolean> {
    const { most, gapMinMs } = this.#options;
    this.#longestMs = Math.max(this.#longestMs, nowMs);
    const gapMs = Math.max(gapMinMs, this.#longestMs / (most + 1));
    const behind = this.#onTheWayTo({ deeds, nowMs });
    // While there is capacity, a new checkpoint can start behind the earliest one.
    const gaps = [...behind, ...(behind.length < most ? [null] : [])].map((play, i) => ({
      play,
      ms: (behind[i - 1]?.nowMs ?? nowMs) - (play?.nowMs ?? 0),
    }));
    const [widest] = gaps.sort((a, b) => b.ms - a.ms);
    if (widest === undefined || widest.ms < gapMs + atOnceMs) return false;
    if (widest.play === null) this.#beginAnother(behind);
    else await widest.play.follow(deeds, widest.play.nowMs + atOnceMs);
    return true;
  }

  /** Removes and returns the latest checkpoint that lies on both action logs, or null if there is none. */
  take(one: Course, other: Course): Play | null {
    const near = this.#onTheWayTo(one).find((play) => play.isOnTheWayTo(other)) ?? null;
    this.#plays = this.#plays.filter((play) => play !== near);
    return near;
  }

  /** Returns the checkpoints that lie on this action log, latest first. */
  #onTheWayTo(course: Course): readonly Play[] {
    return this.#plays.filter((play) => play.isOnTheWayTo(course)).sort((a, b) => b.nowMs - a.nowMs);
  }

  /**
   * Adds a checkpoint at time zero. At capacity, it evicts the earliest checkpoint that belongs to another
   * branch.
   */
  #beginAnother(wanted: readonly Play[]): void {
    const [spare] = this.#plays.filter((play) => !wanted.includes(play)).sort((a, b) => a.nowMs - b.nowMs);
    const isFull = this.#plays.length >= this.#options.most;
    const play = new Play(this.#begin());
    play.skim();
    this.#plays = [...this.#plays.filter((each) => !isFull || each !== spare), play];
  }
}
