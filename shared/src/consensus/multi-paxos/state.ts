import {
  assert,
  type Index,
  type JumpGuard,
  type NodeId,
  type ProcessInit,
  type RandomState,
  type Reign,
  seedRandom,
  type WritingStepOf,
} from '../../core/index.js';
import {
  type Applying,
  createApplying,
  createDurability,
  createLeaseState,
  createLog,
  type Durability,
  type Lease,
  type LeaseState,
  type Log,
  type Requests,
} from '../log/index.js';
import type { MultiPaxosMessage, Promised, Proposal, SlotProposal, Value } from './messages.js';
import type { MultiPaxosOptions } from './options.js';

/** Phase 1: asks for promises. */
export type PreparingRole = {
  readonly name: 'preparing';
  readonly ballot: Reign;
  /** By acceptor: what it knows to be chosen, and all that it has told of slots behind that. */
  readonly promises: {
    [node: NodeId]: Pick<Promised, 'chosenIndex' | 'isWhole'> & { readonly accepted: SlotProposal[] };
  };
};

/** A slot in phase 2. */
export type OpenSlot = {
  readonly value: Value;
  readonly votes: NodeId[];
  isChosen: boolean;
  /** When it was last sent to those who have not accepted it. */
  sentAt: number;
};

/** Phase 2, for slot after slot: phase 1 covers all that follow. */
export type LeadingRole = Requests & {
  readonly name: 'leading';
  readonly ballot: Reign;
  readonly since: number;
  readonly open: { [slot: Index]: OpenSlot };
  openBytes: number;
  nextSlot: Index;
  /** The last slot of which phase 1 told something: until it is chosen this leader does not know all that is. */
  readonly limboIndex: Index;
  readonly lease: Lease;
  /** When each acceptor was heard last, and the last round that it has answered. */
  readonly heard: { [node: NodeId]: { at: number; round: number } };
};

export type Role = { readonly name: 'acceptor' } | PreparingRole | LeadingRole;

/** What stands beside a snapshot on disk, and where the log began then. */
export type SnapshotMeta = {
  readonly ballot: Reign;
  readonly compactedIndex: Index;
  readonly compactedBallot: Reign;
};

/** Plain data. */
export type MultiPaxosState = JumpGuard &
  LeaseState &
  Applying<SnapshotMeta> & {
    readonly self: NodeId;
    readonly voters: readonly NodeId[];
    readonly options: MultiPaxosOptions;
    readonly random: RandomState;
    /** The highest ballot that this acceptor has promised. */
    promised: Reign;
    /** What it has accepted in slots that it does not know to be chosen. */
    readonly accepted: { [slot: Index]: Proposal };
    /** What is chosen, in order, from the first slot on. */
    readonly log: Log<{ readonly ballot: Reign }, Proposal>;
    role: Role;
    /** Ballots that it has begun since it last heard a leader. */
    inVain: number;
    /** Who leads, as far as this server knows. */
    leader: NodeId | null;
    /** When it last asked somebody for what it lacks; null once it has been answered. */
    fetchedAt: number | null;
    /** Learners to whom the host is sending a snapshot. */
    readonly transfers: NodeId[];
    readonly durability: Durability;
    nextQuery: number;
  };

export type Step = WritingStepOf<MultiPaxosState, MultiPaxosMessage>;

export const electionTimer = 'election';
export const heartbeatTimer = 'heartbeat';
export const promisedKey = 'promised';

/** Values that wait for acceptors may take so many bytes: each acceptor tells what it has accepted of them to the next leader. */
export const openBytesMax = 4 * 1024 * 1024;

const slotPrefix = 'slot-';

/** Accepted proposals stand on disk under their slots' numbers modulo the window: a slot gives way to the one that follows a window later. */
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
  assert(voters.length > 0, 'a cluster has a voter');
  return {
    self,
    rejectedJumps: 0,
    voters,
    options,
    random: seedRandom(seed, 'multi-paxos'),
    promised: 0,
    accepted: {},
    log: createLog({ ballot: 0 }),
    ...createApplying(),
    role: { name: 'acceptor' },
    inVain: 0,
    leader: null,
    ...createLeaseState(),
    fetchedAt: null,
    transfers: [],
    durability: createDurability(),
    nextQuery: 1,
  };
}

export function send(step: Step, to: NodeId, message: MultiPaxosMessage): void {
  step.effects.push({ type: 'send', to, message });
}
