import { effect, type ReadonlySignal, untracked } from '@preact/signals';
import { allowsReconfiguration, type ProtocolKind } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { Situation } from '@quorate/runtime/situation';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { TimedAction } from '@quorate/simulator';
import type { RunSituation } from '../api/cluster.js';
import { QuorateError } from '../api/error.js';
import type {
  ActiveFault,
  ByzantineNodeInfo,
  ClientApi,
  ClusterStatus,
  Command,
  EquivocationEvidence,
  Json,
  NodeInfo,
  RunControlApi,
  SafetyReport,
} from '../api/types.js';
import type { NodeTable } from '../room/observation/index.js';

/**
 * A set of nodes that run a protocol: on real tabs, in a simulation or in a recording. Every cluster can be
 * observed. Anything else is a capability, which is null if the cluster does not have it.
 */
export interface Cluster {
  /** Every node, whether or not it takes part in the current run. */
  readonly nodes: ReadonlySignal<readonly NodeInfo[]>;
  /** The status of the displayed run. Updates are throttled, so it may be 250 ms old. */
  readonly status: ReadonlySignal<ClusterStatus>;
  /** The latest run, if it has been stopped and `onTrace` can still replay its trace events. */
  readonly stoppedRun?: RunIdentity | null;
  /** The situation from which the displayed run has started, or null if it started empty. */
  readonly situation: ReadonlySignal<RunSituation | null>;
  readonly faults: ReadonlySignal<readonly ActiveFault[]>;
  /** The Byzantine nodes that this page may know about. A node appears once for each of its strategies. */
  readonly byzantineNodes: ReadonlySignal<readonly ByzantineNodeInfo[]>;
  /** Evidence of equivocation, collected from all runs. */
  readonly evidence: ReadonlySignal<readonly EquivocationEvidence[]>;
  /** True if all nodes read the same clock, so that the time of a crash is known exactly. */
  readonly hasSharedClock: boolean;
  /** Returns the current time on the clock that the trace is displayed on. It is virtual in a simulation. */
  nowMs(): number;
  /** Returns the estimated current time on each node's own clock, if the nodes have separate clocks. */
  readNodeClocks?(): ReadonlyMap<string, number> | undefined;
  /** Returns the current status, without the delay of `status`. */
  readStatus(): ClusterStatus;
  /** Returns what this page knows about each node of a run, without any delay. It is empty unless that run is displayed. */
  readNodes(run: string | null): NodeTable;
  /** Subscribes to changes of that table, if it can change without a trace event. Returns an unsubscribe function. */
  onNodesChange?(listener: () => void): (() => void) | undefined;
  /** Returns the result of checking the displayed run's invariants, or null if nothing has been checked. */
  safety(): SafetyReport | null;
  /** Returns the trace events so far, skipping the first `since`. See `ClusterStatus.traceCursor`. */
  trace(since?: number): readonly TraceEvent[];
  /**
   * Subscribes to new trace events, in batches. A simulation that was restored from an earlier time first
   * emits its history. Returns an unsubscribe function.
   */
  onTrace(listener: (events: readonly TraceEvent[]) => void): () => void;
  readonly control: ClusterControl | null;
  readonly rewind: ClusterRewind | null;
}

export type { RunSituation };

/** What is needed to display a run's trace. */
export type RunIdentity = {
  readonly run: string;
  readonly protocol: string;
  readonly voters: readonly string[];
  readonly options: unknown;
};

/** The capability to start runs, submit commands and inject faults. */
export interface ClusterControl extends RunControlApi {
  /** Whether this page has permission to control the run. Without it, calls reject with `not-host`. */
  readonly isAllowed: ReadonlySignal<boolean>;
  /** Replaces the run in progress, if any, with one that starts paused from a situation. */
  startSituation(situation: Situation): Promise<void>;
  /** Makes any node submit a command, and resolves once that node has the result, which is in the trace. */
  submit(node: string, command: Command, run?: string): Promise<void>;
  /** Makes any node broadcast a value, and resolves once that node has accepted it. */
  broadcast(node: string, value: Json, run?: string): Promise<void>;
  /** Makes any node propose a value, and resolves once that node knows which value was chosen. */
  propose(node: string, value: Json, run?: string): Promise<void>;
  /**
   * Returns the client API of a node, which returns results to the caller and needs no permission. Returns
   * null if this page cannot act as that node, for example because the node runs in another tab.
   */
  clientOf(node: string): ClientApi | null;
  /** Changes which node the user acts as. Null if that cannot be changed, as in a room of real tabs. */
  readonly setOwnNode: ((node: string) => void) | null;
}

/** One alternative history of a simulated run. */
export type ClusterBranch = {
  readonly id: number;
  readonly isShown: boolean;
  /** The id of the parent branch, or null for the original run. */
  readonly from: number | null;
  /**
   * The first difference from the parent branch: an action that this branch adds or, if `isLeftOut` is true,
   * omits. Null if there is no difference yet.
   */
  readonly change: (TimedAction & { readonly isLeftOut: boolean }) | null;
};

/**
 * The capability to go back to an earlier time and continue from there in a new branch. Showing a branch
 * replaces the page's cluster with a new one.
 */
export interface ClusterRewind {
  /** All branches, in order of creation. */
  readonly branches: ReadonlySignal<readonly ClusterBranch[]>;
  /**
   * The user's actions in the displayed branch that can be undone or omitted, oldest first. Faults that were
   * added together, such as the cuts of a partition, form one action.
   */
  readonly actions: ReadonlySignal<readonly TimedAction[]>;
  /** Returns the time of the first of `actions` after a time, both on the clock of `nowMs`, or null if there is none. */
  findActionAfter(atMs: number): number | null;
  /** Creates and shows a paused branch with the state at an earlier time on the cluster's clock. */
  branchAt(atMs: number): Promise<void>;
  /** Creates and shows a branch in which the action never happened, and runs it to the current time. */
  branchWithout(action: TimedAction): Promise<void>;
  /** Creates and shows a branch from just before the user's last action. */
  undo(): Promise<void>;
  show(branch: number): Promise<void>;
  /** Whether the simulation pauses at the next invariant violation. */
  readonly pausesOnViolation: ReadonlySignal<boolean>;
  setPauseOnViolation(isWanted: boolean): void;
}

/** Returns the cluster's control capability. Throws if it has none. */
export function requireControl({ control }: Cluster): ClusterControl {
  if (control === null) throw new QuorateError('unsupported', 'This cluster cannot be controlled.');
  return control;
}

/** Whether the cluster can be controlled and this page has permission to do so. */
export function canControl({ control }: Cluster): boolean {
  return control?.isAllowed.value === true;
}

/** Whether a run is in progress, even if this page's node has crashed or takes no part in it. */
export function isRunActive({ status }: Cluster): boolean {
  return status.value.run !== null;
}

/**
 * Returns the id of the displayed run. Pass it to control methods, so that a late action cannot affect the
 * next run.
 */
export function getRunId({ status }: Cluster): string | undefined {
  return status.value.run ?? undefined;
}

/** Returns the kind of the running protocol, or `'log'` if nothing is running. */
export function getProtocolKind({ status }: Cluster): ProtocolKind {
  return findManifest(status.value.protocol ?? '')?.kind ?? 'log';
}

/** Whether the running protocol is known to need a quorum. */
export function needsQuorum(cluster: Cluster): boolean {
  return ['log', 'decision'].includes(getProtocolKind(cluster));
}

/** Whether the running protocol tolerates Byzantine nodes. */
export function toleratesByzantine({ status }: Cluster): boolean {
  return findManifest(status.value.protocol ?? '')?.faultModel.maxByzantineNodes !== undefined;
}

/** Whether the running protocol assumes FIFO links, so that no message may overtake another. */
export function assumesOrderedLinks({ status }: Cluster): boolean {
  return findManifest(status.value.protocol ?? '')?.faultModel.assumesOrderedLinks === true;
}

/** Whether the run supports changing its voters and leader. */
export function supportsReconfiguration({ status }: Cluster): boolean {
  return allowsReconfiguration(findManifest(status.value.protocol ?? ''), status.value.options);
}

/** Whether a table's voters follow its people without a new run. A situation keeps the nodes with which it has started. */
export function followsTable(cluster: Cluster): boolean {
  return supportsReconfiguration(cluster) && cluster.situation.value === null;
}

/** Calls `then` whenever a different run starts. Stopping a run does not call it. */
export function onRunChange({ status }: Cluster, then: () => void): void {
  let last: string | null = null;
  effect(() => {
    const { run } = status.value;
    if (run === null || run === last) return;
    last = run;
    untracked(then);
  });
}
