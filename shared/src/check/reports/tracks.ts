import { forgetOldest, type NodeId } from '../../core/index.js';
import type { TraceEvent } from '../../trace/index.js';
import type { EventRef } from './claims.js';

/** The progress of one incarnation of a node, according to its reports. */
export type Track = {
  /**
   * Whether the node's server instance has reported anything. Only server reports are checked against
   * invariants.
   */
  serves: boolean;
  /** Whether the server started from state that an earlier incarnation had persisted. */
  isReturn: boolean;
  /** Number of the last report. The next one follows consecutively unless some are lost. */
  report: number;
  got: number;
  highest: number;
  lost: number;
  /** The highest epoch reported, and the event that reported it. */
  reign: { readonly value: number; readonly event: EventRef } | null;
  /** The last applied index, or null if it is unknown and the next one cannot be checked. */
  applied: { readonly value: number; readonly event: EventRef } | null;
  /** The last delivered sequence number for each origin and incarnation. */
  readonly delivered: Map<string, { readonly value: number; readonly event: EventRef }>;
};

/** Maximum number of incarnations tracked. Beyond it, the oldest are evicted. */
const tracksMax = 1_024;
const originsMax = 512;

/** Tracks the reported progress of each incarnation of each node. */
export class Tracks {
  readonly #tracks = new Map<string, Track>();

  of({ node, life }: Pick<TraceEvent, 'node' | 'life'>): Track {
    const key = `${node} ${life}`;
    const known = this.#tracks.get(key);
    if (known !== undefined) return known;
    const track: Track = {
      serves: false,
      isReturn: false,
      report: 0,
      got: 0,
      highest: 0,
      lost: 0,
      reign: null,
      applied: null,
      delivered: new Map(),
    };
    this.#tracks.set(key, track);
    forgetOldest(this.#tracks, tracksMax);
    return track;
  }

  /** Returns the nodes whose servers have reported anything, excluding `byzantineNodes`. */
  reporters(liars: ReadonlySet<NodeId>): ReadonlySet<NodeId> {
    const serving = [...this.#tracks].filter(([, { serves }]) => serves);
    const nodes = serving.map(([key]) => nodeOf(key));
    return new Set(nodes.filter((node) => !liars.has(node)));
  }

  /**
   * Counts the server reports that are known to exist but have not arrived. An earlier incarnation that was
   * never seen counts as one.
   */
  missing(liars: ReadonlySet<NodeId>): number {
    const serving = [...this.#tracks].filter(([key, { serves }]) => serves && !liars.has(nodeOf(key)));
    const isFirst = (key: string): boolean =>
      !serving.some(([other]) => nodeOf(other) === nodeOf(key) && lifeOf(other) < lifeOf(key));
    let sum = 0;
    for (const [key, { isReturn, highest, got, lost }] of serving)
      sum += Math.max(0, highest - got) + lost + (isReturn && isFirst(key) ? 1 : 0);
    return sum;
  }
}

function nodeOf(key: string): NodeId {
  return key.split(' ')[0] ?? '';
}

function lifeOf(key: string): number {
  return Number(key.split(' ')[1]);
}

/**
 * Resets an incarnation's progress when its server starts. That can happen more than once, because a node can
 * leave its group and rejoin.
 */
export function beginAnew(track: Track): void {
  track.reign = null;
  track.applied = null;
  track.delivered.clear();
}

/** Records the last delivery from an origin, and evicts the oldest origins if there are too many. */
export function rememberDelivered(track: Track, key: string, value: number, event: EventRef): void {
  track.delivered.delete(key);
  track.delivered.set(key, { value, event });
  forgetOldest(track.delivered, originsMax);
}
