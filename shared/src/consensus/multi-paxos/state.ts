import {
  assert,
  type Epoch,
  type Index,
  type JumpGuard,
  type NodeId,
  type ProcessInit,
  type RandomState,
  seedRandom,
  type WritingStepContext,
} from '../../core/index.js';
import {
  type ApplyState,
  createApplyState,
  createDurability,
  createLeaseState,
  createLog,
  type Durability,
  type LeaderRequests,
  type Lease,
  type LeaseState,
  type Log,
} from '../log/index.js';
import type { MultiPaxosMessage, PromiseMessage, Proposal, SlotProposal, Value } from './messages.js';
import type { MultiPaxosOptions } from './options.js';

/** The state of a server that is collecting promises (phase 1). */
export type PreparingRole = {
  readonly name: 'preparing';
  readonly ballot: Epoch;
  /**
   * The promise of each acceptor: its chosen index, and the proposals that it has reported for later slots.
   */
  readonly promises: {
    [node: NodeId]: Pick<PromiseMessage, 'chosenIndex' | 'isWhole'> & { readonly accepted: SlotProposal[] };
  };
};

/** A slot that the leader has proposed (phase 2) but not yet appended to its log. */
export type OpenSlot = {
  readonly value: Value;
  readonly votes: NodeId[];
  isChosen: boolean;
  /** Time at which the proposal was last sent to the acceptors that have not accepted it. */
  sentAt: number;
};

/** The state of a leader. It has completed phase 1 for all future slots and runs only phase 2 for each. */
export type LeadingRole = LeaderRequests & {
  readonly name: 'leading';
  readonly ballot: Epoch;
  readonly since: number;
  readonly open: { [slot: Index]: OpenSlot };
  openBytes: number;
  nextSlot: Index;
  /**
   * The last slot recovered in phase 1. Until that slot is chosen, the leader may lack chosen values and must
   * not serve reads.
   */
  readonly lastRecoveredSlot: Index;
  readonly lease: Lease;
  /** The time of each acceptor's last response, and the highest round that it has acknowledged. */
  readonly lastResponses: { [node: NodeId]: { at: number; round: number } };
};

export type Role = { readonly name: 'acceptor' } | PreparingRole | LeadingRole;

/**
 * The metadata stored with a snapshot: the ballot at its index, and the position to which the log was
 * compacted.
 */
export type SnapshotMeta = {
  readonly ballot: Epoch;
  readonly compactedIndex: Index;
  readonly compactedBallot: Epoch;
};

/** The state of a Multi-Paxos server. It is plain data. */
export type MultiPaxosState = JumpGuard &
  LeaseState &
  ApplyState<SnapshotMeta> & {
    readonly self: NodeId;
    readonly voters: readonly NodeId[];
    readonly options: MultiPaxosOptions;
    readonly random: RandomState;
    /** The highest ballot that this acceptor has promised. */
    promised: Epoch;
    /** The proposals accepted in slots that this server does not know to be chosen. */
    readonly accepted: { [slot: Index]: Proposal };
    /** The chosen values in slot order, without gaps. */
    readonly log: Log<{ readonly ballot: Epoch }, Proposal>;
    role: Role;
    /**
     * Number of ballots that this server has started since it last had a leader. It determines the backoff.
     */
    failedBallots: number;
    /** The current leader as known to this server, or null. */
    leader: NodeId | null;
    /** Time of the last request for missing values, or null once it has been answered. */
    fetchedAt: number | null;
    /** The learners to which a snapshot is being sent. */
    readonly snapshotRecipients: NodeId[];
    readonly durability: Durability;
    nextQuery: number;
  };

export type Step = WritingStepContext<MultiPaxosState, MultiPaxosMessage>;

export const electionTimer = 'election';
export const heartbeatTimer = 'heartbeat';
export const promisedKey = 'promised';

/**
 * Maximum total size of a leader's open slots, in bytes. It bounds what each acceptor must report to the next
 * leader.
 */
export const maxOpenBytes = 4 * 1024 * 1024;

const slotPrefix = 'slot-';

/**
 * Returns the disk key of a slot's accepted proposal. Keys are slot numbers modulo the window, so each key is
 * reused one window later.
 */
export function slotKey(slot: Index, window: number): string {
  return `${slotPrefix}${slot % window}`;
}

export function isSlotKey(key: string): boolean {
  return key.startsWith(slotPrefix);
}

export function createState({
  self,
  voters,
  options,
  seed,
}: ProcessInit<MultiPaxosOptions>): MultiPaxosState {
  assert(voters.length > 0, 'a cluster has at least one voter');
  return {
    self,
    rejectedJumps: 0,
    voters,
    options,
    random: seedRandom(seed, 'multi-paxos'),
    promised: 0,
    accepted: {},
    log: createLog({ ballot: 0 }),
    ...createApplyState(),
    role: { name: 'acceptor' },
    failedBallots: 0,
    leader: null,
    ...createLeaseState(),
    fetchedAt: null,
    snapshotRecipients: [],
    durability: createDurability(),
    nextQuery: 1,
  };
}

export function send(step: Step, to: NodeId, message: MultiPaxosMessage): void {
  step.effects.push({ type: 'send', to, message });
}
