import type { FaultWithId } from '@quorate/shared/faults';
import { hasCrashed } from '../api/availability.js';
import type { ActiveFault, ByzantineBehaviourName, ClusterStatus } from '../api/types.js';
import type { RunIdentity } from '../cluster/cluster.js';
import { epochColourIndex } from '../model/layout/diagram-style.js';
import { getNodeAppearance, isNodeIsolated } from '../model/layout/node-appearance.js';
import type { Member, MembershipRole } from '../model/membership/member.js';
import { newNodeView } from '../model/view-state/reduce.js';
import {
  emptyViewState,
  findLatestLedEpoch,
  type NodeView,
  type ViewState,
} from '../model/view-state/state.js';
import type { NodeStatus, ProtocolView } from '../protocols/protocol-view.js';
import { getProtocolView } from '../protocols/registry.js';
import type { Stores } from '../stores/index.js';
import { useStores } from '../stores/index.js';
import { faultsText, inspectorText } from './cluster/inspector/text.js';
import { findAgreementViolation } from './cluster/safety/displayed-safety.js';
import { nodeStateText } from './lobby/text.js';
import { getRunProtocol, wasSilent } from './run-protocol.js';
import { byzantineStateText, membershipStatusText, offlineText } from './text.js';

/** A node of the cluster, with its protocol-specific status. */
export type ClusterMember = Member & NodeStatus & { readonly protocol: ProtocolView };

/** Returns the cluster's nodes in ring order, with their current display state. */
export function useClusterMembers(): readonly ClusterMember[] {
  const stores = useStores();
  return getClusterMembers(stores);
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
    protocol: getRunProtocol(cluster),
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
  group: RunIdentity & Pick<ClusterStatus, 'nodes'> & { readonly faults: readonly FaultWithId[] },
): readonly ClusterMember[] {
  const { run, voters, faults, protocol } = group;
  const nodes = Object.entries(group.nodes).map(([id, { observation }]): [string, NodeView] => {
    const nodeState = stores.roster.tabs.some((tab) => tab.id === id && !hasCrashed(tab))
      ? 'running'
      : 'crashed';
    return [id, { ...newNodeView(id, 0), nodeState, observation }];
  });
  const known = {
    view: { ...emptyViewState(run), nodes: new Map(nodes) },
    nodes: voters,
    faults: faults.map((fault) => ({ ...fault, affectedCount: 0 })),
    protocol: getProtocolView(protocol),
  };
  return voters.map((id) => memberOf(stores, known, id, 'voter'));
}

type Known = {
  readonly view: ViewState;
  readonly nodes: readonly string[];
  readonly faults: readonly ActiveFault[];
  readonly protocol: ProtocolView;
};

function memberOf(
  { cluster, viewStore, roster, navigation }: Stores<'cluster' | 'viewStore' | 'roster' | 'navigation'>,
  known: Known,
  id: string,
  membershipRole: MembershipRole,
): ClusterMember {
  const { view, nodes, faults, protocol } = known;
  const node = view.nodes.get(id);
  const tab = roster.tab(id);
  // Tab information describes the present, so ignore it when showing an earlier time.
  const isPast = viewStore.past.shown.value !== null;
  const look = getNodeAppearance({
    node,
    tab: isPast ? undefined : tab,
    isCut: isNodeIsolated(id, nodes, faults),
    ledEpoch: findLatestLedEpoch(view),
    isSilent: wasSilent({ viewStore, roster }, id, isPast ? node?.sinceMs : undefined),
  });
  const revealed = cluster.byzantineNodes.value.filter((each) => each.node === id && each.revealed);
  const [clockRate = 1] = faults.flatMap(({ fault }) =>
    fault.kind === 'clock' && fault.node === id && fault.rate !== 1 ? (fault.rate ?? []) : [],
  );
  const strategies = revealed.filter(({ ended }) => !ended).map(({ strategy }) => strategy);
  const { diagram } = protocol;
  const member: Member = {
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
    tint: epochColourIndex(diagram, node?.observation?.epoch ?? diagram.firstEpoch - 1),
  };
  return { ...member, ...protocol.describeNode(member, view, nodes), protocol };
}

function membershipRoleOf(id: string, status: ClusterStatus): MembershipRole {
  const { voters, incoming, learners } = status;
  if (learners.includes(id)) return 'learner';
  if (incoming.length === 0 || (voters.includes(id) && incoming.includes(id))) return 'voter';
  return voters.includes(id) ? 'leaving' : 'joining';
}

/** Returns a short description of a node's state, such as `leader · your node`. */
export function describeMemberState(member: ClusterMember): string {
  const isGone = member.look === 'crashed' && member.tab?.presence === 'crashed';
  const looks = isGone ? offlineText.value.state : lookText(member);
  const { membershipRole } = member;
  const roleText = membershipRole === 'learner' ? membershipStatusText.value.learner : member.role;
  const changing =
    membershipRole === 'joining' || membershipRole === 'leaving'
      ? membershipStatusText.value[membershipRole]
      : '';
  const isRole = member.look === 'running' || member.look === 'candidate';
  const more = member.look === 'cut' && member.isRoleImplied !== true ? roleText : '';
  const named = (strategies: readonly ByzantineBehaviourName[]): string =>
    strategies.map((strategy) => byzantineStateText.value.strategies[strategy].name).join(', ');
  // A full list would wrap onto the neighbouring node.
  const abbreviated = (strategies: readonly ByzantineBehaviourName[]): string =>
    named(strategies.slice(0, 1)) + (strategies.length > 1 ? ` +${strategies.length - 1}` : '');
  const byzantineText =
    member.byzantineStrategies === null
      ? ''
      : member.byzantineStrategies.length === 0
        ? byzantineStateText.value.byzantine
        : byzantineStateText.value.state(abbreviated(member.byzantineStrategies));
  const pastText =
    member.pastStrategies.length === 0 ? '' : byzantineStateText.value.was(named(member.pastStrategies));
  const correctText =
    pastText === '' || member.byzantineStrategies !== null ? '' : byzantineStateText.value.wasByzantine;
  const clock =
    member.clockRate === 1 ? '' : faultsText.value.clock[member.clockRate < 1 ? 'isSlow' : 'isFast'];
  // The Byzantine label comes first, because a narrow label truncates the end.
  return [
    byzantineText,
    correctText,
    member.summary ?? (isRole ? roleText : looks),
    member.remark ?? '',
    clock,
    more,
    pastText,
    changing,
    member.isSelf ? inspectorText.value.ownNode : '',
  ]
    .filter((part) => part !== '')
    .join(' · ');
}

/** Returns a node's role, or its state if it is not running. */
export function describeRole(member: ClusterMember): string {
  return ['running', 'candidate', 'cut'].includes(member.look) ? member.role : lookText(member);
}

function lookText({ look, protocol }: ClusterMember): string {
  const { wording } = protocol.text.value;
  if (look === 'leader') return wording.leader;
  return look === 'stale-leader' ? wording.staleLeader : nodeStateText.value[look];
}
