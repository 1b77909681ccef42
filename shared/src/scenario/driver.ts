import type { MessageDisplayInfo, NodeId, Observation, RequestError, Violation } from '../core/index.js';
import type { BasicStoreCommand, CommandResult, Json } from '../store/index.js';
import type { TraceEvent } from '../trace/index.js';

/** Thrown when a scenario step cannot be performed. The message says why and what to do instead. */
export class ScenarioDriverError extends Error {
  override readonly name = 'ScenarioDriverError';
}

export type ScenarioClusterSpec = {
  readonly nodes: number;
  readonly protocol: string;
  readonly seed: number;
  readonly options: Json;
};

export type ScenarioLink = { readonly from: NodeId; readonly to: NodeId };

/**
 * Selects the messages that a scenario step applies to, by kind and by the ids of the sender and receiver.
 * Null matches any node.
 */
export type MessageFilter = {
  readonly kinds: readonly string[];
  readonly from: readonly NodeId[] | null;
  readonly to: readonly NodeId[] | null;
};

/** The action that a step performs on the cluster, with roles and names resolved to node ids. */
export type ScenarioDriverAction =
  | { readonly type: 'crash'; readonly node: NodeId; readonly survivingWrites: number }
  | { readonly type: 'restart'; readonly node: NodeId }
  /** Replaces the set of cut links. */
  | { readonly type: 'setCuts'; readonly cuts: readonly ScenarioLink[] }
  | { readonly type: 'hold' | 'release'; readonly filter: MessageFilter }
  | { readonly type: 'deliver' | 'copy' | 'drop'; readonly first: boolean; readonly filter: MessageFilter }
  | { readonly type: 'fire'; readonly node: NodeId; readonly timer: string }
  | { readonly type: 'slowDisk'; readonly node: NodeId; readonly writeMs: number }
  /** Runs the node's clock at this percentage of normal speed. 100 ends the fault. */
  | { readonly type: 'slowClock'; readonly node: NodeId; readonly percent: number }
  | { readonly type: 'failWrite'; readonly node: NodeId };

/** A message that was held back in the network until a scenario step delivered, duplicated or dropped it. */
export type HeldMessage = ScenarioLink & { readonly info: MessageDisplayInfo };

/** The currently observable state of one node. */
export type ObservableNodeState = {
  readonly up: boolean;
  /** Null while the node is down or its disk is still opening. */
  readonly observation: Observation | null;
  readonly digest: string | null;
  /**
   * Returns the applied value at a path, with version 0 if there is none. Returns null while the node is
   * down.
   */
  readonly value: (path: string) => { readonly value: Json; readonly version: number } | null;
};

/** The value that was chosen, and the node that proposed it. */
export type ChosenValue = {
  readonly ok: true;
  readonly op: 'propose';
  readonly value: Json;
  readonly by: NodeId;
};

/** The answer to a scenario's request. An accepted broadcast has a null result. */
export type ScenarioRequestAnswer =
  | { readonly ok: true; readonly result: CommandResult | ChosenValue | null }
  | { readonly ok: false; readonly error: RequestError };

/**
 * A trace event with the time since the scenario's cluster started. Unlike a node's clock, this time is not
 * reset by a crash.
 */
export type TimedTraceEvent = { readonly atMs: number; readonly event: TraceEvent };

/** An invariant violation, with the statement of the invariant and the time. */
export type ScenarioViolation = Violation & { readonly description: string; readonly atMs: number };

/**
 * The interface through which a scenario controls its cluster, which is either simulated or made of real
 * tabs. A driver identifies nodes only by id and knows nothing of the scenario language. Its methods reject
 * with a `ScenarioDriverError` if they cannot perform an action.
 */
export interface ScenarioDriver {
  /** Time since the cluster was opened, in ms. */
  readonly nowMs: number;
  /** The first invariant violation, after which the cluster stops. */
  readonly violation: ScenarioViolation | null;
  /** Starts the cluster and resolves to its node ids, ordered by node number. May be called only once. */
  open(spec: ScenarioClusterSpec): Promise<readonly NodeId[]>;
  /** Performs an action. Resolves to the messages affected by a `deliver`, `copy` or `drop`, oldest first. */
  act(action: ScenarioDriverAction): Promise<readonly HeldMessage[]>;
  /** Submits a command through a node's client and calls `done` once with the answer. */
  request(node: NodeId, command: BasicStoreCommand, done: (answer: ScenarioRequestAnswer) => void): void;
  /** Submits a value to broadcast or propose, and calls `done` once with the answer. */
  submitValue(
    node: NodeId,
    what: 'broadcast' | 'propose',
    value: Json,
    done: (answer: ScenarioRequestAnswer) => void,
  ): void;
  /**
   * Advances time until `done` returns true, an invariant is violated or the time `untilMs` is reached.
   * Resolves to true only in the first case. `done` is checked after each event.
   */
  run(untilMs: number, done: () => boolean): Promise<boolean>;
  /**
   * Advances time until no message or write is pending, up to `untilMs`. Resolves to whether the cluster
   * settled.
   */
  settle(untilMs: number): Promise<boolean>;
  inspect(node: NodeId): ObservableNodeState;
  /** Returns the kinds of all messages sent so far, as the protocol names them. */
  kindsSent(): ReadonlySet<string>;
  /** Returns the trace events emitted since the last call. */
  takeEvents(): readonly TimedTraceEvent[];
}
