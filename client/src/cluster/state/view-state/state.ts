import type {
  InstanceName,
  MessageDisplayInfo,
  NodeId,
  Observation,
  Reason,
  RunId,
} from '@quorate/protocols/core';
import type {
  InternalLogEntryKind,
  MessageFaultKind,
  MessageId,
  MessageLossReason,
} from '@quorate/runtime/trace';
import type { NodeKnowledge } from '../../../room/observation/index.js';
import { emptyNarration, type Narration } from '../narration/narration-state.js';
import { createDisplayClock, type DisplayClock } from './clock.js';
import type { DeliveriesByNode, SpreadByBroadcast } from './deliveries.js';
import type { NodeDigests } from './digests.js';
import type { TraceCounts } from './trace-counts.js';

/** A node's timer, with its start and due times in the view's cluster time. */
export type ViewTimer = { readonly setMs: number; readonly dueMs: number };

/** When the latest leases that a node has held and granted end, on the view's clock. 0 means that it had none. */
export type LeaseDeadlines = { readonly heldUntilMs: number; readonly grantedUntilMs: number };

/** A command or, for an entry without one, its kind. */
export type EntryContent = {
  readonly text?: string | undefined;
  /** Identifies the client and its request. */
  readonly request?: string;
  readonly kind?: InternalLogEntryKind | undefined;
  /** See `WrittenEntry.members`. */
  readonly members?: { readonly current: readonly NodeId[]; readonly next: readonly NodeId[] };
};

/**
 * What the figures draw of one node. `incarnation`, `nodeState` and `observation` are copied from its entry in the table of
 * nodes. Times are in the view's cluster time.
 */
export type NodeView = {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly nodeState: 'running' | 'crashed' | 'stopped';
  /** When the node last started, stopped or crashed. */
  readonly sinceMs: number;
  readonly observation: Observation | null;
  readonly digest: string | null;
  readonly timers: { readonly [timer: string]: ViewTimer };
  /** The offset that was added to convert `timers` from the node's clock to the view's clock, in ms. */
  readonly timerShiftMs?: number;
  /** The node's own cluster time while it is paused. */
  readonly pausedAtMs?: number | undefined;
  readonly leases: LeaseDeadlines;
  /** The entries that this node has itself reported, keyed by `index/epoch`. */
  readonly entries?: ReadonlyMap<string, EntryContent>;
  /** The epochs of the entries that the node has most recently overwritten or truncated, by log index. */
  readonly overwritten?: ReadonlyMap<number, number> | undefined;
};

/**
 * One protocol message, tracked from its sending to its delivery or loss. It is first `in-transit`, and then
 * `waiting` in the receiver's inbox until `endMs`. `seenMs` is when this tab first learned of it, on the
 * tab's own clock.
 */
export type TrackedMessage = {
  readonly id: MessageId;
  readonly from: NodeId;
  readonly to: NodeId;
  /**
   * Which of a node's processes, such as its server or its client, has the message: the sending one while it
   * is in transit, and the receiving one afterwards.
   */
  readonly instance: InstanceName;
  readonly info: MessageDisplayInfo;
  readonly sentMs: number;
  readonly endMs: number | null;
  /** When it was sent and when it ended, on this tab's clock. Unlike cluster time, that advances during a pause. */
  readonly sentLocalMs?: number | undefined;
  readonly endLocalMs?: number | undefined;
  readonly end: 'in-transit' | 'waiting' | 'delivered' | 'lost';
  readonly reason: MessageLossReason | null;
  readonly appliedFaults: readonly MessageFaultKind[];
  readonly seenMs: number;
  /** Why the receiver handled it as it did, with the deciding reason first. Only a delivered message has any. */
  readonly reasons?: readonly Reason[] | undefined;
  /** Why the sender has refused the request that this message answers. */
  readonly refusalReasons?: readonly Reason[] | undefined;
};

/** A step of a node, as the trace reports it. `from` is the sender of the message that the node handled. */
export type TracedStep = {
  readonly node: NodeId;
  readonly from?: NodeId | undefined;
  readonly reasons?: readonly Reason[] | undefined;
};

type Scalars = { readonly [key: string]: string | number | boolean | null };

/**
 * One line of the event log. `code` identifies the kind of event, and starts with `note:` for a
 * protocol-specific one. `count` is the number of repetitions merged into the line.
 */
export type EventLogItem = {
  readonly key: number;
  /** The cluster time of the event's first occurrence. */
  readonly atMs: number;
  /** The same moment on this tab's clock, which orders the events of one pause. */
  readonly localMs?: number;
  readonly lastMs: number;
  readonly node: NodeId;
  readonly code: string;
  readonly data: Scalars;
  readonly epoch: number;
  readonly count: number;
  /** The steps behind the latest occurrences, newest first. Each keeps its own node's values. */
  readonly steps?: readonly TracedStep[] | undefined;
};

/** The state from which the cluster view is drawn, derived from the trace events of one run. */
export type ViewState<Node extends NodeKnowledge = NodeKnowledge> = {
  readonly run: RunId | null;
  readonly clock: DisplayClock;
  readonly nodes: ReadonlyMap<NodeId, NodeView>;
  /** The cluster time of each node's latest trace event. */
  readonly tracedUntilMs: ReadonlyMap<NodeId, number>;
  /** The messages that are in transit or in an inbox, oldest first. */
  readonly flights: ReadonlyMap<MessageId, TrackedMessage>;
  /** The messages that a breakpoint withholds at their senders, oldest first. */
  readonly held: ReadonlyMap<string, TrackedMessage>;
  /** The messages that were delivered or lost, oldest first. */
  readonly completed: readonly TrackedMessage[];
  readonly deliveries: DeliveriesByNode;
  readonly batches: NodeDigests;
  readonly spread: SpreadByBroadcast;
  readonly narration: Narration<Node>;
  /** The event log, oldest first. */
  readonly eventLog: readonly EventLogItem[];
  /** The nodes whose tab or worker the room knows to be down. A killed node cannot report this itself. */
  readonly down: ReadonlySet<NodeId>;
  /** Counts of the trace events that the nodes emitted and of those that reached this tab. */
  readonly tallies: TraceCounts;
};

/** Maximum number of in-flight messages that the view state tracks. */
export const maxInFlightMessages = 2000;
export const maxCompletedMessages = 1500;
export const maxEventLogItems = 120;
/**
 * Maximum number of recorded events. It covers one active hour of nine tabs in slow motion, at about 28,000 events
 * per ten minutes. A large event counts as several (see `getTraceEventWeight`).
 */
export const maxRecordedItems = 170_000;

export function emptyViewState(run: RunId | null): ViewState {
  return {
    run,
    clock: createDisplayClock(),
    nodes: new Map(),
    tracedUntilMs: new Map(),
    flights: new Map(),
    held: new Map(),
    completed: [],
    deliveries: new Map(),
    batches: new Map(),
    spread: new Map(),
    narration: emptyNarration,
    eventLog: [],
    down: new Set(),
    tallies: new Map(),
  };
}
