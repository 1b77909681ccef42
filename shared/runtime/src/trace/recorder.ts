import {
  evictOldest,
  type InstanceName,
  maxCounterJump,
  type NodeId,
  nextCounterValue,
  type RunId,
  TokenBucket,
} from '@quorate/protocols/core';
import { maxMergedCommitBatches, type TraceEvent, type TraceEventBody } from './events.js';
import { getTraceEventPriority, isCountedTraceEvent } from './kinds.js';
import { estimateEventBytes, type TraceLimits, toRateLimits } from './limits.js';

/**
 * Maximum number of events needed for invariant checks that one flush emits. The rest wait for the next
 * flush. This allows about 5,000 per second, which is more than a browser can commit.
 */
const maxReportsPerFlush = 1_024;
/**
 * Maximum number of buffered reports (events needed to check invariants), a few seconds' worth. Further
 * reports are dropped and counted in a `gap` event.
 */
const maxPendingReports = 16_384;
/**
 * Number of most recent protocol runs that have their own event counters. All older runs share one set of
 * counters.
 */
const maxRuns = 64;
const noRun: RunId = '';

export type TraceRecorderOptions = {
  readonly node: NodeId;
  /** The node's incarnation number, which increases each time its runtime starts. */
  readonly incarnation: number;
  readonly wallMs: () => number;
  /** Returns the real time in ms. The rate limiter uses it because the protocol's clock can be paused. */
  readonly nowMs: () => number;
  readonly limits: TraceLimits;
  /** Returns false for an event to omit. Unlike one over the rate limit, it does not count as missing. */
  readonly shouldTrace?: ((run: RunId, instance: InstanceName, body: TraceEventBody) => boolean) | undefined;
  readonly maxReportsPerFlush?: number;
  readonly maxPendingReports?: number;
};

/**
 * Counts of the trace events that a node has recorded or dropped for one protocol run since it last started.
 */
export type RunEventCounters = { count: number; reports: number; missing: number; reportsMissing: number };

/**
 * Numbers and buffers a node's trace events, maintains its Lamport clock, and rate-limits the events of a
 * busy node.
 */
export class TraceRecorder {
  /** The latest event number, Lamport clock value and message number. */
  private readonly counters = { seq: 0, clock: 0, messages: 0 };
  private readonly countersByRun = new Map<RunId, RunEventCounters>();
  private readonly options: TraceRecorderOptions;
  private readonly rateLimiter: TokenBucket;
  /**
   * A separate rate limiter for the protocol's own annotations (`note` events), so that frequent message
   * events cannot crowd them out.
   */
  private readonly noteRateLimiter: TokenBucket;
  private readonly unknownRunCounters = emptyCounters();
  private readonly maxReportsPerFlush: number;
  private readonly maxPendingReports: number;
  private limits: TraceLimits;
  private pendingReports = 0;
  /** Buffer index of the last report (an event needed to check invariants), or -1 if there is none. */
  private lastReportAt = -1;
  private buffer: TraceEvent[] = [];

  constructor(options: TraceRecorderOptions) {
    this.options = options;
    this.limits = options.limits;
    this.rateLimiter = new TokenBucket(toRateLimits(options.limits), options.nowMs());
    this.noteRateLimiter = new TokenBucket(toRateLimits(options.limits), options.nowMs());
    this.maxReportsPerFlush = options.maxReportsPerFlush ?? maxReportsPerFlush;
    this.maxPendingReports = options.maxPendingReports ?? maxPendingReports;
  }

  /**
   * Returns the number for the next outgoing message. All protocol runs on the node share one sequence, so
   * that message ids are unique.
   */
  nextMessageNumber(): number {
    this.counters.messages += 1;
    return this.counters.messages;
  }

  /** Increments the Lamport clock for a local event or a send, and returns the new value. */
  tick(): number {
    this.counters.clock = nextCounterValue(this.counters.clock);
    return this.counters.clock;
  }

  /**
   * Advances the Lamport clock past both its own value and a received message's. One message advances it by
   * at most `maxCounterJump`.
   */
  merge(remote: number): number {
    this.counters.clock = nextCounterValue(
      this.counters.clock,
      Math.min(remote, this.counters.clock + maxCounterJump),
    );
    return this.counters.clock;
  }

  /** Whether any events are buffered for the next flush. */
  get hasPendingEvents(): boolean {
    return this.buffer.length > 0;
  }

  /** Replaces the rate limits for droppable events. */
  setLimits(limits: TraceLimits): void {
    this.limits = limits;
    this.rateLimiter.setLimits(toRateLimits(limits), this.options.nowMs());
    this.noteRateLimiter.setLimits(toRateLimits(limits), this.options.nowMs());
  }

  /** Starts counting a run's events separately. A run that is already open keeps its counters. */
  openRun(run: RunId): void {
    if (this.countersByRun.has(run)) return;
    this.countersByRun.set(run, emptyCounters());
    evictOldest(this.countersByRun, maxRuns);
  }

  record(run: RunId, instance: InstanceName, atMs: number, body: TraceEventBody): void {
    if (this.options.shouldTrace?.(run, instance, body) === false) return;
    if (body.type === 'applied' && this.tryMergeApplied(run, instance, body)) return;
    const counters = this.countersFor(run);
    if (isCountedTraceEvent(body)) counters.count += 1;
    switch (getTraceEventPriority(body)) {
      case 'noise':
        if (this.tryConsume(body)) break;
        counters.missing += 1;
        return;
      case 'report':
        if (this.pendingReports < this.maxPendingReports) {
          // Put the gap at the position where the dropped reports would have been.
          if (counters.reportsMissing > 0) this.emitGap(run, counters, atMs);
          break;
        }
        counters.missing += 1;
        counters.reportsMissing += 1;
        return;
      case 'display':
        if (body.type !== 'keyframe') break;
        // The keyframe's `count` includes dropped events, so their gap must come first.
        this.emitGap(run, counters, atMs);
        // The keyframe carries a digest, so later `applied` events must not be merged into one before it.
        this.lastReportAt = -1;
    }
    this.append(run, instance, atMs, body);
  }

  private tryConsume(body: TraceEventBody): boolean {
    const rateLimiter = body.type === 'note' ? this.noteRateLimiter : this.rateLimiter;
    const nowMs = this.options.nowMs();
    // Estimating the size is slow, so do it only if it can affect the result.
    const isSizeNeeded = Number.isFinite(this.limits.bytesBurst) && rateLimiter.available(nowMs) >= 1;
    return rateLimiter.tryConsume(nowMs, isSizeNeeded ? estimateEventBytes(body) : 0);
  }

  /**
   * Removes and returns the oldest buffered events, followed by `gap` events that count any dropped ones.
   * Events beyond the batch limit stay buffered.
   */
  flush(atMs: number): readonly TraceEvent[] {
    this.emitGap(noRun, this.unknownRunCounters, atMs);
    for (const [run, counters] of this.countersByRun) this.emitGap(run, counters, atMs);
    const end = this.endOfBatch();
    const events = this.buffer.slice(0, end);
    this.buffer = this.buffer.slice(end);
    this.lastReportAt = -1;
    this.pendingReports = Math.max(0, this.pendingReports - this.maxReportsPerFlush);
    return events;
  }

  private countersFor(run: RunId): RunEventCounters {
    return this.countersByRun.get(run) ?? this.unknownRunCounters;
  }

  /**
   * Tries to merge an `applied` event into the buffered one that covers the immediately preceding log
   * entries. Returns whether it succeeded.
   */
  private tryMergeApplied(
    run: RunId,
    instance: InstanceName,
    body: TraceEventBody & { readonly type: 'applied' },
  ): boolean {
    const before = this.buffer[this.lastReportAt];
    if (before?.type !== 'applied' || before.run !== run || before.instance !== instance) return false;
    const earlier = [...(before.earlier ?? []), [before.last, before.digest] as const];
    const follows = body.first === before.last + 1;
    if (!follows || earlier.length >= Math.min(maxMergedCommitBatches, this.limits.maxMergedBatches))
      return false;
    const { lastCommand: previous = before.last, ...kept } = before;
    const command = body.lastCommand !== undefined && { lastCommand: body.lastCommand || previous };
    this.buffer[this.lastReportAt] = { ...kept, last: body.last, digest: body.digest, earlier, ...command };
    return true;
  }

  private emitGap(run: RunId, counters: RunEventCounters, atMs: number): void {
    if (counters.missing === 0) return;
    const { missing, reportsMissing: reports } = counters;
    counters.missing = 0;
    counters.reportsMissing = 0;
    this.append(run, '', atMs, { type: 'gap', missing, reports });
  }

  /**
   * Returns the buffer index at which the next batch must end so that it holds at most `maxReportsPerFlush`
   * invariant-relevant events.
   */
  private endOfBatch(): number {
    if (this.pendingReports <= this.maxReportsPerFlush) return this.buffer.length;
    let reports = 0;
    return this.buffer.findIndex((event) => {
      if (event.report !== undefined) reports += 1;
      return reports > this.maxReportsPerFlush;
    });
  }

  private append(run: RunId, instance: InstanceName, atMs: number, body: TraceEventBody): void {
    const counters = this.countersFor(run);
    const isReport = getTraceEventPriority(body) === 'report';
    this.counters.seq += 1;
    if (isReport) {
      this.lastReportAt = this.buffer.length;
      counters.reports += 1;
      this.pendingReports += 1;
    }
    const envelope = {
      node: this.options.node,
      incarnation: this.options.incarnation,
      seq: this.counters.seq,
      count: counters.count,
      ...(isReport ? { report: counters.reports } : {}),
      run,
      instance,
      clock: this.counters.clock,
      atMs,
      wallMs: this.options.wallMs(),
    };
    // Adding fields after a leading spread is slow in Node 20.
    this.buffer.push(Object.assign({}, body, envelope));
  }
}

function emptyCounters(): RunEventCounters {
  return { count: 0, reports: 0, missing: 0, reportsMissing: 0 };
}
