import type { PaxosClaims } from '../../../src/protocols/claim.js';
import type { RealCluster } from '../real-cluster.js';
import { type Conditions, denial } from './condition.js';
import {
  hasRole,
  haveRole,
  isAsPublished,
  isChosen,
  isCommitted,
  isNothingCommitted,
  isQuorum,
  isShown,
  type With,
} from './facts.js';

export const paxosConditions: Conditions<PaxosClaims> = {
  'nothing-chosen': denial(isNothingCommitted),
  'any-may-propose': (_, real) => real.kind === 'decision',
  'silent-proposer': denial((_, real) =>
    real.running.some(({ role, strategies }) => role !== 'acceptor' && strategies.includes('silent')),
  ),
  'no-proposer': denial((_, real) => !hasRole(real, 'preparing') && !hasRole(real, 'proposing')),
  prepares: haveRole('preparing'),
  'prepares-higher': ({ node, other }, real) =>
    real.node(node).role === 'preparing' && real.node(node).epoch > real.node(other).epoch,
  promised: ({ count, of, epoch }, real) =>
    of === real.voters.length &&
    count === real.running.filter(({ detail }) => detail['promised'] === epoch).length,
  'sends-accept': haveRole('proposing'),
  proposes,
  'must-propose': proposes,
  acceptances: [
    hasAcceptances,
    isQuorum,
    denial((claim, real) => claim.count < claim.needed || isNothingCommitted(claim, real)),
  ],
  'may-be-chosen': [hasAcceptances, ({ value }, real) => listAdoptions(real, value).length > 0],
  accepted: ({ value }, real) => real.nodes.some(({ log }) => log[1]?.value === value),
  chosen: (claim, real) => (claim.origin === 'situation' ? isChosen(claim, real) : isCommitted(claim, real)),
  'quorum-accepted': isChosenOrCommitted,
  'majority-accepted': [
    isAsPublished,
    ({ value, count, of }, real) =>
      of === real.voters.length &&
      count >= real.quorum &&
      new Set(listAcceptances(real, value).map(({ node }) => node)).size >= count,
    isCommitted,
  ],
  outbid: ({ value, node, epoch, other, otherEpoch }, real) =>
    hasBegun(real, node, epoch) &&
    listChosenBallots(real, value).includes(epoch) &&
    real.running.every(({ detail }) => Number(detail['promised']) <= epoch) &&
    otherEpoch < epoch &&
    real
      .listNotes('ballot-refused')
      .some(({ data }) => data['to'] === other && data['ballot'] === otherEpoch),
  'too-late': ({ value, node, epoch }, real) =>
    hasBegun(real, node, epoch) && listChosenBallots(real, value).some((ballot) => ballot < epoch),
  adopted: ({ value, node }, real) =>
    listAdoptions(real, value, node).some(({ data }) => data['by'] !== node),
  inherited: ({ value, node }, real) => listAdoptions(real, value, node).length > 0,
};

function isChosenOrCommitted({ value }: With<'value'>, real: RealCluster): boolean {
  return real.kind === 'decision' ? isChosen({ value }, real) : isCommitted({ value }, real);
}

function proposes({ node, value }: With<'node' | 'value'>, real: RealCluster): boolean {
  const choice = real.listEvents('note', node).findLast(({ code }) => code.startsWith('value-'));
  return real.node(node).role === 'proposing' && choice?.data['value'] === value;
}

/** Returns whether the ballot of some proposer in phase 2 has as many acceptances as claimed. */
function hasAcceptances({ count, of }: With<'count' | 'of'>, real: RealCluster): boolean {
  return (
    of === real.voters.length &&
    real.running.some(
      ({ role, epoch }) =>
        role === 'proposing' &&
        count === real.running.filter(({ detail }) => detail['accepted'] === epoch).length,
    )
  );
}

function hasBegun(real: RealCluster, node: string, ballot: number): boolean {
  return real.listNotes('ballot-begun', node).some(({ data }) => data['ballot'] === ballot);
}

/** Returns the occasions on which a proposer, or any, had to propose a value. */
function listAdoptions(real: RealCluster, value: string, node?: string) {
  return real.listNotes('value-bound', node).filter(({ data }) => isShown(data['value'], value));
}

/** Returns the acceptances of a value. A Byzantine acceptor may claim any value. */
function listAcceptances(real: RealCluster, value: string) {
  return real
    .listNotes('accepted')
    .filter(({ node, data }) => isShown(data['value'], value) || real.node(node).wasByzantine);
}

/** Returns the ballots in which a quorum has accepted a value. */
function listChosenBallots(real: RealCluster, value: string): readonly number[] {
  const ballots = listAcceptances(real, value).map(({ data }) => Number(data['ballot']));
  return ballots.filter((ballot) => ballots.filter((other) => other === ballot).length >= real.quorum);
}
