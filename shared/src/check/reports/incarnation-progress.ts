import { evictOldest, type NodeId } from '../../core/index.js';
import type { TraceEvent } from '../../trace/index.js';
import type { TraceEventRef } from './claims.js';

/** The progress of one incarnation of a node, according to its reports. */
export type IncarnationProgress = {
  /**
   * Whether the node's server instance has reported anything. Only server reports are checked against
   * invariants.
   */
  hasServer: boolean;
  /** Whether the server started from state that an earlier incarnation had persisted. */
  startedFromDisk: boolean;
  /** Number of the last report. The next one follows consecutively unless some are lost. */
  report: number;
  receivedCount: number;
  highest: number;
  lost: number;
  /** The highest epoch reported, and the event that reported it. */
  epoch: { readonly value: number; readonly event: TraceEventRef } | null;
  /** The last applied index, or null if it is unknown and the next one cannot be checked. */
  applied: { readonly value: number; readonly event: TraceEventRef } | null;
  /** The last delivered sequence number for each origin and incarnation. */
  readonly delivered: Map<string, { readonly value: number; readonly event: TraceEventRef }>;
};

/** Maximum number of incarnations tracked. Beyond it, the oldest are evicted. */
const maxIncarnations = 1_024;
const maxOrigins = 512;

/** Tracks the reported progress of each incarnation of each node. */
export class IncarnationTracker {
  readonly #tracks = new Map<string, IncarnationProgress>();

  of({ node, incarnation }: Pick<TraceEvent, 'node' | 'incarnation'>): IncarnationProgress {
    const key = `${node} ${incarnation}`;
    const known = this.#tracks.get(key);
    if (known !== undefined) return known;
    const track: IncarnationProgress = {
      hasServer: false,
      startedFromDisk: false,
      report: 0,
      receivedCount: 0,
      highest: 0,
      lost: 0,
      epoch: null,
      applied: null,
      delivered: new Map(),
    };
    this.#tracks.set(key, track);
    evictOldest(this.#tracks, maxIncarnations);
    return track;
  }

  /** Returns the nodes whose servers have reported anything, excluding `byzantineNodes`. */
  reporters(byzantineNodes: ReadonlySet<NodeId>): ReadonlySet<NodeId> {
    const serving = [...this.#tracks].filter(([, { hasServer }]) => hasServer);
    const nodes = serving.map(([key]) => nodeOf(key));
    return new Set(nodes.filter((node) => !byzantineNodes.has(node)));
  }

  /**
   * Counts the server reports that are known to exist but have not arrived. An earlier incarnation that was
   * never seen counts as one.
   */
  missing(byzantineNodes: ReadonlySet<NodeId>): number {
    const serving = [...this.#tracks].filter(
      ([key, { hasServer }]) => hasServer && !byzantineNodes.has(nodeOf(key)),
    );
    const isFirst = (key: string): boolean =>
      !serving.some(([other]) => nodeOf(other) === nodeOf(key) && incarnationOf(other) < incarnationOf(key));
    let sum = 0;
    for (const [key, { startedFromDisk, highest, receivedCount, lost }] of serving)
      sum += Math.max(0, highest - receivedCount) + lost + (startedFromDisk && isFirst(key) ? 1 : 0);
    return sum;
  }
}

function nodeOf(key: string): NodeId {
  return key.split(' ')[0] ?? '';
}

function incarnationOf(key: string): number {
  return Number(key.split(' ')[1]);
}

/**
 * Resets an incarnation's progress when its server starts. That can happen more than once, because a node can
 * leave its group and rejoin.
 */
export function resetProgress(track: IncarnationProgress): void {
  track.epoch = null;
  track.applied = null;
  track.delivered.clear();
}

/** Records the last delivery from an origin, and evicts the oldest origins if there are too many. */
export function rememberDelivered(
  track: IncarnationProgress,
  key: string,
  value: number,
  event: TraceEventRef,
): void {
  track.delivered.delete(key);
  track.delivered.set(key, { value, event });
  evictOldest(track.delivered, maxOrigins);
}
