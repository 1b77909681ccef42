import type { LogClaims } from '../../../src/protocols/claim.js';
import type { RealEntry } from '../oracles.js';
import type { RealCluster, RealNode } from '../real-cluster.js';
import { type Conditions, denial } from './condition.js';
import {
  countSupporters,
  each,
  follows,
  has,
  isAsPublished,
  isCommitted,
  isNoCommandLost,
  isPending,
  isQuorum,
  isShown,
  listVoting,
  runs,
  type With,
} from './facts.js';

const leads = each((node, real) => node.isLeader && !real.isStale(node));

function hasNoted(real: RealCluster, node: string, code: string, text: string): boolean {
  return real
    .listEvents('note', node)
    .some((note) => note.code === code && String(note.data['value']).includes(text));
}

export const logConditions: Conditions<LogClaims> = {
  leads,
  'newly-leads': leads,
  'still-leads': leads,
  'program-leads': leads,
  'program-output': ({ nodes, value, of }, real) =>
    of === real.voters.length && nodes.every((node) => hasNoted(real, node, 'output', JSON.stringify(value))),
  'program-reply': ({ node, value }, real) => hasNoted(real, node, 'reply', value),
  'no-leader': denial((_, real) => real.nodes.every((node) => !node.isLeader || real.isStale(node))),
  'leader-lacks-quorum': denial((_, real) =>
    real.nodes.some((node) =>
      node.absence === 'asleep'
        ? node.leader === node.id &&
          real.countReachable(
            node.id,
            listVoting(real).filter(({ epoch }) => epoch <= node.epoch),
          ) < real.quorum
        : node.isLeader && countSupporters(real, node, node.epoch) < real.quorum,
    ),
  ),
  'stale-leader': [
    ({ node, epoch }, real) => {
      const own = real.node(node);
      const isLeader = own.isLeader || (own.absence === 'asleep' && own.leader === node);
      return real.isStale({ ...own, isLeader }) && own.epoch === epoch;
    },
    isLaterEpochLed,
  ],
  'gave-way': [
    ({ node, epoch }, real) =>
      hasCaughtUp(real.node(node), real) &&
      real.listEvents('role', node).some((event) => event.leader === node && event.epoch === epoch),
    isLaterEpochLed,
  ],
  'catching-up': each((node, real) => !hasCaughtUp(node, real)),
  'caught-up': ({ nodes, other }, real) =>
    !nodes.includes(other) &&
    [...nodes, other]
      .map((id) => real.node(id))
      .every((node) => node.leader === other && hasCaughtUp(node, real)),
  'nothing-lost': [denial(isNoCommandLost), isAsPublished],
  repairing: ({ node, nodes }, real) => {
    const { isLeader, log } = real.node(node);
    return (
      isLeader && nodes.every((id) => log.some((entry, i) => entry?.prefix !== real.node(id).log[i]?.prefix))
    );
  },
  repaired: each(({ id }, real) =>
    ['log', 'history'].some((what) => real.listNotes(`${what}-truncated`, id).length > 0),
  ),
  'extra-entries': ({ nodes, other }, real) =>
    nodes.every((id) => real.node(id).log.length > real.node(other).log.length),

  submitted: isPending,
  replicating: [
    hasCopies,
    isQuorum,
    ({ value, count, needed }, real) =>
      count < needed ||
      real.running.some(
        ({ isLeader, log }) => isLeader && log.some((entry) => has(entry, value) && !entry.isCommitted),
      ),
  ],
  // A count rises by one at a time, but can do so several times between two snapshots, and even commit.
  'needs-prepares': ({ value, count }, real) =>
    real.running.some((node) => {
      const before = real.snapshot.before?.filter(({ id }) => id === node.id) ?? [];
      const [counts, claimed] = [countPrepares(value, [...before, node]), real.quorum - count];
      const hasPassedQuorum =
        counts.length > 0 &&
        countPrepares(value, [node]).length === 0 &&
        node.log.some((entry) => entry?.value === value && entry.isCommitted);
      return Math.min(...counts) <= claimed && (hasPassedQuorum || claimed <= Math.max(...counts));
    }),
  prepared: ({ value }, real) => countPrepares(value, real.running).some((count) => count >= real.quorum),
  stuck: ({ value }, real) =>
    real.nodes.some(
      (node) => real.isStale(node) && node.log.some((entry) => entry?.value === value && !entry.isCommitted),
    ),
  superseded: ({ node, epoch }, real) =>
    real.isStale(real.node(node)) &&
    epoch > real.node(node).epoch &&
    real.nodes.some((other) => other.epoch >= epoch),
  committed: isCommitted,
  permanent: [hasCopies, isQuorum, isCommitted, isAsPublished],
  stored: [hasCopies, isQuorum, isCommitted],
  'voted-once-for': [runs('pbft'), isQuorum, isCommitted, (_, real) => !follows('commit-phase')(_, real)],
  'voted-twice-for': [runs('pbft'), isQuorum, isCommitted, follows('commit-phase')],
  'chosen-for-slot': [runs('multi-paxos'), isCommitted, isAsPublished],
  'ordered-after': ({ value, other, otherValue }, real) =>
    real.nodes.some(({ log }) =>
      log.some((entry, i) => has(entry, otherValue) && entry.author === other && has(log[i + 1], value)),
    ),
  forwarded: ({ node, other }, real) => real.isCut(node, other),
  // Multi-Paxos says that another value took the slot, and the others that the leader changed.
  resent: ({ value }, real) =>
    new Set(
      listPlaces(real, value).map((place) => place[real.protocol === 'multi-paxos' ? 'index' : 'epoch']),
    ).size > 1,
  deduplicated: ({ value }, real) =>
    follows('deduplication')(value, real) &&
    real.nodes.some(({ log }) => log.filter((entry) => entry?.value === value).length > 1),
  // A Raft follower does not trace its entries.
  overwritten: ({ node, value }, real) =>
    listPlaces(real, value, real.held.has(`${node} ${value}`) ? undefined : node).some(
      ({ index, epoch }) => readEpoch(real.node(node).log[index - 1]) !== epoch,
    ),
  'was-uncommitted': ({ value }, real) =>
    listPlaces(real, value).some(
      ({ index, epoch }) =>
        real.listElections().some((election) => election.epoch > epoch) &&
        !real.nodes.some(
          ({ log: { [index - 1]: entry } }) =>
            has(entry, value) && entry.isCommitted && readEpoch(entry) === epoch,
        ),
    ),
};

function isLaterEpochLed({ epoch, otherEpoch }: With<'epoch' | 'otherEpoch'>, real: RealCluster): boolean {
  return otherEpoch > epoch && real.listElections().some((election) => election.epoch === otherEpoch);
}

function hasCaughtUp({ isUp, leader, commitIndex }: RealNode, real: RealCluster): boolean {
  return (
    isUp &&
    real.running.some(
      (node) => node.id === leader && node.isLeader && !real.isStale(node) && commitIndex >= node.commitIndex,
    )
  );
}

/** Returns whether some entry with the value has as many copies as claimed. */
function hasCopies(
  { value, count, isLowerBound }: With<'value' | 'count' | 'isLowerBound'>,
  real: RealCluster,
): boolean {
  return real.nodes.some((node) =>
    node.log.some((entry, i) => {
      if (!has(entry, value)) return false;
      const copies = real.nodes.filter(({ log }) => log[i]?.prefix === entry.prefix).length;
      return copies === count || (isLowerBound && copies > count);
    }),
  );
}

function countPrepares(value: string, nodes: readonly RealNode[]): readonly number[] {
  return nodes.flatMap(({ slots, log }) =>
    (slots?.shown ?? []).flatMap(({ sequence, phase, prepares }) =>
      phase !== 'executed' && log[sequence - 1]?.value === value ? prepares : [],
    ),
  );
}

/** Returns every index and epoch at which a node, or any, has written the value. */
function listPlaces(
  real: RealCluster,
  value: string,
  node?: string,
): readonly { index: number; epoch: number }[] {
  return real
    .listEvents('entryText', node)
    .flatMap(({ entries }) => entries)
    .flatMap(([index, epoch, , text]) => (isShown(text, value) ? { index, epoch } : []));
}

function readEpoch(entry: RealEntry | undefined): number {
  return Number(entry?.prefix?.match(/\d+/));
}
