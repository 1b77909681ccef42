import type { RateLimits } from '@quorate/protocols/core';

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

export function toRateLimits({
  eventsBurst,
  eventsPerSecond,
  bytesBurst,
  bytesPerSecond,
}: TraceLimits): RateLimits {
  return { burst: eventsBurst, perSecond: eventsPerSecond, bytesBurst, bytesPerSecond };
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

/** Maximum number of servers between which a `cuts` event lists the links. */
export const maxTracedServers = 16;
