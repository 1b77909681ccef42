import { admitJump, type NodeId, note } from '../core/index.js';
import { ping } from './heartbeat.js';
import { defend } from './incarnation.js';
import type { Update, Verdict } from './messages.js';
import {
  type DetectorState,
  type Member,
  membersMax,
  newMember,
  newWatch,
  probeAfterMs,
  restart,
} from './state.js';
import { type Step, sendsOf } from './step.js';
import { chooseWatched, unwish } from './watching.js';

/**
 * SWIM 4.2, with one change: a confirmed suspicion gives way to a higher incarnation, too, since a tab that was frozen, or closed
 * and opened again, is the same node. So verdicts are ordered, and what a node holds is the highest that it was told.
 */
export function overrides(news: Verdict, known: Pick<Member, 'status' | 'incarnation'>): boolean {
  if (news.incarnation !== known.incarnation) return news.incarnation > known.incarnation;
  return news.status === 'suspect' && known.status === 'alive';
}

/** Takes in what is said of a node: by itself (`alive`), by another, or by this node's own watch (`isOwn`). */
export function learn(step: Step, update: Update, isOwn = false): void {
  const { state, now } = step;
  const { node, status, incarnation } = update;
  if (node === state.self) {
    if (status === 'suspect') defend(step, incarnation);
    return;
  }
  if (!admitJump(state, incarnation, state.members[node]?.incarnation ?? 0)) return;
  const member = state.members[node] ?? join(step, update);
  if (member === null || !overrides(update, member)) return;
  const was = member.status;
  member.status = status;
  member.incarnation = incarnation;
  member.toSend = sendsOf(state);
  state.news = [...state.news.filter((other) => other !== node), node];
  member.isOwnSuspicion = status === 'suspect' && (isOwn || member.isOwnSuspicion);
  member.since = now;
  const watch = state.watches[node];
  if (status === 'alive' && watch !== undefined) restart(watch, now);
  if (was === 'confirmed') chooseWatched(step);
  tell(step, node, member);
  // The accused hears of it at once, from whoever has just been told.
  if (status === 'suspect' && !isOwn) ping(step, node, 0);
}

/** SWIM 4.2: the suspicion was not refuted in time. */
export function confirm(step: Step, node: NodeId, member: Member): void {
  member.status = 'confirmed';
  note(step, 'node-confirmed', { node, incarnation: member.incarnation });
  chooseWatched(step);
  tell(step, node, member);
}

/** A node that speaks, or is said to live, becomes a member; null where there is no room. The dead are no news to anybody. */
function join(step: Step, { node, status }: Update): Member | null {
  const { members } = step.state;
  if (status !== 'alive') return null;
  if (Object.keys(members).length >= membersMax && !forgetOneGone(step)) return null;
  const member = newMember();
  members[node] = member;
  chooseWatched(step);
  return member;
}

/**
 * Forgets the node that has been gone for longest. The instances above are told to trust it, since this one holds nothing against it
 * any more; they know that it has no link. A node with a link, such as a frozen tab, is not forgotten.
 */
function forgetOneGone(step: Step): boolean {
  const { state, effects } = step;
  const { members, linked } = state;
  const [gone] = Object.entries(members)
    .filter(([node, { status }]) => status === 'confirmed' && !Object.hasOwn(linked, node))
    .sort(([, a], [, b]) => a.since - b.since);
  if (gone === undefined) return false;
  const [oldest] = gone;
  delete members[oldest];
  if (state.retried.includes(oldest)) unwish(step, oldest);
  state.retried = state.retried.filter((node) => node !== oldest);
  effects.push({ type: 'indicate', output: { type: 'trust', node: oldest } });
  return true;
}

/** Indicates a change of what the instances above hold of a node. */
export function tell(step: Step, node: NodeId, member: Member): void {
  const isSuspected = mustSuspect(step, node, member);
  if (isSuspected === member.isSuspected) return;
  member.isSuspected = isSuspected;
  note(step, isSuspected ? 'node-suspected' : 'node-trusted', {
    node,
    incarnation: member.incarnation,
    ...(isSuspected ? { hearsay: !member.isOwnSuspicion } : {}),
  });
  step.effects.push({ type: 'indicate', output: { type: isSuspected ? 'suspect' : 'trust', node } });
}

/**
 * Hearsay alone is no reason: a tab that hears nobody would else make everybody suspect everybody. It counts once this node has heard
 * nothing itself for a while, or its own link has ended, or nobody has refuted in time.
 */
function mustSuspect({ state, now }: Step, node: NodeId, { status, isOwnSuspicion }: Member): boolean {
  if (status !== 'suspect' || isOwnSuspicion) return status !== 'alive';
  return state.watches[node]?.probe?.isUrgent === true || now >= believedAt(state, node);
}

/** Hearsay is believed after as long a silence as helpers are asked after. A node that was not watched is silent from then on. */
export function believedAt(state: DetectorState, node: NodeId): number {
  const watch = state.watches[node] ?? newWatch(state.members[node]?.since ?? 0, state.options);
  return watch.heardAt + probeAfterMs(state, watch);
}
