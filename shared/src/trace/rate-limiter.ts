/**
 * Rate limits for a node's low-priority trace events. There is a rate per second and a burst size, both in
 * events and in bytes. `maxMergedBatches` is how many consecutive `applied` events may be merged into one.
 */
export type TraceLimits = {
  readonly eventsPerSecond: number;
  readonly eventsBurst: number;
  readonly bytesPerSecond: number;
  readonly bytesBurst: number;
  readonly maxMergedBatches: number;
};

/**
 * Trace limits that never drop an event. Used when the trace is consumed locally, so that bandwidth does not
 * matter.
 */
export const unlimitedTraceLimits: TraceLimits = {
  eventsPerSecond: Number.POSITIVE_INFINITY,
  eventsBurst: Number.POSITIVE_INFINITY,
  bytesPerSecond: Number.POSITIVE_INFINITY,
  bytesBurst: Number.POSITIVE_INFINITY,
  maxMergedBatches: 1,
};

/**
 * Rate-limits trace events with two token buckets, one for events and one for bytes, which refill in real
 * time.
 */
export class TraceRateLimiter {
  private limits: TraceLimits;
  private events: number;
  private bytes: number;
  private atMs: number;

  constructor(limits: TraceLimits, nowMs: number) {
    this.limits = limits;
    this.events = limits.eventsBurst;
    this.bytes = limits.bytesBurst;
    this.atMs = nowMs;
  }

  /** Replaces the limits. Accumulated tokens are kept, up to the new burst sizes. */
  setLimits(limits: TraceLimits, nowMs: number): void {
    this.refill(nowMs);
    this.limits = limits;
    this.events = Math.min(this.events, limits.eventsBurst);
    this.bytes = Math.min(this.bytes, limits.bytesBurst);
  }

  /**
   * Consumes the tokens for one event, or returns false if there are too few. Calls `sizeOf` only if an event
   * token is available and bytes are limited.
   */
  tryConsume(sizeOf: () => number, nowMs: number): boolean {
    this.refill(nowMs);
    if (this.events < 1) return false;
    const bytes = this.bytes === Number.POSITIVE_INFINITY ? 0 : sizeOf();
    if (this.bytes < bytes) return false;
    this.events -= 1;
    this.bytes -= bytes;
    return true;
  }

  private refill(nowMs: number): void {
    const seconds = (nowMs - this.atMs) / 1_000;
    // Avoid 0 * Infinity, which is NaN.
    if (seconds <= 0) return;
    this.atMs = nowMs;
    const { eventsPerSecond, eventsBurst, bytesPerSecond, bytesBurst } = this.limits;
    this.events = Math.min(eventsBurst, this.events + seconds * eventsPerSecond);
    this.bytes = Math.min(bytesBurst, this.bytes + seconds * bytesPerSecond);
  }
}

/** Approximate size of the fields that every trace event has, such as its node, sequence number and time. */
const envelopeBytes = 120;

/**
 * Estimates an event's uncompressed size in bytes. Accurate enough for rate limiting, but not for sizing a
 * buffer.
 */
export function estimateEventBytes(body: object): number {
  return envelopeBytes + estimateBytes(body);
}

function estimateBytes(value: unknown): number {
  if (typeof value === 'string') return value.length + 2;
  if (typeof value === 'number') return 5;
  if (typeof value !== 'object' || value === null) return 1;
  let bytes = 3;
  for (const [key, field] of Object.entries(value)) bytes += key.length + 1 + estimateBytes(field);
  return bytes;
}
