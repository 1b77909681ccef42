import type { ClusterClaims, MembershipClaims } from '../../../src/protocols/claim.js';
import type { RealCluster } from '../real-cluster.js';
import { type Conditions, denial, unexpected } from './condition.js';
import {
  countSupporters,
  each,
  haveLostDisks,
  isNoCommandLost,
  isNothingCommitted,
  isQuorum,
  listVoting,
  sendNoVotes,
  type With,
  wasSubmitted,
} from './facts.js';

const haveCrashed = each(({ isUp, absence }) => !isUp && absence === undefined);
const haveReturned = each(({ isUp, absence }) => isUp || absence === 'starting');

export const clusterConditions: Conditions<ClusterClaims> = {
  crashed: haveCrashed,
  unresponsive: each(({ isUp }) => !isUp),
  // A departure has a check of its own, in which the nodes' states are no longer read.
  left: unexpected,
  restarted: (claim, real) =>
    haveReturned(claim, real) && claim.nodes.every((id) => real.listEvents('started', id).length > 0),
  'disk-lost': (claim, real) => haveReturned(claim, real) && haveLostDisks(claim, real),
  'state-forgotten': haveLostDisks,
  back: haveReturned,
  isolated: ({ nodes }, real) =>
    nodes.every((id) => real.nodes.every((other) => nodes.includes(other.id) || real.isCut(id, other.id))),
  partitions: ({ count }, real) =>
    count === new Set(real.voters.map((id) => real.voters.filter((to) => !real.isCut(id, to)).join())).size,
  'one-way-cut': ({ node, other }, real) => real.isCut(node, other) && !real.isCut(other, node),
  'link-cut': ({ node, other }, real) => real.isCut(node, other),
  'links-cut': (_, real) => hasFault(real, 'cut'),
  healed: (_, real) => !hasFault(real, 'cut'),
  'slow-links': ({ nodes }, real) => hasFault(real, 'delay', nodes),
  'lossy-links': ({ nodes }, real) => hasFault(real, 'drop', nodes),
  'duplicating-links': ({ nodes }, real) => hasFault(real, 'duplicate', nodes),
  'skewed-clock': ({ node }, real) => hasFault(real, 'clock', [node]),
  'fault-cleared': (_, real) => real.faults.every(({ kind }) => kind === 'cut'),

  'all-down': (_, real) => real.running.length === 0,
  'safe-on-disk': ({ count }, real) =>
    count <=
    real.submitted.filter(({ value }) => real.committed.some((entry) => entry.value === value)).length,
  running: ({ count, of }, real) => count === real.running.length && of === real.nodes.length,
  'quorum-present': (claim, real) =>
    isQuorum(claim, real) &&
    real.running.some((node) => node.isLeader && countSupporters(real, node) === claim.count),
  'quorum-size': isQuorum,
  'too-many-faults': [
    denial(
      (_, real) =>
        listVoting(real).length + real.nodes.filter(({ absence }) => absence === 'starting').length <
        real.quorum,
    ),
    isWaitingKnown,
  ],
  remaining: (claim, real) =>
    sendNoVotes(claim, real) && claim.count + claim.nodes.length === real.voters.length,
  'no-side': [
    denial(
      (_, real) =>
        listVoting(real).filter((node) => countSupporters(real, node) >= real.quorum).length <
        (real.protocol === 'pbft' ? real.quorum : 1),
    ),
    isWaitingKnown,
  ],
  'largest-side': ({ count }, real) =>
    count === Math.max(...real.running.map((node) => countSupporters(real, node))),
  'sparse-votes': ({ needed }, real) =>
    needed === real.quorum &&
    real.running.filter((node) => countSupporters(real, node) >= needed).length < needed,
  minority: ({ node }, real) => real.countReachable(node) < real.quorum,
  'this-side': ({ node, count }, real) => count < real.quorum && real.countReachable(node) === count,
  'asleep-or-offline': (_, real, self) => real.running.every(({ id }) => id === self.id),

  // These say that the page knows nothing yet, so the fuzzers skip a headline that begins with one.
  connecting: unexpected,
  'awaiting-reports': unexpected,
  starting: unexpected,
  stopped: unexpected,
  'timeline-stays': unexpected,
  paused: (_, real) => real.isPaused,
  question: isOpening,
  'typed-question': isOpening,
  'starts-crashed': haveCrashed,
  'you-are': ({ node }, _, self) => node === self.id,
  poll: unexpected,
};

/** The fuzzers change no voters while they check claims, so they see only the outcome of an earlier change. */
export const membershipConditions: Conditions<MembershipClaims> = {
  'new-voters': each(({ id }, real) => real.voters.includes(id)),
  'log-kept': denial(isNoCommandLost),
  joined: unexpected,
  rejoined: unexpected,
  leaving: unexpected,
  departed: unexpected,
  excluded: unexpected,
  'change-lacks-quorum': unexpected,
  'change-awaits-return': unexpected,
  'change-awaits-restart': unexpected,
  'change-lacks-leader': unexpected,
  'change-paused': unexpected,
  'newcomer-unreachable': unexpected,
  'starting-spares': unexpected,
  'changing-voters': unexpected,
  'sending-log': unexpected,
  'votes-once-caught-up': unexpected,
  'both-must-agree': unexpected,
  'joint-consensus': unexpected,
  'restarts-soon': unexpected,
  'restarted-empty': unexpected,
  'earlier-values-gone': unexpected,
  'situation-restarts-soon': unexpected,
  'situation-restarted': unexpected,
  'commands-lost': unexpected,
};

function hasFault(real: RealCluster, kind: string, nodes: readonly string[] = []): boolean {
  return real.faults.some(
    (fault) => fault.kind === kind && nodes.every((id) => Object.values(fault).includes(id)),
  );
}

function isWaitingKnown({ waiting }: With<'waiting'>, real: RealCluster): boolean {
  return waiting === null || wasSubmitted(real, waiting);
}

function isOpening(claim: unknown, real: RealCluster): boolean {
  return real.isPaused && isNothingCommitted(claim, real);
}
