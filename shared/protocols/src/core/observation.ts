import type { Epoch, Index, NodeId } from './ids.js';

/** A node's role, its epoch and the node that it considers the leader. */
export type LeadershipStatus = Pick<Observation, 'role' | 'epoch' | 'leader'>;

/**
 * A protocol-independent summary of a process's state, for display. `logEpochs` gives the epochs of the log
 * entries as ascending `[first index, epoch]` pairs, one per change of epoch.
 */
export type Observation = {
  readonly role: string;
  readonly epoch: Epoch;
  readonly leader: NodeId | null;
  readonly firstIndex: Index;
  readonly lastIndex: Index;
  readonly commitIndex: Index;
  readonly appliedIndex: Index;
  readonly logEpochs: readonly (readonly [Index, Epoch])[];
  /** A digest of the last log entry, for checking Log Matching. Only Raft sets it. */
  readonly lastEntryDigest?: string;
  /**
   * Number of votes needed to start the epoch (ballot or view) that this node is waiting for. Absent if the
   * node is not waiting. Raft never sets it, because a term starts without a vote.
   */
  readonly votesNeeded?: number;
  /** The vote responses that a candidate has received so far. Absent in other roles. */
  readonly votes?: { readonly [node: NodeId]: 'yes' | 'no' };
  /** The leader's record of each follower's replication progress. */
  readonly progress?: { readonly [node: NodeId]: { readonly match: Index; readonly next: Index } };
  /**
   * The current voters, if the protocol supports reconfiguration. During a joint configuration, `incoming`
   * lists the new voters.
   */
  readonly voters?: readonly NodeId[];
  readonly incoming?: readonly NodeId[];
  /** Nodes that receive the log but do not vote. */
  readonly learners?: readonly NodeId[];
  /** The progress of individual sequence numbers, for protocols that count votes per sequence number. */
  readonly slots?: SequenceWindowProgress;
  /**
   * The log positions at which this node has accepted a value that is not yet known to be chosen. They lie
   * beyond the end of its log. Contains at most `maxShownSequenceNumbers` ascending `[index, epoch]` pairs.
   */
  readonly accepted?: readonly (readonly [Index, Epoch])[];
  /** The node's lease status. Absent if leases are not in use. */
  readonly lease?: LeaseStatus;
  /** Additional protocol-specific fields for the UI's node inspector, named as in the protocol's paper. */
  readonly detail: { readonly [name: string]: string | number | boolean | null };
};

/**
 * The expiry times of a node's leader leases in ms, or null for no lease. The process reports them on the
 * node's own clock, and the runtime converts them to the cluster's shared clock.
 */
export type LeaseStatus = {
  /** The time until which this node may serve reads without a quorum. */
  readonly heldUntilMs: number | null;
  /** The time until which this node refuses to help elect another leader. */
  readonly grantedUntilMs: number | null;
};

/** Returns whether a node considers itself the leader, regardless of the protocol's name for that role. */
export function isLeader(node: NodeId, { leader }: Pick<Observation, 'leader'>): boolean {
  return leader === node;
}

/** Maximum length of a string in `Observation.detail`. Readers reject an observation with a longer one. */
export const maxObservationDetailLength = 4_096;

/** Maximum number of sequence numbers whose progress a node reports for display. */
export const maxShownSequenceNumbers = 16;

/** The phases that a sequence number passes through at a node, in order. */
export const sequenceNumberPhases = [
  'batch-missing',
  'pre-prepared',
  'prepared',
  'committed',
  'executed',
] as const;
export type SequenceNumberPhase = (typeof sequenceNumberPhases)[number];

/**
 * The progress of one PBFT sequence number at one node. The `prepares` count includes the pre-prepare. The
 * prepare and commit counts may exceed the quorum.
 */
export type SequenceNumberProgress = {
  readonly sequence: number;
  readonly phase: SequenceNumberPhase;
  /** The epoch in which this sequence number was most recently proposed. */
  readonly epoch: Epoch;
  readonly prepares: number;
  readonly commits: number;
  /** A prefix of the proposal's digest. */
  readonly digest: string;
  /** True if the proposal is the null request, which fills a gap. */
  readonly isNull: boolean;
  /** Present if the node knows only from other nodes' messages that the proposal has committed. */
  readonly isLearned?: true;
};

/**
 * The progress of a node's sequence numbers between its low watermark (the last stable checkpoint, exclusive)
 * and its high watermark.
 */
export type SequenceWindowProgress = {
  readonly low: number;
  readonly high: number;
  readonly executed: number;
  /** The highest sequence number that this node knows to have been proposed. */
  readonly last: number;
  /** Number of replicas whose matching messages are needed to prepare or commit a sequence number. */
  readonly quorum: number;
  /**
   * The sequence numbers to display, in ascending order: the last few that were executed and the next few.
   * Contains at most `maxShownSequenceNumbers`.
   */
  readonly shown: readonly SequenceNumberProgress[];
};
