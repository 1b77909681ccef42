import {
  assert,
  type CounterJumpGuard,
  type Epoch,
  type Index,
  type NodeId,
  type ProcessInit,
  type WriteId,
} from '../core/index.js';
import type {
  Batch,
  CheckpointStateMetadata,
  Digest,
  LatestExecutedRequest,
  PrePrepareMessage,
  PreparedCertificate,
  ProposalBody,
  Request,
  SequenceNumber,
  SignedCheckpoint,
  SignedNewView,
  SignedPrePrepare,
  SignedPrepare,
  SignedViewChange,
  StableCheckpoint,
} from './messages.js';
import type { PbftOptions } from './options.js';
import { createReplicaGroup, type ReplicaGroup } from './replica-group.js';

/**
 * A batch of requests stored on disk, with its digest. One sequence number can have several stored batches,
 * and `place` is the number that keeps their disk keys distinct.
 */
export type StoredBatch = { readonly digest: Digest; readonly batch: Batch; readonly place: number };

/** A batch that is known to have committed from other replicas' messages alone. */
export type LearnedBatch = {
  /** Only the sequence number and the digest are proven. The view is for display. */
  readonly proposal: ProposalBody;
  /** The batch, or null until it has been fetched. */
  batch: Batch | null;
  /** The write that persists the batch, or null until it has started. It is 0 after a restart. */
  write: WriteId | null;
};

/** A replica's state for one sequence number between the watermarks (section 4.2). */
export type SequenceSlot = {
  readonly sequence: SequenceNumber;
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
   * The batches accepted for this sequence number in any view, newest last. Old ones are kept because a later
   * view change may propose one of them again (section 4.3).
   */
  storedBatches: readonly StoredBatch[];
  /** The proposal that each other replica has most recently reported as committed. */
  reports: { [replica: NodeId]: ProposalBody };
  learned: LearnedBatch | null;
  /** The batch of the last PRE-PREPARE received for a view that this replica had left. It is never voted on. */
  unaccepted: { readonly digest: Digest; readonly batch: Batch } | null;
  /** The proposal whose batch this replica has passed to the store since it last started. */
  executedProposal: ProposalBody | null;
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
   * The last view in which the primary ordered this request a second time, or -1 if it never did. It does so
   * for replicas that have lost their cached reply.
   */
  orderedAgainIn: Epoch;
};

/** A committed batch that the store is executing, with its number of log entries and the results so far. */
export type ExecutingBatch = {
  readonly sequence: SequenceNumber;
  readonly requests: Batch;
  readonly results: Uint8Array[];
  readonly entries: number;
};

/** The metadata and checkpoint digest of this replica's durable snapshot. */
export type LocalSnapshot = { readonly meta: CheckpointStateMetadata; readonly digest: Digest };

/** This replica's own vote for a slot, which counts only once the given write is durable. */
export type VoteAwaitingDiskWrite = {
  readonly write: WriteId;
  readonly sequence: SequenceNumber;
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

export type PbftState = CounterJumpGuard & {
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
  /** Number of consecutive timer ticks for which this replica has been behind a stable checkpoint. */
  aheadTicks: number;
  readonly slots: { [sequence: SequenceNumber]: SequenceSlot };
  /** The next sequence number that this replica assigns as primary. */
  nextSequence: SequenceNumber;
  /**
   * The last sequence number whose batch was handed to the key-value store for execution. Execution may not
   * have finished yet.
   */
  lastSubmitted: SequenceNumber;
  executed: SequenceNumber;
  submittedIndex: Index;
  appliedIndex: Index;
  /**
   * The views in which the log's entries were executed, as `[first log index, view]` pairs with one pair per
   * view.
   */
  readonly epochs: [Index, Epoch][];
  readonly executing: ExecutingBatch[];
  /** Each client's latest executed request, with the most recently active client last. */
  newest: LatestExecutedRequest[];
  readonly waiting: PendingRequest[];
  /** The cached reply to each client's latest request, with the most recently answered client last. */
  readonly replies: { [client: NodeId]: CachedReply };
  replyBytes: number;
  /**
   * The request that the view-change timer is waiting for. It is null if the timer is stopped or is waiting
   * for a NEW-VIEW instead.
   */
  timedRequest: {
    readonly client: NodeId;
    readonly number: number;
    readonly remindAt: number;
    /** The sequence number whose execution lets the timer be extended. Absent if it may not be. */
    extendFrom?: number;
  } | null;
  /** Number of consecutive views that executed nothing. The view timeout doubles with each. */
  failedViews: number;
  /**
   * The first accepted proposal that is not known to have committed, and the time at which that was noticed.
   * `deadline` is null until a quorum has been in contact since then.
   */
  stall: { readonly proposal: ProposalBody; readonly since: number; deadline: number | null } | null;
  timer: 'none' | 'request' | 'new-view';
  /** The latest VIEW-CHANGE from each replica, and one earlier one that a NEW-VIEW may still reference. */
  readonly viewChanges: {
    [replica: NodeId]: { latest: SignedViewChange; earlier: SignedViewChange | null };
  };
  /**
   * The VIEW-CHANGE messages that each replica has sent or forwarded, at most one per signer. A NEW-VIEW is
   * checked against its sender's copies first, because a Byzantine signer can overwrite its own entry in
   * `viewChanges` with a different message.
   */
  viewChangesBySender: { [sender: NodeId]: readonly SignedViewChange[] };
  /** The latest CHECKPOINT statements from each replica, in sequence number order. */
  readonly checkpoints: { [replica: NodeId]: SignedCheckpoint[] };
  snapshot: LocalSnapshot | null;
  pendingSnapshot: CheckpointStateMetadata | null;
  installing: { readonly checkpoint: StableCheckpoint; readonly meta: CheckpointStateMetadata } | null;
  /** The state transfer in progress, if any. Replicas are asked for the state one after another. */
  fetch: { readonly sequence: SequenceNumber; attempts: number } | null;
  /** The replicas to which this replica is currently sending a snapshot. */
  readonly sending: NodeId[];
  readonly fetchers: { readonly node: NodeId; readonly sequence: SequenceNumber }[];
  readonly durability: {
    lastWrite: WriteId;
    durableWrite: WriteId;
    /** The most recent write that persisted the view. */
    viewWrite: WriteId;
    readonly marks: VoteAwaitingDiskWrite[];
  };
  statusTicks: number;
  /**
   * True if, while handling the current event, the replica accepted or learned a digest whose batch it does
   * not have.
   */
  lacksBatch: boolean;
  /**
   * A summary of this replica's progress at the previous timer tick. If it is unchanged at the next tick, the
   * replica has stalled.
   */
  lastProgress: string;
  /**
   * For each replica, the last status message that was answered (as JSON) and the local time of the answer.
   * `turn` selects the backup that forwards the primary's messages in that answer.
   */
  readonly lastStatusAnswered: {
    [replica: NodeId]: { readonly status: string; readonly at: number; readonly turn: number };
  };
};

export const initialCheckpoint: StableCheckpoint = { sequence: 0, digest: '', proof: [] };

export function createState(init: ProcessInit<PbftOptions>): PbftState {
  assert(init.voters.length > 0, 'a group needs at least one replica');
  return {
    self: init.self,
    rejectedJumps: 0,
    options: init.options,
    group: createReplicaGroup(init.voters, init.options.quorumSize),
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
    newest: [],
    waiting: [],
    replies: {},
    replyBytes: 0,
    timedRequest: null,
    failedViews: 0,
    stall: null,
    timer: 'none',
    viewChanges: {},
    viewChangesBySender: {},
    checkpoints: {},
    snapshot: null,
    pendingSnapshot: null,
    installing: null,
    fetch: null,
    sending: [],
    fetchers: [],
    durability: { lastWrite: 0, durableWrite: 0, viewWrite: 0, marks: [] },
    statusTicks: 0,
    lacksBatch: false,
    lastProgress: '',
    lastStatusAnswered: {},
  };
}
