import type { NodeId, RunId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { RunSituation } from '../cluster.js';

/**
 * Records that a node went down or came back. An observer adds these events, because a node cannot report its
 * own crash.
 */
export type PresenceEvent = {
  readonly type: 'gone' | 'back';
  readonly node: NodeId;
  readonly wallMs: number;
};

/**
 * An invariant that was violated during a recorded run. `atMs`
 * is the time of the failure, or null if it concerns the whole run.
 */
export type RecordedFailure = {
  /** The name of the violated invariant. */
  readonly invariant: string;
  /** An English description of the invariant. */
  readonly description: string;
  readonly reason: string;
  readonly atMs: number | null;
};

/** A finished run, with everything needed to display it elsewhere. All timestamps use the same clock. */
export type RecordedRun = {
  /** The version of Quorate that produced the run. */
  readonly version: string;
  readonly run: RunId;
  readonly protocol: string;
  /** The protocol's parsed options. */
  readonly options: unknown;
  /** The voters at the start of the run. Later membership changes appear in `events`. */
  readonly voters: readonly NodeId[];
  /** The situation from which the run started, if any. */
  readonly situation?: RunSituation | undefined;
  /** Display names, by node id. */
  readonly names: { readonly [node: NodeId]: string };
  /** User-submitted words that must be redacted on screen. */
  readonly hiddenWords: readonly string[];
  readonly failure: RecordedFailure | null;
  /** The Byzantine nodes, whose trace events are ignored when checking invariants. */
  readonly byzantineNodes: readonly NodeId[];
  /** The servers that were restarted with an empty disk, possibly before the first event. */
  readonly lostDisks?: readonly NodeId[] | undefined;
  /** All events, in chronological order. */
  readonly events: readonly (TraceEvent | PresenceEvent)[];
};

/**
 * Returns true if a node recorded the event itself, and false if an observer added it to note that a node
 * went down or came back.
 */
export function isTraceEvent(event: TraceEvent | PresenceEvent): event is TraceEvent {
  return event.type !== 'gone' && event.type !== 'back';
}
