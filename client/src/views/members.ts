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

/** A node's part in the log's votes: `joining` and `leaving` while two sets of voters overlap. */
export type Standing = 'voter' | 'learner' | 'joining' | 'leaving';

/** One node of the ring as the panels show it. */
export type Member = {
  readonly id: string;
  readonly name: string;
  readonly node: NodeView | undefined;
  readonly tab: TabInfo | undefined;
  readonly look: Look;
  readonly standing: Standing;
  /** Its revealed Byzantine behaviours. Empty if it is only proven Byzantine, after a violation. Null for all others, secret ones included. */
  readonly lie: readonly Strategy[] | null;
  /** The ways in which it lied, as was revealed, and does no more. */
  readonly lied: readonly Strategy[];
  /** So many times as fast as it should its clock goes. */
  readonly clockRate: number;
  readonly isSelf: boolean;
  /** The number in its disc: its reign, or of a broadcast how many it has delivered. */
  readonly number: number;
  /** The place of its reign's colour, from 1 on; 0: none. */
  readonly tint: number;
  /** How its protocol is drawn, and called. */
  readonly profile: Profile;
  /** The sequence number that keeps it from executing more; null where nothing does. */
  readonly lacks: number | null;
};

/** The nodes in the order of the ring, with how each looks now. */
export function useCluster(): readonly Member[] {
  return membersOf(useScreen());
}

/** The same outside of a view's rendering; reads signals. */
export function membersOf(screen: Screen): readonly Member[] {
  const view = screen.store.panels.value;
  const nodes = screen.nodes.value;
  const status = screen.app.status.value;
  const known = { view, nodes, faults: screen.faults.value, kind: screen.kind, profile: screen.profile };
  // The class is meant to find a Byzantine node itself, so proof alone marks one only after a violation. Asking for the verdict makes a
  // page follow every trace, which only the cluster view does anyway.
  const proven = screen.view.value === 'stage' ? (violationOf(screen)?.safety.leftOut ?? []) : [];
  return nodes.map((id) => {
    const member = memberOf(screen, known, id, standingOf(id, status));
    const isUnmarked = member.lie === null && member.lied.length === 0;
    return isUnmarked && proven.includes(id) ? { ...member, lie: [] } : member;
  });
}

/** The voters of a run, with how each looks by its summary, which every tab hears; reads signals. */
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
  // What is known of a tab is of now.
  const isPast = screen.store.past.shown.value !== null;
  const look = lookOf({
    node,
    tab: isPast ? undefined : tab,
    isCut: isCutOff(id, nodes, faults),
    leader: leaderOf(view),
  });
  const delivered = Number(node?.observation?.detail['delivered'] ?? 0);
  const number = kind === 'broadcast' ? delivered : (node?.observation?.reign ?? 0);
  // In an exercise there is nobody to keep a secret from.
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

/** A member's state in a few words: `leader · this tab`. */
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
  // A node that is cut off and follows nobody has more to say.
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
  // First: in a narrow label what comes last has no room.
  return [lie, honest, first, clock, more, lied, changing, member.isSelf ? text.common.you : '']
    .filter((part) => part !== '')
    .join(' · ');
}

/** Where one value is chosen: what the node has promised and accepted, or, if it accepts nothing, what it has learned. */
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

/** The nodes that have said yes to what it asks for, itself included. */
function yesOf({ votes }: Observation): number {
  return Object.values(votes ?? {}).filter((vote) => vote === 'yes').length;
}
