import type { NodeId } from '@quorate/shared/core';
import type { MessageId, TraceEvent } from '@quorate/shared/trace';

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
const maxSegments = 4_096;
/**
 * A machine's estimated clock offset is corrected only if message timings show that it is wrong by more than
 * this many ms.
 */
const offsetToleranceMs = 300;
/** If a machine's offset grows by more than this many ms, its clock is assumed to have been set back. */
const offsetResetMs = 5000;

export function createDisplayClock(): DisplayClock {
  return { segments: [], offsets: new Map(), speed: 1, paused: false, isGuessed: true };
}

/** Converts a time on this tab's clock to cluster time. Times before the first event are extrapolated. */
export function localToClusterTime(clock: DisplayClock, localMs: number): number {
  const { segments } = clock;
  for (let i = segments.length - 1; i >= 0; i--) {
    const segment = segments[i];
    if (segment !== undefined && (segment.localMs <= localMs || i === 0)) {
      return segment.clusterMs + (localMs - segment.localMs) * segment.rate;
    }
  }
  return 0;
}

/**
 * Returns the earliest time on this tab's clock at which the given cluster time was reached. Times before the
 * first event are extrapolated.
 */
export function clusterToLocalTime({ segments }: DisplayClock, clusterMs: number): number {
  const at = Math.max(
    0,
    segments.findLastIndex((segment) => segment.clusterMs < clusterMs),
  );
  const segment = segments[at];
  if (segment === undefined) return 0;
  return segment.localMs + (segment.rate === 0 ? 0 : (clusterMs - segment.clusterMs) / segment.rate);
}

/** Converts the wall-clock time of an event from `node` to this tab's clock. */
export function eventToLocalTime(clock: DisplayClock, node: NodeId, wallMs: number): number {
  return wallMs + (clock.offsets.get(node) ?? 0);
}

/**
 * Updates each machine's clock offset from a batch of events, by assuming that the fastest event arrived with
 * no delay.
 */
export function estimateClockOffsets(
  clock: DisplayClock,
  events: readonly { readonly node: NodeId; readonly wallMs: number }[],
  nowMs: number,
): DisplayClock {
  const best = new Map<NodeId, number>();
  for (const event of events) {
    const offset = nowMs - event.wallMs;
    if (offset < (best.get(event.node) ?? Number.POSITIVE_INFINITY)) best.set(event.node, offset);
  }
  let offsets: Map<NodeId, number> | null = null;
  for (const [node, offset] of best) {
    const known = clock.offsets.get(node);
    if (known !== undefined && offset >= known && offset < known + offsetResetMs) continue;
    offsets ??= new Map(clock.offsets);
    offsets.set(node, offset);
  }
  return offsets === null ? clock : { ...clock, offsets };
}

/** Corrects the machines' estimated clock offsets so that no message appears to arrive before it was sent. */
export function refineOffsetsFromMessages(clock: DisplayClock, events: Iterable<TraceEvent>): DisplayClock {
  const sent = new Map<MessageId, TraceEvent>();
  const arrived: (readonly [MessageId, TraceEvent])[] = [];
  for (const event of events) {
    if (event.type === 'sent') sent.set(event.message, event);
    else if (event.type === 'arrived' || event.type === 'delivered') arrived.push([event.message, event]);
  }
  const least = new Map<string, { readonly from: NodeId; readonly to: NodeId; readonly ms: number }>();
  for (const [message, { node: to, wallMs }] of arrived) {
    const first = sent.get(message);
    if (first === undefined) continue;
    const from = first.node;
    const ms = wallMs - first.wallMs;
    const link = `${from} ${to}`;
    if (ms < (least.get(link)?.ms ?? Number.POSITIVE_INFINITY)) least.set(link, { from, to, ms });
  }
  const offsets = new Map(clock.offsets);
  // Repeat, because one machine's offset may depend on another's through a chain of links.
  for (let round = 0; round < offsets.size; round++)
    for (const { from, to, ms } of least.values()) {
      const latest = (offsets.get(to) ?? 0) + ms;
      // Skip a link with a negative round trip. It means that a clock was adjusted, and each pass would move
      // both offsets further back.
      const isSteady = ms + (least.get(`${to} ${from}`)?.ms ?? 0) >= 0;
      if (isSteady && (offsets.get(from) ?? 0) > latest + offsetToleranceMs) offsets.set(from, latest);
    }
  return { ...clock, offsets };
}

/**
 * Starts cluster time at `localMs` unless it has already started. It runs at real time until a node reports
 * the speed.
 */
export function startClock(clock: DisplayClock, localMs: number): DisplayClock {
  return clock.segments.length > 0 ? clock : { ...clock, segments: [{ localMs, clusterMs: 0, rate: 1 }] };
}

/** Records a change of speed at `localMs`. A change that is older than the latest one is ignored. */
export function recordSpeedChange(
  clock: DisplayClock,
  localMs: number,
  speed: number,
  paused: boolean,
): DisplayClock {
  const last = clock.segments.at(-1);
  if (!clock.isGuessed && clock.speed === speed && clock.paused === paused) return clock;
  if (!clock.isGuessed && last !== undefined && localMs < last.localMs) return clock;
  const segment = { localMs, clusterMs: localToClusterTime(clock, localMs), rate: paused ? 0 : speed };
  const before = clock.isGuessed ? [] : clock.segments;
  return {
    ...clock,
    speed,
    paused,
    isGuessed: false,
    segments: [...before, segment].slice(-maxSegments),
  };
}
