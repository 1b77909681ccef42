import type { ReadonlySignal } from '@preact/signals';
import type { NodeId, Observation } from '@quorate/shared/core';
import type { FunctionComponent } from 'preact';
import type { ClusterStatus, NodeInfo } from '../api/types.js';
import type { DiagramStyle, OverlayLink } from '../model/layout/diagram-style.js';
import type { Member } from '../model/membership/member.js';
import type { QuorumConfig } from '../model/membership/voters.js';
import type { TraceRules } from '../model/trace-rules.js';
import type { TrackedMessage, ViewState } from '../model/view-state/state.js';
import type { HeadlineRules } from './common/log/headline.js';
import type { ProtocolFigure } from './protocol-figure.js';
import type { ProtocolText } from './protocol-text.js';

/**
 * Defines how one protocol is drawn and narrated. `createLogView` and `createBroadcastView` build most of it
 * for a protocol of their family.
 */
export type ProtocolView = {
  readonly text: ReadonlySignal<ProtocolText>;
  readonly trace: TraceRules;
  readonly figure: ProtocolFigure;
  readonly diagram: DiagramStyle;
  /** Returns the headline for the current state of the run, or null if there is nothing to report. */
  readonly describeRun: (run: NarratedRun) => ExplainedSentence | null;
  /** Describes one node for the cluster diagram. `nodes` lists all nodes of its cluster. */
  readonly describeNode: (member: Member, state: ViewState, nodes: readonly NodeId[]) => NodeStatus;
  /** Returns a node's numbers in the cluster table, which appear between its role and its state. */
  readonly tableColumnsOf: (observation: Observation) => readonly number[];
  /** Shows the state of all nodes, beside the cluster diagram. */
  readonly Results: FunctionComponent<PanelProps>;
  /** Shows the state of the user's own node, on a phone. */
  readonly OwnState: FunctionComponent<OwnStateProps>;

  /**
   * The rules for computing the one-sentence summary of the cluster's state. Only log-based protocols have
   * them.
   */
  readonly headline?: HeadlineRules;
  /** Counts a run's nodes by role if only some count towards a quorum. Returns null if all do. */
  readonly describeRoles?: (voters: readonly NodeId[], options: unknown) => string | null;
  /** Shows all nodes' logs merged into one. */
  readonly History?: FunctionComponent<PanelProps>;
  /** Shows a remark above the cluster diagram. */
  readonly Notice?: FunctionComponent<PanelProps>;
  /** Explains why a node's attempt to start a new epoch cannot succeed. Returns null if it can. */
  readonly explainStalledElection?: (run: NarratedRun, node: NodeId) => string | null;
  /** Returns the phase of one node or of the cluster, as a key of `text.phases`, or null while it is idle. */
  readonly phase?: {
    readonly ofNode: (observation: Observation) => string | null;
    readonly ofCluster: (running: readonly Observation[]) => string | null;
  };
  /** Returns whether the inspector omits a field of `Observation.detail`, given whether its node is running. */
  readonly isFieldHidden?: (name: string, isRunning: boolean) => boolean;
  /** True if the first node whose election timeout expires tries to become leader. */
  readonly hasElectionTimeout?: boolean;
  /** True if only the sender transmits a broadcast, so that its crash can leave the broadcast incomplete. */
  readonly isNeverRelayed?: boolean;
  /** The invariants that a figure in the protocol's paper names. The safety panel lists them apart. */
  readonly paperInvariants?: { readonly figure: number; readonly names: readonly string[] };
  /** The overlay network to draw instead of a link between every pair of nodes. */
  readonly overlay?: {
    /** Returns the links by `linkKey`. `completed` has the recently delivered or lost messages. */
    readonly getLinks: (
      members: readonly Member[],
      completed: readonly TrackedMessage[],
    ) => ReadonlyMap<string, OverlayLink>;
    /** Returns the backup peers that a node knows but has no link to. */
    readonly getPassiveView: (member: Member) => ReadonlySet<NodeId>;
  };
};

/** A sentence about a run and its explanation. Both may contain the markup that `Sentence` renders. */
export type ExplainedSentence = { readonly text: string; readonly why: string };

/** What a protocol says about one node in the cluster diagram. */
export type NodeStatus = {
  /** The number drawn inside the node's circle. */
  readonly number: number;
  /** Whether the node is drawn as waiting, such as for votes. */
  readonly isPending: boolean;
  /** The index of the node's colour, if that is not the colour of its epoch. */
  readonly tint?: number;
  /** The node's label while it runs normally, such as `follower`. */
  readonly role: string;
  /** True if `role` is the default one, such as follower, and is left out of a partitioned node's label. */
  readonly isRoleImplied?: boolean;
  /** False if the node is never asked for a vote, such as a Paxos node that only proposes. */
  readonly canVote?: boolean;
  /** True if the protocol has no leader, so that the node gets no crown while it drives a ballot. */
  readonly isLeaderless?: boolean;
  /** A label that takes priority over the role and over states such as "partitioned". */
  readonly summary?: string | undefined;
  /** A remark that follows the label. */
  readonly remark?: string | undefined;
};

/** The information about the displayed run from which a protocol builds its explanatory sentences. */
export type NarratedRun = {
  readonly text: ProtocolText;
  /** The view state at the displayed time. */
  readonly state: ViewState;
  /** The displayed time, on this tab's clock. */
  readonly nowMs: number;
  readonly quorum: QuorumConfig;
  /** The voters and the nodes' latest summaries. They describe the present, whichever time is displayed. */
  readonly status: Pick<ClusterStatus, 'voters' | 'nodes'>;
  readonly nameOf: (node: NodeId) => string;
  readonly tabOf: (node: NodeId) => NodeInfo | undefined;
  /** Returns whether the whole room knows that a node is Byzantine. */
  readonly isKnownByzantine: (node: NodeId) => boolean;
};

/** The displayed run, with the user's selections and the components that a protocol's panels need. */
export type DisplayedRun = NarratedRun & {
  readonly diagram: DiagramStyle;
  /** The nodes in ring order. */
  readonly members: readonly Member[];
  readonly isPast: boolean;
  readonly isProjector: boolean;
  /** True if this tab has no node and submits no commands. */
  readonly isSpectator: boolean;
  /** The node whose commands are marked as the user's own. Null on a projector. */
  readonly ownNode: NodeId | null;
  /** The text of the commands submitted from this tab, keyed by log index. */
  readonly ownCommands: ReadonlyMap<number, string>;
  /**
   * Returns whether nodes have decided different values. Calling it subscribes the page to every node's
   * trace, so avoid it on a phone.
   */
  readonly isAgreementViolated: () => boolean;
  readonly inspectedNode: NodeId | null;
  readonly toggleInspector: (node: NodeId) => void;
  /** The index of the log entry that is highlighted in all logs. */
  readonly selectedEntry: number | null;
  readonly selectEntry: (index: number | null) => void;
  /** Displays text that a user wrote, so that the host can hide it. */
  readonly UserText: FunctionComponent<{
    readonly text: string;
    readonly short?: string;
    readonly isRepeat?: boolean;
  }>;
  /** A button that broadcasts a burst of numbered messages. */
  readonly BurstButton: FunctionComponent;
};

export type PanelProps = { readonly run: DisplayedRun };
export type OwnStateProps = PanelProps & { readonly node: NodeId; readonly observation: Observation };
