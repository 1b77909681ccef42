import { CounterSchema, type NodeId } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import type { Group, GroupActivity } from '../../../api/groups.js';

/** The name of the spare node in each of a holder's slots. A holder cannot choose it. */
export const spareNames = ['Iris', 'Kofi', 'Nele', 'Oto', 'Remy', 'Sofía', 'Tomás', 'Uma'];

/** A group that needs spare nodes is filled up to this many nodes. */
export const filledClusterSize = 4;

/** Returns the number of spare nodes that this many people need. Those who can tolerate a fault alone need none. */
export function countSpares(protocol: string, people: number): number {
  const fewest = findManifest(protocol)?.faultModel.maxByzantineNodes ? 4 : 3;
  return people < fewest ? filledClusterSize - people : 0;
}

/** Returns the number of voters at a table of this many people, with its spare nodes. */
export function countUsualVoters(protocol: string, people: number): number {
  return people + countSpares(protocol, people);
}

/** Returns the number of voters that an activity's situation or changed quorum gives every group, if it has either. */
export function getAssignedVoterCount(activity: GroupActivity | undefined): number | undefined {
  return activity?.kind === 'protocol'
    ? (activity.situation?.nodes.length ?? activity.voterCount)
    : undefined;
}

/** Returns the number of spare nodes with which all groups have the assigned number of voters, or 0 if there is none. */
export function countAssignedSpares(groups: readonly Group[], activity: GroupActivity): number {
  const lines = getAssignedVoterCount(activity) ?? 0;
  return groups.reduce((sum, { members }) => sum + Math.max(0, lines - members.length), 0);
}

export const SpareSlotSchema = v.pipe(CounterSchema, v.maxValue(spareNames.length - 1));

/** A spare node, and the member in whose browser it runs. */
export const SpareSchema = v.object({ node: NodeIdSchema, holder: NodeIdSchema, slot: SpareSlotSchema });
export type Spare = v.InferOutput<typeof SpareSchema>;

type WithSpares =
  | {
      readonly spares: readonly Spare[];
      readonly removed: readonly NodeId[];
      readonly group?: Group;
    }
  | null
  | undefined;

/** Returns a node's entry if it is a spare, even one that has been removed. */
export function findSpare(document: WithSpares, node: NodeId): Spare | undefined {
  return document?.spares.find((spare) => spare.node === node);
}

/** Returns the spares of these holders in the order of their slots, whether or not they are running. */
export function listSpares(document: WithSpares, holders: readonly NodeId[]): Spare[] {
  return (document?.spares ?? [])
    .filter(({ node, holder }) => holders.includes(holder) && !document?.removed.includes(node))
    .sort((a, b) => a.slot - b.slot);
}

/** Returns the members of the document's group and their spares, or undefined if it is not a group's. */
export function listGroupNodes(document: WithSpares): NodeId[] | undefined {
  const members = document?.group?.members;
  return members && [...members, ...listSpares(document, members).map(({ node }) => node)];
}
