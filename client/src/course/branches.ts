import type { VirtualClass } from '../solo/virtual-class.js';
import { type Course, changesIn, type Deed, isChange, isSamePress } from './course.js';
import { Followers, type FollowersOptions } from './followers.js';
import { Play } from './play.js';
import { underWayMs } from './told.js';

/** So much of a class's time passes at once, before the page may have its turn. */
const atOnceMs = 1_000;
/** So many classes are at hand, beside the one that is shown. Others are played again when somebody goes back to them. */
const atHandMax = 3;
const branchesMax = 100;

/** One way that a class has gone. */
export type Branch = {
  readonly id: number;
  /** The one that it has left; null for the first. */
  readonly from: number | null;
  /** So many of its deeds are those of the one that it has left. */
  readonly common: number;
  /** What was done there, and not here. */
  readonly leftOut: Deed | null;
  readonly course: Course;
  readonly play: Play | null;
};

/** The branches of a page that was loaded anew: where the one that is shown has come from, and all others. */
export type Ways = {
  readonly shown: Omit<Branch, 'course' | 'play'>;
  readonly others: readonly Omit<Branch, 'play'>[];
};

/** Hears what share of the way to a moment is done, 1 at its end, and may let the page have its turn. `stop`: it is far enough. */
export type OnTheWay = (share: number) => Promise<'stop' | undefined>;

/** A class that can go on from any moment once more. Its branches are kept until the next run starts. */
export class Branches {
  readonly #begin: () => VirtualClass;
  readonly #followers: Followers;
  readonly #onTheWay: OnTheWay;
  #all: readonly Branch[] = [];
  #now: { readonly branch: Branch; readonly play: Play } | null = null;
  /** The current play's `runStart` when it was last checked. */
  #runStart = 0;
  #isComing = false;

  /** `begin`: always the same class. */
  constructor(
    begin: () => VirtualClass,
    followers: FollowersOptions,
    onTheWay: OnTheWay = async () => undefined,
  ) {
    this.#begin = begin;
    this.#followers = new Followers(begin, followers);
    this.#onTheWay = onTheWay;
  }

  /** In the order in which they were begun. */
  get all(): readonly Branch[] {
    return this.#all;
  }

  /** The id of the one that goes on. */
  get current(): number | null {
    return this.#now?.branch.id ?? null;
  }

  /** Null while it is on its way to another moment. */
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

  /** Comes to where a course has ended. Without `ways` it is the first and only one. */
  async enter(course: Course, ways: Ways | null = null): Promise<void> {
    const { shown, others } = ways ?? { shown: { id: 1, from: null, common: 0, leftOut: null }, others: [] };
    this.#all = others.map((other) => ({ ...other, play: null }));
    await this.#go({ ...shown, course, play: null });
  }

  /** Begins a branch at this moment, and stands still there. */
  async goOnFrom(nowMs: number): Promise<void> {
    const before = this.play?.deeds.filter(({ atMs }) => atMs < nowMs);
    if (before !== undefined) await this.#branch({ deeds: before, nowMs });
  }

  /** Begins one at the moment before the last change. */
  async undo(): Promise<void> {
    const deeds = this.play?.deeds ?? [];
    const undone = this.changes.at(-1);
    if (undone !== undefined)
      await this.#branch({ deeds: deeds.slice(0, deeds.indexOf(undone)), nowMs: undone.atMs });
  }

  /** Begins one in which this was not done, and comes to the same moment. */
  async leaveOut(left: Deed): Promise<void> {
    if (this.play === null) return;
    const { deeds, nowMs } = this.play;
    await this.#branch({ deeds: deeds.filter((deed) => !isSamePress(deed, left)), nowMs }, left);
  }

  async show(id: number): Promise<void> {
    const branch = this.#all.find((each) => each.id === id);
    if (branch !== undefined && id !== this.current) await this.#go(branch);
  }

  /** What makes a branch another one than that which it has left; null: nothing yet. */
  changeOf({ play, course, common, leftOut }: Branch): Deed | null {
    return leftOut ?? (play?.deeds ?? course.deeds).slice(common).find(isChange) ?? null;
  }

  /** Has the followers do a piece of their work. False where there is none. */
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

  /** Without a change of its own it is but a moment of another. */
  #isMoment(branch: Branch): boolean {
    return branch.from !== null && this.changeOf(branch) === null;
  }

  async #go(branch: Branch): Promise<void> {
    if (this.#isComing) return;
    this.#isComing = true;
    try {
      const left = this.#now;
      // Time passes for whoever looks, and not for what nobody looks at.
      await left?.play.standStill();
      const play = branch.play ?? (await this.#come(branch.course, left?.play ?? null));
      const isThere = play.nowMs >= branch.course.nowMs;
      // A page that is loaded anew goes on as it was.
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

  /** A branch is held against the one that it has left: that is played again, too, unless somebody won't wait for it. */
  async #takeInHand(id: number | null): Promise<void> {
    const branch = this.#all.find((each) => each.id === id);
    if (branch === undefined || branch.play !== null) return;
    const play = await this.#come(branch.course, null);
    if (play.nowMs < branch.course.nowMs) return;
    await play.standStill();
    this.#all = this.#all.map((each) => (each === branch ? { ...branch, play } : each));
  }

  async #come({ deeds, nowMs }: Course, from: Play | null): Promise<Play> {
    // It hears by itself which messages are under way at the end.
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

/** Keeps the classes of the newest, and of the one that the shown one is held against. */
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
