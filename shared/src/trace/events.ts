import type {
  Epoch,
  Index,
  InstanceName,
  MessageDisplayInfo,
  NodeId,
  Observation,
  RunId,
} from '../core/index.js';

/** The reason why a sent message will not be delivered. */
export type MessageLossReason =
  | 'cut'
  | 'drop'
  | 'no-link'
  | 'overflow'
  | 'crashed'
  | 'stale-run'
  | 'no-instance'
  | 'unauthorised'
  | 'invalid'
  | 'forged';

/**
 * Identifies a message as `sender:incarnation:number`. Links its `sent`, `arrived`, `delivered` and `lost`
 * events.
 */
export type MessageId = string;

/** The kind of injected network fault that affected a message. */
export type MessageFaultKind = 'cut' | 'drop' | 'delay' | 'duplicate';

/** The times at which a running timer was set and is due, in ms of the node's cluster time. */
export type RunningTimer = { readonly setAtMs: number; readonly dueAtMs: number };

/** Maximum number of commit batches merged into one `applied` event. */
export const maxMergedCommitBatches = 64;

/** Maximum number of characters in the preview of a delivered payload. */
export const maxPayloadPreviewLength = 64;

/** Maximum number of recently committed commands that a node includes in the summary of its state. */
export const maxRecentCommands = 3;
export const maxCommandTextLength = 48;
/**
 * Maximum number of distinct chat values, the most frequent ones, whose counts a node includes in the summary
 * of its state.
 */
export const maxChatValueCounts = 6;

/** Maximum number of log entries in one `entryText` event. If there are more, the newest are reported. */
export const maxLogEntriesPerEvent = 16;

/** Maximum number of commands in one `proposed` event. */
export const maxProposedCommandsPerEvent = 4;

/** Maximum size of each signed statement in an `evidence` event, which proves that a node equivocated. */
export const maxEvidenceBytes = 2_048;
export const maxEvidenceSignatureBytes = 128;

/**
 * Maximum number of claims in one trace event. A claim is an unsigned statement from one sender, recorded so
 * that what different receivers got can be compared.
 */
export const maxUnsignedClaimsPerEvent = 32;

/**
 * A signed statement and its signature, both in hexadecimal, and the node from which the reporting node
 * received it.
 */
export type SignedBytes = { readonly bytes: string; readonly signature: string; readonly from: NodeId };

/**
 * The payload of a trace event, without the envelope that gives node and time. A union of plain data,
 * discriminated by `type`.
 */
export type TraceEventBody =
  /** A keyframe: a node's complete visible state. A reader that has missed events resynchronises from it. */
  | {
      readonly type: 'keyframe';
      readonly observation: Observation | null;
      readonly digest: string | null;
      readonly timers: { readonly [timer: string]: RunningTimer };
      readonly timeScale: number;
      readonly paused: boolean;
    }
  | { readonly type: 'started'; readonly recovered: boolean }
  | { readonly type: 'stopped' }
  | { readonly type: 'crashed'; readonly why: string }
  | {
      readonly type: 'sent';
      readonly message: MessageId;
      readonly to: NodeId;
      readonly info: MessageDisplayInfo;
      readonly bytes: number;
    }
  /**
   * The message is in the receiver's inbox and will be delivered at `dueAtMs` of the receiver's cluster time.
   */
  | {
      readonly type: 'arrived';
      readonly message: MessageId;
      readonly from: NodeId;
      readonly info: MessageDisplayInfo;
      readonly dueAtMs: number;
    }
  | {
      readonly type: 'delivered';
      readonly message: MessageId;
      readonly from: NodeId;
      readonly info: MessageDisplayInfo;
    }
  | {
      readonly type: 'lost';
      readonly message: MessageId;
      readonly from: NodeId;
      readonly to: NodeId;
      readonly reason: MessageLossReason;
    }
  | {
      readonly type: 'faultApplied';
      readonly message: MessageId;
      readonly by: MessageFaultKind;
      readonly fault: string;
    }
  | { readonly type: 'timerFired'; readonly timer: string }
  | { readonly type: 'persisted'; readonly write: number; readonly ops: number }
  /**
   * A process's visible state changed, or one of its timers was set or cancelled.
   *
   * The optional fields appear only in state summaries, which are sent to readers that do not receive the
   * full trace. `applied` is the last applied index with the store's digest after it, `decided` lists the
   * latest committed commands (newest last), and `tally` counts how many clients sent each chat value.
   */
  | {
      readonly type: 'state';
      readonly observation: Observation;
      readonly timers: { readonly [timer: string]: RunningTimer };
      readonly applied?: readonly [Index, string];
      readonly decided?: readonly string[];
      readonly tally?: readonly (readonly [value: string, count: number])[];
    }
  /**
   * The store applied the entries `first` to `last`, and `digest` is its digest afterwards. If the event
   * merges several consecutive commit batches, `earlier` holds the last index and digest of each earlier
   * batch.
   */
  | {
      readonly type: 'applied';
      readonly first: Index;
      readonly last: Index;
      readonly digest: string;
      readonly earlier?: readonly (readonly [Index, string])[];
    }
  /**
   * New log entries as readable text, each with its epoch and author. The leader reports each entry once. In
   * protocols that do not trust the leader, every node reports the entries it has executed. Entries without a
   * text, such as opening a session, are omitted. A retried command has the same `request` and is executed
   * only once.
   */
  | {
      readonly type: 'entryText';
      readonly entries: readonly (readonly [Index, Epoch, author: NodeId, text: string, request: string])[];
    }
  /**
   * The commands that this node accepted for a sequence number, as readable text. Emitted by protocols that
   * do not trust the leader, which may have sent other commands to other nodes. Large batches are cut to
   * their first commands. `digest` has the same form as in the observation.
   */
  | {
      readonly type: 'proposed';
      readonly sequence: number;
      readonly epoch: Epoch;
      readonly digest: string;
      readonly entries: readonly (readonly [author: NodeId, text: string, request: string])[];
    }
  /**
   * This node delivered a broadcast message. The order of these events is the delivery order. `isRecovered`
   * means that an earlier incarnation delivered the message and it was read back from the log.
   */
  | {
      readonly type: 'delivery';
      readonly origin: NodeId;
      readonly originIncarnation: number;
      readonly sequence: number;
      /** Size of the payload. */
      readonly bytes: number;
      readonly digest: string;
      readonly preview: string;
      readonly isRecovered: boolean;
    }
  /** The node's role, epoch or leader changed. */
  | {
      readonly type: 'role';
      readonly role: string;
      readonly epoch: number;
      readonly leader: NodeId | null;
    }
  | {
      readonly type: 'snapshot';
      readonly phase: 'taken' | 'sending' | 'sent' | 'receiving' | 'installed' | 'rejected';
      readonly index: Index;
      readonly peer: NodeId | null;
      readonly bytes: number;
    }
  | { readonly type: 'peer'; readonly peer: NodeId; readonly up: boolean }
  | { readonly type: 'pace'; readonly timeScale: number; readonly paused: boolean }
  /**
   * The directed links between voters that injected partitions currently block, as far as this node knows.
   */
  | { readonly type: 'cuts'; readonly links: readonly (readonly [from: NodeId, to: NodeId])[] }
  | {
      readonly type: 'note';
      readonly code: string;
      readonly data: { readonly [key: string]: string | number | boolean | null };
      /**
       * Set by the protocol if this event is needed to check invariants, as a vote is. Such events are exempt
       * from the usual rate limit.
       */
      readonly isReport?: true;
    }
  /**
   * Proof of equivocation: `signer` signed both statements, although a correct node signs only one per slot.
   * `publicKey` (hexadecimal) is the key from which the signer's id is derived, or empty with idealised
   * signatures. Readers must verify the signatures instead of trusting the reporting node.
   */
  | {
      readonly type: 'evidence';
      readonly signer: NodeId;
      readonly publicKey: string;
      readonly slot: string;
      readonly statements: readonly [SignedBytes, SignedBytes];
    }
  /**
   * Unsigned statements that this node received from `from`, and that a correct sender makes identically to
   * every receiver. Comparing them across nodes suggests equivocation but cannot prove it.
   */
  | {
      readonly type: 'claims';
      readonly from: NodeId;
      readonly claims: readonly (readonly [slot: string, value: string])[];
    }
  /**
   * Records that the rate limit dropped `missing` events of this run since the previous `gap` event.
   * `reports` is how many of them were needed to check invariants. If it is above 0, the invariant checks of
   * this run are incomplete.
   */
  | { readonly type: 'gap'; readonly missing: number; readonly reports: number };

/**
 * A trace event of one node: a `TraceEventBody` with an envelope.
 *
 * - `seq` increases by one with each event emitted in an incarnation (one start of the runtime).
 * - `count` is the number of events of this run so far in this incarnation, including dropped events but not
 *   gaps and keyframes. A reader is missing the highest `count` it has seen minus the number of events it has
 *   received.
 * - `report` numbers, from 1, the events of a run and incarnation that can prove an invariant violation.
 * - `clock` is a Lamport clock, `atMs` is the node's cluster time, and `wallMs` is Unix time in ms.
 */
export type TraceEvent = TraceEventBody & {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly seq: number;
  readonly count: number;
  readonly report?: number;
  readonly run: RunId;
  readonly instance: InstanceName;
  readonly clock: number;
  readonly atMs: number;
  readonly wallMs: number;
};
