import {
  assert,
  type Epoch,
  type Index,
  type JumpGuard,
  type NodeId,
  type ProcessInit,
  type WriteId,
} from '../../core/index.js';
import { createReplicaGroup, type ReplicaGroup } from './certificates.js';
import type {
  Batch,
  Digest,
  NewestRequest,
  PrePrepareMessage,
  PreparedCertificate,
  Request,
  Sequence,
  SignedCheckpoint,
  SignedNewView,
  SignedPrePrepare,
  SignedPrepare,
  SignedViewChange,
  StableCheckpoint,
  StateMeta,
} from './messages.js';
import type { PbftOptions } from './options.js';

/** A batch with its digest and its position among the batches that its slot stores on disk. */
export type StoredBatch = { readonly digest: Digest; readonly batch: Batch; readonly place: number };

/** A replica's state for one sequence number between the watermarks (section 4.2). */
export type Slot = {
  readonly sequence: Sequence;
  /** The most recently accepted pre-prepare. `batch` is its batch, or null while only the digest is known. */
  accepted: SignedPrePrepare | null;
  batch: Batch | null;
  /**
   * This replica's PREPARE for `accepted`. It is null at the primary, whose pre-prepare counts as its vote.
   */
  ownPrepare: SignedPrepare | null;
  /** True once `accepted` and its batch are on disk, so that this replica's vote may be sent. */
  isAcceptedDurable: boolean;
  /** The latest PREPARE from each backup, for any digest. This replica's own is added once it is durable. */
  prepares: { [replica: NodeId]: SignedPrepare };
  /**
   * The latest COMMIT from each replica, for any digest. This replica's own is added once its certificate is
   * durable.
   */
  commits: { [replica: NodeId]: { readonly view: Epoch; readonly digest: Digest } };
  /**
   * The latest prepared certificate and its batch. They are kept even if a later view accepts a different
   * batch.
   */
  prepared: PreparedCertificate | null;
  preparedBatch: Batch | null;
  isPreparedDurable: boolean;
  /**
   * The batches accepted in this slot in any view, newest last. A certificate that only a Byzantine replica
   * holds can revive one of them, so replicas that voted for it must keep it until the next stable checkpoint
   * (section 4.3).
   */
  storedBatches: readonly StoredBatch[];
};

/** A request that this replica has received but not yet executed. */
export type PendingRequest = {
  readonly request: Request;
  readonly bytes: number;
  /** True if the request is already in a batch proposed in the current view. */
  isProposed: boolean;
};

/** The last reply sent to a client, cached for retransmission. */
export type CachedReply = {
  readonly number: number;
  readonly results: readonly Uint8Array[];
  readonly bytes: number;
  /**
   * The last view in which the primary ordered this request again for replicas that lost the reply, or -1.
   */
  orderedAgainIn: Epoch;
};

/** A committed batch that the store is executing, with its number of log entries and the results so far. */
export type ExecutingBatch = {
  readonly sequence: Sequence;
  readonly requests: Batch;
  readonly results: Uint8Array[];
  readonly entries: number;
  /** True if tentative replies have already been sent. */
  readonly isAnswered: boolean;
};

/** A batch that has prepared but not committed, and that the store is executing tentatively. */
export type TentativeBatch = Omit<ExecutingBatch, 'isAnswered'> & {
  readonly view: Epoch;
  readonly digest: Digest;
  isAnswered: boolean;
};

/** The metadata and checkpoint digest of this replica's durable snapshot. */
export type LocalSnapshot = { readonly meta: StateMeta; readonly digest: Digest };

/** This replica's own vote for a slot, which counts only once the given write is durable. */
export type PendingVote = {
  readonly write: WriteId;
  readonly sequence: Sequence;
  readonly view: Epoch;
  readonly what: 'accepted' | 'prepared';
};

/**
 * The NEW-VIEW that started the current view and its VIEW-CHANGE messages, kept for retransmission to
 * replicas that missed them.
 */
export type NewViewRecord = {
  readonly newView: SignedNewView;
  readonly viewChanges: readonly SignedViewChange[];
};

export type PbftState = JumpGuard & {
  readonly self: NodeId;
  readonly options: PbftOptions;
  readonly group: ReplicaGroup;
  view: Epoch;
  /**
   * False during a view change, from sending VIEW-CHANGE until accepting NEW-VIEW. No pre-prepares are
   * accepted meanwhile.
   */
  isActive: boolean;
  newViewRecord: NewViewRecord | null;
  /** Pre-prepares that arrived before the NEW-VIEW of their view. */
  early: readonly PrePrepareMessage[];
  /** The latest stable checkpoint. Its sequence number is the low watermark. */
  stable: StableCheckpoint;
  /**
   * A checkpoint that a quorum has reached but this replica has not. Messages in flight may still let it
   * catch up.
   */
  ahead: StableCheckpoint | null;
  /** Number of consecutive status ticks for which this replica has lagged behind the `ahead` checkpoint. */
  aheadTicks: number;
  readonly slots: { [sequence: Sequence]: Slot };
  /** The next sequence number that this replica assigns as primary. */
  nextSequence: Sequence;
  /** The last sequence number passed to the store. `executed` is the last one that the store has finished. */
  lastSubmitted: Sequence;
  executed: Sequence;
  submittedIndex: Index;
  appliedIndex: Index;
  /** For each run of log entries executed in the same view, the first index and the view. */
  readonly epochs: [Index, Epoch][];
  readonly executing: ExecutingBatch[];
  /** The tentatively executed batch, if any. It is always the one after `lastSubmitted`. */
  tentative: TentativeBatch | null;
  /** Each client's latest executed request, with the most recently active client last. */
  newest: NewestRequest[];
  readonly waiting: PendingRequest[];
  /** The cached reply to each client's latest request, with the most recently answered client last. */
  readonly replies: { [client: NodeId]: CachedReply };
  replyBytes: number;
  /**
   * The request for which the view timer is running. It is null if the timer is stopped or is waiting for a
   * NEW-VIEW.
   */
  timedRequest: { readonly client: NodeId; readonly number: number; readonly remindAt: number } | null;
  /** Number of consecutive views that executed nothing. The view timeout doubles with each. */
  failedViews: number;
  /**
   * The time since which another replica has been waiting for a later view. It is tracked only with the
   * read-only optimisation.
   */
  laterViewSeenAt: number | null;
  timer: 'none' | 'request' | 'new-view';
  /** The latest VIEW-CHANGE from each replica, and one earlier one that a NEW-VIEW may still reference. */
  readonly viewChanges: {
    [replica: NodeId]: { latest: SignedViewChange; earlier: SignedViewChange | null };
  };
  /** The latest CHECKPOINT statements from each replica, in sequence number order. */
  readonly checkpoints: { [replica: NodeId]: SignedCheckpoint[] };
  snapshot: LocalSnapshot | null;
  pendingSnapshot: StateMeta | null;
  installing: { readonly checkpoint: StableCheckpoint; readonly meta: StateMeta } | null;
  /** The state transfer in progress, if any. Replicas are asked for the state one after another. */
  fetch: { readonly sequence: Sequence; attempts: number } | null;
  /**
   * The replicas to which a snapshot is being sent. `fetchers` lists those that wait until the latest
   * snapshot has a proof.
   */
  readonly sending: NodeId[];
  readonly fetchers: { readonly node: NodeId; readonly sequence: Sequence }[];
  /**
   * Read-only requests are ignored until this sequence number has been executed again. Clients may have
   * received replies for it before a restart or a rollback.
   */
  readsFrom: Sequence;
  readonly reads: { readonly query: number; readonly client: NodeId; readonly number: number }[];
  nextQuery: number;
  readonly durability: {
    lastWrite: WriteId;
    durableWrite: WriteId;
    /** The most recent write that persisted the view. */
    viewWrite: WriteId;
    readonly marks: PendingVote[];
  };
  statusTicks: number;
  /** True if the current step accepted a pre-prepare whose batch is missing. */
  lacksBatch: boolean;
  /** A summary of this replica's progress at the previous status tick, used to detect a stall. */
  lastProgress: string;
  /**
   * For each replica, the last status message that was answered (as JSON) and the local time of the answer.
   */
  readonly lastStatusAnswered: { [replica: NodeId]: { readonly status: string; readonly at: number } };
};

export const initialCheckpoint: StableCheckpoint = { sequence: 0, digest: '', proof: [] };

export function createState(init: ProcessInit<PbftOptions>): PbftState {
  assert(init.voters.length > 0, 'a group needs at least one replica');
  return {
    self: init.self,
    rejectedJumps: 0,
    options: init.options,
    group: createReplicaGroup(init.voters),
    view: 0,
    isActive: true,
    newViewRecord: null,
    early: [],
    stable: initialCheckpoint,
    ahead: null,
    aheadTicks: 0,
    slots: {},
    nextSequence: 1,
    lastSubmitted: 0,
    executed: 0,
    submittedIndex: 0,
    appliedIndex: 0,
    epochs: [],
    executing: [],
    tentative: null,
    newest: [],
    waiting: [],
    replies: {},
    replyBytes: 0,
    timedRequest: null,
    failedViews: 0,
    laterViewSeenAt: null,
    timer: 'none',
    viewChanges: {},
    checkpoints: {},
    snapshot: null,
    pendingSnapshot: null,
    installing: null,
    fetch: null,
    sending: [],
    fetchers: [],
    readsFrom: 0,
    reads: [],
    nextQuery: 1,
    durability: { lastWrite: 0, durableWrite: 0, viewWrite: 0, marks: [] },
    statusTicks: 0,
    lacksBatch: false,
    lastProgress: '',
    lastStatusAnswered: {},
  };
}
