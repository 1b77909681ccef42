import {
  assert,
  type Epoch,
  type Index,
  type JumpGuard,
  type NodeId,
  type ProcessInit,
  type RandomState,
  seedRandom,
  type WriteId,
} from '../../core/index.js';
import { initialConfigurationId } from '../client/index.js';
import {
  type ApplyState,
  createApplyState,
  createDurability,
  createLeaseState,
  type Durability,
  type LeaderRequests,
  type Lease,
  type LeaseState,
} from '../log/index.js';
import { type Configuration, type ConfigurationEntry, configurationOf } from './configuration.js';
import { createLog, type Log } from './log.js';
import type { RaftOptions } from './options.js';

export type Votes = { [node: NodeId]: 'yes' | 'no' };

/** The leader's record of one follower's replication progress. */
export type Progress = {
  /** The highest index known to be durable on the follower (Figure 2). */
  matchIndex: Index;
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
  /** The highest heartbeat round that the follower has acknowledged. */
  round: number;
  /** The commit index most recently sent to the follower. */
  commitSent: Index;
  /** Time at which the last AppendEntries was sent to the follower. */
  sentAt: number;
  /**
   * In `snapshot` mode, the time at which to probe again if the follower has not confirmed the installation.
   * Null during the transfer.
   */
  installDeadline: number | null;
};

/** Identifies an administrator's request, which is answered when the change completes. */
export type ControlRequester = { readonly client: NodeId; readonly request: number };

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
  readonly requesters: ControlRequester[];
  /** The catch-up progress of the new servers, or null until they have been added as learners. */
  newcomers: CatchUpProgress[] | null;
  /** The time by which the new servers must have caught up. */
  readonly deadlineAt: number;
};

/** A leadership transfer in progress (dissertation 3.10). */
export type LeadershipTransfer = {
  readonly to: NodeId;
  readonly requesters: ControlRequester[];
  readonly deadlineAt: number;
  timeoutNowSent: boolean;
};

export type LeaderRole = LeaderRequests & {
  readonly name: 'leader';
  /** The replication targets: the other members, and servers whose removal is not yet committed. */
  others: readonly NodeId[];
  readonly progress: { [node: NodeId]: Progress };
  readonly lease: Lease;
  /** The commit index when the commit timer was set, or null if the timer is not running. */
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

/** The state of a candidate. Its own vote counts once the write `ownVote` is durable. */
export type CandidateRole = {
  readonly name: 'candidate';
  readonly votes: Votes;
  readonly ownVote: WriteId;
};

export type Role =
  | { readonly name: 'follower' }
  | { readonly name: 'pre-candidate'; readonly votes: Votes }
  | CandidateRole
  | LeaderRole;

/**
 * The metadata stored with a snapshot. The log resumes after `compactedIndex`, which may precede the snapshot
 * because some entries are retained for slow followers.
 */
export type SnapshotMeta = {
  readonly lastIncludedTerm: Epoch;
  /** The configuration in effect at the snapshot's index. */
  readonly configuration: ConfigurationEntry;
  readonly compactedIndex: Index;
  readonly compactedTerm: Epoch;
};

/** The state of a Raft server: the variables of Figure 2 plus implementation state. It is plain data. */
export type RaftState = JumpGuard &
  LeaseState &
  ApplyState<SnapshotMeta> & {
    readonly self: NodeId;
    readonly options: RaftOptions;
    readonly random: RandomState;
    /** The latest configuration in the log. See `configuration-history.ts`. */
    configuration: Configuration;
    readonly configurations: ConfigurationEntry[];
    currentTerm: Epoch;
    votedFor: NodeId | null;
    log: Log;
    role: Role;
    leader: NodeId | null;
    /**
     * A transfer that this node began while it was leader. Its requesters get their response once the new
     * leader is known.
     */
    pendingTransfer: Pick<LeadershipTransfer, 'to' | 'requesters'> | null;
    readonly durability: Durability;
    nextQuery: number;
  };

export function createState(init: ProcessInit<RaftOptions>): RaftState {
  assert(init.voters.length > 0, 'a cluster has at least one voter');
  const configuration = configurationOf(init.voters);
  return {
    self: init.self,
    rejectedJumps: 0,
    options: init.options,
    random: seedRandom(init.seed, 'raft'),
    configuration,
    configurations: [{ ...initialConfigurationId, configuration }],
    currentTerm: 0,
    votedFor: null,
    log: createLog({ term: 0 }),
    ...createApplyState(),
    role: { name: 'follower' },
    leader: null,
    ...createLeaseState(),
    durability: createDurability(),
    pendingTransfer: null,
    nextQuery: 1,
  };
}
