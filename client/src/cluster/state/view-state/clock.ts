import type { NodeId } from '@quorate/protocols/core';

/**
 * A period in which the simulation runs at a constant speed. It starts at `localMs` on this tab's clock,
 * which is `clusterMs` in cluster time. `rate` is the speed, 0 while paused.
 */
type Segment = { readonly localMs: number; readonly clusterMs: number; readonly rate: number };

/**
 * The data that places events from different machines on one time axis.
 *
 * `offsets` converts each machine's wall clock to this tab's clock. `segments` converts this tab's clock to
 * cluster time, which can be slowed and paused.
 */
export type DisplayClock = {
  readonly segments: readonly Segment[];
  readonly offsets: ReadonlyMap<NodeId, number>;
  readonly speed: number;
  readonly paused: boolean;
  /** True while the run's speed is only assumed, because no node has reported it yet. */
  readonly isGuessed: boolean;
};

/**
 * Maximum number of speed changes to remember, enough for an hour with a pause or resume every second. Times
 * before the oldest one cannot be converted.
 */
export const maxSegments = 4_096;

export function createDisplayClock(): DisplayClock {
  return { segments: [], offsets: new Map(), speed: 1, paused: false, isGuessed: true };
}

/** Converts a time on this tab's clock to cluster time. Times before the first event are extrapolated. */
export function localToClusterTime({ segments }: DisplayClock, localMs: number): number {
  const segment = segments.findLast((each) => each.localMs <= localMs) ?? segments[0];
  return segment === undefined ? 0 : segment.clusterMs + (localMs - segment.localMs) * segment.rate;
}

/**
 * Returns the earliest time on this tab's clock at which the given cluster time was reached. Times before the
 * first event are extrapolated.
 */
export function clusterToLocalTime({ segments }: DisplayClock, clusterMs: number): number {
  const segment = segments.findLast((each) => each.clusterMs < clusterMs) ?? segments[0];
  if (segment === undefined) return 0;
  return segment.localMs + (segment.rate === 0 ? 0 : (clusterMs - segment.clusterMs) / segment.rate);
}

/** Converts an event's `wallMs`, which is on the clock of `node`, to this tab's clock. */
export function eventToLocalTime(clock: DisplayClock, node: NodeId, wallMs: number): number {
  return wallMs + (clock.offsets.get(node) ?? 0);
}
