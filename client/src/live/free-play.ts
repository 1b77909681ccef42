import { type Signal, signal } from '@preact/signals';
import { Branches, type OnTheWay } from '../course/branches.js';
import { courseMaxMs } from '../course/course.js';
import type { Play } from '../course/play.js';
import { readWays, writeWays } from '../course/ways.js';
import type { VirtualClass } from '../solo/virtual-class.js';
import { type App, type Branch, type FreeLab, lookAt, lookedAt } from '../views/index.js';
import { alonePages, type Shown, showCourse } from './alone-address.js';
import { FreeApp } from './free-app.js';
import { inRealTime } from './in-real-time.js';
import { browserPage } from './page.js';

/**
 * Total number of simulated tabs allowed in all replay checkpoints, by device type. Each tab costs several
 * megabytes and some CPU time.
 */
const followingTabs = { laptop: 100, phone: 40 } as const;
const narrowPx = 720;
/**
 * Maximum number of replay checkpoints. With this many, rewinding a ten-minute run replays at most 30
 * seconds.
 */
const followersMax = 20;
const followersGapMinMs = 15_000;
/** Larger rooms get no replay checkpoints, because creating one would block the page noticeably. */
const followedTabsMax = 12;
const followEveryMs = 200;
const followRestMs = 10;
/**
 * Time slice for advancing the checkpoints. It is longer while the run is paused and nothing is animating.
 */
const followForMs = { running: 4, still: 35 } as const;
/**
 * Delay after switching branches before checkpoint work resumes, so that the new branch is rendered first.
 */
const followAfterMs = 500;
const judgeEveryMs = 100;
/** Interval between URL updates. Browsers allow only about three history updates per second. */
const addressEveryMs = 400;
/** Interval between URL updates while only the time changes. */
const addressOldMs = 2_000;

/**
 * Runs the playground: a simulated room that the user can experiment with, rewind and branch. The URL stores
 * the current branch, and `history.state` preserves the other branches across reloads.
 */
export class FreePlay {
  readonly #lab: FreeLab;
  readonly #show: (app: App) => void;
  readonly #branches: Branches;
  readonly #told: Signal<readonly Branch[]> = signal([]);
  readonly #apps = new WeakMap<Play, FreeApp>();
  readonly #stopsAtBreak = signal(false);
  readonly #isTooLong = signal(false);
  #shownAtMs = 0;
  #broken = 0;
  #deeds = 0;
  #ways: unknown = null;
  #written = { what: '', atMs: 0 };

  /** `createRoom` must return an identical initial room on every call. `show` mounts an app on the page. */
  constructor(tabs: number, begin: () => VirtualClass, show: (app: App) => void, onTheWay?: OnTheWay) {
    this.#show = show;
    const following = followingTabs[innerWidth < narrowPx ? 'phone' : 'laptop'];
    const most = tabs > followedTabsMax ? 0 : Math.min(followersMax, Math.floor(following / tabs));
    const branches = new Branches(begin, { most, gapMinMs: followersGapMinMs }, onTheWay);
    this.#branches = branches;
    const go = async (going: Promise<void>): Promise<void> => {
      await going;
      this.#shown();
    };
    this.#lab = {
      ...alonePages,
      exercise: null,
      tabs,
      branches: this.#told,
      isTooLong: this.#isTooLong,
      behindMs: () => this.#app?.behindMs() ?? 0,
      done: () => branches.changes,
      goOnFrom: (wallMs) => go(branches.goOnFrom(this.#app?.momentAt(wallMs) ?? 0)),
      leaveOut: (done) => go(branches.leaveOut(done)),
      undo: () => go(branches.undo()),
      stopsAtBreak: this.#stopsAtBreak,
      stopAtBreak: (isWanted) => {
        this.#stopsAtBreak.value = isWanted;
        this.#broken = this.#countBroken();
      },
      show: (id) => go(branches.show(id)),
    };
  }

  /**
   * Replays the action log from the URL and then runs the simulation in real time. `savedBranches` comes from
   * `history.state`.
   */
  async enter({ course, past }: Shown, ways: unknown = null): Promise<void> {
    await this.#branches.enter(course, readWays(ways));
    this.#shown();
    if (past !== null && this.#app !== null) lookAt(this.#app, past);
    const { scheduler } = browserPage;
    inRealTime(scheduler, async (ms) => {
      await this.#app?.pass(ms);
      if (this.#branches.resetOnNewRun()) this.#enterNewRun();
      if (this.#branches.play !== null && this.#branches.play.deeds.length !== this.#deeds) this.#tell();
    });
    every(followEveryMs, () => this.#haveFollow());
    every(judgeEveryMs, async () => {
      if (!this.#stopsAtBreak.value || this.#countBroken() <= this.#broken) return;
      this.#stopsAtBreak.value = false;
      await this.#branches.play?.quorate.pause();
    });
    every(addressEveryMs, async () => this.#writeAddress());
  }

  /** Advances the replay checkpoints in short time slices until they have caught up. */
  async #haveFollow(): Promise<void> {
    const { scheduler } = browserPage;
    while (scheduler.now() - this.#shownAtMs >= followAfterMs) {
      const isStill = this.#branches.play?.quorate.status().paused === true;
      const untilMs = scheduler.now() + followForMs[isStill ? 'still' : 'running'];
      while (scheduler.now() < untilMs) if (!(await this.#branches.follow())) return;
      await new Promise<void>((resolve) => scheduler.after(followRestMs, resolve));
    }
  }

  #writeAddress(): void {
    const app = this.#app;
    if (app === null) return;
    const { play } = app;
    const past = lookedAt(app);
    const what = JSON.stringify([this.#branches.current, play.deeds.length, past]);
    const atMs = browserPage.scheduler.now();
    if (what === this.#written.what && atMs - this.#written.atMs < addressOldMs) return;
    this.#written = { what, atMs };
    showCourse({ course: play, past }, this.#ways);
    this.#isTooLong.value = play.nowMs > courseMaxMs;
  }

  #countBroken(): number {
    const rules = this.#branches.play?.quorate.safety()?.rules ?? [];
    return rules.filter(({ verdict }) => verdict === 'broken').length;
  }

  get #app(): FreeApp | null {
    const { play } = this.#branches;
    return play === null ? null : this.#appOf(play);
  }

  #appOf(play: Play): FreeApp {
    const app = this.#apps.get(play) ?? new FreeApp(play, this.#lab);
    this.#apps.set(play, app);
    return app;
  }

  #enterNewRun(): void {
    this.#stopsAtBreak.value = false;
    this.#tell();
    this.#ways = writeWays(this.#branches.all, this.#branches.current);
  }

  #shown(): void {
    const app = this.#app;
    if (app === null) return;
    this.#tell();
    this.#show(app);
    this.#ways = writeWays(this.#branches.all, this.#branches.current);
    this.#writeAddress();
    this.#shownAtMs = browserPage.scheduler.now();
  }

  #tell(): void {
    const { all, current, play } = this.#branches;
    this.#deeds = play?.deeds.length ?? 0;
    this.#told.value = all.map((branch) => {
      const { id, from, leftOut } = branch;
      const change = this.#branches.changeOf(branch);
      return {
        id,
        from,
        isShown: id === current,
        app: branch.play === null ? null : this.#appOf(branch.play),
        change: change === null ? null : { ...change, isLeftOut: leftOut !== null },
      };
    });
  }
}

/** Runs an asynchronous task repeatedly, waiting `ms` between runs so that they never overlap. */
function every(ms: number, run: () => Promise<void>): void {
  const next = async (): Promise<void> => {
    await run();
    browserPage.scheduler.after(ms, next);
  };
  browserPage.scheduler.after(ms, next);
}
