import type { DiskImage, DiskOp, Proposal, WrittenEntry } from './disk.js';
import type { Exclusive, SayingLater } from './evidence.js';
import type { Forgery } from './forgery.js';
import type { Index, InstanceName, NodeId, Reign } from './ids.js';
import type { InstancePlaces, ProtocolInstances } from './instances.js';
import type { InvariantChecker } from './invariants.js';
import type { RandomState } from './random.js';
import type { ReportRule } from './report-rules.js';
import type { Sender } from './senders.js';
import type { Signed } from './signed.js';

export const protocolNames = [
  'best-effort',
  'reliable',
  'gossip',
  'paxos',
  'multi-paxos',
  'zab',
  'raft',
  'pbft',
] as const;
export type ProtocolName = (typeof protocolNames)[number];

/**
 * What a protocol is for, and so what its users ask and get. `log`: commands in one order into a store; `propose` and `read`
 * are answered with the store's results. `broadcast`: `propose` gives every node of the run this payload; the `reply`, the
 * broadcast's id (`shared/src/broadcast/common/accepted.ts`), says that the own node has taken it on, and each node that gets it
 * `indicate`s a `Delivery`. There is no store to `read`: `unsupported`. `decision`: of all payloads that are `propose`d in a run one is
 * chosen, once and for all; the `reply` tells which (`shared/src/consensus/paxos/value.ts`), and each node `indicate`s it as the one
 * `Delivery` of the run. No store here either.
 */
export type ProtocolKind = 'log' | 'broadcast' | 'decision';

/** What the screen and the trace show of a message. */
export type MessageInfo = {
  /** The message's type as the paper names it: `AppendEntries`. */
  readonly kind: string;
  readonly reign: Reign;
  /** How many log entries it carries; 0 draws it hollow. */
  readonly entries: number;
  /** What it answers, where it is an answer. */
  readonly answer?: 'yes' | 'no';
  /** A few fields for the log lines, under the paper's names. */
  readonly summary: { readonly [name: string]: string | number | boolean | null };
};

/** What a new run can begin with, of what one node's disk held of an older one, and what may be missing in it. */
export type Salvaged = {
  /** For the disk of the new run's only voter, beside the store's snapshot, which stays as it is. */
  readonly image: DiskImage;
  readonly lastIndex: Index;
  readonly lastReign: Reign;
  /** Up to here it was committed for certain; what lies behind may have been, or not. */
  readonly committedIndex: Index;
};

/** What a protocol's safety assumes of clocks. */
export type ClockBound = {
  /** By how much the rates of two nodes' clocks may differ. */
  readonly driftPercent: number;
  /** Whether a node's clock may move forward at once, without the node being told. */
  readonly jumps: boolean;
};

/** What a protocol assumes of links, so that a quorum that has all of its own goes on. */
export type LinkBound = {
  /** The longest round trip that its timeouts allow for, ms. */
  readonly roundTripMs: number;
  /** How often a node tells another something though nothing has happened: a heartbeat, ms. */
  readonly heartbeatMs: number;
  /** Whether it goes on when some links to the other nodes are cut, or one direction of them; false: all must be, or none. */
  readonly halfLinks: boolean;
};

/** What a protocol signs, and what follows from it. */
export interface SignedStatements<Message, Options> {
  /** The signed statements inside a message, outermost first. */
  partsOf(message: Message): readonly Signed<unknown>[];
  /** How many of them the largest message of an honest node holds: the host checks none of one with more. */
  partsMax?(voters: number, options: Options): number;
  /**
   * What one of its statements excludes, `body` unchecked: null for one that excludes nothing, or is none of its own. Two that say
   * something else in one slot prove to anybody that their signer lies.
   */
  exclusive?(statement: Signed<unknown>, voters: readonly NodeId[]): Exclusive | null;
  /**
   * Whether it proves to others what a snapshot holds: the host then tells the digest of each snapshot's bytes. Equal
   * stores make equal bytes.
   */
  readonly provesSnapshots?: boolean;
}

/** What a run may suffer while it stays right and goes on, and how the simulator tries that. */
export interface Bears<Options> {
  /** How many of so many voters may be gone for good; a minority of them without it. */
  crashes?(voters: number, options: Options): number;
  /** How many of so many voters may lie; none without it. */
  liars?(voters: number, options: Options): number;
  /** What must be true of clocks under these options for reads to be linearizable; null, or absent, for nothing. */
  clocks?(options: Options): ClockBound | null;
  /** What a quorum needs of links under these options to go on; nothing but to be within reach for what it does not name. */
  links?(options: Options): Partial<LinkBound>;
  /** Options for a seed of the simulator: small batches and windows, frequent snapshots, so that rare paths are walked. */
  drawOptions(random: RandomState): Options;
}

/** What shows that a rule is broken. */
export interface Rules<State, Message, Options> {
  createChecker(voters: readonly NodeId[], options: Options): InvariantChecker<State, Message>;
  /** Whether a server would answer reads alone at `now` of its clock: while one may, nobody newer leads. Absent where there are no leases. */
  holdsLease?(state: State, now: number): boolean;
  /** Those that nodes' reports, the trace's proofs, can show to be broken; none without it. */
  ofReports?(options: Options): readonly ReportRule[];
  /** Codes of its notes that, held together over several nodes, can prove a broken rule: the trace never leaves them out. */
  readonly provingNotes?: readonly string[];
  /**
   * For messages that nobody signs: what the sender says to `self` in them and may say to nobody otherwise. What two receivers were
   * told can be held side by side, and be proved by nobody.
   */
  sayings?(message: Message, self: NodeId): readonly SayingLater[];
}

/**
 * All that the rest of the code knows of a protocol. The registry lists these; host, simulator, room and views read them
 * and know nothing more.
 */
export interface Protocol<State, ClientState, Message, Options> {
  readonly name: ProtocolName;
  readonly kind: ProtocolKind;
  /** Its Processes: the server, the client, and what they stand on. All speak the protocol's one union of messages. */
  readonly instances: ProtocolInstances<State, ClientState, Message, Options>;
  readonly voters: {
    readonly min: number;
    readonly max: number;
    /** Whether its client Process takes `control` requests: voters and leader can be changed while it runs. */
    readonly canChange: boolean;
    /**
     * Whether any server answers reads under these options: they may be old then, and each client's never go back. Whoever takes part without a vote
     * can have a server for that, an observer.
     */
    observe?(options: Options): boolean;
    /** Who asks in this message for other voters, or another leader; null where nobody does. Only an administrator may. */
    changeAskedBy?(message: Message): NodeId | null;
  };
  /** Checks what a user gave and fills in defaults; throws `OptionsError` with what to do. */
  parseOptions(given: unknown): Options;
  /** Checks a decoded frame's body; throws with the reason when it is no message of this protocol for that instance. */
  parseMessage(body: unknown, to: InstanceName): Message;
  /**
   * Returns who may send this message. The runtime drops it if it comes from anyone else, so no Process sees it. Look the answer up in a
   * `Senders` table, which has to list every message type.
   */
  senderOf(message: Message, options: Options): Sender;
  /** Statements that convince third parties; absent where nothing is signed. */
  readonly signed?: SignedStatements<Message, Options>;
  describe(message: Message): MessageInfo;
  /** Reads a write of its server, so that people see words before they are decided. Null for what writes no command; absent where nobody reads it. */
  entryIn?(write: DiskOp): WrittenEntry | null;
  /** The same where a leader is not believed: reads what this node has accepted of one, which may have told others something else. */
  proposalsIn?(writes: readonly DiskOp[]): readonly Proposal[];
  /**
   * UNSAFE, for when a quorum has gone for good: makes of what `self` kept of an older run what a new run of which it is the
   * only voter begins with. What was committed and never reached this node is lost, and what was not may become so. Of
   * several survivors take the one with the highest lastReign, then lastIndex. Absent where a protocol can't.
   */
  salvage?(image: DiskImage, self: NodeId): Salvaged;
  /** How its messages are made lies. Absent where nobody has said. */
  readonly forgery?: Forgery<Message>;
  readonly bears: Bears<Options>;
  readonly rules: Rules<State, Message, Options>;
}

/** What pages ask of a protocol. It is apart from what runs it, so that a page need not load that. */
export type ProtocolFacts<Message, Options> = Pick<
  Protocol<unknown, unknown, Message, Options>,
  'name' | 'kind' | 'voters' | 'parseOptions'
> & {
  readonly instances: InstancePlaces;
  readonly forgery?: Pick<Forgery<Message>, 'strategies'>;
  readonly signed?: Pick<SignedStatements<Message, Options>, 'exclusive'>;
  readonly bears: Pick<Bears<Options>, 'crashes' | 'liars'>;
  readonly rules: Pick<Rules<unknown, Message, Options>, 'ofReports' | 'sayings'>;
};

/** Facts whose types the holder does not know. */
export type AnyFacts = ProtocolFacts<unknown, unknown>;

/** A protocol whose types the holder does not know. Methods are bivariant, so every Protocol is one. */
export type AnyProtocol = Protocol<unknown, unknown, unknown, unknown>;

/** Options that can't be used. The message says which and what to give instead. */
export class OptionsError extends Error {
  override readonly name = 'OptionsError';
}
