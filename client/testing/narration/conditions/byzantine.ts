import type { ByzantineClaims, ViolationClaims } from '../../../src/protocols/claim.js';
import { omitPath } from '../oracles.js';
import type { RealCluster, RealNode } from '../real-cluster.js';
import { type Conditions, denial, unexpected } from './condition.js';
import { each, has, haveLostDisks, isCommitted, isQuorum, isShown, sendNoVotes, type With } from './facts.js';

const isAnyByzantine = (_: unknown, real: RealCluster): boolean =>
  real.running.some(({ strategies }) => strategies.length > 0);
const hasDiverged = (_: unknown, real: RealCluster): boolean => real.hasDiverged;

export const byzantineConditions: Conditions<ByzantineClaims> = {
  byzantine: ({ nodes, strategy }, real) =>
    each(({ strategies }) =>
      strategies.some(
        (own) => strategy === 'manual' || strategy === (own === 'waiting-to-collude' ? 'colluding' : own),
      ),
    )({ nodes }, real),
  'correct-again': each(({ wasByzantine, strategies }) => wasByzantine && strategies.length === 0),
  'next-command-shows': isAnyByzantine,
  'next-value-shows': isAnyByzantine,
  'harmless-follower': denial(
    (_, real) =>
      real.protocol !== 'pbft' &&
      real.running.some(
        (node) => node.strategies.includes('equivocating') && (!node.isLeader || real.isStale(node)),
      ),
  ),
  'needs-colluders': ({ count }, real) => count === real.voters.length - real.standardQuorum + 1,
  'may-break': (_, real) =>
    real.running.some(({ isLeader, strategies }) => isLeader && strategies.includes('colluding')) &&
    real.nodes.filter(({ strategies }) => strategies.includes('colluding')).length >=
      2 * real.quorum - real.voters.length,
  'sent-conflicting': hasSent,
  'voted-conflicting': hasSent,
  'sends-no-votes': denial(sendNoVotes),
  'forgery-fails': (_, real) => real.running.some(({ strategies }) => strategies.includes('forge-votes')),
  tolerated: [isQuorum, hasNeededNoViewChange],
  'only-one': [({ needed }, real) => needed === real.quorum && !real.hasDiverged, hasNeededNoViewChange],
  misled: ({ value, nodes }, real) =>
    each(({ id, log }) =>
      real.listEvents('proposed', id).some(({ sequence, entries }) => {
        const entry = log[sequence - 1];
        return has(entry, value) && entry.isApplied && !isShown(entries[0]?.[1], value);
      }),
    )({ nodes }, real),
  'leader-replaced': ({ value }, real) => hasWaitedForElection(real, value),
  stalled: ({ value, node }, real) => hasWaitedForElection(real, value, node),
  'stalled-at-risk': [isFaultCount, ({ value }, real) => hasWaitedForElection(real, value)],
  lucky: [isFaultCount, ({ needed }, real) => needed === real.quorum, hasNeededNoViewChange],
  unguaranteed: denial((_, real) => real.voters.length - countFaulty(real) < real.quorum),
  'over-limit': [
    isQuorum,
    (claim, real) => isFaultCount(claim, real) && real.voters.length - claim.count < real.quorum,
  ],
  'which-node': (_, real) => real.nodes.some(({ wasByzantine }) => wasByzantine),
};

export const violationConditions: Conditions<ViolationClaims> = {
  'agreement-violated': hasDiverged,
  'agreement-broken': hasDiverged,
  // The fuzzers' Byzantine nodes can only make contents differ, so any other violation is a false alarm.
  'invariant-violated': ({ verdict }, real) =>
    real.hasDiverged && ['log-matching', 'one-value-per-ballot', 'one-prepared'].includes(verdict.invariant),
  'first-conflict': ({ verdict }, real) =>
    real.hasDiverged &&
    ['one-value', 'applied', 'prepared', 'log-matching', 'same-content'].includes(verdict.kind),
  'values-differ': [0, 1].map((side) => ({ shares }: With<'shares'>, real: RealCluster) => {
    const { nodes = [], values: [value = 'no-op'] = [] } = shares[side] ?? {};
    return each(({ log }) => log.some((entry) => has(entry, value)))({ nodes }, real);
  }),
  'voted-for-both': [each(hasVotedTwice), isQuorum, isTolerance],
  lied: [
    each(
      ({ wasByzantine, strategies }) =>
        wasByzantine && strategies.every((strategy) => strategy === 'equivocating'),
    ),
    isTolerance,
  ],
  'lost-disks': haveLostDisks,
  'were-byzantine': [each(({ wasByzantine }) => wasByzantine), isTolerance],
  accused: ({ count }, real) =>
    count > 0 && count <= real.nodes.filter(({ wasByzantine }) => wasByzantine).length,
  'unsafe-rules': ({ rules: { disabledRules, quorumSizes } }, { changes }) =>
    disabledRules.every((rule) => changes.disabledRules.includes(rule)) &&
    Object.entries(quorumSizes).every(([option, size]) => Object(changes.quorumSizes)[option] === size),
  'program-problem': unexpected,
  'program-explanation': unexpected,
};

function countFaulty(real: RealCluster): number {
  return real.voters.length - real.running.filter(({ strategies }) => strategies.length === 0).length;
}

function isFaultCount({ count }: With<'count'>, real: RealCluster): boolean {
  return count === countFaulty(real);
}

function isTolerance({ of, tolerated }: With<'of' | 'tolerated'>, real: RealCluster): boolean {
  return (
    of === real.voters.length && tolerated === (real.protocol === 'pbft' ? Math.floor((of - 1) / 3) : null)
  );
}

/** Checks each share against the messages that have left the node. */
function hasSent({ node, shares }: With<'node' | 'shares'>, real: RealCluster): boolean {
  const proposals = real.listEvents('proposed');
  const sent = real.listEvents('sent', node).map(({ to, info: { summary } }) => {
    const { value, entry, digest } = summary;
    const batch = proposals.find((proposal) => proposal.digest === digest)?.entries[0]?.[1] ?? 'no-op';
    return { to, content: omitPath(digest === undefined ? String(value ?? entry) : batch) };
  });
  return shares.every(({ nodes, values: [value = 'no-op'] }) =>
    nodes.every((id) => sent.some(({ to, content }) => to === id && content === value)),
  );
}

function hasVotedTwice({ id }: RealNode, real: RealCluster): boolean {
  const votes = real
    .listEvents('sent', id)
    .flatMap(({ info }) => (info.kind.endsWith('Prepare') ? info : []));
  return votes.some(({ epoch, summary: { sequence, digest } }) =>
    votes.some(
      (vote) =>
        vote.epoch === epoch && vote.summary['sequence'] === sequence && vote.summary['digest'] !== digest,
    ),
  );
}

function listSubmissions(real: RealCluster, value: string) {
  return real.listNotes('submitted').filter(({ data }) => isShown(data['value'], value));
}

/** Returns whether a node, or any, became leader after a command was submitted. */
function hasWaitedForElection(real: RealCluster, value: string, leader?: string): boolean {
  return listSubmissions(real, value).some((submission) =>
    real.listElections(leader).some((election) => real.precedes(submission, election)),
  );
}

/** Returns whether a command has committed, and not only in a view that was first requested after its submission. */
function hasNeededNoViewChange({ value }: With<'value'>, real: RealCluster): boolean {
  const views = real.nodes.flatMap(({ log }) =>
    log.flatMap((entry) => (has(entry, value) && entry.isCommitted ? (entry.view ?? []) : [])),
  );
  const request = real.listNotes('view-change').find(({ data }) => data['view'] === Math.min(...views));
  return (
    isCommitted({ value }, real) &&
    (request === undefined ||
      !listSubmissions(real, value).every((submission) => real.precedes(submission, request)))
  );
}
