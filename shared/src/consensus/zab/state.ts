import {
  assert,
  type Index,
  type JumpGuard,
  type NodeId,
  type ProcessInit,
  type RandomState,
  type Reign,
  seedRandom,
} from '../../core/index.js';
import type { PendingQuery } from '../client/index.js';
import {
  type Applying,
  createApplying,
  createDurability,
  createLog,
  type Durability,
  type Requests,
} from '../log/index.js';
import { type History, type HistoryEnd, lastZxid } from './history.js';
import type { Vote } from './messages.js';
import type { ZabOptions } from './options.js';
import { beforeAll, type Zxid } from './zxid.js';

/** The paper's phases 1 to 3. */
export type Phase = 'discovery' | 'synchronization' | 'broadcast';

/** Why a server looks for a leader. */
export type LookReason =
  | 'started'
  | 'leader-silent'
  | 'leader-gone'
  | 'leader-looks'
  | 'candidate-gone'
  | 'epoch-refused'
  | 'no-quorum'
  | 'behind-followers'
  | 'later-epoch';

/** What a server has said in this round of the election. */
export type Heard = {
  readonly history: HistoryEnd;
  readonly vote: Vote | null;
  /** It has heard this server, too: words pass both ways. */
  readonly hears: boolean;
};

/** Phase 0: looks for whom to follow. */
export type LookingRole = {
  readonly name: 'looking';
  /** The best that stands for election, of those that this server could follow: itself, another, or nobody yet. */
  vote: Vote | null;
  readonly heard: { [node: NodeId]: Heard };
  /** A quorum votes for this server, and a better one may still come. */
  isSettling: boolean;
  /** When it voted so, or last heard the server that it votes for. */
  since: number;
};

export type FollowingRole = {
  readonly name: 'following';
  readonly to: NodeId;
  phase: Phase;
  /** That the leader has named and this server has accepted; 0 before. */
  epoch: Reign;
  heardAt: number;
  /** Of the last ping. */
  round: number;
};

/** What a leader knows of one that wants to follow it. */
export type Follower = {
  acceptedEpoch: Reign;
  /** How its history ended when it acknowledged the epoch; null before that. */
  last: Zxid | null;
  currentEpoch: Reign;
  isPromised: boolean;
  /** Where the last snapshot ends that it was sent; 0 for none. */
  fetches: Index;
  /** It has been told what to keep, and receives what follows. */
  isSynchronizing: boolean;
  /** It has acknowledged NEWLEADER: only now what it holds counts. */
  follows: boolean;
  /** On its disk, of this leader's history. */
  index: Index;
  /** The next transaction to send; runs ahead of the answers. */
  next: Index;
  /** Where the messages with transactions end that are on their way. */
  readonly inflight: Index[];
  /** NEWLEADER is on its way. */
  isToldNewLeader: boolean;
  heardAt: number;
  /** The last ping that it has answered. */
  round: number;
  /** A ping, and how much had been sent before it: whoever answers it, or a later one, with less has lost something. */
  probe: { readonly round: number; readonly next: Index } | null;
};

/** Its rounds are pings. */
export type LeadingRole = Requests & {
  readonly name: 'leading';
  phase: Phase;
  /** 0 until a quorum wants to follow. */
  epoch: Reign;
  readonly followers: { [node: NodeId]: Follower };
  /** They are kept up to date like followers, and count for nothing. */
  readonly observers: { [node: NodeId]: Follower };
  /** When it began to lead. */
  readonly since: number;
  /** The history that its epoch begins with ends here. */
  initialIndex: Index;
};

export type Role = LookingRole | FollowingRole | LeadingRole;

/** What stands beside a snapshot on disk, and where the history began then: what lies before the snapshot is kept for the slow. */
export type SnapshotMeta = {
  readonly zxid: Zxid;
  readonly compactedIndex: Index;
  readonly compactedZxid: Zxid;
};

/** What must survive a crash besides the history. */
export type Epochs = {
  /** f.p in the paper: follows nobody in an earlier epoch. */
  readonly acceptedEpoch: Reign;
  /** Whose it is: an epoch is promised to one leader. */
  readonly acceptedFrom: NodeId | null;
  /** f.a: whose leader's history this server has taken, last. */
  readonly currentEpoch: Reign;
};

/** Plain data. */
export type ZabState = JumpGuard &
  Applying<SnapshotMeta> & {
    readonly self: NodeId;
    readonly voters: readonly NodeId[];
    readonly options: ZabOptions;
    readonly random: RandomState;
    /** Voters that it has a link to. */
    readonly linked: NodeId[];
    epochs: Epochs;
    readonly history: History;
    /** Of elections; the highest heard of. */
    round: number;
    role: Role;
    /** Who is established, as far as this server knows. */
    leader: NodeId | null;
    /** How often in a row it was elected in vain, and until when it does not stand again. */
    inVain: { readonly times: number; readonly untilMs: number };
    /** Followers to whom the host is sending a snapshot. */
    readonly transfers: NodeId[];
    readonly durability: Durability;
    nextQuery: number;
    /** Local reads that the store is being asked. */
    readonly queries: PendingQuery[];
  };

export function createState({ self, voters, options, seed }: ProcessInit<ZabOptions>): ZabState {
  assert(voters.length > 0, 'a cluster has a voter');
  return {
    self,
    rejectedJumps: 0,
    voters,
    options,
    random: seedRandom(seed, 'zab'),
    linked: [],
    epochs: { acceptedEpoch: 0, acceptedFrom: null, currentEpoch: 0 },
    history: createLog({ zxid: beforeAll }),
    ...createApplying(),
    round: 0,
    role: { name: 'looking', vote: null, heard: {}, isSettling: false, since: 0 },
    leader: null,
    inVain: { times: 0, untilMs: 0 },
    transfers: [],
    durability: createDurability(),
    nextQuery: 1,
    queries: [],
  };
}

export function ownHistory({ epochs, history }: ZabState): HistoryEnd {
  return { epoch: epochs.currentEpoch, zxid: lastZxid(history) };
}
