import type { NodeId } from '@quorate/protocols/core';
import type { Facts } from '../../../activities/lesson/lesson.js';
import { type Nodes, takeNodes, without } from '../../../activities/stage/nodes.js';
import { findRequest, type SlotHistory } from './slot/slot-messages.js';

export type PlayerCount = 1 | 2;

/**
 * The names of the facts that keep the roles of the latest attack by one replica and by two, and the number of
 * correct replicas that voted for tea in the former. `turns` lists the Byzantine players of recent attacks.
 */
export const roleFacts = {
  1: 'loneRoles',
  2: 'collusionRoles',
  loneTeaVotes: 'loneTeaVotes',
  turns: 'turns',
} as const;

const maxTurns = 12;

/** Returns the facts that list an attack's replicas: the Byzantine ones first, and any that voted for tea last. */
export function recordRoles(
  history: SlotHistory,
  players: readonly NodeId[],
  count: PlayerCount,
  kept: Facts,
) {
  const [primary = ''] = history.replicas;
  const correct = without(history.replicas, ...players);
  const withTea = correct.filter((node) => findRequest(history, 'PrePrepare', primary, node) === 1);
  return {
    [roleFacts[count]]: [...players, ...without(correct, ...withTea), ...withTea],
    [roleFacts.turns]: [...listTurns(kept), ...players].slice(-maxTurns),
    ...(count === 1 && { [roleFacts.loneTeaVotes]: withTea.length }),
  };
}

/** Returns the list that `recordRoles` made, or undefined if the group has not played that attack. */
export function findPlayedRoles(facts: Facts, count: PlayerCount): Nodes<4> | undefined {
  const roles = facts[roleFacts[count]];
  return typeof roles === 'object' && roles.length === 4 ? takeNodes(4, roles) : undefined;
}

function listTurns(facts: Facts): readonly NodeId[] {
  const turns = facts[roleFacts.turns];
  return typeof turns === 'object' ? turns : [];
}

/**
 * Chooses the replicas and the Byzantine players, and prefers the members who have had the fewest turns. A single
 * player is the primary half of the time, because the primary can do the most. At least two members could have the
 * secret role, so that earlier attempts do not reveal it. A spare node is always correct.
 */
export function dealRoles(
  members: readonly NodeId[],
  count: PlayerCount,
  kept: Facts,
  spares: readonly NodeId[] = [],
) {
  const countTurns = (member?: NodeId) => listTurns(kept).filter((node) => node === member).length;
  const replicas = takeNodes(4, [...members.toSorted((a, b) => countTurns(a) - countTurns(b)), ...spares]);
  const [primary = '', ...backups] = without(replicas, ...spares);
  const candidates = backups.filter((node, i) => i < count || countTurns(node) === countTurns(backups[0]));
  const backup = candidates[sampleIndex(candidates.length)] ?? primary;
  return { replicas, players: count === 2 ? [primary, backup] : [sampleIndex(2) === 0 ? primary : backup] };
}

function sampleIndex(length: number): number {
  const [sample = 0] = crypto.getRandomValues(new Uint32Array(1));
  return Math.floor((sample / 2 ** 32) * length);
}
