import type { VirtualClass } from '../solo/virtual-class.js';
import type { Course } from './course.js';
import { Play } from './play.js';

/** So much of a class's time is caught up with at once: some ms of work. */
const atOnceMs = 200;

export type FollowersOptions = {
  /** How many there may be; each takes some megabytes. */
  readonly most: number;
  /** So far apart they are at least, by the class's clock. */
  readonly gapMinMs: number;
};

/**
 * Classes that come behind a shown one, at equal distances: to be at any moment of it again, the nearest one behind that moment has only the rest to go.
 * Those of a way that was left stay where they are while there is room: whoever has tried something comes back.
 */
export class Followers {
  readonly #begin: () => VirtualClass;
  readonly #options: FollowersOptions;
  #plays: readonly Play[] = [];
  /** The longest way so far. Their distances are parts of it, so a short branch moves none of them. */
  #longestMs = 0;

  constructor(begin: () => VirtualClass, options: FollowersOptions) {
    this.#begin = begin;
    this.#options = options;
  }

  /** Does a piece of the work, where the gap is widest: so the gaps of several that were taken don't grow into one. False where there is none. */
  async comeAfter({ deeds, nowMs }: Course): Promise<boolean> {
    const { most, gapMinMs } = this.#options;
    this.#longestMs = Math.max(this.#longestMs, nowMs);
    const gapMs = Math.max(gapMinMs, this.#longestMs / (most + 1));
    const behind = this.#onTheWayTo({ deeds, nowMs });
    // Behind the last one another can begin, while there is room.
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

  /** The nearest one that is on the way to both. It follows no more. */
  take(one: Course, other: Course): Play | null {
    const near = this.#onTheWayTo(one).find((play) => play.isOnTheWayTo(other)) ?? null;
    this.#plays = this.#plays.filter((play) => play !== near);
    return near;
  }

  /** The nearest first. */
  #onTheWayTo(course: Course): readonly Play[] {
    return this.#plays.filter((play) => play.isOnTheWayTo(course)).sort((a, b) => b.nowMs - a.nowMs);
  }

  /** Where there is no room, it takes that of the one on another way that has done the least work. */
  #beginAnother(wanted: readonly Play[]): void {
    const [spare] = this.#plays.filter((play) => !wanted.includes(play)).sort((a, b) => a.nowMs - b.nowMs);
    const isFull = this.#plays.length >= this.#options.most;
    const play = new Play(this.#begin());
    play.skim();
    this.#plays = [...this.#plays.filter((each) => !isFull || each !== spare), play];
  }
}
