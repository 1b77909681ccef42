import {
  assert,
  type Index,
  type JumpGuard,
  type NodeId,
  type ProcessInit,
  type RandomState,
  type Reign,
  seedRandom,
  type WriteId,
} from '../../core/index.js';
import { firstConfiguration } from '../client/index.js';
import {
  type Applying,
  createApplying,
  createDurability,
  createLeaseState,
  type Durability,
  type Lease,
  type LeaseState,
  type Requests,
} from '../log/index.js';
import { type Configuration, type ConfigurationAt, configurationOf } from './configuration.js';
import { createLog, type Log } from './log.js';
import type { RaftOptions } from './options.js';

export type Votes = { [node: NodeId]: 'yes' | 'no' };

/** A leader's knowledge of one follower. */
export type Progress = {
  /** The highest entry known to be durable there (Figure 2). */
  matchIndex: Index;
  /** The next entry to send; in `replicate` it runs ahead of the answers. */
  nextIndex: Index;
  /** `probe`: one message at a time until the logs meet. `replicate`: pipelined. `snapshot`: the host sends one. */
  mode: 'probe' | 'replicate' | 'snapshot';
  /** In `probe`: no entries before the next answer. */
  isPaused: boolean;
  /** The AppendEntries with entries on their way, by rising index, and what they weigh together. */
  readonly inflight: { readonly lastIndex: Index; readonly bytes: number }[];
  inflightBytes: number;
  /** When it last answered; ms. */
  heardAt: number;
  /** The highest round that it has echoed. */
  round: number;
  /** The commit index last told. */
  commitSent: Index;
  /** When it was last sent an AppendEntries. */
  sentAt: number;
  /** In `snapshot`: when to probe anew should the follower not say that it has installed it; null while it is being sent. */
  installBy: number | null;
};

/** An administrator who asked for a change, to be answered when it is done. */
export type ControlAsker = { readonly client: NodeId; readonly request: number };

/** How a newcomer catches up (dissertation 4.2.1): in rounds, each over what the log had when it began. */
export type CatchUp = {
  readonly node: NodeId;
  round: number;
  roundStartedAt: number;
  roundEnd: Index;
  isCaughtUp: boolean;
};

/** A change of voters that this leader has been asked for and has not finished. */
export type Change = {
  readonly target: readonly NodeId[];
  readonly askers: ControlAsker[];
  /** The newcomers, once they are learners; null before. */
  newcomers: CatchUp[] | null;
  /** When the newcomers must have caught up. */
  readonly deadlineAt: number;
};

/** Leadership on its way to another server (dissertation 3.10). */
export type Transfer = {
  readonly to: NodeId;
  readonly askers: ControlAsker[];
  readonly deadlineAt: number;
  timeoutNowSent: boolean;
};

export type LeaderRole = Requests & {
  readonly name: 'leader';
  /** The servers that the log goes to: the other members, and those whose removal is not committed yet. */
  others: readonly NodeId[];
  readonly progress: { [node: NodeId]: Progress };
  readonly lease: Lease;
  /** The commit index when the commit timer was set; null: it does not run. */
  noticeIndex: Index | null;
  /** The bytes of the log's entries that are not committed. */
  uncommittedBytes: number;
  change: Change | null;
  transfer: Transfer | null;
  /** It is not in the configuration that is committed, and has tried to hand over. */
  handedOver: boolean;
};

/** Its own vote counts once `ownVote` is durable. */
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

/** Stands beside a snapshot on disk. `compactedIndex` is where the log began then: some entries before the snapshot stay for slow followers. */
export type SnapshotMeta = {
  readonly lastIncludedTerm: Reign;
  /** In force at the snapshot's index. */
  readonly configuration: ConfigurationAt;
  readonly compactedIndex: Index;
  readonly compactedTerm: Reign;
};

/** Figure 2's state, and what an implementation needs beside it. Plain data. */
export type RaftState = JumpGuard &
  LeaseState &
  Applying<SnapshotMeta> & {
    readonly self: NodeId;
    readonly options: RaftOptions;
    readonly random: RandomState;
    /** The newest of the log; see `configuration-history.ts`. */
    configuration: Configuration;
    readonly configurations: ConfigurationAt[];
    currentTerm: Reign;
    votedFor: NodeId | null;
    log: Log;
    role: Role;
    leader: NodeId | null;
    /** The transfer that this node had begun as a leader: who asked for it is answered once it is known who leads. */
    handing: Pick<Transfer, 'to' | 'askers'> | null;
    readonly durability: Durability;
    nextQuery: number;
  };

export function createState(init: ProcessInit<RaftOptions>): RaftState {
  assert(init.voters.length > 0, 'a cluster has a voter');
  const configuration = configurationOf(init.voters);
  return {
    self: init.self,
    rejectedJumps: 0,
    options: init.options,
    random: seedRandom(init.seed, 'raft'),
    configuration,
    configurations: [{ ...firstConfiguration, configuration }],
    currentTerm: 0,
    votedFor: null,
    log: createLog({ term: 0 }),
    ...createApplying(),
    role: { name: 'follower' },
    leader: null,
    ...createLeaseState(),
    durability: createDurability(),
    handing: null,
    nextQuery: 1,
  };
}
