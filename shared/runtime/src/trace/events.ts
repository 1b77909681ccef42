import type {
  Epoch,
  Index,
  InstanceName,
  MessageDisplayInfo,
  NodeId,
  Observation,
  Reason,
  RunId,
} from '@quorate/protocols/core';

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

/** Returns a message's id in the trace, which is unique across all incarnations of the sender. */
export function formatMessageId(
  sender: NodeId,
  { incarnation, message }: { incarnation: number; message: number },
): MessageId {
  return `${sender}:${incarnation}:${message}`;
}

/** The kind of injected network fault that affected a message. */
export type MessageFaultKind = 'cut' | 'drop' | 'delay' | 'duplicate';

/** The times at which a running timer was set and will fire, in ms on the node's protocol clock. */
export type RunningTimer = { readonly setAtMs: number; readonly dueAtMs: number };

/** Maximum number of consecutive batches of committed entries that one `applied` trace event may cover. */
export const maxMergedCommitBatches = 64;

/** Maximum number of recently committed commands that a node includes in the summary of its state. */
export const maxRecentCommands = 3;
export const maxCommandTextLength = 48;
/**
 * Maximum number of distinct chat messages whose counts a node reports in its state summary. The most
 * frequent ones are kept.
 */
export const maxChatValueCounts = 6;

/** Maximum number of log entries in one `entryText` event. If there are more, the newest are reported. */
export const maxLogEntriesPerEvent = 16;

/**
 * The kinds of log entry that hold no user command, but that the trace identifies. A `blank` entry stands for a
 * command of which a situation gives only the term.
 */
export const internalEntryKinds = ['no-op', 'configuration', 'corrupt', 'blank'] as const;
export type InternalLogEntryKind = (typeof internalEntryKinds)[number];

/** Maximum number of commands in one `proposed` event. */
export const maxProposedCommandsPerEvent = 4;

/** Maximum size of each signed statement in an `evidence` event, which proves that a node equivocated. */
export const maxEvidenceBytes = 2_048;
export const maxEvidenceSignatureBytes = 128;

/**
 * Maximum number of unsigned statements in one trace event. Nodes record such statements from their peers so
 * that a sender that contradicts itself can be noticed.
 */
export const maxUnsignedClaimsPerEvent = 32;

/**
 * A signed statement and its signature, both in hexadecimal, and the node from which the reporting node
 * received it.
 */
export type SignedBytes = { readonly bytes: string; readonly signature: string; readonly from: NodeId };

/**
 * Why a process did what an event reports: the reasons of its step, and the sender of the message that it handled.
 * Traces of version 2.2, and of protocols without a table of rules, have neither.
 */
export type StepCause = { readonly reasons?: readonly Reason[]; readonly from?: NodeId };

/**
 * The payload of a trace event, without the envelope that gives node and time. A union of plain data,
 * discriminated by `type`.
 */
export type TraceEventBody =
  /**
   * A keyframe: a node's complete visible state. A consumer of the trace that has missed events can catch up
   * from it.
   */
  | {
      readonly type: 'keyframe';
      readonly observation: Observation | null;
      readonly digest: string | null;
      readonly timers: { readonly [timer: string]: RunningTimer };
      readonly speed: number;
      readonly paused: boolean;
    }
  /** `isDiskLost` is set if the node has been restarted with an empty disk. */
  | { readonly type: 'started'; readonly recovered: boolean; readonly isDiskLost?: true }
  | { readonly type: 'stopped' }
  | { readonly type: 'crashed'; readonly why: string }
  | {
      readonly type: 'sent';
      readonly message: MessageId;
      readonly to: NodeId;
      readonly info: MessageDisplayInfo;
      readonly bytes: number;
      /** Why the node refuses: the reasons of the step in which it handled the request. Other messages have none. */
      readonly reasons?: readonly Reason[];
    }
  /**
   * The message has reached the receiver's inbox. It will be delivered at `dueAtMs` on the receiver's
   * protocol clock.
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
      /** The reason that decided the message's fate, followed by those of whatever else it caused. */
      readonly reasons?: readonly Reason[];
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
  /** A node's client sent a message to the same node's server, or the reverse. It is delivered at once. */
  | { readonly type: 'sentLocally'; readonly info: MessageDisplayInfo }
  /** A breakpoint withholds an outgoing message. If it is released, a `sent` event with the same `info` follows. */
  | {
      readonly type: 'held';
      readonly to: NodeId;
      readonly info: MessageDisplayInfo;
      readonly untilResume: boolean;
    }
  /** The breakpoint with this id has held a message or a timeout, or has stopped the node. */
  | { readonly type: 'breakpoint'; readonly breakpoint: string }
  | { readonly type: 'timerFired'; readonly timer: string }
  | { readonly type: 'persisted'; readonly write: number; readonly ops: number }
  /**
   * A process's visible state changed, or one of its timers was set or cancelled.
   *
   * The optional fields are for viewers that do not receive the full trace:
   * - `applied`: the last applied index, and the store's digest at that index.
   * - `decided`: the latest committed commands, newest last.
   * - `tally`: how many clients sent each chat value.
   */
  | {
      readonly type: 'state';
      readonly observation: Observation;
      readonly timers: { readonly [timer: string]: RunningTimer };
      /** The factor by which the node has lengthened its timeouts for a slow network. Absent if it has not. */
      readonly timeoutScale?: number;
      readonly applied?: readonly [Index, string];
      readonly decided?: readonly string[];
      readonly tally?: readonly (readonly [value: string, count: number])[];
    }
  /**
   * The store applied the log entries `first` to `last`. `digest` is the store's hash afterwards. If several
   * such events were merged into this one, `earlier` keeps their indices and hashes.
   */
  | {
      readonly type: 'applied';
      readonly first: Index;
      readonly last: Index;
      readonly digest: string;
      /** Set if `last` holds no command, as a no-op does. It is the last index in the range that does, or 0. */
      readonly lastCommand?: Index;
      readonly earlier?: readonly (readonly [Index, string])[];
    }
  /**
   * The readable text of new log entries, for display. The leader emits it, and so does a restarted server for
   * the end of its log. With the option `oneEntryPerCommand`, every voter does. In Byzantine protocols every node
   * does, for the entries that it has executed. A retried command has the same `request` as the original.
   * `internal` identifies new entries that hold no command.
   */
  | {
      readonly type: 'entryText';
      readonly entries: readonly (readonly [Index, Epoch, author: NodeId, text: string, request: string])[];
      readonly internal?: readonly (readonly [Index, Epoch, InternalLogEntryKind])[];
      /** The `WrittenEntry.members` of the configuration entries. */
      readonly members?: readonly (readonly [
        Index,
        Epoch,
        current: readonly NodeId[],
        next: readonly NodeId[],
      ])[];
    }
  /**
   * The readable text of the commands that the leader proposed to this node for one sequence number. Emitted
   * only in Byzantine protocols, where other nodes may have received different commands. Only the first
   * commands of a large batch are included.
   */
  | {
      readonly type: 'proposed';
      readonly sequence: number;
      readonly epoch: Epoch;
      readonly digest: string;
      readonly entries: readonly (readonly [author: NodeId, text: string, request: string])[];
    }
  /**
   * This node delivered a broadcast message. `isRecovered` means that it was delivered before a restart and
   * has now been read back from the log.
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
      /** The node whose copy arrived first, unless that is the origin. */
      readonly relayedBy?: NodeId;
    }
  /** The node's role, epoch or leader changed. */
  | (StepCause & {
      readonly type: 'role';
      readonly role: string;
      readonly epoch: number;
      readonly leader: NodeId | null;
    })
  | {
      readonly type: 'snapshot';
      readonly phase: 'taken' | 'sending' | 'sent' | 'receiving' | 'installed' | 'rejected';
      readonly index: Index;
      readonly peer: NodeId | null;
      readonly bytes: number;
    }
  | { readonly type: 'peer'; readonly peer: NodeId; readonly up: boolean }
  | { readonly type: 'speed'; readonly speed: number; readonly paused: boolean }
  /**
   * The directed links between voters that injected partitions currently block, as far as this node knows.
   */
  | { readonly type: 'cuts'; readonly links: readonly (readonly [from: NodeId, to: NodeId])[] }
  | (StepCause & {
      readonly type: 'note';
      readonly code: string;
      readonly data: { readonly [key: string]: string | number | boolean | null };
      /**
       * Set by the protocol if this event is needed to check invariants, as a vote is. Such events are exempt
       * from the usual rate limit.
       */
      readonly isReport?: true;
    })
  /**
   * Proof that `signer` equivocated: two conflicting statements that it signed. Consumers must verify the
   * signatures, because the reporting node may be Byzantine too. `publicKey` is the signer's key in
   * hexadecimal, or empty in simulations.
   */
  | {
      readonly type: 'evidence';
      readonly signer: NodeId;
      readonly publicKey: string;
      readonly slot: string;
      readonly statements: readonly [SignedBytes, SignedBytes];
    }
  /**
   * Unsigned statements that this node received from `from`. A correct sender sends every node the same, so a
   * difference between nodes suggests equivocation. Without signatures it is not proof.
   */
  | {
      readonly type: 'claims';
      readonly from: NodeId;
      readonly claims: readonly (readonly [slot: string, value: string])[];
    }
  /**
   * Records that the rate limit dropped `missing` trace events since the previous `gap` event. `reports` is
   * how many of those were needed to check invariants. `isBusy` is set while the node is under heavy load
   * and delays its trace by up to `maxTraceDelayMs`.
   */
  | { readonly type: 'gap'; readonly missing: number; readonly reports: number; readonly isBusy?: true };

/**
 * A trace event of one node: a `TraceEventBody` with an envelope.
 *
 * - `seq` increases by one with each event emitted in an incarnation (one start of the runtime).
 * - `count` is the number of events of this run so far in this incarnation, including dropped events but not
 *   gaps and keyframes. A reader is missing the highest `count` it has seen minus the number of events it has
 *   received.
 * - `report` numbers, from 1, the events of a run and incarnation that can prove an invariant violation.
 * - `clock` is a Lamport clock, `atMs` is the node's cluster time, and `wallMs` is Unix time in ms.
 * - `isIdle` marks the events of a node that exchanges only heartbeats. They repeat earlier events and arrive late.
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
  readonly isIdle?: true;
};

/** The note with which a store that does not deduplicate reports each command's `index`, `client` and `request`. */
export const commandExecutedNote = 'command-executed';
