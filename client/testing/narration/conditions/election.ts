import type { ElectionClaims } from '../../../src/protocols/claim.js';
import type { RealCluster } from '../real-cluster.js';
import { type Conditions, denial } from './condition.js';
import { countSupporters, each, hasRole, hasWon, haveRole, isQuorum, listVoting, runs } from './facts.js';

export const electionConditions: Conditions<ElectionClaims> = {
  'election-timeout': [runs('raft'), lacksHeartbeats],
  'pre-voting': each(({ role }) => role === 'pre-candidate'),
  'pre-vote-quorum': [isQuorum, (_, real) => hasRole(real, 'pre-candidate')],
  'timed-out': haveRole('candidate'),
  'vote-quorum': [isQuorum, ({ epoch }, real) => hasRole(real, 'candidate', epoch)],
  'became-candidate': each(({ role }) => role === 'candidate'),
  'transfer-requested': ({ epoch }, real) =>
    real.listNotes('timeout-now').some(({ data }) => data['term'] === epoch - 1),
  're-election': ({ epoch }, real) =>
    real.listNotes('learner-ahead').some(({ data }) => data['term'] === epoch - 1),
  'split-vote': each(
    ({ id, isUp, role, epoch }, real) =>
      isUp &&
      role === 'candidate' &&
      real.nodes.filter((voter) => voter.epoch === epoch && voter.detail['votedFor'] === id).length <
        real.quorum,
  ),
  'no-winner': denial(
    ({ epoch, needed }, real) =>
      needed === real.quorum &&
      hasRole(real, 'candidate', epoch) &&
      real.listElections().every((won) => won.epoch !== epoch),
  ),
  'vote-refused': ({ node, other }, real) => listRefusals(real, other, node).length > 0,
  'failed-elections': denial(({ count, needed }, real) => {
    const term = Math.max(...real.running.map(({ epoch }) => epoch));
    return needed === real.quorum && real.listElections().every(({ epoch }) => epoch < term - count);
  }),
  'isolated-candidates': [
    (_, real) => real.running.some((node) => countSupporters(real, node) >= real.quorum),
    (claim, real) =>
      each(
        (node) =>
          countSupporters(real, node) < real.quorum &&
          node.role === 'candidate' &&
          node.epoch === claim.epoch,
      )(claim, real),
  ],
  'removed-candidate': each(({ id, isUp }, real) => isUp && !real.voters.includes(id)),
  'won-term': (claim, real) => {
    const { node, epoch, count } = claim;
    const votes = real
      .listNotes('vote-granted')
      .filter(({ data }) => data['to'] === node && data['term'] === epoch);
    return hasWon(claim, real) && count <= votes.length + 1 && isQuorum(claim, real);
  },
  'won-with-no-op': (claim, real) =>
    hasWon(claim, real) &&
    real.node(claim.node).log.some((entry) => entry?.prefix === `t${claim.epoch}` && entry.value === 'no-op'),
  'lost-quorum': ({ node }, real) =>
    real.listNotes('stepped-down', node).some(({ data }) => data['reason'] === 'no-quorum'),
  'saw-higher-term': ({ node, other }, real) =>
    real
      .listNotes('stepped-down', node)
      .some(({ data }) => data['from'] === other && !wasHandedOver(real, node, Number(data['term']))),
  'handed-over': ({ node, other }, real) => {
    const { isLeader, role, epoch } = real.node(other);
    return (isLeader || role === 'candidate') && wasHandedOver(real, node, epoch, other);
  },
  succeeded: [
    hasWon,
    ({ nodes }, real) =>
      nodes.every(
        (id) =>
          !real.node(id).isLeader &&
          listRefusals(real, id).some(({ data }) =>
            real.listElections(id).every(({ epoch }) => epoch !== data['term']),
          ),
      ),
  ],

  'ballot-timeout': [runs('multi-paxos'), lacksHeartbeats],
  'promise-quorum': [isQuorum, ({ epoch }, real) => hasRole(real, 'preparing', epoch)],
  'blocked-proposer': ({ node, needed }, real) =>
    needed === real.quorum && countSupporters(real, real.node(node)) < needed,
  'rejected-proposer': ({ node, other }, real) =>
    real.node(node).role === 'preparing' && real.node(other).isLeader && real.isCut(node, other),
  'won-ballot': [runs('multi-paxos'), hasWon],

  'leader-timeout': [runs('zab'), lacksHeartbeats],
  discovery: isProspectiveLeader('discovery'),
  'discovery-quorum': [isQuorum, (_, real) => hasRole(real, 'prospective-leader')],
  synchronization: isProspectiveLeader('synchronization'),
  'synchronization-quorum': [isQuorum, ({ epoch }, real) => hasRole(real, 'prospective-leader', epoch)],
  'blocked-election': denial(each((node, real) => countSupporters(real, node) < real.quorum)),
  'won-by-history': [runs('zab'), each(({ isLeader }) => isLeader)],

  'view-timeout': [
    runs('pbft'),
    ({ seconds }, real) =>
      seconds === null ||
      real.running.some(({ role, detail }) => role !== 'primary' && detail['viewTimer'] !== 'none'),
  ],
  'view-change': ({ count }, real) =>
    count === listVoting(real).filter(({ role }) => role === 'view-change').length ||
    // The next primary may have that role for less than the interval between two snapshots.
    count ===
      listVoting(real).filter(({ id }) =>
        real
          .listEvents('role', id)
          .slice(-2)
          .some(({ role }) => role === 'view-change'),
      ).length,
  'view-change-quorum': [
    isQuorum,
    ({ epoch }, real) => real.listNotes('view-change').some(({ data }) => data['view'] === epoch),
  ],
  'lone-view-change': (claim, real) =>
    haveRole('view-change')(claim, real) &&
    real.running.filter(({ leader }) => leader !== null).length >= real.quorum,
  'first-view': [
    (_, real) => hasRole(real, 'primary', 0),
    ({ count, of }, real) => of === real.voters.length && count === Math.floor((of - 1) / 3),
  ],
  'won-view': (claim, real) => claim.epoch > 0 && hasWon(claim, real),
};

/** Returns whether a running node gets no heartbeats from the newest leader. */
function lacksHeartbeats(_: unknown, real: RealCluster): boolean {
  const leader = listVoting(real).find((node) => node.isLeader && !real.isStale(node));
  return (
    leader === undefined ||
    real.running.some(({ id, epoch }) => epoch > leader.epoch || real.isCut(leader.id, id))
  );
}

/** Returns the votes that a voter, or any, has refused because of a candidate's log. */
function listRefusals(real: RealCluster, candidate: string, voter?: string) {
  return real
    .listEvents('note', voter)
    .filter(({ data }) => data['to'] === candidate && String(data['reason']).startsWith('log-'));
}

/** Returns whether a leader sent TimeoutNow to start a term. */
function wasHandedOver(real: RealCluster, from: string, term: number, to?: string): boolean {
  return real
    .listNotes('timeout-now', to)
    .some(({ data }) => data['from'] === from && data['term'] === term - 1);
}

function isProspectiveLeader(phase: string) {
  return each(({ isUp, role, detail }) => isUp && role === 'prospective-leader' && detail['phase'] === phase);
}
