import type { InstanceName, MessageInfo, NodeId, Observation, RunId } from '@quorate/shared/core';
import type { LossReason, MessageId, TouchedBy } from '@quorate/shared/trace';
import { noStory, type Story } from '../../story/index.js';
import { newClock, type ViewClock } from './clock.js';
import type { Contents } from './contents.js';
import type { Deliveries } from './deliveries.js';
import type { LeaseSpans } from './lease-spans.js';
import type { Spreads } from './spreads.js';
import type { Tallies } from './tallies.js';

/** A node's timer, with its start and due times in the view's cluster time. */
export type ViewTimer = { readonly setMs: number; readonly dueMs: number };

/**
 * A node's epoch from `atMs` onwards, or null while it is down. It colours the node's column in the
 * space-time diagram.
 */
export type ReignSpan = { readonly atMs: number; readonly reign: number | null };

/** The state of one node as reconstructed from its trace. Times are in the view's cluster time. */
export type NodeView = {
  readonly id: NodeId;
  readonly life: number;
  readonly lab: 'running' | 'crashed' | 'stopped';
  /** When the node last started, stopped or crashed. */
  readonly sinceMs: number;
  readonly observation: Observation | null;
  readonly digest: string | null;
  readonly timers: { readonly [timer: string]: ViewTimer };
  readonly reigns: readonly ReignSpan[];
  readonly leases: LeaseSpans;
};

/**
 * One protocol message and its progress. It is `flying` from sending until its arrival is reported, and then
 * `waiting` in the receiver's inbox until `endMs`. `seenMs` is when this tab first learned of it, on the
 * tab's own clock.
 */
export type Flight = {
  readonly id: MessageId;
  readonly from: NodeId;
  readonly to: NodeId;
  /**
   * The sending process instance while the message is in transit, and the receiving one after it arrives.
   * Each instance has its own inbox.
   */
  readonly instance: InstanceName;
  readonly info: MessageInfo;
  readonly sentMs: number;
  readonly endMs: number | null;
  readonly end: 'flying' | 'waiting' | 'delivered' | 'lost';
  readonly reason: LossReason | null;
  readonly touched: readonly TouchedBy[];
  readonly seenMs: number;
};

type Scalars = { readonly [key: string]: string | number | boolean | null };

/**
 * One line of the event log. `code` is `note:CODE` for a protocol's note, and `count` is the number of merged
 * repetitions.
 */
export type Happening = {
  readonly key: number;
  /** The cluster times of the first and the last repetition. */
  readonly atMs: number;
  readonly lastMs: number;
  readonly node: NodeId;
  readonly code: string;
  readonly data: Scalars;
  readonly reign: number;
  readonly count: number;
};

/**
 * The number of messages sent per second of this tab's clock, excluding auxiliary layers such as the failure
 * detector.
 */
export type Traffic = { readonly sinceMs: number; readonly counted: number; readonly perSecond: number };

/** The state from which the cluster view is drawn, derived from the trace events of one run. */
export type ViewState = {
  readonly run: RunId | null;
  readonly clock: ViewClock;
  readonly nodes: ReadonlyMap<NodeId, NodeView>;
  /** The messages that are in transit or in an inbox, oldest first. */
  readonly flights: ReadonlyMap<MessageId, Flight>;
  /** The messages that were delivered or lost, oldest first. */
  readonly landed: readonly Flight[];
  readonly deliveries: Deliveries;
  /** Each node's store digest after each log entry, and its batch digest at each PBFT sequence number. */
  readonly stores: Contents;
  readonly batches: Contents;
  readonly spreads: Spreads;
  readonly story: Story;
  /** The event log, oldest first. */
  readonly happened: readonly Happening[];
  readonly traffic: Traffic;
  /** The nodes whose tab or worker the room knows to be down. A killed node cannot report this itself. */
  readonly down: ReadonlySet<NodeId>;
  /** Counts of the trace events that the nodes emitted and of those that reached this tab. */
  readonly tallies: Tallies;
};

/** Limits on the size of the view state's collections. */
export const flightsMax = 2000;
export const landedMax = 1500;
export const happenedMax = 120;
export const reignSpansMax = 40;
/**
 * Maximum number of recorded events. It covers one hour of nine tabs in slow motion, at about 28,000 events
 * per ten minutes.
 */
export const heardMax = 170_000;

export function emptyView(run: RunId | null): ViewState {
  return {
    run,
    clock: newClock(),
    nodes: new Map(),
    flights: new Map(),
    landed: [],
    deliveries: new Map(),
    stores: new Map(),
    batches: new Map(),
    spreads: new Map(),
    story: noStory,
    happened: [],
    traffic: { sinceMs: 0, counted: 0, perSecond: 0 },
    down: new Set(),
    tallies: new Map(),
  };
}
