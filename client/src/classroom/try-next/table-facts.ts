import { isLeader } from '@quorate/protocols/core';
import { findConnectedComponents, isLinkCut } from '../../api/majorities.js';
import { isUnsafe } from '../../workbench/rules/describe-rules.js';
import { isDown, isSpare, type TableState, type Voter } from './table-state.js';

/* What holds at a table now. Both the steps and the outcomes of experiments depend on it. */

export function lacksQuorum({ voters, quorum }: TableState): boolean {
  return voters.filter((voter) => !isDown(voter)).length < quorum;
}

/** Returns the running voters other than the leader, with the spares first, so that a lone visitor's own node is the last. */
export function listFollowers({ up, leader }: TableState): readonly Voter[] {
  return up.filter((voter) => voter !== leader).sort((a, b) => Number(isSpare(b)) - Number(isSpare(a)));
}

export function claimsToLead({ id, observation }: Voter): boolean {
  return observation !== null && isLeader(id, observation);
}

/** Returns whether a voter went down as the leader. */
export function hasLostLeader({ voters }: TableState): boolean {
  return voters.some((voter) => isDown(voter) && claimsToLead(voter));
}

/** Returns whether a link fault has left two running voters that claim to lead. */
export function hasTwoLeaders({ up, linkFaults }: TableState): boolean {
  return linkFaults.length > 0 && up.filter(claimsToLead).length > 1;
}

/** Returns whether every running voter follows the leader, and has committed its whole log. */
export function isSettled({ leader, up }: TableState): boolean {
  return (
    leader !== undefined &&
    up.every(
      ({ observation }) =>
        observation.leader === leader.id && observation.commitIndex === leader.observation.lastIndex,
    )
  );
}

/** Returns whether the cluster has yet to settle, and no fault keeps it from doing so. */
export function isRecovering(table: TableState): boolean {
  const hasFault = table.linkFaults.length + listByzantine(table).length > 0 || lacksQuorum(table);
  return !hasFault && !table.isViolated && (!isSettled(table) || table.hasPendingCommand);
}

/** Returns whether a partition has a side with a quorum, and a node on another side still claims to lead. */
export function isLeaderInMinority({ up, linkFaults, quorum }: TableState): boolean {
  const sides = findConnectedComponents(
    up.map(({ id }) => id),
    (from, to) => !isLinkCut(linkFaults, from, to),
  );
  const majority = sides.find(({ length }) => length >= quorum);
  return majority !== undefined && up.some((voter) => claimsToLead(voter) && !majority.includes(voter.id));
}

export function listByzantine({ voters }: TableState): readonly Voter[] {
  return voters.filter(({ strategies }) => strategies.length > 0);
}

export function equivocates({ strategies }: Voter): boolean {
  return strategies.join() === 'equivocating';
}

export function colludes({ strategies }: Voter): boolean {
  return strategies.join() === 'colluding';
}

export function isPlayed({ strategies }: Voter): boolean {
  return strategies.includes('manual');
}

export function hasLostDisk({ voters }: TableState): boolean {
  return voters.some((voter) => voter.hasLostDisk);
}

export function hasUnsafeRules({ changedRules }: TableState): boolean {
  return changedRules !== undefined && isUnsafe(changedRules);
}

/** Returns whether more nodes have lied in this run than the protocol tolerates. */
export function hasTooManyLied({ voters, byzantineTolerated }: TableState): boolean {
  return voters.filter(({ hasLied }) => hasLied).length > byzantineTolerated;
}

/** Returns the first backup that sends false votes. */
export function findLyingBackup(table: TableState): Voter | undefined {
  return listFollowers(table).find(
    (voter) => equivocates(voter) || voter.strategies.join() === 'forge-votes',
  );
}

export function hasPrimaryLied({ history }: TableState): boolean {
  return history.events.some(({ kind }) => kind === 'equivocation');
}

export function hasDecided({ up }: TableState): boolean {
  return up.some(({ observation }) => observation.commitIndex > 0);
}

export function hasBallot({ up }: TableState): boolean {
  return up.some(({ observation }) => observation.epoch > 0);
}

/** How far a broadcast has spread among the running voters other than its sender. */
export type Spread = {
  readonly value: string;
  readonly sender: Voter;
  readonly reached: number;
  readonly missing: number;
  /** True if a voter that is down has not delivered it. */
  readonly hasBypassed: boolean;
  readonly wasRelayed: boolean;
  readonly isUnderWay: boolean;
};

/** Returns the spread of the latest broadcast, or null if there is none. */
export function findSpread({ history, voters, up, hasValueInFlight, protocol }: TableState): Spread | null {
  const latest = [...history.broadcasts.values()].at(-1);
  const sender = voters.find(({ id }) => id === latest?.origin);
  if (latest === undefined || sender === undefined) return null;
  const deliveries = up.filter((voter) => voter !== sender).map(({ id }) => latest.deliveredBy.get(id));
  const missing = deliveries.filter((delivery) => delivery === undefined).length;
  const reached = deliveries.length - missing;
  const isSending =
    sender.state === 'up' && sender.observation?.detail['incarnation'] === latest.originIncarnation;
  const canBeRelayed = protocol !== 'best-effort' && reached > 0;
  return {
    value: latest.text,
    sender,
    reached,
    missing,
    hasBypassed: voters.some((voter) => isDown(voter) && !latest.deliveredBy.has(voter.id)),
    wasRelayed: deliveries.some((delivery) => (delivery?.relayedBy ?? sender.id) !== sender.id),
    isUnderWay: missing > 0 && (isSending || canBeRelayed || hasValueInFlight),
  };
}

/** Returns the primary, and as many backups as it needs to give two correct replicas conflicting quorums. */
export function listColluders(table: TableState): readonly Voter[] {
  const { leader, voters, quorum } = table;
  // Two quorums must overlap only in colluders, who also follow the protocol until they can block a quorum.
  const count = Math.max(2 * quorum - voters.length, voters.length - quorum + 1);
  // That many backups force view changes until one of them is the primary.
  if (voters.filter(colludes).length === count) return voters.filter(colludes);
  // With the earlier Byzantine nodes as colluders, the table need not start over.
  const rank = (voter: Voter): number => Number(colludes(voter)) + Number(voter.hasLied);
  const backups = listFollowers(table).toSorted((a, b) => rank(b) - rank(a));
  const hasEnough = backups.filter(({ hasLied }) => hasLied).length >= count;
  return [...(leader && !hasEnough ? [leader] : []), ...backups].slice(0, count);
}
