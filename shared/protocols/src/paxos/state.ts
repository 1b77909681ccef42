import {
  type CounterJumpGuard,
  type Epoch,
  type NodeId,
  type ProcessInit,
  type RandomState,
  type RequestId,
  seedRandom,
  type WriteId,
} from '../core/index.js';
import type { PaxosValue, Proposal } from './messages.js';
import type { PaxosOptions } from './options.js';
import { assignRoles, type PaxosRoles } from './roles.js';

/** An acceptor's persistent state. It is written to disk before any message reveals it. */
export type Acceptor = {
  /** The highest ballot promised, or 0 before the first promise. Lower ballots are rejected. */
  promised: Epoch;
  /** The highest-numbered proposal that the acceptor has accepted. */
  accepted: Proposal | null;
};

/**
 * The phase of a proposer's current ballot. `preparing` is phase 1 and `accepting` is phase 2. `waiting` is
 * the delay before a retry, after acceptors have promised a higher ballot.
 */
export type BallotState =
  | { readonly phase: 'idle' }
  | { readonly phase: 'waiting' }
  | {
      readonly phase: 'preparing';
      readonly ballot: Epoch;
      readonly promises: { [acceptor: NodeId]: Proposal | null };
    }
  | { readonly phase: 'accepting'; readonly ballot: Epoch; readonly value: PaxosValue };

export type Proposer = {
  /**
   * The value to propose if no acceptor reports an accepted one, or null. It comes from this node's user or
   * was forwarded by another node.
   */
  value: PaxosValue | null;
  ballot: BallotState;
  /** The last ballot that this proposer started. It is persisted before use, so that it is never reused. */
  lastBallot: Epoch;
  /** The promised ballot reported in the most recent rejection. */
  highestRejection: Epoch;
  /** Number of consecutive ballots that lost to a higher ballot. The retry delay grows with it. */
  preempted: number;
};

export type Learner = {
  /** The highest-numbered proposal that each acceptor is known to have accepted. */
  readonly accepted: { [acceptor: NodeId]: Proposal };
  chosen: Proposal | null;
  /**
   * True if, at the previous periodic check, a value had been accepted but none was known to be chosen. After
   * two such checks in a row, an idle proposer starts a ballot to finish the decision.
   */
  wasUndecided: boolean;
};

/** A user's request that is waiting for the chosen value, with its deadline. */
export type PendingProposal = { readonly request: RequestId; readonly untilMs: number };

export type PaxosState = CounterJumpGuard &
  PaxosRoles & {
    readonly self: NodeId;
    readonly voters: readonly NodeId[];
    readonly options: PaxosOptions;
    readonly random: RandomState;
    readonly acceptor: Acceptor;
    readonly proposer: Proposer;
    readonly learner: Learner;
    /** The pending user requests, oldest first. */
    readonly requests: PendingProposal[];
    /** The nodes to which this node currently has a link. */
    readonly peers: NodeId[];
    lastWrite: WriteId;
    durableWrite: WriteId;
    /** The id of the latest disk write of the acceptor's state. */
    acceptorWrite: WriteId;
    /** The id of the latest disk write of the proposer's ballot number. */
    proposerWrite: WriteId;
  };

export function createState({ self, voters, options, seed }: ProcessInit<PaxosOptions>): PaxosState {
  return {
    self,
    rejectedJumps: 0,
    voters,
    ...assignRoles(voters, options),
    options,
    random: seedRandom(seed, 'paxos'),
    acceptor: { promised: 0, accepted: null },
    proposer: { value: null, ballot: { phase: 'idle' }, lastBallot: 0, highestRejection: 0, preempted: 0 },
    learner: { accepted: {}, chosen: null, wasUndecided: false },
    requests: [],
    peers: [],
    lastWrite: 0,
    durableWrite: 0,
    acceptorWrite: 0,
    proposerWrite: 0,
  };
}
