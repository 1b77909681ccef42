import { addTraceNote, mayAdoptPeerCounter, type NodeId } from '../core/index.js';
import { sendPing } from './heartbeat.js';
import { refuteSuspicion } from './incarnation.js';
import type { MemberStatusReport, MemberUpdate } from './messages.js';
import { chooseNodesToMonitor, releaseLink } from './monitoring.js';
import {
  computeProbeTimeoutMs,
  createMember,
  createMonitoredPeer,
  type DetectorState,
  type MemberState,
  maxMembers,
  resetSilenceTimer,
} from './state.js';
import { type DetectorStepContext, getPiggybackLimit } from './step.js';

/**
 * Returns whether an update overrides a member's recorded status (SWIM section 4.2). Unlike in the paper, a
 * higher incarnation number also overrides a confirmed failure, because a frozen browser tab can come back.
 */
export function overridesStatus(
  update: MemberStatusReport,
  known: Pick<MemberState, 'status' | 'incarnation'>,
): boolean {
  if (update.incarnation !== known.incarnation) return update.incarnation > known.incarnation;
  return update.status === 'suspect' && known.status === 'alive';
}

/**
 * Applies a status update for a node. It may come from that node, from another node, or from this node's own
 * detection (`isOwn`).
 */
export function applyMemberUpdate(step: DetectorStepContext, update: MemberUpdate, isOwn = false): void {
  const { state, now } = step;
  const { node, status, incarnation } = update;
  if (node === state.self) {
    if (status === 'suspect') refuteSuspicion(step, incarnation);
    return;
  }
  if (!mayAdoptPeerCounter(state, incarnation, state.members[node]?.incarnation ?? 0)) return;
  const member = state.members[node] ?? addMember(step, update);
  if (member === null || !overridesStatus(update, member)) return;
  const was = member.status;
  member.status = status;
  member.incarnation = incarnation;
  member.toSend = getPiggybackLimit(state);
  state.pendingUpdates = [...state.pendingUpdates.filter((other) => other !== node), node];
  member.isOwnSuspicion = status === 'suspect' && (isOwn || member.isOwnSuspicion);
  member.since = now;
  const watch = state.watches[node];
  if (status === 'alive' && watch !== undefined) resetSilenceTimer(watch, now);
  if (was === 'confirmed') chooseNodesToMonitor(step);
  emitSuspicionIfChanged(step, node, member);
  // Ping the suspect immediately, so that it learns of the suspicion and can refute it.
  if (status === 'suspect' && !isOwn) sendPing(step, node, 0);
}

/** Confirms a member as failed because it did not refute the suspicion in time (SWIM section 4.2). */
export function confirmFailure(step: DetectorStepContext, node: NodeId, member: MemberState): void {
  member.status = 'confirmed';
  addTraceNote(step, 'node-confirmed', { node, incarnation: member.incarnation });
  chooseNodesToMonitor(step);
  emitSuspicionIfChanged(step, node, member);
}

/**
 * Adds a node that is reported as alive to the members. Returns null if the node is reported as suspect or
 * the member table is full.
 */
function addMember(step: DetectorStepContext, { node, status }: MemberUpdate): MemberState | null {
  const { members } = step.state;
  if (status !== 'alive') return null;
  if (Object.keys(members).length >= maxMembers && !evictFailedMember(step)) return null;
  const member = createMember();
  members[node] = member;
  chooseNodesToMonitor(step);
  return member;
}

/**
 * Evicts the disconnected member that failed longest ago, and returns whether there was one. It emits `trust`
 * for that member, so that upper layers do not keep the suspicion forever.
 */
function evictFailedMember(step: DetectorStepContext): boolean {
  const { state, effects } = step;
  const { members, linked } = state;
  const [gone] = Object.entries(members)
    .filter(([node, { status }]) => status === 'confirmed' && !Object.hasOwn(linked, node))
    .sort(([, a], [, b]) => a.since - b.since);
  if (gone === undefined) return false;
  const [oldest] = gone;
  delete members[oldest];
  if (state.retried.includes(oldest)) releaseLink(step, oldest);
  state.retried = state.retried.filter((node) => node !== oldest);
  effects.push({ type: 'indicate', output: { type: 'trust', node: oldest } });
  return true;
}

/** Emits a `suspect` or `trust` indication if the member's suspicion state has changed. */
export function emitSuspicionIfChanged(step: DetectorStepContext, node: NodeId, member: MemberState): void {
  const isSuspected = shouldIndicateSuspect(step, node, member);
  if (isSuspected === member.isSuspected) return;
  member.isSuspected = isSuspected;
  addTraceNote(step, isSuspected ? 'node-suspected' : 'node-trusted', {
    node,
    incarnation: member.incarnation,
    ...(isSuspected ? { isReported: !member.isOwnSuspicion } : {}),
  });
  step.effects.push({ type: 'indicate', output: { type: isSuspected ? 'suspect' : 'trust', node } });
}

/**
 * Returns whether to report the member as suspected to the layers above. A suspicion that comes from another
 * node counts only if the member is also silent or disconnected here, or fails to refute it in time.
 * Otherwise one isolated node could make all nodes suspect each other.
 */
function shouldIndicateSuspect(
  { state, now }: DetectorStepContext,
  node: NodeId,
  { status, isOwnSuspicion }: MemberState,
): boolean {
  if (status !== 'suspect' || isOwnSuspicion) return status !== 'alive';
  return state.watches[node]?.probe?.isUrgent === true || now >= getReportedSuspicionDeadline(state, node);
}

/**
 * Returns the time at which this node accepts another node's suspicion of a member, if the member stays
 * silent. The timeout is the same as for starting an indirect probe. It runs from the member's last response,
 * or from the report if this node does not monitor the member.
 */
export function getReportedSuspicionDeadline(state: DetectorState, node: NodeId): number {
  const watch = state.watches[node] ?? createMonitoredPeer(state.members[node]?.since ?? 0, state.options);
  return watch.lastSeenAt + computeProbeTimeoutMs(state, watch);
}
