import type { Observation, ProtocolKind } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import type { ActiveFault, ByzantineStrategy, ClusterStatus, GroupInfo, NodeInfo } from '../api/types.js';
import { getProtocolKind } from '../cluster/cluster.js';
import { findBlockingSequenceNumber } from '../model/blocking-sequence.js';
import {
  findCurrentLeader,
  getNodeAppearance,
  isNodeIsolated,
  isNodeShownAsRunning,
  type NodeAppearance,
} from '../model/layout/node-appearance.js';
import { isTabRunning } from '../model/membership/waiting.js';
import { getPaxosNodeState } from '../model/narration/index.js';
import { newNodeView } from '../model/view-state/reduce.js';
import { emptyViewState, type NodeView, type ViewState } from '../model/view-state/state.js';
import { type Stores, useCluster, useNavigation, useRoster, useViewStore } from '../stores/index.js';
import { type ProtocolText, runStrings } from '../strings/index.js';
import { redact } from '../ui/redaction/redact.js';
import { findAgreementViolation } from './cluster/violation.js';
import { getProtocolTerms } from './parts/protocol-terms.js';
import {
  epochColourIndex,
  getProtocolProfile,
  getRunProfile,
  type ProtocolDisplayProfile,
} from './protocol-profiles.js';

/**
 * A node's role in the cluster's membership. `joining` and `leaving` apply during a change between two sets
 * of voters.
 */
export type MembershipRole = 'voter' | 'learner' | 'joining' | 'leaving';

/** The data that the panels display for one node of the cluster. */
export type ClusterMember = {
  readonly id: string;
  readonly name: string;
  readonly node: NodeView | undefined;
  readonly tab: NodeInfo | undefined;
  readonly look: NodeAppearance;
  readonly membershipRole: MembershipRole;
  /**
   * The Byzantine strategies that the node is publicly known to use. Null if the node is not known to be
   * Byzantine, and empty if it is but its strategies are unknown.
   */
  readonly byzantineStrategies: readonly ByzantineStrategy[] | null;
  /** The Byzantine strategies that the node is publicly known to have used earlier. */
  readonly pastStrategies: readonly ByzantineStrategy[];
  /** The rate of the node's clock, where 1 is correct. */
  readonly clockRate: number;
  readonly isSelf: boolean;
  /**
   * The number drawn inside the node's circle: its epoch or, in a broadcast protocol, how many messages it
   * has delivered.
   */
  readonly number: number;
  /** The 1-based index of the colour of the node's epoch, or 0 for no colour. */
  readonly tint: number;
  /** The display settings and terminology of the node's protocol. */
  readonly profile: ProtocolDisplayProfile;
  /** The missing sequence number that blocks the node from executing further commands, or null. */
  readonly missingSequence: number | null;
  /**
   * Whether the node has delivered the latest broadcast. Null if nothing has been broadcast or the protocol
   * is not a broadcast protocol.
   */
  readonly hasDelivered: boolean | null;
};

/** Returns the cluster's nodes in ring order, with their current display state. */
export function useClusterMembers(): readonly ClusterMember[] {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const roster = useRoster();
  const navigation = useNavigation();
  return getClusterMembers({ cluster, viewStore, roster, navigation });
}

/**
 * Returns the cluster's nodes in the order in which they are drawn, for use outside a component. It reads
 * signals, so a calling effect runs again on changes.
 */
export function getClusterMembers(
  stores: Stores<'cluster' | 'viewStore' | 'roster' | 'navigation'>,
): readonly ClusterMember[] {
  const { cluster, viewStore, roster, navigation } = stores;
  const view = viewStore.panels.value;
  const nodes = roster.nodes.value;
  const status = cluster.status.value;
  const known = {
    view,
    nodes,
    faults: viewStore.faults.value,
    kind: getProtocolKind(cluster),
    profile: getRunProfile(cluster),
  };
  // The class is meant to find a Byzantine node itself, so proof alone marks one only after a violation.
  // Asking for the verdict makes a page follow every trace, which only the cluster view does anyway.
  const proven =
    navigation.view.value === 'cluster' ? (findAgreementViolation(stores)?.safety.excluded ?? []) : [];
  return nodes.map((id) => {
    const member = memberOf(stores, known, id, membershipRoleOf(id, status));
    const isUnmarked = member.byzantineStrategies === null && member.pastStrategies.length === 0;
    return isUnmarked && proven.includes(id) ? { ...member, byzantineStrategies: [] } : member;
  });
}

/**
 * Returns the voters of one group's cluster for display. It needs no trace events, because it uses the short
 * status that every node broadcasts.
 */
export function getGroupMembers(
  stores: Stores<'cluster' | 'viewStore' | 'roster' | 'navigation'>,
  group: Pick<GroupInfo, 'run' | 'voters' | 'faults' | 'protocol' | 'nodes'>,
): readonly ClusterMember[] {
  const { run, voters, faults, protocol } = group;
  const nodes = Object.entries(group.nodes).map(([id, { observation }]): [string, NodeView] => {
    const tab = stores.roster.tab(id);
    const nodeState = tab !== undefined && isTabRunning(tab) ? 'running' : 'crashed';
    return [id, { ...newNodeView(id, 0), nodeState, observation }];
  });
  const known = {
    view: { ...emptyViewState(run), nodes: new Map(nodes) },
    nodes: voters,
    faults: faults.map((fault) => ({ ...fault, touched: 0 })),
    kind: findManifest(protocol)?.kind ?? 'log',
    profile: getProtocolProfile(protocol),
  };
  return voters.map((id) => memberOf(stores, known, id, 'voter'));
}

type Known = {
  readonly view: ViewState;
  readonly nodes: readonly string[];
  readonly faults: readonly ActiveFault[];
  readonly kind: ProtocolKind;
  readonly profile: ProtocolDisplayProfile;
};

function memberOf(
  { cluster, viewStore, roster, navigation }: Stores<'cluster' | 'viewStore' | 'roster' | 'navigation'>,
  known: Known,
  id: string,
  membershipRole: MembershipRole,
): ClusterMember {
  const { view, nodes, faults, kind, profile } = known;
  const node = view.nodes.get(id);
  const tab = roster.tab(id);
  // Tab information describes the present, so ignore it when showing an earlier time.
  const isPast = viewStore.past.shown.value !== null;
  const look = getNodeAppearance({
    node,
    tab: isPast ? undefined : tab,
    isCut: isNodeIsolated(id, nodes, faults),
    leader: findCurrentLeader(view),
  });
  const delivered = Number(node?.observation?.detail['delivered'] ?? 0);
  const number = kind === 'broadcast' ? delivered : (node?.observation?.epoch ?? 0);
  const revealed = cluster.byzantineNodes.value.filter((each) => each.node === id && each.revealed);
  const [clockRate = 1] = faults.flatMap(({ fault }) =>
    fault.kind === 'clock' && fault.node === id && fault.rate !== 1 ? (fault.rate ?? []) : [],
  );
  const strategies = revealed.filter(({ ended }) => !ended).map(({ strategy }) => strategy);
  const latest = kind === 'broadcast' ? [...view.narration.broadcasts.values()].at(-1) : undefined;
  const tint = epochColourIndex(profile, node?.observation?.epoch ?? profile.firstEpoch - 1);
  return {
    id,
    name: roster.nameOf(id),
    node,
    tab,
    look,
    membershipRole,
    byzantineStrategies: strategies.length === 0 ? null : strategies,
    pastStrategies: revealed.filter(({ ended }) => ended).map(({ strategy }) => strategy),
    clockRate,
    isSelf: tab?.self === true && !navigation.isProjector,
    number,
    tint,
    profile,
    missingSequence: findBlockingSequenceNumber(view, nodes, id),
    hasDelivered: latest === undefined ? null : latest.deliveredBy.has(id),
  };
}

function membershipRoleOf(id: string, status: ClusterStatus): MembershipRole {
  const { voters, incoming, learners } = status;
  if (learners.includes(id)) return 'learner';
  if (incoming.length === 0 || (voters.includes(id) && incoming.includes(id))) return 'voter';
  return voters.includes(id) ? 'leaving' : 'joining';
}

/** Returns a short description of a node's state, such as `leader · this tab`. */
export function describeMemberState(member: ClusterMember): string {
  const text = runStrings.value;
  const words = getProtocolTerms(member.profile);
  const observation = member.node?.observation ?? null;
  const role = observation?.role ?? '';
  const isGone = member.look === 'crashed' && member.tab?.presence === 'crashed';
  const looks = isGone ? text.offline.state : lookText(member.look, words);
  const { membershipRole } = member;
  const roleWord =
    member.hasDelivered === null
      ? (text.roles[role] ?? role)
      : text.broadcastNarration[member.hasDelivered ? 'delivered' : 'notDelivered'];
  const needed = observation?.votesNeeded;
  const voting =
    observation === null || needed === undefined
      ? roleWord
      : words.electionStatus(roleWord, observation.epoch, countYesVotes(observation), needed);
  const roleText = membershipRole === 'learner' ? text.membershipStatus.learner : voting;
  const changing =
    membershipRole === 'joining' || membershipRole === 'leaving' ? text.membershipStatus[membershipRole] : '';
  const missingSequence =
    member.missingSequence === null ? [] : [text.divergence.lacksShort(member.missingSequence)];
  const paxosText =
    observation === null || !isNodeShownAsRunning(member.look) ? '' : ballotsText(member, observation);
  const isRole = member.look === 'running' || member.look === 'candidate';
  const does = paxosText !== '' ? paxosText : isRole ? roleText : looks;
  const first = [does, ...missingSequence].join(' · ');
  // For a partitioned node that is not a follower, also show its role.
  const more = member.look === 'cut' && role !== 'follower' && role !== 'backup' ? roleText : '';
  const named = (strategies: readonly ByzantineStrategy[]): string =>
    strategies.map((strategy) => text.byzantine.strategies[strategy].name).join(', ');
  const byzantineText =
    member.byzantineStrategies === null
      ? ''
      : member.byzantineStrategies.length === 0
        ? text.byzantine.byzantine
        : text.byzantine.state(named(member.byzantineStrategies));
  const pastText = member.pastStrategies.length === 0 ? '' : text.byzantine.was(named(member.pastStrategies));
  const correctText =
    pastText === '' || member.byzantineStrategies !== null ? '' : text.byzantine.wasByzantine;
  const clock = member.clockRate === 1 ? '' : text.faults.clock[member.clockRate < 1 ? 'isSlow' : 'isFast'];
  // The Byzantine label comes first, because a narrow label truncates the end.
  return [
    byzantineText,
    correctText,
    first,
    clock,
    more,
    pastText,
    changing,
    member.isSelf ? text.common.you : '',
  ]
    .filter((part) => part !== '')
    .join(' · ');
}

/**
 * Describes what a single-decree Paxos acceptor has promised and accepted, or what a non-acceptor has
 * learned.
 */
function ballotsText({ profile }: ClusterMember, observation: Observation): string {
  if (profile.stateKind !== 'ballots') return '';
  const text = runStrings.value.ballots;
  const { isAcceptor, promised, accepted, chosen } = getPaxosNodeState(observation);
  if (isAcceptor)
    return promised === 0 ? '' : text.state(promised, accepted === null ? null : redact(accepted.value.text));
  return chosen === null ? '' : text.learned(redact(chosen.text));
}

function lookText(look: NodeAppearance, words: ProtocolText): string {
  if (look === 'leader') return words.leads;
  return look === 'stale-leader' ? words.staleLeader : runStrings.value.look[look];
}

/** Counts the votes that a candidate has received, including its own. */
function countYesVotes({ votes }: Observation): number {
  return Object.values(votes ?? {}).filter((vote) => vote === 'yes').length;
}
