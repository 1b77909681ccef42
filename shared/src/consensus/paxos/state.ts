import {
  type JumpGuard,
  type NodeId,
  type ProcessInit,
  type RandomState,
  type Reign,
  type RequestId,
  seedRandom,
  type WriteId,
} from '../../core/index.js';
import type { Proposal, Value } from './messages.js';
import type { PaxosOptions } from './options.js';
import { type Roles, rolesOf } from './roles.js';

/** What an acceptor must not forget: it is on disk before anybody hears of it. */
export type Acceptor = {
  /** It accepts nothing below this ballot; 0 before its first promise. */
  promised: Reign;
  /** The highest proposal that it has accepted. */
  accepted: Proposal | null;
};

/**
 * A proposer's ballot. `preparing`: it collects promises (phase 1). `accepting`: it has named a value (phase 2). `waiting`: it was
 * pre-empted and tries again later.
 */
export type Ballot =
  | { readonly phase: 'idle' }
  | { readonly phase: 'waiting' }
  | {
      readonly phase: 'preparing';
      readonly ballot: Reign;
      readonly promises: { [acceptor: NodeId]: Proposal | null };
    }
  | { readonly phase: 'accepting'; readonly ballot: Reign; readonly value: Value };

export type Proposer = {
  /** The value that it proposes where it is free to choose, its own user's or one that was forwarded; null: nobody has asked for anything. */
  value: Value | null;
  ballot: Ballot;
  /** The last ballot that it has begun: on disk before anybody hears of it, since it must never be used again. */
  begun: Reign;
  /** The promise that an acceptor has refused its last ballot for. */
  highest: Reign;
  /** How often in a row it was pre-empted. */
  preempted: number;
};

export type Learner = {
  /** The highest proposal that each acceptor is known to have accepted. */
  readonly accepted: { [acceptor: NodeId]: Proposal };
  chosen: Proposal | null;
  /** When it last asked, something had been accepted and nothing chosen, as far as it knew. */
  wasUnfinished: boolean;
};

/** One user's request, which is answered with what is chosen. */
export type Request = { readonly request: RequestId; readonly untilMs: number };

export type PaxosState = JumpGuard &
  Roles & {
    readonly self: NodeId;
    readonly voters: readonly NodeId[];
    readonly options: PaxosOptions;
    readonly random: RandomState;
    readonly acceptor: Acceptor;
    readonly proposer: Proposer;
    readonly learner: Learner;
    /** Oldest first. */
    readonly requests: Request[];
    /** Nodes that it has a link to. */
    readonly peers: NodeId[];
    lastWrite: WriteId;
    durableWrite: WriteId;
    /** The last write of what the acceptor has promised and accepted. */
    acceptorWrite: WriteId;
    /** The last write of a ballot's number. */
    proposerWrite: WriteId;
  };

export function createState({ self, voters, options, seed }: ProcessInit<PaxosOptions>): PaxosState {
  return {
    self,
    rejectedJumps: 0,
    voters,
    ...rolesOf(voters, options),
    options,
    random: seedRandom(seed, 'paxos'),
    acceptor: { promised: 0, accepted: null },
    proposer: { value: null, ballot: { phase: 'idle' }, begun: 0, highest: 0, preempted: 0 },
    learner: { accepted: {}, chosen: null, wasUnfinished: false },
    requests: [],
    peers: [],
    lastWrite: 0,
    durableWrite: 0,
    acceptorWrite: 0,
    proposerWrite: 0,
  };
}
