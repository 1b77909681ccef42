import { initialClusterConfigurationId } from '../common/client/index.js';
import {
  createDurabilityTracker,
  createLogApplyProgress,
  type DurabilityTracker,
  type LeaderPendingRequests,
  type LogApplyProgress,
} from '../common/log/index.js';
import {
  assert,
  type CounterJumpGuard,
  type Epoch,
  type Index,
  type NodeId,
  type ProcessInit,
  type RandomState,
  seedRandom,
  type WriteId,
} from '../core/index.js';
import { type Configuration, type ConfigurationEntry, createConfiguration } from './configuration.js';
import { createLog, type Log } from './log.js';
import type { RaftOptions } from './options.js';

export type VoteResponses = { [node: NodeId]: 'yes' | 'no' };

/** The leader's record of one follower's replication progress. */
export type RaftFollowerProgress = {
  /** The highest index that the follower has acknowledged in this term. It never decreases (Figure 2). */
  matchIndex: Index;
  /** The leader's heartbeat round when `matchIndex` was acknowledged. Later rounds were sent after that. */
  matchRound: number;
  /** True if the follower's disk has lost entries up to `matchIndex`, until it acknowledges them again. */
  hasLostEntries: boolean;
  /** The index of the next entry to send. In `replicate` mode it advances without waiting for responses. */
  nextIndex: Index;
  /**
   * The replication mode: `probe` sends one message at a time until the logs match, `replicate` pipelines
   * entries, and `snapshot` waits for a snapshot transfer.
   */
  mode: 'probe' | 'replicate' | 'snapshot';
  /** True if, in `probe` mode, no entries may be sent until the next response. */
  isPaused: boolean;
  /** The unacknowledged non-empty AppendEntries messages, in index order. */
  readonly inflight: { readonly lastIndex: Index; readonly bytes: number }[];
  inflightBytes: number;
  /** Time of the follower's last response, in ms. */
  lastResponseAt: number;
  /**
   * The highest heartbeat round that the follower has acknowledged. The leader numbers its rounds of
   * heartbeats in order to confirm its leadership for reads.
   */
  round: number;
  /** The commit index most recently sent to the follower. */
  commitSent: Index;
  /** Time at which the last AppendEntries was sent to the follower. */
  sentAt: number;
  /**
   * The time by which the follower must confirm that it has installed the snapshot. It is null while the
   * snapshot is still being sent.
   */
  installDeadline: number | null;
};

/**
 * Identifies an administrator's request to change the voters or the leader, so that the leader can respond
 * when the change completes.
 */
export type AdminRequestId = { readonly client: NodeId; readonly request: number };

/**
 * A new server's progress in catching up (dissertation 4.2.1). Each round replicates the entries that existed
 * when the round began.
 */
export type CatchUpProgress = {
  readonly node: NodeId;
  round: number;
  roundStartedAt: number;
  roundEnd: Index;
  isCaughtUp: boolean;
};

/** A change of voters that the leader is carrying out. */
export type Reconfiguration = {
  readonly target: readonly NodeId[];
  readonly requesters: AdminRequestId[];
  /** The catch-up progress of the new servers, or null until they have been added as learners. */
  newcomers: CatchUpProgress[] | null;
  /** The time by which the new servers must have caught up. */
  readonly deadlineAt: number;
};

/** The outcome of a request for a leadership transfer. */
export type TransferResult = AdminRequestId & { readonly outcome: 'done' | 'not-transferred' };

/** A leadership transfer in progress (dissertation 3.10). */
export type LeadershipTransfer = {
  readonly to: NodeId;
  readonly requesters: AdminRequestId[];
  readonly deadlineAt: number;
  timeoutNowSent: boolean;
};

export type LeaderRole = LeaderPendingRequests & {
  readonly name: 'leader';
  /**
   * The servers to which the leader replicates its log: the other members, and servers whose removal is not
   * yet committed.
   */
  others: readonly NodeId[];
  /** A record for every server that has been in `others` during this term. */
  readonly progress: { [node: NodeId]: RaftFollowerProgress };
  /** When the heartbeat timer expires, in ms on this node's clock. */
  heartbeatDueAt: number;
  /**
   * The commit index when the leader last scheduled a commit index update for its followers, or null if none
   * is scheduled.
   */
  noticeIndex: Index | null;
  /** Total size of the uncommitted log entries, in bytes. */
  uncommittedBytes: number;
  change: Reconfiguration | null;
  transfer: LeadershipTransfer | null;
  /**
   * True if this leader has been removed from the configuration and has already tried to transfer leadership.
   */
  handedOver: boolean;
};

/**
 * The state of a Raft candidate. `ownVote` is the id of the disk write that stores its vote for itself. That
 * vote counts only once the write has completed.
 */
export type CandidateRole = {
  readonly name: 'candidate';
  readonly votes: VoteResponses;
  readonly ownVote: WriteId;
};

export type RaftRole =
  | { readonly name: 'follower' }
  | { readonly name: 'pre-candidate'; readonly votes: VoteResponses }
  | CandidateRole
  | LeaderRole;

/**
 * The metadata stored with a snapshot. `compactedIndex` is the last index removed from the log. It can be
 * lower than the snapshot's index, because some entries are kept for slow followers.
 */
export type SnapshotMeta = {
  readonly lastIncludedTerm: Epoch;
  /** The configuration in effect at the snapshot's index. */
  readonly configuration: ConfigurationEntry;
  readonly compactedIndex: Index;
  readonly compactedTerm: Epoch;
};

/** The state of a Raft server: the variables of Figure 2 plus implementation state. It is plain data. */
export type RaftState = CounterJumpGuard &
  LogApplyProgress<SnapshotMeta> & {
    readonly self: NodeId;
    readonly options: RaftOptions;
    readonly random: RandomState;
    /**
     * The latest cluster configuration (the voters and learners) in this server's log. See
     * `configuration-history.ts`.
     */
    configuration: Configuration;
    readonly configurations: ConfigurationEntry[];
    currentTerm: Epoch;
    votedFor: NodeId | null;
    log: Log;
    role: RaftRole;
    leader: NodeId | null;
    /** One minimum election timeout after the last message from a leader (dissertation 4.2.3). */
    leaderActiveUntil: number;
    /**
     * A leadership transfer that this node began while it was leader. The clients that requested it get their
     * response once the new leader is known.
     */
    pendingTransfer: Pick<LeadershipTransfer, 'to' | 'requesters'> | null;
    /** The outcomes of the latest transfer requests that this node handled as leader, oldest first. */
    transferResults: readonly TransferResult[];
    readonly durability: DurabilityTracker;
    nextQuery: number;
  };

export function createRaftState(init: ProcessInit<RaftOptions>): RaftState {
  assert(init.voters.length > 0, 'a cluster has at least one voter');
  const configuration = createConfiguration(init.voters);
  return {
    self: init.self,
    rejectedJumps: 0,
    options: init.options,
    random: seedRandom(init.seed, 'raft'),
    configuration,
    configurations: [{ ...initialClusterConfigurationId, configuration }],
    currentTerm: 0,
    votedFor: null,
    log: createLog({ term: 0 }),
    ...createLogApplyProgress(),
    role: { name: 'follower' },
    leader: null,
    leaderActiveUntil: 0,
    durability: createDurabilityTracker(),
    pendingTransfer: null,
    transferResults: [],
    nextQuery: 1,
  };
}
