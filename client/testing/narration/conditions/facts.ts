import type { SafetyRule } from '@quorate/protocols/core';
import type { ClaimFields } from '../../../src/protocols/claim.js';
import { omitPath, type RealEntry } from '../oracles.js';
import type { RealCluster, RealNode } from '../real-cluster.js';

/* What the conditions of several groups ask about a cluster. */

/** The fields of a claim that a condition reads. */
export type With<Field extends keyof ClaimFields> = Pick<ClaimFields, Field>;

/** Returns the condition that a claim names some nodes, and that each of them matches. */
export function each(matches: (node: RealNode, real: RealCluster) => boolean) {
  return (claim: With<'nodes'> | With<'node'>, real: RealCluster): boolean => {
    const nodes = 'node' in claim ? [claim.node] : claim.nodes;
    return nodes.length > 0 && nodes.every((id) => matches(real.node(id), real));
  };
}

export const haveRole = (role: string) => each((node) => node.isUp && node.role === role);

/** Returns the condition that the cluster runs one of these protocols. */
export const runs =
  (...protocols: readonly string[]) =>
  (_: unknown, real: RealCluster): boolean =>
    protocols.includes(real.protocol);

/** Returns whether some running node has a role, in a given epoch or in any. */
export function hasRole(real: RealCluster, role: string, epoch?: number): boolean {
  return real.running.some((node) => node.role === role && node.epoch === (epoch ?? node.epoch));
}

export function isQuorum({ needed, of }: With<'needed' | 'of'>, real: RealCluster): boolean {
  return needed === real.quorum && of === real.voters.length;
}

/** Returns the condition that a run has not switched a rule off. */
export const follows =
  (rule: SafetyRule) =>
  (_: unknown, real: RealCluster): boolean =>
    !real.changes.disabledRules.includes(rule);

/** Returns whether a run meets the assumptions of its protocol's guarantees: the standard rules, and no lost disk. */
export function isAsPublished(_: unknown, real: RealCluster): boolean {
  const { disabledRules, quorumSizes } = real.changes;
  return (
    disabledRules.length + Object.keys(quorumSizes).length === 0 &&
    !real.listEvents('started').some(({ isDiskLost }) => isDiskLost)
  );
}

export function hasWon({ node, epoch }: With<'node' | 'epoch'>, real: RealCluster): boolean {
  return real.node(node).isLeader && real.node(node).epoch === epoch;
}

/** Returns the running nodes that send their votes. Colluders vote only if one of them is the primary. */
export function listVoting(real: RealCluster): readonly RealNode[] {
  const isLedByColluder = real.running.some(
    (node) => node.isLeader && !real.isStale(node) && node.strategies.includes('colluding'),
  );
  return real.running.filter(
    ({ strategies }) =>
      !strategies.includes('silent') && (isLedByColluder || !strategies.includes('colluding')),
  );
}

export const sendNoVotes = each((node, real) => !listVoting(real).includes(node));

/** Counts the voters that a node can reach, except those that are in a later epoch than `maxEpoch`. */
export function countSupporters(
  real: RealCluster,
  node: RealNode,
  maxEpoch = Number.POSITIVE_INFINITY,
): number {
  const voting = listVoting(real).filter(({ epoch }) => epoch <= maxEpoch);
  return voting.includes(node) ? real.countReachable(node.id, voting) : 0;
}

function abbreviates(short: string, long: string): boolean {
  return short.endsWith('…') && long.startsWith(short.slice(0, -1));
}

/** Returns whether a claim shows a command's text as this value. Either may be abbreviated. */
export function isShown(text: unknown, value: string): boolean {
  const own = omitPath(String(text));
  return own === value || abbreviates(value, own) || abbreviates(own, value);
}

export function has<Entry extends Pick<RealEntry, 'value'>>(
  entry: Entry | undefined,
  value: string,
): entry is Entry {
  return entry !== undefined && isShown(entry.value, value);
}

/** Returns whether a value was submitted through a node, or through any. */
export function wasSubmitted(real: RealCluster, value: string, author?: string): boolean {
  return real.submitted.some(
    (command) => has(command, value) && command.author === (author ?? command.author),
  );
}

/** Returns whether a value has committed. If the claim has a `node`, that must be its author. */
export function isCommitted(
  { value, node }: With<'value'> & Partial<With<'node'>>,
  real: RealCluster,
): boolean {
  return [...real.committed, ...real.nodes.flatMap(({ log }) => log)].some(
    (entry) => has(entry, value) && entry.isCommitted && entry.author === (node ?? entry.author),
  );
}

/** Returns whether some node has yet to complete a submission of a value. */
export function isPending({ node, value }: With<'node' | 'value'>, real: RealCluster): boolean {
  const isNamed = (entry: Pick<RealEntry, 'author' | 'value'>): boolean =>
    entry.author === node && has(entry, value);
  return real.nodes.some(({ log }) => {
    // A command that has committed out of order still waits for the earlier ones.
    const gap = log.findIndex((entry) => entry?.isCommitted === false);
    const done = log
      .slice(0, gap < 0 ? undefined : gap)
      .flatMap((entry) => (entry && isNamed(entry) ? [entry.request] : []));
    // A Byzantine primary can propose a request again after it has committed.
    return new Set(done).size < real.submitted.filter(isNamed).length;
  });
}

/** Returns whether a Paxos learner has the value. */
export function isChosen({ value }: With<'value'>, real: RealCluster): boolean {
  return real.nodes.some(({ log }) => has(log[2], value));
}

export function isNothingCommitted(_: unknown, real: RealCluster): boolean {
  return real.nodes.every(({ commitIndex }) => commitIndex === 0);
}

export function isNoCommandLost(_: unknown, real: RealCluster): boolean {
  const isKept = ({ value }: RealEntry): boolean =>
    real.running.some(({ isLeader, log }) => isLeader && log.some((entry) => entry?.value === value));
  return (
    real.hasDiverged ||
    real.nodes.every(({ log }) =>
      log.every((entry) => entry?.author === undefined || !entry.isCommitted || isKept(entry)),
    )
  );
}

export function haveLostDisks({ nodes }: With<'nodes'>, real: RealCluster): boolean {
  return nodes.every((id) => real.listEvents('started', id).some(({ isDiskLost }) => isDiskLost));
}
