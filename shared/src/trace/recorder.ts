import {
  forgetOldest,
  type InstanceName,
  jumpMax,
  type NodeId,
  nextCounter,
  type RunId,
} from '../core/index.js';
import { Allowance, roughBytes, type TraceLimits } from './allowance.js';
import { piecesMax, type TraceBody, type TraceEvent } from './events.js';
import { isHappening, kindOf } from './kinds.js';

/**
 * Maximum number of reports in one batch. Further reports wait for later batches. At normal speed this allows
 * 5,000 per second, more than an otherwise idle browser commits.
 */
const reportsPerFlushMax = 1_024;
/**
 * Maximum number of buffered reports, a few seconds' worth. Further reports are dropped and counted in a
 * `gap` event.
 */
const reportsWaitingMax = 16_384;
/** Number of most recent runs that have their own counters. Events of all other runs share one set. */
const runsMax = 64;
const noRun: RunId = '';

export type RecorderOptions = {
  readonly node: NodeId;
  /** The node's incarnation number, which increases each time its runtime starts. */
  readonly life: number;
  readonly wallMs: () => number;
  /** Returns real time, which the rate limiter uses because it keeps running while cluster time is paused. */
  readonly nowMs: () => number;
  readonly limits: TraceLimits;
  readonly reportsPerFlushMax?: number;
  readonly reportsWaitingMax?: number;
};

/** Event counters for one run in the current incarnation. */
export type Tally = { count: number; reports: number; missing: number; reportsMissing: number };

/**
 * Numbers and buffers a node's trace events, maintains its Lamport clock, and rate-limits the events of a
 * busy node.
 */
export class Recorder {
  /**
   * The sequence counters. Once the buffer is flushed, these and `countersByRun` are all that a checkpoint
   * must save.
   */
  readonly numbers = { seq: 0, clock: 0, messages: 0 };
  readonly tallies = new Map<RunId, Tally>();
  readonly #options: RecorderOptions;
  readonly #allowance: Allowance;
  /**
   * Notes have their own rate limiter, so that message events, especially heartbeats, cannot crowd them out.
   */
  readonly #noteAllowance: Allowance;
  readonly #tallyOfNoRun = emptyTally();
  readonly #reportsPerFlushMax: number;
  readonly #reportsWaitingMax: number;
  #limits: TraceLimits;
  #reportsWaiting = 0;
  /** Index of the last report in the buffer, or -1 if there is none. */
  #lastReportAt = -1;
  #buffer: TraceEvent[] = [];

  constructor(options: RecorderOptions) {
    this.#options = options;
    this.#limits = options.limits;
    this.#allowance = new Allowance(options.limits, options.nowMs());
    this.#noteAllowance = new Allowance(options.limits, options.nowMs());
    this.#reportsPerFlushMax = options.reportsPerFlushMax ?? reportsPerFlushMax;
    this.#reportsWaitingMax = options.reportsWaitingMax ?? reportsWaitingMax;
  }

  /**
   * Returns the next message number. All runs of an incarnation share the sequence, so message ids in the
   * trace are unique.
   */
  nextMessage(): number {
    this.numbers.messages += 1;
    return this.numbers.messages;
  }

  /** Increments the Lamport clock for a local event or a send, and returns the new value. */
  tick(): number {
    this.numbers.clock = nextCounter(this.numbers.clock);
    return this.numbers.clock;
  }

  /**
   * Advances the Lamport clock past both its own value and a received message's. One message advances it by
   * at most `jumpMax`.
   */
  merge(remote: number): number {
    this.numbers.clock = nextCounter(this.numbers.clock, Math.min(remote, this.numbers.clock + jumpMax));
    return this.numbers.clock;
  }

  /** Whether any events are buffered for the next flush. */
  get waits(): boolean {
    return this.#buffer.length > 0;
  }

  /** Replaces the rate limits for droppable events. */
  limit(limits: TraceLimits): void {
    this.#limits = limits;
    this.#allowance.limit(limits, this.#options.nowMs());
    this.#noteAllowance.limit(limits, this.#options.nowMs());
  }

  /** Starts counting a run's events separately. A run that is already open keeps its counters. */
  open(run: RunId): void {
    if (this.tallies.has(run)) return;
    this.tallies.set(run, emptyTally());
    forgetOldest(this.tallies, runsMax);
  }

  record(run: RunId, instance: InstanceName, atMs: number, body: TraceBody): void {
    if (body.type === 'applied' && this.#joined(run, instance, body)) return;
    const tally = this.#tallyOf(run);
    if (isHappening(body)) tally.count += 1;
    switch (kindOf(body)) {
      case 'noise':
        if (this.#maySpend(body)) break;
        tally.missing += 1;
        return;
      case 'report':
        if (this.#reportsWaiting < this.#reportsWaitingMax) {
          // Put the gap at the position where the dropped reports would have been.
          if (tally.reportsMissing > 0) this.#tellMissing(run, tally, atMs);
          break;
        }
        tally.missing += 1;
        tally.reportsMissing += 1;
        return;
      case 'picture':
        if (body.type !== 'keyframe') break;
        // The keyframe's `count` includes dropped events, so their gap must come first.
        this.#tellMissing(run, tally, atMs);
        // The keyframe carries a digest, so later `applied` events must not be merged into one before it.
        this.#lastReportAt = -1;
    }
    this.#append(run, instance, atMs, body);
  }

  #maySpend(body: TraceBody): boolean {
    const allowance = body.type === 'note' ? this.#noteAllowance : this.#allowance;
    return allowance.spend(() => roughBytes(body), this.#options.nowMs());
  }

  /**
   * Removes and returns the oldest buffered events, followed by gaps for dropped events. Events beyond the
   * batch limit stay buffered.
   */
  flush(atMs: number): readonly TraceEvent[] {
    this.#tellMissing(noRun, this.#tallyOfNoRun, atMs);
    for (const [run, tally] of this.tallies) this.#tellMissing(run, tally, atMs);
    const end = this.#endOfBatch();
    const events = this.#buffer.slice(0, end);
    this.#buffer = this.#buffer.slice(end);
    this.#lastReportAt = -1;
    this.#reportsWaiting = Math.max(0, this.#reportsWaiting - this.#reportsPerFlushMax);
    return events;
  }

  #tallyOf(run: RunId): Tally {
    return this.tallies.get(run) ?? this.#tallyOfNoRun;
  }

  /**
   * Merges an `applied` event into the last report if that report applied the immediately preceding entries.
   * Returns whether it did.
   */
  #joined(run: RunId, instance: InstanceName, body: TraceBody & { readonly type: 'applied' }): boolean {
    const before = this.#buffer[this.#lastReportAt];
    if (before?.type !== 'applied' || before.run !== run || before.instance !== instance) return false;
    const earlier = [...(before.earlier ?? []), [before.last, before.digest] as const];
    const follows = body.first === before.last + 1;
    if (!follows || earlier.length >= Math.min(piecesMax, this.#limits.piecesMax)) return false;
    this.#buffer[this.#lastReportAt] = { ...before, last: body.last, digest: body.digest, earlier };
    return true;
  }

  #tellMissing(run: RunId, tally: Tally, atMs: number): void {
    if (tally.missing === 0) return;
    const { missing, reportsMissing: reports } = tally;
    tally.missing = 0;
    tally.reportsMissing = 0;
    this.#append(run, '', atMs, { type: 'gap', missing, reports });
  }

  /** Returns the buffer index of the first report that does not fit into one batch. */
  #endOfBatch(): number {
    if (this.#reportsWaiting <= this.#reportsPerFlushMax) return this.#buffer.length;
    let reports = 0;
    return this.#buffer.findIndex((event) => {
      if (event.report !== undefined) reports += 1;
      return reports > this.#reportsPerFlushMax;
    });
  }

  #append(run: RunId, instance: InstanceName, atMs: number, body: TraceBody): void {
    const tally = this.#tallyOf(run);
    const isReport = kindOf(body) === 'report';
    this.numbers.seq += 1;
    if (isReport) {
      this.#lastReportAt = this.#buffer.length;
      tally.reports += 1;
      this.#reportsWaiting += 1;
    }
    this.#buffer.push({
      ...body,
      node: this.#options.node,
      life: this.#options.life,
      seq: this.numbers.seq,
      count: tally.count,
      ...(isReport ? { report: tally.reports } : {}),
      run,
      instance,
      clock: this.numbers.clock,
      atMs,
      wallMs: this.#options.wallMs(),
    });
  }
}

function emptyTally(): Tally {
  return { count: 0, reports: 0, missing: 0, reportsMissing: 0 };
}
