import type { VirtualClass } from '../solo/virtual-class.js';
import { type Course, changesIn, type Deed, isChange, isSamePress } from './course.js';
import { Followers, type FollowersOptions } from './followers.js';
import { Play } from './play.js';
import { underWayMs } from './told.js';

/** Virtual time replayed in one chunk, between opportunities to yield to the page. */
const atOnceMs = 1_000;
/**
 * Maximum number of inactive simulations kept in memory. Other branches are replayed from their action logs
 * when they are shown again.
 */
const atHandMax = 3;
const branchesMax = 100;

/** One branch of a playground run: an action log and, if it is in memory, its simulation. */
export type Branch = {
  readonly id: number;
  /** The id of the parent branch, or null for the root. */
  readonly from: number | null;
  /** Number of leading actions shared with the parent branch. */
  readonly common: number;
  /** The parent's action that this branch omits, or null if it omits none. */
  readonly leftOut: Deed | null;
  readonly course: Course;
  readonly play: Play | null;
};

/**
 * The branches as restored after a page reload: the metadata of the current branch, and all other branches
 * with their action logs.
 */
export type Ways = {
  readonly shown: Omit<Branch, 'course' | 'play'>;
  readonly others: readonly Omit<Branch, 'play'>[];
};

/**
 * Called during a replay with the completed fraction, and with 1 at the end. It may yield to the page.
 * Resolving to `stop` ends the replay at the current point.
 */
export type OnTheWay = (share: number) => Promise<'stop' | undefined>;

/**
 * Manages the branches of a playground run, so that the user can undo an action or continue from an earlier
 * time. Branches are kept until the next run starts.
 */
export class Branches {
  readonly #begin: () => VirtualClass;
  readonly #followers: Followers;
  readonly #onTheWay: OnTheWay;
  #all: readonly Branch[] = [];
  #now: { readonly branch: Branch; readonly play: Play } | null = null;
  /** The current simulation's `runStart` when it was last checked. */
  #runStart = 0;
  #isComing = false;

  /** `createRoom` must return an identical initial room on every call. */
  constructor(
    begin: () => VirtualClass,
    followers: FollowersOptions,
    onTheWay: OnTheWay = async () => undefined,
  ) {
    this.#begin = begin;
    this.#followers = new Followers(begin, followers);
    this.#onTheWay = onTheWay;
  }

  /** All branches, in creation order. */
  get all(): readonly Branch[] {
    return this.#all;
  }

  /** The id of the current branch, or null before `restore` has completed. */
  get current(): number | null {
    return this.#now?.branch.id ?? null;
  }

  /** The current simulation, or null while a replay is in progress. */
  get play(): Play | null {
    return this.#isComing ? null : (this.#now?.play ?? null);
  }

  /** The changes made in the current run, oldest first. Only these can be undone or left out. */
  get changes(): readonly Deed[] {
    return this.play === null ? [] : changesIn(this.play.deeds.slice(this.play.runStart));
  }

  /** If a new run has started, discards the other branches, which belong to the previous run, and returns true. */
  resetOnNewRun(): boolean {
    const { play } = this;
    if (play === null || this.#now === null || play.runStart === this.#runStart) return false;
    const branch = { ...this.#now.branch, from: null, common: 0, leftOut: null };
    this.#all = [branch];
    this.#now = { branch, play };
    this.#runStart = play.runStart;
    return true;
  }

  /** Replays an action log and makes it the current branch. Without `saved`, it becomes the only branch. */
  async enter(course: Course, ways: Ways | null = null): Promise<void> {
    const { shown, others } = ways ?? { shown: { id: 1, from: null, common: 0, leftOut: null }, others: [] };
    this.#all = others.map((other) => ({ ...other, play: null }));
    await this.#go({ ...shown, course, play: null });
  }

  /** Creates a branch at the virtual time `nowMs` and shows it paused. */
  async goOnFrom(nowMs: number): Promise<void> {
    const before = this.play?.deeds.filter(({ atMs }) => atMs < nowMs);
    if (before !== undefined) await this.#branch({ deeds: before, nowMs });
  }

  /** Creates a branch just before the most recent change. */
  async undo(): Promise<void> {
    const deeds = this.play?.deeds ?? [];
    const undone = this.changes.at(-1);
    if (undone !== undefined)
      await this.#branch({ deeds: deeds.slice(0, deeds.indexOf(undone)), nowMs: undone.atMs });
  }

  /** Creates a branch that omits one action, and replays it up to the current time. */
  async leaveOut(left: Deed): Promise<void> {
    if (this.play === null) return;
    const { deeds, nowMs } = this.play;
    await this.#branch({ deeds: deeds.filter((deed) => !isSamePress(deed, left)), nowMs }, left);
  }

  async show(id: number): Promise<void> {
    const branch = this.#all.find((each) => each.id === id);
    if (branch !== undefined && id !== this.current) await this.#go(branch);
  }

  /**
   * Returns the action in which a branch first differs from its parent, or null if it does not differ yet.
   */
  changeOf({ play, course, common, leftOut }: Branch): Deed | null {
    return leftOut ?? (play?.deeds ?? course.deeds).slice(common).find(isChange) ?? null;
  }

  /** Advances the replay checkpoints by one chunk. Resolves to false if there is nothing to do. */
  async follow(): Promise<boolean> {
    return this.play !== null && (await this.#followers.comeAfter(this.play));
  }

  async #branch({ deeds, nowMs }: Course, leftOut: Deed | null = null): Promise<void> {
    const left = this.#now?.branch;
    if (left === undefined) return;
    await this.#go({
      id: Math.max(...this.#all.map(({ id }) => id)) + 1,
      from: this.#isMoment(left) ? left.from : left.id,
      common: deeds.length,
      leftOut,
      course: { deeds, nowMs },
      play: null,
    });
  }

  /** Whether a branch has no change of its own, so that it is only an earlier state of its parent. */
  #isMoment(branch: Branch): boolean {
    return branch.from !== null && this.changeOf(branch) === null;
  }

  async #go(branch: Branch): Promise<void> {
    if (this.#isComing) return;
    this.#isComing = true;
    try {
      const left = this.#now;
      // Pause the branch that is being left, because only the visible branch advances.
      await left?.play.standStill();
      const play = branch.play ?? (await this.#come(branch.course, left?.play ?? null));
      const isThere = play.nowMs >= branch.course.nowMs;
      // After a page reload, a running branch keeps running.
      if (left !== null && branch.from !== null) await play.standStill();
      if (isThere) await this.#takeInHand(branch.from);
      const isLeft = (each: Branch): boolean => each.id === left?.branch.id;
      const others = this.#all.filter(
        (each) => each.id !== branch.id && !(isLeft(each) && this.#isMoment(each)),
      );
      const shown = { ...branch, play };
      this.#all = [...withoutOld(others, branch.from), shown].sort((a, b) => a.id - b.id);
      this.#now = { branch: shown, play };
      this.#runStart = play.runStart;
    } finally {
      this.#isComing = false;
    }
  }

  /**
   * Loads the parent branch's simulation, which the UI compares with the current branch. It stays unloaded if
   * the user stops the replay.
   */
  async #takeInHand(id: number | null): Promise<void> {
    const branch = this.#all.find((each) => each.id === id);
    if (branch === undefined || branch.play !== null) return;
    const play = await this.#come(branch.course, null);
    if (play.nowMs < branch.course.nowMs) return;
    await play.standStill();
    this.#all = this.#all.map((each) => (each === branch ? { ...branch, play } : each));
  }

  async #come({ deeds, nowMs }: Course, from: Play | null): Promise<Play> {
    // Start far enough back that the replay itself records the messages that are in flight at the target
    // time.
    const follower = from && this.#followers.take({ deeds, nowMs: nowMs - underWayMs }, from);
    const play = follower ?? new Play(this.#begin());
    play.listen(follower && from);
    const fromMs = play.nowMs;
    try {
      while (
        play.nowMs < nowMs &&
        (await this.#onTheWay((play.nowMs - fromMs) / (nowMs - fromMs))) !== 'stop'
      )
        await play.follow(deeds, Math.min(nowMs, play.nowMs + atOnceMs));
    } finally {
      await this.#onTheWay(1);
    }
    return play;
  }
}

/**
 * Drops the oldest branches beyond the limit and releases old simulations. The newest simulations and that of
 * the parent `from` stay in memory.
 */
function withoutOld(branches: readonly Branch[], from: number | null): readonly Branch[] {
  const byWorth = branches.toSorted((a, b) => Number(a.id === from) - Number(b.id === from));
  const atHand = new Set(byWorth.filter(({ play }) => play !== null).slice(-atHandMax));
  return branches
    .slice(1 - branchesMax)
    .map((branch) =>
      branch.play === null || atHand.has(branch)
        ? branch
        : { ...branch, course: { deeds: branch.play.deeds, nowMs: branch.play.nowMs }, play: null },
    );
}
