import type { ReadonlySignal } from '@preact/signals';
import type { NodeId } from '@quorate/shared/core';
import type { ClusterStatus, NodeInfo } from '../api/types.js';
import type { QuorumConfig } from '../cluster/state/membership/voters.js';
import type { TraceRules } from '../cluster/state/trace-rules.js';
import type { ViewState } from '../cluster/state/view-state/state.js';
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
  /** Describes the protocol's latest progress, or returns null. The screen itself reports crashes and cuts. */
  readonly describeRun: (run: NarratedRun) => Report | null;
  /** Returns the tables of the Store panel. */
  readonly listStored: (run: NarratedRun) => readonly StoredTable[];

  /**
   * The rules for computing the one-sentence summary of the cluster's state. Only log-based protocols have
   * them.
   */
  readonly headline?: HeadlineRules;
  /** Counts a run's nodes by role if only some count towards a quorum. Returns null if all do. */
  readonly describeRoles?: (voters: readonly NodeId[], options: unknown) => string | null;
  /** Describes the nodes that try and fail to replace a working leader. Returns null if there are none. */
  readonly describeStalledNodes?: (run: NarratedRun) => ExplainedSentence | null;
  /** Returns whether the inspector omits a field of `Observation.detail`, given whether its node is running. */
  readonly isFieldHidden?: (name: string, isRunning: boolean) => boolean;
  /** True if the first node whose election timeout expires tries to become leader. */
  readonly hasElectionTimeout?: boolean;
  /** True if only the sender transmits a broadcast, so that its crash can leave the broadcast incomplete. */
  readonly isNeverRelayed?: boolean;
  /** The invariants that a figure in the protocol's paper names. The safety panel lists them apart. */
  readonly paperInvariants?: { readonly figure: number; readonly names: readonly string[] };
};

/** A sentence about a run and its explanation. Both may contain the markup that `Sentence` renders. */
export type ExplainedSentence = { readonly text: string; readonly why: string };

/** A candidate for the headline. `chooseReport` selects one of them. */
export type Report = ExplainedSentence & {
  /** When it happened, on this tab's clock. For `describeRun`, the default is the protocol's latest timeline event. */
  readonly seenMs?: number;
  /** True if it describes something unfinished, to which the headline returns after newer events. */
  readonly isOngoing?: boolean;
  /** The node whose crash the sentence includes, so that the crash needs no report of its own. */
  readonly crashedNode?: NodeId;
  /** True if it describes altered messages. The headline about a violated invariant then includes it. */
  readonly explainsViolation?: boolean;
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
  /** The node that sentences address as "you". */
  readonly self: NodeId | null;
  /** Returns whether a node that was down at a cluster time, by default now, is not known to have crashed. */
  readonly wasSilent: (node: NodeId, atMs?: number) => boolean;
  readonly tabOf: (node: NodeId) => NodeInfo | undefined;
  /** Returns whether the whole room knows that a node is Byzantine. */
  readonly isKnownByzantine: (node: NodeId) => boolean;
};

/** A list of values that users have written, such as the committed commands. */
export type StoredTable = {
  readonly title: string;
  readonly rows: readonly { readonly key: string; readonly value: string; readonly note?: string }[];
};
