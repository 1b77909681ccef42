import type { BroadcastId } from './delivery.js';
import type { AcceptedCommandBatch, DiskOp, WrittenEntry } from './disk.js';
import type { LazyClaim, SignedClaim } from './evidence.js';
import type { Epoch, InstanceName, NodeId } from './ids.js';
import type { ProcessPlacement, ProtocolInstances } from './instances.js';
import type { PermittedSender, Signed } from './messages.js';
import type { QuorumOption, SafetyRule } from './safety-rules.js';

/**
 * The service that a protocol provides.
 *
 * - `log`: applies commands to a replicated store in a total order. Only this kind supports `read`.
 * - `broadcast`: sends each proposed payload to every node. The reply is the broadcast's id, and means only
 *   that the local node has accepted it.
 * - `decision`: chooses exactly one of the proposed payloads. The reply is the chosen value.
 * - `custom`: runs a user's program. A proposal is a request to that program.
 *
 * A `broadcast` and a `decision` output each delivered or chosen payload as a `DeliveredBroadcast`.
 */
export type ProtocolKind = 'log' | 'broadcast' | 'decision' | 'custom';

/**
 * Maximum number of voters (nodes that count towards a quorum) in a run. Raft applies the same limit separately to
 * its learners. The number of other nodes is not limited.
 */
export const maxVoters = 9;

/** The Byzantine strategies that alter the contents of messages, and therefore need protocol-specific code. */
export type MutationStrategy = 'equivocating' | 'forge-votes' | 'colluding';

/** A summary of a message, for the trace and the views. */
export type MessageDisplayInfo = {
  /** The message type as named in the paper, such as `AppendEntries`. */
  readonly kind: string;
  readonly epoch: Epoch;
  /** Number of log entries in the message. The UI draws a message without entries as a hollow shape. */
  readonly entries: number;
  /** Whether a response is positive or negative. Absent for requests. */
  readonly answer?: 'yes' | 'no';
  /** Selected fields for the message log, named as in the paper. */
  readonly summary: { readonly [name: string]: string | number | boolean | null };
};

/** The assumptions about clocks on which a protocol's safety depends. */
export type ClockAssumptions = {
  /** Maximum difference between the rates of two nodes' clocks, in per cent. */
  readonly driftPercent: number;
  /** Whether a clock may jump forward without its node being notified. */
  readonly jumps: boolean;
};

/** The assumptions about links under which a connected quorum makes progress. */
export type LinkAssumptions = {
  /** Maximum round-trip time that the protocol's timeouts allow for, in ms. */
  readonly roundTripMs: number;
  /** Interval between the messages that an idle node sends, such as heartbeats, in ms. */
  readonly heartbeatMs: number;
  /**
   * Whether the protocol makes progress when a node loses only some of its links, or only one direction of
   * them. If false, each node must be either fully connected or isolated.
   */
  readonly toleratesPartialConnectivity: boolean;
};

/**
 * Describes the signed parts (statements) of a protocol's messages, so that the runtime can sign and verify
 * them.
 */
export interface ProtocolSigningSpec<Message, Options> {
  /** Returns the signed statements inside a message, outermost first. */
  statementsIn(message: Message): readonly Signed<unknown>[];
  /**
   * Returns the maximum number of signed parts that a correct node puts in one message. The runtime refuses
   * to verify a message with more.
   */
  maxStatements?(voters: number, options: Options): number;
  /**
   * Returns what a signed statement asserts, such as "my vote in view 3 is for digest d". It is used to
   * detect equivocation. Returns null if the statement asserts nothing or belongs to another protocol. The
   * statement's `body` has not been validated.
   */
  claimOf?(statement: Signed<unknown>, voters: readonly NodeId[]): SignedClaim | null;
  /**
   * True if nodes verify a received snapshot by its digest. The runtime then reports the digest of each
   * snapshot to the process. Stores with equal contents have equal digests.
   */
  readonly provesSnapshots?: boolean;
}

/** The faults under which a protocol stays safe and live. */
export interface FaultModel<Options> {
  /** Returns how many voters may crash permanently. Defaults to a minority. */
  maxCrashes?(voters: number, options: Options): number;
  /** Returns how many voters may be Byzantine. Defaults to none. */
  maxByzantineNodes?(voters: number): number;
  /** True if the protocol assumes FIFO links. A manual step then cannot make a message overtake an earlier one. */
  readonly assumesOrderedLinks?: boolean;
  /**
   * Returns the clock assumptions that linearizable reads need under these options, or null if there are
   * none.
   */
  clocks?(options: Options): ClockAssumptions | null;
  /**
   * Returns the link assumptions that liveness needs under these options. An omitted field imposes no
   * requirement.
   */
  links?(options: Options): Partial<LinkAssumptions>;
}

/** Values for some of a protocol's options. `parseOptions` validates them. */
export type OptionOverrides = { readonly [option: string]: number | boolean };

/** What a protocol exposes so that checkers and other nodes can detect a violation of its invariants. */
export interface ProtocolInvariants<State, Message> {
  /**
   * Returns whether a server holds a read lease at time `now` on its own clock. No newer leader may exist
   * while it does. Absent if the protocol has no leases.
   */
  holdsLease?(state: State, now: number): boolean;
  /** Whether each client's requests execute in submission order, even if it does not wait for their results. */
  readonly hasFifoClientOrder?: boolean;
  /**
   * The kinds of diagnostic note in a node's trace that can prove an invariant violation. Rate limiting never
   * drops these notes.
   */
  readonly evidenceNotes?: readonly string[];
  /** The codes of the reasons that cannot occur within the fault model. The simulator treats them as failed assertions. */
  readonly contradictions?: readonly string[];
  /** Further such notes for a run that sets a quorum size. Other runs would pay for them without need. */
  readonly quorumEvidenceNotes?: readonly string[];
  /**
   * Returns what an unsigned message to `self` asserts, such as the sender's vote in a term. A correct sender
   * never contradicts these assertions, so receivers can compare them to detect equivocation.
   */
  claims?(message: Message, self: NodeId): readonly LazyClaim[];
}

/**
 * The interface between a protocol and the rest of the system. The runtime, simulator, room and views use
 * protocols only through it. The registry lists the implementations.
 */
export interface Protocol<State, ClientState, Message, Options> {
  /** The protocol's key in the registries, in kebab case. */
  readonly name: string;
  readonly kind: ProtocolKind;
  /**
   * The processes that make up the protocol: the server, the client and their helpers. They all use the same
   * `Message` type.
   */
  readonly instances: ProtocolInstances<State, ClientState, Message, Options>;
  readonly voters: {
    readonly min: number;
    readonly max: number;
    /** Whether the client accepts `control` requests, which change the voters or the leader during a run. */
    readonly canChange: boolean;
    /**
     * Returns the node that requests a change of voters or leader in this message, or null if there is no
     * such request. Only administrators may request one.
     */
    changeRequestedBy?(message: Message): NodeId | null;
  };
  /**
   * Validates options and limits, and fills in defaults. Throws `OptionsError` if one is invalid. Pass a user's
   * options through `parsePublicOptions` first.
   */
  parseOptions(given: unknown): Options;
  /** The fields of `Options` that users can neither see nor set. */
  readonly limits?: { readonly [name: string]: unknown };
  /** What a run's options may change in the algorithm, to show what it is for. */
  readonly changeable?: {
    /** The rules that `unsafeDisabledRules` may list. */
    readonly rules: readonly SafetyRule[];
    /** The options that set a quorum's size, in the order of the phases. */
    readonly quorums?: readonly QuorumOption[];
    /** Returns how many of the voters count towards a quorum. Defaults to all. The options may be another tab's, and invalid. */
    countQuorumMembers?(voters: number, options: unknown): number;
  };
  /** Returns the options that suit slow motion, for a run on this many nodes that no lesson or lab directs. */
  freeClusterOptions(nodes: number): Partial<Options> & OptionOverrides;
  /**
   * Validates a received message that is addressed to the local process named `to`. Throws if it is invalid.
   */
  parseMessage(body: unknown, to: InstanceName): Message;
  /**
   * Returns which nodes may send this message. The runtime drops it if it comes from any other node.
   * Implement it with a `PermittedSenderTable`, so that no message type is forgotten.
   */
  senderOf(message: Message, options: Options): PermittedSender;
  /**
   * Returns whether `sent` is forwarded or retransmitted only because the sender of `received` asked for it. It then
   * counts towards that sender's quota, and is dropped if the quota is used up.
   */
  isSentOnRequest?(sent: Message, received: Message): boolean;
  /** Describes the protocol's signed statements. Absent if the protocol signs nothing. */
  readonly signed?: ProtocolSigningSpec<Message, Options>;
  describe(message: Message): MessageDisplayInfo;
  /**
   * Returns the log entry that a disk operation stores, or null if it stores none. The UI uses it to show
   * uncommitted commands.
   */
  entryIn?(write: DiskOp): WrittenEntry | null;
  /** Returns the last command or value that a message carries, if any. The UI uses it to show what a node has sent. */
  valueIn?(message: Message): WrittenEntry['command'] | undefined;
  /** Returns the broadcasts whose payloads a message carries. */
  broadcastsIn?(message: Message, sender: NodeId): readonly BroadcastId[];
  /** Returns the time from the first to the last copy of a node's own broadcast in slow motion, in cluster ms. */
  staggerMs?(options: Options): number;
  /**
   * Returns the proposals that a server accepts by making these disk writes. Protocols whose leader may
   * equivocate implement this instead of `entryIn`. If `isRecovered`, the writes recreate a whole disk.
   */
  proposalsIn?(writes: readonly DiskOp[], isRecovered?: boolean): readonly AcceptedCommandBatch[];
  /** The strategies for altering messages that a Byzantine node is offered. Any node can also be silent. */
  readonly byzantineStrategies?: readonly MutationStrategy[];
  readonly faultModel: FaultModel<Options>;
  readonly invariants: ProtocolInvariants<State, Message>;
  /**
   * True if the processes keep state outside their `State`, and reset it at `start`. A checkpoint cannot save it, so
   * a simulation rewinds by replaying from the beginning.
   */
  readonly hasExternalState?: boolean;
  /**
   * Returns the timeout that a slow network would trigger first, such as the minimum election timeout. If it is too
   * short for the real network, all of the node's timeouts are lengthened in proportion. If absent, they never are.
   */
  criticalTimeoutMs?(options: Options): number;
  /** The time after which the runtime fails a user's request with `timeout`. If absent, the process must end it. */
  readonly requestTimeoutMs?: number;
}

/**
 * The metadata of a protocol that the UI needs. It is separate from `Protocol`, so that a page does not have
 * to load the implementation.
 */
export type ProtocolManifest<Message, Options> = Pick<
  Protocol<unknown, unknown, Message, Options>,
  | 'name'
  | 'kind'
  | 'voters'
  | 'parseOptions'
  | 'limits'
  | 'changeable'
  | 'freeClusterOptions'
  | 'byzantineStrategies'
> & {
  readonly instances: ProcessPlacement;
  readonly signed?: Pick<ProtocolSigningSpec<Message, Options>, 'claimOf'>;
  readonly faultModel: Pick<FaultModel<Options>, 'maxCrashes' | 'maxByzantineNodes' | 'assumesOrderedLinks'>;
  readonly invariants: Pick<ProtocolInvariants<unknown, Message>, 'claims'>;
};

/** A `ProtocolManifest` with its type parameters erased. */
export type AnyProtocolManifest = ProtocolManifest<unknown, unknown>;

/**
 * A `Protocol` with its type parameters erased. Methods are bivariant, so every protocol is assignable to it.
 */
export type AnyProtocol = Protocol<unknown, unknown, unknown, unknown>;

/** Thrown for invalid protocol options. The message names the option and its valid values. */
export class OptionsError extends Error {
  override readonly name = 'OptionsError';
}
