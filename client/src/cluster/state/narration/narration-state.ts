import type { Epoch, Index, NodeId } from '@quorate/protocols/core';
import type { InternalLogEntryKind, TraceEvent } from '@quorate/runtime/trace';
import type { KnownNode, NodeKnowledge, NodeTable } from '../../../room/observation/index.js';
import type { CutLinks, EventTime, TimelineEvent } from '../timeline/timeline-events.js';
import type { CommandLogEntry } from './command-entry.js';
import type { AcceptedProposals } from './proposals.js';

/** A broadcast message and the nodes that have delivered it. */
export type TrackedBroadcast = {
  readonly origin: NodeId;
  readonly originIncarnation: number;
  readonly text: string;
  /** Each node's first delivery, and the last of its incarnations to deliver the message. `seenMs` is on this tab's clock. */
  readonly deliveredBy: ReadonlyMap<
    NodeId,
    { readonly seenMs: number; readonly relayedBy: NodeId | undefined; readonly lastIncarnation: number }
  >;
};

/** A note from a node's trace, with the time at which this tab saw it. */
export type StoredTraceNote = Pick<
  Extract<TraceEvent, { readonly type: 'note' }>,
  'node' | 'code' | 'data'
> & {
  readonly seenMs: number;
};

/**
 * A summary of what has happened in a run, derived from the trace. It is immutable, and updates reuse the
 * parts that do not change.
 */
export type Narration<Node extends NodeKnowledge = NodeKnowledge> = {
  readonly nodeTable: NodeTable<Node>;
  /** The cut links that each node last reported, with the incarnation that made the report. */
  readonly cuts: ReadonlyMap<NodeId, { readonly incarnation: number; readonly links: CutLinks }>;
  /** The links that are currently cut. */
  readonly cut: CutLinks;
  /** Entries that no node has reported as committed, keyed by index and epoch, oldest first. */
  readonly uncommitted: ReadonlyMap<string, CommandLogEntry>;
  /** The most recently committed entries, keyed by log index. */
  readonly committed: ReadonlyMap<Index, CommandLogEntry>;
  /** Committed entries that repeat an earlier request and are therefore not executed, keyed by log index. */
  readonly duplicates: ReadonlyMap<Index, CommandLogEntry>;
  /** The kinds of the most recent entries without a command, keyed by log index and then by epoch. */
  readonly internalEntries: ReadonlyMap<Index, ReadonlyMap<Epoch, InternalLogEntryKind>>;
  /** The proposals that nodes have accepted from a leader, if the protocol reports them. */
  readonly proposals: AcceptedProposals;
  /** The most recent notes that the protocol has chosen to keep, oldest first. */
  readonly notes: readonly StoredTraceNote[];
  /** The most recent messages of a broadcast protocol, keyed by a string that identifies each message. */
  readonly broadcasts: ReadonlyMap<string, TrackedBroadcast>;
  /** When each node that was added during the run was first reported to be a voter. */
  readonly joins: ReadonlyMap<NodeId, EventTime>;
  /** The timeline events, oldest first. */
  readonly events: readonly TimelineEvent[];
};

/** A narration from which sentences may be built, because it has no unknown node. */
export type KnownNarration = Narration<KnownNode>;

/** The narration before anything has happened. A page uses it before the reducers have loaded. */
export const emptyNarration: Narration = {
  nodeTable: new Map(),
  cuts: new Map(),
  cut: [],
  uncommitted: new Map(),
  committed: new Map(),
  duplicates: new Map(),
  internalEntries: new Map(),
  proposals: new Map(),
  notes: [],
  broadcasts: new Map(),
  joins: new Map(),
  events: [],
};
