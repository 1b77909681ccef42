import { evictOldest, type NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { TraceEventRef } from './conflicting-report-store.js';

/**
 * What one node has reported in its trace since it last started: its highest epoch, last applied index and
 * last deliveries.
 */
export type NodeProgressSinceStart = {
  /**
   * True if this node's server has reported any trace event. A node can also run only a client, whose events
   * are not checked against invariants.
   */
  hasServer: boolean;
  /** Whether the server started from state that an earlier incarnation had persisted. */
  startedFromDisk: boolean;
  /**
   * The sequence number of the last invariant-related trace event from this node. These events are numbered
   * consecutively, so a gap means that some were lost.
   */
  report: number;
  receivedCount: number;
  highest: number;
  lost: number;
  /** The highest epoch reported, and the event that reported it. */
  epoch: { readonly value: number; readonly event: TraceEventRef } | null;
  /**
   * The last log index that the node reported applying. It is null if unknown, in which case the next
   * reported index is not checked for a gap.
   */
  applied: { readonly value: number; readonly event: TraceEventRef } | null;
  /** The last delivered sequence number for each origin and incarnation. */
  readonly delivered: Map<string, { readonly value: number; readonly event: TraceEventRef }>;
};

/** Maximum number of incarnations tracked. Beyond it, the oldest are evicted. */
const maxIncarnations = 1_024;
const maxOrigins = 512;

/**
 * Tracks what each node has reported in its trace, such as its epoch and applied index, separately for each
 * period between a start and a crash.
 */
export class NodeProgressTracker {
  readonly #tracks = new Map<string, NodeProgressSinceStart>();

  of({ node, incarnation }: Pick<TraceEvent, 'node' | 'incarnation'>): NodeProgressSinceStart {
    const key = `${node} ${incarnation}`;
    const known = this.#tracks.get(key);
    if (known !== undefined) return known;
    const track: NodeProgressSinceStart = {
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

  /** Returns the nodes whose server process has reported any trace event, excluding `byzantineNodes`. */
  reporters(byzantineNodes: ReadonlySet<NodeId>): ReadonlySet<NodeId> {
    const serving = [...this.#tracks].filter(([, { hasServer }]) => hasServer);
    const nodes = serving.map(([key]) => nodeOf(key));
    return new Set(nodes.filter((node) => !byzantineNodes.has(node)));
  }

  /**
   * Counts the trace events that the invariant checks need but that never arrived. If nothing arrived from
   * before a node's restart, that counts as one missing event.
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
 * Clears the progress recorded for a node when its server starts. This can happen without a crash, when the
 * node leaves the cluster and rejoins.
 */
export function resetNodeProgress(track: NodeProgressSinceStart): void {
  track.epoch = null;
  track.applied = null;
  track.delivered.clear();
}

/** Records the last delivery from an origin, and evicts the oldest origins if there are too many. */
export function recordLastDelivery(
  track: NodeProgressSinceStart,
  key: string,
  value: number,
  event: TraceEventRef,
): void {
  track.delivered.delete(key);
  track.delivered.set(key, { value, event });
  evictOldest(track.delivered, maxOrigins);
}
