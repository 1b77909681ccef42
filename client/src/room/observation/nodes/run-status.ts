import {
  clientInstanceName,
  isLeader,
  maxVoters,
  type NodeId,
  type Observation,
} from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { ClusterStatus, NodeSummary } from '../../../api/types.js';
import type { RunEntry } from '../../state/index.js';
import { findLeader } from './leader.js';
import type { NodeTable } from './node-table.js';

/** The status of a cluster in which nothing is running. */
export const idleStatus: ClusterStatus = {
  role: null,
  epoch: 0,
  leader: null,
  lastIndex: 0,
  commitIndex: 0,
  appliedIndex: 0,
  digest: null,
  protocol: null,
  options: null,
  run: null,
  group: null,
  isMember: false,
  running: false,
  voters: [],
  incoming: [],
  learners: [],
  newcomers: [],
  nodes: {},
  speed: 1,
  paused: false,
  until: null,
  stoppedAt: null,
  traceCursor: 0,
};

/**
 * A cluster's members. `incoming` is the new voter set during a membership change, and `learners` cannot vote
 * yet.
 */
export type ObservedMembership = Pick<ClusterStatus, 'voters' | 'incoming' | 'learners'>;

/**
 * Returns the leader, and the state of the server that `self` runs. A page without a server gets the state of the latest
 * leader, and the role of a client unless `self` is null.
 */
export function getObservedStatus(
  table: NodeTable,
  self: NodeId | null,
  { voters, incoming, learners }: ObservedMembership,
): Pick<
  ClusterStatus,
  'role' | 'epoch' | 'leader' | 'lastIndex' | 'commitIndex' | 'appliedIndex' | 'digest'
> {
  const [leader, own] = [findLeader(table), table.get(self ?? '')];
  const empty = { role: null, epoch: 0, leader, lastIndex: 0, commitIndex: 0, appliedIndex: 0, digest: null };
  if (own?.kind === 'crashed') return empty;
  if (self === null || ![...voters, ...incoming, ...learners].includes(self)) {
    const { epoch, lastIndex, commitIndex } =
      table.get(leader ?? '')?.observation ?? findLeadersSummary(table) ?? empty;
    return { ...empty, role: self && clientInstanceName, epoch, lastIndex, commitIndex };
  }
  // Only a summary has the digest that belongs to its applied index.
  const summary = own?.summary?.incarnation === own?.incarnation ? own?.summary : null;
  const { role, epoch, lastIndex, commitIndex, appliedIndex } = summary?.observation ?? empty;
  return {
    role: [...voters, ...incoming].includes(self) ? role : 'learner',
    ...{ epoch, leader, lastIndex, commitIndex, appliedIndex },
    digest: summary?.applied?.[1] ?? null,
  };
}

/** Returns each node's latest summary. */
export function listSummaries(table: NodeTable): ClusterStatus['nodes'] {
  const summaries: { [node: string]: NodeSummary } = {};
  for (const [node, { summary }] of table) {
    if (summary === null) continue;
    const { observation, applied = null, decided = [], tally = [], timeoutScale } = summary;
    summaries[node] = { observation, applied, decided, tally, ...(timeoutScale && { timeoutScale }) };
  }
  return summaries;
}

/** Returns the state in the highest epoch in which a node's latest summary claims to lead, even if that node is down. */
function findLeadersSummary(table: NodeTable): Observation | undefined {
  return [...table]
    .flatMap(([node, { summary }]) =>
      summary && isLeader(node, summary.observation) ? summary.observation : [],
    )
    .sort((a, b) => b.epoch - a.epoch)[0];
}

/**
 * Returns the membership in the most up-to-date log, as Raft compares logs, or `initial` if no node reports one. A
 * node that has just joined or returned still has an old configuration.
 */
export function findReportedMembership(table: NodeTable, initial: readonly string[]): ObservedMembership {
  const lastEpoch = ({ logEpochs }: Observation): number => logEpochs.at(-1)?.[1] ?? 0;
  const [latest] = [...table.values()]
    .flatMap(({ summary }) => (summary?.observation.voters === undefined ? [] : summary.observation))
    .sort((a, b) => lastEpoch(b) - lastEpoch(a) || b.lastIndex - a.lastIndex);
  const leader = findLeadersSummary(table);
  const reported = leader !== undefined && leader.epoch >= (latest?.epoch ?? 0) ? leader : latest;
  return {
    voters: reported?.voters ?? initial,
    incoming: reported?.incoming ?? [],
    learners: reported?.learners ?? [],
  };
}

/**
 * Returns a run's current membership as reported by its leader. Any server can forge that report, so the
 * voters that the document implies are returned if it is malformed, if it lists a node that is not one of the run's servers, or if
 * the protocol does not support membership changes.
 */
export function getRunMembership(run: RunEntry | null, table: NodeTable): ObservedMembership {
  const { servers = [], retired = [] } = run ?? {};
  const assumed =
    retired.length === 0 ? (run?.voters ?? []) : servers.filter((node) => !retired.includes(node));
  const initial = { voters: assumed, incoming: [], learners: [] };
  if (findManifest(run?.protocol ?? '')?.voters.canChange !== true) return initial;
  const reported = findReportedMembership(table, initial.voters);
  const { voters, incoming, learners } = reported;
  const areDistinctServers = (ids: readonly string[]): boolean =>
    new Set(ids).size === ids.length && ids.every((id) => run?.servers.includes(id));
  const isValid =
    voters.length > 0 &&
    Math.max(voters.length, incoming.length) <= maxVoters &&
    [voters, incoming, learners].every(areDistinctServers);
  return isValid ? reported : initial;
}
