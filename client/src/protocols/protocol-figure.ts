import type { NodeId, Observation } from '@quorate/protocols/core';
import type { ActiveFault, ClusterStatus } from '../api/types.js';
import type { QuorumConfig } from '../cluster/state/membership/voters.js';
import type { NodeView, TrackedMessage, ViewState } from '../cluster/state/view-state/state.js';
import type { Panel } from '../figure/figure.js';
import type { LogSource } from '../figure/parts/cluster-logs.js';
import type { Detail } from '../figure/parts/details.js';
import type { ProtocolText } from './protocol-text.js';

/** What a protocol contributes to the picture of any run. The screen adds names, faults and the layout. */
export type ProtocolFigure = {
  describeNode(node: ReportedNode, run: DrawnRun): NodeDescription;
  describeMessage(message: TrackedMessage, run: DrawnRun): MessageDescription;
  getLog(node: ReportedNode, run: DrawnRun): LogSource;
  /** Returns the name of a position in the log, such as "index" or "slot". */
  getLogHeading(): string;
  /** Returns the headings of the log's columns, if they are not numbered. */
  getLogColumns?(): readonly string[];
  /** Returns the nodes to which a node has a link, if the protocol builds an overlay network. */
  listNeighbours?(node: ReportedNode): readonly NodeId[];
  /** Returns the messages that remain in the picture after they have arrived or been lost. */
  listTrail?(run: DrawnRun): readonly TrackedMessage[];
  /** Returns a panel to draw below the logs, at its minimum height. */
  getFooter?(run: DrawnRun): Panel | undefined;
  /** The kinds of message that make up the phases in the protocol's paper. The sequence diagram drops any other first. */
  readonly phaseKinds?: readonly string[];
  /** True if the logs mark the leader's `progress` for each follower, as Raft's matchIndex and nextIndex. */
  readonly marksProgress?: boolean;
  /** True if the node that drives a ballot gets no crown. */
  readonly isLeaderless?: boolean;
};

/** A node that has reported its state. */
export type ReportedNode = NodeView & { readonly observation: Observation };

/** A run at the displayed time. */
export type DrawnRun = {
  readonly text: ProtocolText;
  readonly state: ViewState;
  readonly clusterMs: number;
  readonly faults: readonly ActiveFault[];
  readonly quorum: QuorumConfig;
  /** A lesson's figure has none. */
  readonly status?: Pick<ClusterStatus, 'options'>;
  readonly nameOf: (node: NodeId) => string;
  /** The sequence number for which a Byzantine node is played by hand. The cards leave out later ones. */
  readonly contestedSequence?: number | undefined;
};

export type NodeDescription = {
  /** The node's latest value. */
  readonly value?: string | undefined;
  /** True if the node does not know that its value is final. */
  readonly isTentative?: boolean;
  readonly role: string;
  /** The node's term, view or ballot, in words. */
  readonly epoch?: string | undefined;
  /** What the node is waiting for, such as a count towards a quorum. */
  readonly status?: Detail | undefined;
  /** The name of the timer to draw as a bar. */
  readonly timer?: string | undefined;
};

export type MessageDescription = {
  /** The message's kind and number, such as "Append 2". */
  readonly label: string;
  /** The name of its column in the sequence diagram. By default it is the label without its number. */
  readonly heading?: string;
  /** The value that the message carries or refers to. It follows the label, and gives the message its colour. */
  readonly value?: string | undefined;
  /** A `heartbeat` is drawn faintly, and `background` traffic only while the run is paused. */
  readonly routine?: 'heartbeat' | 'background';
  /** True for a client's request. The trace does not say which value it carries. */
  readonly isRequest?: boolean;
  /** True if a second message with the same summary has no effect. The sequence diagram omits it. */
  readonly isIdempotent?: boolean;
  /** True if it is of a phase's kind, but the paper's protocol would not send it. */
  readonly isExtra?: boolean;
  /** Says what is wrong with a message that no correct node would send. */
  readonly fault?: string;
};
