import type { InvariantVerdict } from '@quorate/checkers/traces';
import type { NodeId } from '@quorate/protocols/core';
import type { ChangedRules } from '../api/cluster.js';
import type { ProgramOutput } from '../cluster/state/timeline/timeline-events.js';
import type { EventFields } from '../ui/text/event-sentences.js';

/**
 * One statement about a run, in no language, such as `{ kind: 'crashed', nodes }`. Narrators return claims,
 * `workbench/headline/sentences` renders them, and `client/testing/narration` checks that they are true.
 */
export type Claim<Kind extends ClaimKind = ClaimKind> = {
  [Each in Kind]: { readonly kind: Each } & Pick<ClaimFields, FieldsByKind[Each]>;
}[Kind];

export type ClaimKind = keyof FieldsByKind;

/** A sentence and its reason, as claims. */
export type ExplainedClaim = { readonly text: Claim; readonly why: readonly Claim[] };

/**
 * The fields of all claims. A field has one meaning, so that the renderer can turn every node into a name and redact every
 * value. A reason also has the `value` that it calls "it", so that it can be checked alone.
 */
export type ClaimFields = {
  readonly node: NodeId;
  readonly other: NodeId;
  readonly nodes: readonly NodeId[];
  readonly others: readonly NodeId[];
  /** A command, proposal or broadcast. */
  readonly value: string;
  readonly otherValue: string;
  /** A command that must wait, if there is one. */
  readonly waiting: string | null;
  /** Nodes with what they have or have received. A no-op has no values. */
  readonly shares: readonly { readonly nodes: readonly NodeId[]; readonly values: readonly string[] }[];
  /** Nodes with those to which each has relayed a broadcast. */
  readonly hops: readonly { readonly node: NodeId; readonly nodes: readonly NodeId[] }[];
  /** Who has submitted the value: the user of `node`, a lab through that node, or nobody. */
  readonly origin: 'user' | 'lab' | 'situation';

  /** A term, ballot or view. */
  readonly epoch: number;
  readonly otherEpoch: number;
  readonly count: number;
  /** True if `count` may omit a node that has not reported. */
  readonly isLowerBound: boolean;
  /** The size of a quorum. */
  readonly needed: number;
  /** The number of voters. */
  readonly of: number;
  /** The number of Byzantine nodes that the protocol tolerates, or null if it tolerates only crashes. */
  readonly tolerated: number | null;
  /** The time until a timeout, if its timer is running. */
  readonly seconds: number | null;
  readonly index: number | null;

  /** The nodes' Byzantine strategy. It is `manual` if they have several. */
  readonly strategy: 'silent' | 'equivocating' | 'forge-votes' | 'colluding' | 'manual';
  readonly isSigned: boolean;
  readonly verdict: InvariantVerdict;
  readonly rules: ChangedRules;
  /** An error or a broken rule of a user's program. */
  readonly problem: EventFields;
  readonly output: ProgramOutput;
  readonly failure: { readonly code: string | null; readonly message: string };
  readonly protocol: string;
  readonly topic: 'raft' | 'paxos' | 'zab' | 'other';
  /** The names of people who are no longer in the cluster's list of tabs. */
  readonly names: readonly string[];
  /** The question that a user has typed into a situation. */
  readonly question: string;
  /** A line of a poll, which says nothing about the run and is already in the page's language. */
  readonly text: string;
};

/** The fields that each kind of claim has. */
type FieldsByKind = ClusterClaims &
  OwnCommandClaims &
  LogClaims &
  ElectionClaims &
  PaxosClaims &
  BroadcastClaims &
  ByzantineClaims &
  ViolationClaims &
  MembershipClaims;

/** Faults, repairs, quorums and the state of the run. */
export type ClusterClaims = {
  crashed: 'nodes';
  unresponsive: 'nodes';
  left: 'nodes';
  restarted: 'nodes';
  'disk-lost': 'nodes';
  'state-forgotten': 'nodes';
  back: 'nodes';
  isolated: 'nodes';
  partitions: 'count';
  'one-way-cut': 'node' | 'other';
  'link-cut': 'node' | 'other';
  'links-cut': never;
  healed: never;
  /** The `nodes` of a link's fault are its ends, of which there are none, one or two. */
  'slow-links': 'nodes';
  'lossy-links': 'nodes';
  'duplicating-links': 'nodes';
  'skewed-clock': 'node';
  'fault-cleared': never;

  'all-down': never;
  'safe-on-disk': 'count';
  running: 'count' | 'of';
  'quorum-present': 'count' | 'needed' | 'of';
  'quorum-size': 'needed' | 'of';
  'too-many-faults': 'waiting';
  remaining: 'nodes' | 'count';
  'no-side': 'waiting';
  'largest-side': 'count';
  'sparse-votes': 'needed';
  minority: 'node';
  'this-side': 'node' | 'count';
  'asleep-or-offline': never;

  connecting: never;
  'awaiting-reports': 'nodes';
  starting: 'protocol';
  stopped: never;
  'timeline-stays': never;
  paused: never;
  question: 'topic';
  'typed-question': 'question';
  'starts-crashed': 'nodes';
  'you-are': 'node';
  poll: 'text';
};

/** The user's latest command, which is `value`. */
export type OwnCommandClaims = {
  'own-submitted': 'value';
  'own-committed': 'value';
  'on-its-way': never;
  'slow-network': 'count';
  'must-wait': 'value';
  'awaits-leader': 'value';
  'read-held': 'node' | 'count' | 'needed';
  'read-held-jointly': 'node';
  'no-result': 'value';
  failure: 'failure';
  'other-chosen': 'value' | 'otherValue' | 'node' | 'origin';
  'cannot-replace': 'value' | 'otherValue';
  'already-chosen': 'value';
  returned: 'value' | 'otherValue';
  'not-found': 'value';
  'not-swapped': 'otherValue';
  'quota-exceeded': never;
  'store-full': never;
};

/** The leader and the commands of a replicated log. */
export type LogClaims = {
  leads: 'node';
  'newly-leads': 'node';
  'still-leads': 'node';
  'program-leads': 'node';
  'program-output': 'nodes' | 'output' | 'value' | 'of';
  'program-reply': 'node' | 'value';
  'no-leader': never;
  'leader-lacks-quorum': never;
  'stale-leader': 'node' | 'epoch' | 'otherEpoch';
  'gave-way': 'node' | 'epoch' | 'otherEpoch';
  'catching-up': 'nodes';
  'caught-up': 'nodes' | 'other';
  'nothing-lost': never;
  repairing: 'node' | 'nodes';
  repaired: 'nodes';
  'extra-entries': 'nodes' | 'other';

  submitted: 'node' | 'value' | 'origin';
  replicating: 'value' | 'count' | 'isLowerBound' | 'needed' | 'of';
  'needs-prepares': 'value' | 'count';
  prepared: 'value';
  stuck: 'value';
  superseded: 'node' | 'epoch';
  committed: 'node' | 'value' | 'origin';
  permanent: 'value' | 'count' | 'isLowerBound' | 'needed' | 'of';
  stored: 'value' | 'count' | 'isLowerBound' | 'needed' | 'of';
  'voted-once-for': 'value' | 'needed' | 'of';
  'voted-twice-for': 'value' | 'needed' | 'of';
  'chosen-for-slot': 'value';
  'ordered-after': 'value' | 'other' | 'otherValue';
  forwarded: 'node' | 'other';
  resent: 'value';
  deduplicated: 'value';
  overwritten: 'node' | 'value';
  'was-uncommitted': 'value';
};

/** How Raft, Multi-Paxos, ZAB and PBFT, in this order, replace a leader. */
export type ElectionClaims = {
  'election-timeout': 'seconds';
  'pre-voting': 'nodes';
  'pre-vote-quorum': 'needed' | 'of';
  'timed-out': 'nodes';
  'vote-quorum': 'epoch' | 'needed' | 'of';
  'became-candidate': 'node';
  'transfer-requested': 'epoch';
  're-election': 'epoch';
  'split-vote': 'nodes';
  'no-winner': 'epoch' | 'needed';
  'vote-refused': 'node' | 'other';
  'failed-elections': 'count' | 'needed';
  'isolated-candidates': 'nodes' | 'epoch';
  'removed-candidate': 'node';
  'won-term': 'node' | 'epoch' | 'count' | 'needed' | 'of';
  'won-with-no-op': 'node' | 'epoch';
  'lost-quorum': 'node';
  'saw-higher-term': 'node' | 'other';
  'handed-over': 'node' | 'other';
  /** `nodes` has an earlier candidate that lost because of its log, if there was one. */
  succeeded: 'node' | 'epoch' | 'nodes';

  'ballot-timeout': 'seconds';
  'promise-quorum': 'epoch' | 'needed' | 'of';
  'blocked-proposer': 'node' | 'needed';
  'rejected-proposer': 'node' | 'other';
  'won-ballot': 'node' | 'epoch';

  'leader-timeout': 'seconds';
  discovery: 'node';
  'discovery-quorum': 'needed' | 'of';
  synchronization: 'node';
  'synchronization-quorum': 'epoch' | 'needed' | 'of';
  'blocked-election': 'nodes';
  'won-by-history': 'node';

  'view-timeout': 'seconds';
  'view-change': 'count';
  'view-change-quorum': 'epoch' | 'needed' | 'of';
  'lone-view-change': 'nodes';
  'first-view': 'count' | 'of';
  'won-view': 'node' | 'epoch';
};

/** The ballots of single-decree Paxos. */
export type PaxosClaims = {
  'nothing-chosen': never;
  'any-may-propose': never;
  'silent-proposer': never;
  'no-proposer': never;
  prepares: 'node';
  'prepares-higher': 'node' | 'other';
  promised: 'count' | 'of' | 'epoch';
  'sends-accept': 'node';
  proposes: 'node' | 'value';
  'must-propose': 'node' | 'value';
  acceptances: 'count' | 'needed' | 'of';
  'may-be-chosen': 'value' | 'count' | 'of';
  accepted: 'value';
  chosen: 'node' | 'value' | 'origin';
  'quorum-accepted': 'value';
  'majority-accepted': 'value' | 'count' | 'of';
  outbid: 'value' | 'node' | 'epoch' | 'other' | 'otherEpoch';
  'too-late': 'value' | 'node' | 'epoch';
  adopted: 'value' | 'node';
  inherited: 'value' | 'node';
};

/** The latest broadcast, which is `value`. Its sender is `node`. */
export type BroadcastClaims = {
  'nothing-broadcast': never;
  'any-may-broadcast': never;
  'addressed-to-all': never;
  spreading: 'node' | 'value' | 'nodes';
  'cannot-reach': 'value' | 'nodes';
  'never-reached': 'value' | 'nodes';
  'copies-erased': 'node' | 'value';
  'no-holder': 'value';
  withheld: 'nodes';
  'never-asks': 'nodes';
  altered: 'value' | 'nodes';
  'crashes-only': never;
  rescued: 'value' | 'hops';
  reached: 'node' | 'value' | 'count' | 'isLowerBound' | 'of';
  unreported: never;
  'all-delivered': 'node' | 'value';
  direct: 'node' | 'value';
  relayed: 'value' | 'hops';
  reordered: 'value' | 'otherValue';
  'order-needs-consensus': never;
  suspects: 'nodes' | 'others';
  'crash-or-cut': never;
  'needs-relay': 'node' | 'value' | 'nodes';
  'reliable-detour': 'node' | 'value' | 'nodes';
} & Record<`${BroadcastProtocol}-spreads`, 'node' | 'value'> &
  Record<`${BroadcastProtocol}-partition`, 'value' | 'nodes'> &
  Record<`${BroadcastProtocol}-${'sender-crash' | 'catch-up'}`, never>;

/** The protocols that have their own reasons for what becomes of a broadcast. */
export type BroadcastProtocol = 'best-effort' | 'reliable' | 'gossip';

/** What Byzantine nodes do, and its effect on the latest command. */
export type ByzantineClaims = {
  byzantine: 'nodes' | 'strategy';
  'correct-again': 'node';
  'next-command-shows': never;
  'next-value-shows': never;
  'harmless-follower': never;
  'needs-colluders': 'count';
  'may-break': never;
  'sent-conflicting': 'node' | 'shares';
  'voted-conflicting': 'node' | 'shares';
  'sends-no-votes': 'nodes';
  'forgery-fails': never;
  tolerated: 'value' | 'needed' | 'of';
  'only-one': 'value' | 'needed';
  misled: 'value' | 'nodes';
  'leader-replaced': 'value';
  stalled: 'value' | 'node';
  'stalled-at-risk': 'value' | 'count';
  lucky: 'value' | 'needed' | 'count';
  unguaranteed: never;
  'over-limit': 'count' | 'needed' | 'of';
  'which-node': never;
};

/** Violated invariants, evidence, and the errors of a user's program. */
export type ViolationClaims = {
  'agreement-violated': 'index';
  'agreement-broken': never;
  'invariant-violated': 'verdict';
  'first-conflict': 'verdict';
  'values-differ': 'shares';
  'voted-for-both': 'nodes' | 'needed' | 'of' | 'tolerated';
  lied: 'nodes' | 'of' | 'tolerated';
  'were-byzantine': 'nodes' | 'of' | 'tolerated';
  /** Names lost disks as the cause of a violation. */
  'lost-disks': 'nodes';
  accused: 'count' | 'isSigned';
  'unsafe-rules': 'rules';
  'program-problem': 'problem';
  'program-explanation': 'problem';
};

/** A change of a table's voters. */
export type MembershipClaims = {
  joined: 'nodes';
  rejoined: 'nodes';
  leaving: 'nodes';
  departed: 'names';
  excluded: 'names';
  'change-lacks-quorum': never;
  'change-awaits-return': 'nodes';
  'change-awaits-restart': never;
  'change-lacks-leader': never;
  'change-paused': never;
  'newcomer-unreachable': never;
  'starting-spares': never;
  'changing-voters': never;
  'sending-log': 'node';
  'votes-once-caught-up': never;
  'both-must-agree': never;
  'joint-consensus': never;
  /** `count` is the number of spares that they replace. */
  'new-voters': 'nodes' | 'count';
  'log-kept': never;
  'restarts-soon': never;
  'restarted-empty': never;
  'earlier-values-gone': never;
  'situation-restarts-soon': never;
  'situation-restarted': never;
  'commands-lost': never;
};

/** Returns whether a claim is about a value. */
export function mentions(claim: Claim, value: string): boolean {
  const fields: Partial<ClaimFields> & Pick<Claim, 'kind'> = claim;
  return [fields.value, fields.otherValue, fields.waiting].includes(value);
}
