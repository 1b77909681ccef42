import { signal } from '@preact/signals';
import { identifyProgress, type LabProgress } from '../../api/labs.js';
import { Stage, StageCancelledError } from '../stage/stage.js';
import { deadlinesMs, throwIfStalled, watchScript } from '../stage/watch-script.js';
import type { Job, LabJobs } from './jobs.js';
import { abandonAttempt, openRound } from './progress.js';
import type { LabReader } from './reader.js';
import { compareAndSet, type LabState } from './store.js';

/** How long a page leaves a job to each page of a lower rank. A longer gap between two checks counts as sleep. */
const standbyMs = 3_000;
/** How long a set-up waits for an absent player, who may only be reloading. */
const returnMs = 12_000;
/** How long a page starts no job after a failure or after waking. */
const backOffMs = 2_000;

type RunnerState =
  | { readonly kind: 'idle' }
  /** Only the job that owns this stage may record its result or report its failure. */
  | { readonly kind: 'working'; readonly stage: Stage }
  | { readonly kind: 'failed'; readonly retryAtMs: number };

/** The waits at one progress. They add up this page's ticks, so no deadline passes while the page sleeps. */
class Waits {
  /** See `identifyProgress`. */
  readonly progressId: string;
  /** Time since the progress was recorded, or since the teacher resumed. */
  unpausedMs = 0;
  /** Time for which a player has been absent without a break. */
  absenceMs = 0;
  /** Time for which a job has been due, and this page free to start it. */
  dueMs = 0;

  constructor(progressId = '') {
    this.progressId = progressId;
  }
}

/**
 * Decides when this page performs a lab's jobs. It runs at most one, and cancels it when the progress changes.
 * The page of rank 0 starts a job at once and each later page stands by for longer, so no page is indispensable.
 */
export class JobRunner {
  /** The latest error at the current progress, until a retry succeeds. Null if there is none. */
  readonly error = signal<unknown>(null);
  readonly #reader: LabReader;
  readonly #jobs: LabJobs;
  readonly #now: () => number;
  #state: RunnerState = { kind: 'idle' };
  #waits = new Waits();
  /** The period for which this page has been running without sleep. Before the first check, it is all of time. */
  #awake = { fromMs: Number.NEGATIVE_INFINITY, toMs: Number.POSITIVE_INFINITY };

  constructor(reader: LabReader, jobs: LabJobs, now: () => number) {
    this.#reader = reader;
    this.#jobs = jobs;
    this.#now = now;
  }

  /** Starts or cancels a job as the lab's state requires. `elapsedMs` is added to the waits. */
  check(elapsedMs: number): void {
    const nowMs = this.#now();
    this.#awake = { fromMs: nowMs - this.#awake.toMs > standbyMs ? nowMs : this.#awake.fromMs, toMs: nowMs };
    const state = this.#reader.store.read();
    const { progress, rank, isPausedByTeacher } = state;
    if (identifyProgress(progress) !== this.#waits.progressId || rank === null) {
      this.#waits = new Waits(identifyProgress(progress));
      this.error.value = null;
      this.cancel();
    }
    if (rank === null) return;
    const waits = this.#waits;
    waits.unpausedMs = isPausedByTeacher ? 0 : waits.unpausedMs + elapsedMs;
    waits.absenceMs = this.#reader.listAbsent(progress.players).length > 0 ? waits.absenceMs + elapsedMs : 0;
    try {
      const override = this.#findOverride(state);
      const mayWork = this.#mayWork(state);
      if (override !== null || !mayWork) this.cancel();
      if (!this.#isFree(nowMs)) return;
      const job = override !== null ? async () => override : mayWork ? this.#jobs.findDue(progress) : null;
      waits.dueMs = job === null ? 0 : waits.dueMs + elapsedMs;
      if (job !== null && waits.dueMs >= rank * standbyMs) void this.#perform(job, progress);
    } catch (error) {
      this.report(error);
    }
  }

  cancel(): void {
    if (this.#state.kind !== 'working') return;
    this.#state.stage.cancel();
    this.#state = { kind: 'idle' };
  }

  /** Shows an error, and delays the next job. A job in progress continues. */
  report(error: unknown): void {
    this.error.value = error;
    if (this.#state.kind !== 'working') this.#state = { kind: 'failed', retryAtMs: this.#now() + backOffMs };
  }

  /** Returns the progress that replaces whatever the group is doing, even during a pause. Null if there is none. */
  #findOverride({ progress, move }: LabState): LabProgress | null {
    const { lab, cluster } = this.#reader;
    if (move !== null && move.serial !== progress.move)
      return { ...openRound(lab, progress, move.round), move: move.serial, setback: { cause: 'moved' } };
    // Only a modified tab records a round that does not exist.
    if (progress.round > lab.rounds.length) return openRound(lab, progress, 1);
    if (progress.phase !== 'setUp' || cluster.hasSharedClock) return null;
    if (this.#waits.absenceMs >= returnMs) return abandonAttempt(lab, progress, 'absent');
    return this.#waits.unpausedMs >= deadlinesMs.limit ? abandonAttempt(lab, progress, 'timeout') : null;
  }

  /** Only the page of rank 0 performs a job that can start a run, because two pages would stop each other's runs. */
  #mayWork({ progress: { phase }, rank, isPausedByTeacher }: LabState): boolean {
    const canStartRun = phase === 'setUp' || phase === 'finished' || this.#reader.isStaging;
    return !isPausedByTeacher && (rank === 0 || !canStartRun);
  }

  #isFree(nowMs: number): boolean {
    // A page that has just woken may hold an old progress, and must not prepare the cluster for that.
    if (nowMs < this.#awake.fromMs + backOffMs) return false;
    return this.#state.kind === 'idle' || (this.#state.kind === 'failed' && nowMs >= this.#state.retryAtMs);
  }

  async #perform(job: Job, seen: LabProgress): Promise<void> {
    const { cluster, clock, store } = this.#reader;
    const stage = new Stage(cluster, clock);
    const working: RunnerState = { kind: 'working', stage };
    this.#state = working;
    try {
      const next = await this.#watch(stage, job(stage));
      if (next !== null && this.#state === working) await compareAndSet(store, seen, next);
      this.error.value = null;
      if (this.#state === working) this.#state = { kind: 'idle' };
    } catch (error) {
      // A job that was cancelled is expected to fail, because its run may be gone.
      if (this.#state !== working) return;
      this.#state = { kind: 'idle' };
      if (!(error instanceof StageCancelledError)) this.report(error);
    }
  }

  /** Applies the deadlines to a job on real tabs. Staging replays any number of steps, so only a stall ends it. */
  #watch<Result>(stage: Stage, work: Promise<Result>): Promise<Result> {
    if (this.#reader.cluster.hasSharedClock) return work;
    return watchScript(stage, this.#reader.clock, work, (wait) =>
      throwIfStalled(this.#reader.isStaging ? { ...wait, elapsedMs: 0 } : wait),
    );
  }
}
