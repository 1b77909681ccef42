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
 * Reports in one batch; more wait for the next ones. At real time that is five thousand a second: a browser that does nothing
 * else commits less often.
 */
const reportsPerFlushMax = 1_024;
/** Reports that wait: some seconds of them. What is beyond is lost, and `gap` tells it. */
const reportsWaitingMax = 16_384;
/** Runs that are counted each for itself, the newest ones; what is of none of them is counted together. */
const runsMax = 64;
const noRun: RunId = '';

export type RecorderOptions = {
  readonly node: NodeId;
  /** Told apart from the node's earlier lives: rises with each start of its host. */
  readonly life: number;
  readonly wallMs: () => number;
  /** Real time, for the allowance: it goes on while the lab stands still. */
  readonly nowMs: () => number;
  readonly limits: TraceLimits;
  readonly reportsPerFlushMax?: number;
  readonly reportsWaitingMax?: number;
};

/** Of one run, in this life. */
export type Tally = { count: number; reports: number; missing: number; reportsMissing: number };

/** Numbers one node's trace events, keeps its Lamport clock, and bounds what a busy node tells the others. */
export class Recorder {
  /** Up to where it has counted, and for each run: all that an image has of it, once nothing waits. */
  readonly numbers = { seq: 0, clock: 0, messages: 0 };
  readonly tallies = new Map<RunId, Tally>();
  readonly #options: RecorderOptions;
  readonly #allowance: Allowance;
  /** Notes have one of their own: what happened is told however many messages, heartbeats above all, went by meanwhile. */
  readonly #noteAllowance: Allowance;
  readonly #tallyOfNoRun = emptyTally();
  readonly #reportsPerFlushMax: number;
  readonly #reportsWaitingMax: number;
  #limits: TraceLimits;
  #reportsWaiting = 0;
  /** Where in the buffer the last report stands; -1: in none. */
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

  /** The next number of a message: one row for all runs of this life, so that ids in the trace are never used twice. */
  nextMessage(): number {
    this.numbers.messages += 1;
    return this.numbers.messages;
  }

  /** Lamport's rule for a local event or a send: the clock rises by one. Answers with the new value. */
  tick(): number {
    this.numbers.clock = nextCounter(this.numbers.clock);
    return this.numbers.clock;
  }

  /** Lamport's rule for a receipt: beyond both one's own clock and the message's. One message advances it by at most `jumpMax`. */
  merge(remote: number): number {
    this.numbers.clock = nextCounter(this.numbers.clock, Math.min(remote, this.numbers.clock + jumpMax));
    return this.numbers.clock;
  }

  /** Whether something waits for the next flush. */
  get waits(): boolean {
    return this.#buffer.length > 0;
  }

  /** Other limits for what may be left out, from now on. */
  limit(limits: TraceLimits): void {
    this.#limits = limits;
    this.#allowance.limit(limits, this.#options.nowMs());
    this.#noteAllowance.limit(limits, this.#options.nowMs());
  }

  /** A run begins here: from now on its events are counted for themselves. One that goes on counts on. */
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
          // Where some were lost stands where they would have stood.
          if (tally.reportsMissing > 0) this.#tellMissing(run, tally, atMs);
          break;
        }
        tally.missing += 1;
        tally.reportsMissing += 1;
        return;
      case 'picture':
        if (body.type !== 'keyframe') break;
        // What a keyframe counts must have been told as missing before it.
        this.#tellMissing(run, tally, atMs);
        // And it tells a digest: what is applied after it must stand after it.
        this.#lastReportAt = -1;
    }
    this.#append(run, instance, atMs, body);
  }

  #maySpend(body: TraceBody): boolean {
    const allowance = body.type === 'note' ? this.#noteAllowance : this.#allowance;
    return allowance.spend(() => roughBytes(body), this.#options.nowMs());
  }

  /** The oldest events that were not flushed yet, gaps after them where some were left out; the rest waits for the next. */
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

  /** What is applied right after what the last report tells goes with it: in the order of reports, nothing lies between. */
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

  /** The place of the first report that is one too many for a batch. */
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
