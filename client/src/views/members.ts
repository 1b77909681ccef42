import type { Observation, ProtocolKind } from '@quorate/shared/core';
import { findFacts } from '@quorate/shared/facts';
import type { GroupInfo, Status, Strategy, TabInfo } from '../api/types.js';
import { ballotsOf } from '../story/index.js';
import { type ProtocolWords, runStrings } from '../strings/index.js';
import type { ActiveFault } from './app.js';
import { written } from './cover/written.js';
import { lackedAmong } from './model/lacking.js';
import { isCutOff, isUp, type Look, leaderOf, lookOf } from './model/looks.js';
import { newNode } from './model/reduce.js';
import { emptyView, type NodeView, type ViewState } from './model/state.js';
import { isThere } from './model/waiting.js';
import { wordsOf } from './parts/protocol-words.js';
import { type Profile, profileOf, tintOf } from './protocols.js';
import { type Screen, useScreen } from './screen.js';
import { violationOf } from './stage/violation.js';

/**
 * A node's role in the cluster's membership. `joining` and `leaving` apply during a change between two sets
 * of voters.
 */
export type Standing = 'voter' | 'learner' | 'joining' | 'leaving';

/** The data that the panels display for one node of the cluster. */
export type Member = {
  readonly id: string;
  readonly name: string;
  readonly node: NodeView | undefined;
  readonly tab: TabInfo | undefined;
  readonly look: Look;
  readonly standing: Standing;
  /**
   * The node's revealed Byzantine strategies. Empty if the node is only proven Byzantine after a violation.
   * Null for all other nodes, including secret Byzantine ones.
   */
  readonly lie: readonly Strategy[] | null;
  /** Revealed Byzantine strategies that the node no longer uses. */
  readonly lied: readonly Strategy[];
  /** The rate of the node's clock, where 1 is correct. */
  readonly clockRate: number;
  readonly isSelf: boolean;
  /**
   * The number shown in the node's disc: its epoch or, in a broadcast protocol, its count of delivered
   * messages.
   */
  readonly number: number;
  /** The 1-based index of the colour of the node's epoch, or 0 for no colour. */
  readonly tint: number;
  /** The display settings and terminology of the node's protocol. */
  readonly profile: Profile;
  /** The missing sequence number that blocks the node from executing further commands, or null. */
  readonly lacks: number | null;
};

/** Returns the cluster's nodes in ring order, with their current display state. */
export function useCluster(): readonly Member[] {
  return membersOf(useScreen());
}

/** Returns the cluster's nodes in ring order, for use outside a component. Reads signals. */
export function membersOf(screen: Screen): readonly Member[] {
  const view = screen.store.panels.value;
  const nodes = screen.nodes.value;
  const status = screen.app.status.value;
  const known = { view, nodes, faults: screen.faults.value, kind: screen.kind, profile: screen.profile };
  // The class is meant to find a Byzantine node itself, so proof alone marks one only after a violation.
  // Asking for the verdict makes a page follow every trace, which only the cluster view does anyway.
  const proven = screen.view.value === 'stage' ? (violationOf(screen)?.safety.leftOut ?? []) : [];
  return nodes.map((id) => {
    const member = memberOf(screen, known, id, standingOf(id, status));
    const isUnmarked = member.lie === null && member.lied.length === 0;
    return isUnmarked && proven.includes(id) ? { ...member, lie: [] } : member;
  });
}

/**
 * Returns a group's voters, with display state taken from the summaries that every tab receives. Reads
 * signals.
 */
export function membersIn(
  screen: Screen,
  group: Pick<GroupInfo, 'run' | 'voters' | 'faults' | 'protocol' | 'nodes'>,
): readonly Member[] {
  const { run, voters, faults, protocol } = group;
  const nodes = Object.entries(group.nodes).map(([id, { observation }]): [string, NodeView] => {
    const tab = screen.tab(id);
    const lab = tab !== undefined && isThere(tab) ? 'running' : 'crashed';
    return [id, { ...newNode(id, 0), lab, observation }];
  });
  const known = {
    view: { ...emptyView(run), nodes: new Map(nodes) },
    nodes: voters,
    faults: faults.map((fault) => ({ ...fault, touched: 0 })),
    kind: findFacts(protocol)?.kind ?? 'log',
    profile: profileOf(protocol),
  };
  return voters.map((id) => memberOf(screen, known, id, 'voter'));
}

type Known = {
  readonly view: ViewState;
  readonly nodes: readonly string[];
  readonly faults: readonly ActiveFault[];
  readonly kind: ProtocolKind;
  readonly profile: Profile;
};

function memberOf(screen: Screen, known: Known, id: string, standing: Standing): Member {
  const { view, nodes, faults, kind, profile } = known;
  const node = view.nodes.get(id);
  const tab = screen.tab(id);
  // Tab information describes the present, so ignore it when showing an earlier time.
  const isPast = screen.store.past.shown.value !== null;
  const look = lookOf({
    node,
    tab: isPast ? undefined : tab,
    isCut: isCutOff(id, nodes, faults),
    leader: leaderOf(view),
  });
  const delivered = Number(node?.observation?.detail['delivered'] ?? 0);
  const number = kind === 'broadcast' ? delivered : (node?.observation?.reign ?? 0);
  // A challenge has a single user, so Byzantine nodes are never secret there.
  const isKnown = (screen.app.lab?.exercise ?? null) !== null;
  const revealed =
    screen.app.room.value?.liars.filter((liar) => liar.node === id && (liar.revealed || isKnown)) ?? [];
  const [clockRate = 1] = faults.flatMap(({ fault }) =>
    fault.kind === 'clock' && fault.node === id && fault.rate !== 1 ? (fault.rate ?? []) : [],
  );
  const ways = revealed.filter(({ ended }) => !ended).map(({ strategy }) => strategy);
  const tint = tintOf(profile, node?.observation?.reign ?? profile.firstReign - 1);
  return {
    id,
    name: screen.nameOf(id),
    node,
    tab,
    look,
    standing,
    lie: ways.length === 0 ? null : ways,
    lied: revealed.filter(({ ended }) => ended).map(({ strategy }) => strategy),
    clockRate,
    isSelf: tab?.self === true && !screen.isWall,
    number,
    tint,
    profile,
    lacks: lackedAmong(view, nodes, id),
  };
}

function standingOf(id: string, status: Status): Standing {
  const { voters, incoming, learners } = status;
  if (learners.includes(id)) return 'learner';
  if (incoming.length === 0 || (voters.includes(id) && incoming.includes(id))) return 'voter';
  return voters.includes(id) ? 'leaving' : 'joining';
}

/** Returns a short description of a node's state, such as `leader · this tab`. */
export function stateText(member: Member): string {
  const text = runStrings.value;
  const words = wordsOf(member.profile);
  const observation = member.node?.observation ?? null;
  const role = observation?.role ?? '';
  const isGone = member.look === 'crashed' && member.tab?.presence === 'crashed';
  const looks = isGone ? text.gone.state : lookText(member.look, words);
  const { standing } = member;
  const roleWord = text.roles[role] ?? role;
  const needed = observation?.votesNeeded;
  const voting =
    observation === null || needed === undefined
      ? roleWord
      : words.asks(roleWord, observation.reign, yesOf(observation), needed);
  const roleText = standing === 'learner' ? text.standing.learner : voting;
  const changing = standing === 'joining' || standing === 'leaving' ? text.standing[standing] : '';
  const lacks = member.lacks === null ? [] : [text.apart.lacksShort(member.lacks)];
  const told = observation === null || !isUp(member.look) ? '' : ballotsText(member, observation);
  const isRole = member.look === 'running' || member.look === 'candidate';
  const does = told !== '' ? told : isRole ? roleText : looks;
  const first = [does, ...lacks].join(' · ');
  // For a partitioned node that is not a follower, also show its role.
  const more = member.look === 'cut' && role !== 'follower' && role !== 'backup' ? roleText : '';
  const named = (ways: readonly Strategy[]): string =>
    ways.map((strategy) => text.lies.strategies[strategy].name).join(', ');
  const lie =
    member.lie === null
      ? ''
      : member.lie.length === 0
        ? text.lies.byzantine
        : text.lies.state(named(member.lie));
  const lied = member.lied.length === 0 ? '' : text.lies.was(named(member.lied));
  const honest = lied === '' || member.lie !== null ? '' : text.lies.liedBefore;
  const clock = member.clockRate === 1 ? '' : text.faults.clock[member.clockRate < 1 ? 'isSlow' : 'isFast'];
  // The Byzantine label comes first, because a narrow label truncates the end.
  return [lie, honest, first, clock, more, lied, changing, member.isSelf ? text.common.you : '']
    .filter((part) => part !== '')
    .join(' · ');
}

/**
 * Describes what a single-decree Paxos acceptor has promised and accepted, or what a non-acceptor has
 * learned.
 */
function ballotsText({ profile }: Member, observation: Observation): string {
  if (profile.record !== 'ballots') return '';
  const text = runStrings.value.ballots;
  const { accepts, promised, accepted, chosen } = ballotsOf(observation);
  if (accepts)
    return promised === 0
      ? ''
      : text.state(promised, accepted === null ? null : written(accepted.value.text));
  return chosen === null ? '' : text.knows(written(chosen.text));
}

function lookText(look: Look, words: ProtocolWords): string {
  if (look === 'leader') return words.leads;
  return look === 'stale-leader' ? words.staleLead : runStrings.value.look[look];
}

/** Counts the votes that a candidate has received, including its own. */
function yesOf({ votes }: Observation): number {
  return Object.values(votes ?? {}).filter((vote) => vote === 'yes').length;
}
