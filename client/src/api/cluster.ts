import type { InvariantReport } from '@quorate/checkers/traces';
import type { Observation, RuleChanges, SafetyRule } from '@quorate/protocols/core';
import type { PauseTrigger } from '@quorate/runtime';
import type { ByzantineBehaviourName, FaultWithId, ManualPlay } from '@quorate/runtime/faults';
import type { Situation } from '@quorate/runtime/situation';

/* What can be observed about a cluster, whether or not it runs in a room. */

/**
 * How two tabs are connected: by WebRTC (directly or through a TURN server) or through the signaling server's
 * relay.
 */
export type LinkPath = 'direct' | 'turn' | 'relayed';

/**
 * One node of a cluster, with the real or simulated tab that runs it. Its presence is `left` if the user
 * pressed Leave, and `crashed` if the tab was simply closed.
 */
export type NodeInfo = {
  readonly id: string;
  /** The display name, unique within the room. A second Ada becomes "Ada (2)". */
  readonly name: string;
  /** The name without the numeric suffix. Present only if a suffix was added. */
  readonly chosenName?: string;
  /** The node that now has this node's seat, because the student returned without this node's key and disk. */
  readonly replacedBy?: string;
  /** Present if the node is a spare: the id of the member in whose browser it runs. */
  readonly holder?: string;
  /** Present if the node is a spare that has been moved to a tab of its own. */
  readonly hasOwnTab?: true;
  /** Present if the tab has asked its group to replace its nodes. See `GroupsApi.handOver`. */
  readonly isLeaving?: true;
  readonly self: boolean;
  /** Whether this tab is the room's host. It and `coHost` are absent if the cluster is not a room. */
  readonly host?: boolean;
  readonly coHost?: boolean;
  readonly watching: boolean;
  /**
   * The state of the local tab's connection to this tab. A working connection is named after its path, such
   * as `direct`. `self` means that this is the local tab. `indirect` means that it is reachable only through
   * other tabs.
   */
  readonly link: 'self' | 'connecting' | LinkPath | 'backoff' | 'silent' | 'indirect' | 'closed';
  readonly presence: 'here' | 'crashed' | 'left';
  /** Present if the tab is absent but was not seen to close. It may only be asleep or offline. */
  readonly vanished?: true;
  /** The state of the tab's node: not in a run, running, or crashed with the Crash button. */
  readonly nodeState: 'idle' | 'running' | 'crashed';
  /** The other tab that pressed Crash, while the node is crashed. */
  readonly crashedBy?: string;
  /** The ids of the tabs to which this tab reports a link. Absent outside a room. */
  readonly links?: readonly string[];
  /** The tab's links that go through a TURN server or the relay. */
  readonly indirectLinks?: readonly { readonly to: string; readonly by: Exclude<LinkPath, 'direct'> }[];
  /** The name of the tab's browser. Absent if the node does not run in a browser tab of its own. */
  readonly browser?: string;
  readonly roundTripMs?: number | null;
};

/**
 * Describes one kind of Byzantine behaviour, such as equivocation, that a node shows or has shown in the
 * current run.
 */
export type ByzantineNodeInfo = {
  readonly node: string;
  readonly strategy: ByzantineBehaviourName;
  /** The choices so far, if this page plays the node by hand. */
  readonly play?: ManualPlay;
  /**
   * True if everyone in the room has been shown that the node is Byzantine. Otherwise only the node's own tab
   * and the tab that made it Byzantine know.
   */
  readonly revealed: boolean;
  /** True if the Byzantine behaviour was made public and has since stopped. */
  readonly ended: boolean;
  /**
   * True if this tab may stop the node's Byzantine behaviour. A student cannot stop behaviour that the host
   * enabled.
   */
  readonly canEnd: boolean;
};

/**
 * The latest state summary that a node sent to the room.
 *
 * - `applied`: the index of the last applied entry, and the store's digest at that index.
 * - `decided`: the last few decided commands or broadcasts, or the chosen value, oldest first. Long ones are
 *   truncated.
 * - `tally`: the most common values that users submitted, with their counts. Only each tab's latest value is
 *   counted.
 */
export type NodeSummary = {
  readonly observation: Observation;
  readonly applied: readonly [index: number, digest: string] | null;
  readonly decided: readonly string[];
  readonly tally: readonly (readonly [words: string, count: number])[];
  /** The factor by which the node has lengthened its timeouts for a slow network. Absent if it has not. */
  readonly timeoutScale?: number;
};

/** A run's situation, with the node that plays each of its lines. */
export type RunSituation = { readonly situation: Situation; readonly players: readonly string[] };

export type ClusterStatus = {
  readonly protocol: string | null;
  /** The full options of the running protocol, or null if they are unknown or nothing is running. */
  readonly options: unknown;
  /**
   * The id of the protocol run that this tab displays. It is the run that the tab takes part in, unless the
   * user has selected another.
   */
  readonly run: string | null;
  /** The group's name, such as `Group 1`, or null if the run spans the whole room. */
  readonly group: string | null;
  /**
   * True if this tab's node takes part in the run, as a voter or not. It can be false only when the room is
   * split into groups.
   */
  readonly isMember: boolean;
  readonly running: boolean;
  /**
   * This node's role in its protocol, such as `leader`, `follower` or `primary`, or `client` for a
   * non-voter. Null if there is no run or the run belongs to another group.
   */
  readonly role: string | null;
  readonly epoch: number;
  /**
   * The cluster's leader, as the headline names it: the node that is up and leads the latest epoch that has had a
   * leader. Null if there is none, or if this page does not know its state. This tab's own node may still follow another.
   */
  readonly leader: string | null;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly digest: string | null;
  readonly voters: readonly string[];
  /**
   * The new voter set during a membership change. Until the change completes, decisions need a majority of
   * both sets.
   */
  readonly incoming: readonly string[];
  /** Nodes that are catching up with the log before they become voters. */
  readonly learners: readonly string[];
  /** The members of a group who are present, but have yet to be added to its free cluster. */
  readonly newcomers: readonly string[];
  /** The latest state summary that each node sent to the room, by node id. */
  readonly nodes: { readonly [node: string]: NodeSummary };
  readonly speed: number;
  readonly paused: boolean;
  /**
   * The kind of protocol event, such as a vote or a commit, at which the run will pause automatically. Null
   * if no such pause is pending.
   */
  readonly until: PauseTrigger | null;
  /** The chosen event at which the run has paused. Null if it is running or was paused manually. */
  readonly stoppedAt: PauseTrigger | null;
  /**
   * The number of trace events that this tab has seen. Pass it to `trace` as `since` to get only newer
   * events.
   */
  readonly traceCursor: number;
};

/** How a run differs from its protocol. `nodes` is the number of voters that count towards its quorums. */
export type ChangedRules = RuleChanges & { readonly protocol: string; readonly nodes: number };

/** An active fault and the number of messages that it has affected. */
export type ActiveFault = FaultWithId & { readonly affectedCount: number };

/**
 * The result of checking a run's invariants against the states that its nodes report. Reports from the known
 * Byzantine nodes in `excluded` are ignored (see docs/api.md for the exception). `missing` counts the reports
 * that have not arrived yet, which could still reveal a violation.
 */
export type SafetyReport = InvariantReport & {
  readonly run: string;
  /** The number of Byzantine nodes that the protocol tolerates with this number of voters. */
  readonly byzantineTolerated: number;
  readonly excluded: readonly string[];
  /** The servers that have been restarted with an empty disk in this run. Their reports still count. */
  readonly lostDisks: readonly string[];
  /** The safety rules that the run has switched off with the option `unsafeDisabledRules`. */
  readonly disabledRules: readonly SafetyRule[];
};
