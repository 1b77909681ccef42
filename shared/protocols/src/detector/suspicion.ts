import type { NodeId } from '../core/index.js';
import { findIndirectProbeHelpers, sendPing, sendPingReq } from './heartbeat.js';
import {
  applyMemberUpdate,
  confirmFailure,
  emitSuspicionIfChanged,
  getReportedSuspicionDeadline,
} from './members.js';
import { sampleItems } from './monitoring.js';
import {
  computeProbeTimeoutMs,
  computeSuspectTimeoutMs,
  type DetectorState,
  type IndirectProbe,
  type MemberState,
  type MonitoredPeerState,
} from './state.js';
import { type DetectorStepContext, suspicionCheckTimerName } from './step.js';

/**
 * Number of rounds of indirect probes within `indirectTimeoutMs` after a link closes. Several are needed,
 * because the probing nodes notice the failure at different times.
 */
const urgentRounds = 4;

/** Re-evaluates all watched and suspected nodes, and sets the timer for the next deadline. */
export function evaluateSuspicions(step: DetectorStepContext): void {
  const { state } = step;
  for (const [node, member, watch] of nodesToEvaluate(state)) evaluateSilence(step, node, member, watch);
  for (const [node, member] of suspects(state)) {
    const isOver = step.now >= confirmAt(state, member);
    if (isOver) confirmFailure(step, node, member);
    else emitSuspicionIfChanged(step, node, member);
  }
  setEvaluationTimer(step);
}

/**
 * Returns the monitored nodes that this node does not yet suspect on its own evidence. This includes nodes
 * that only other nodes have reported as suspect.
 */
function nodesToEvaluate({ watches, members }: DetectorState): [NodeId, MemberState, MonitoredPeerState][] {
  return Object.entries(watches).flatMap(([node, watch]) => {
    const member = members[node];
    return member === undefined || member.isOwnSuspicion ? [] : [[node, member, watch]];
  });
}

function suspects({ members }: DetectorState): [NodeId, MemberState][] {
  return Object.entries(members).filter(([, { status }]) => status === 'suspect');
}

/** Starts an urgent indirect probe when a watched node's link closes, without waiting for silence. */
export function onLinkLost({ state, now }: DetectorStepContext, node: NodeId): void {
  const watch = state.watches[node];
  if (watch === undefined || !state.options.probesClosedLinks) return;
  watch.probe ??= startProbe(state, now);
  watch.probe.isUrgent = true;
  watch.probe.nextRoundAt = now;
}

/**
 * Returns the indirect probe in progress to which a response belongs, or null if the response is outdated.
 */
export function findProbeForResponse(
  { watches }: DetectorState,
  node: NodeId,
  sequence: number,
): IndirectProbe | null {
  const probe = watches[node]?.probe ?? null;
  return probe !== null && sequence > probe.after ? probe : null;
}

/** Records that a node that was asked to probe a target indirectly has no link to that target. */
export function onHelperCannotReachTarget({ asked, refused }: IndirectProbe, helper: NodeId): void {
  if (asked.includes(helper) && !refused.includes(helper)) refused.push(helper);
}

function evaluateSilence(
  step: DetectorStepContext,
  node: NodeId,
  member: MemberState,
  watch: MonitoredPeerState,
): void {
  const { state, now } = step;
  const isSilent = now >= watch.lastSeenAt + computeProbeTimeoutMs(state, watch);
  if (isSilent) watch.probe ??= startProbe(state, now);
  const { probe } = watch;
  if (probe === null) return;
  if (now >= probe.nextRoundAt) askHelpers(step, node, probe);
  if (!shouldSuspect(state, watch, probe, now)) return;
  const { incarnation } = member;
  applyMemberUpdate(step, { node, status: 'suspect', incarnation }, true);
  // If other nodes already suspect it, `applyMemberUpdate` changes nothing, so mark the suspicion as this node's
  // own here.
  member.isOwnSuspicion = true;
}

/**
 * Returns whether to suspect a node. The node must have been silent too long or have lost its link. In
 * addition, the indirect probes of it must have failed or timed out.
 */
function shouldSuspect(
  state: DetectorState,
  watch: MonitoredPeerState,
  probe: IndirectProbe,
  now: number,
): boolean {
  if (!probe.isUrgent && now < watch.lastSeenAt + computeSuspectTimeoutMs(state, watch)) return false;
  const isRefused = probe.asked.every((helper) => probe.refused.includes(helper));
  return isRefused || now >= probe.startedAt + state.options.indirectTimeoutMs;
}

function startProbe({ sequence }: DetectorState, now: number): IndirectProbe {
  return { startedAt: now, isUrgent: false, nextRoundAt: now, after: sequence, asked: [], refused: [] };
}

/**
 * Runs one probe round: pings the node and asks k random helpers to ping it too (SWIM section 3.1). After a
 * link closes, the same helpers are asked again, because they may notice the failure later.
 */
function askHelpers(step: DetectorStepContext, node: NodeId, probe: IndirectProbe): void {
  const { state, now } = step;
  const { indirectTimeoutMs, heartbeatMs, helpers } = state.options;
  const able = findIndirectProbeHelpers(state, node);
  const asked = probe.isUrgent ? probe.asked.filter((helper) => able.includes(helper)) : [];
  state.sequence += 1;
  probe.nextRoundAt = now + (probe.isUrgent ? indirectTimeoutMs / urgentRounds : heartbeatMs);
  probe.asked = asked.length > 0 ? asked : sampleItems(state.random, able, helpers);
  for (const helper of probe.asked) if (!probe.refused.includes(helper)) sendPingReq(step, helper, node);
  sendPing(step, node, 0);
}

function setEvaluationTimer({ state, now, effects }: DetectorStepContext): void {
  const next = Math.min(...pendingDeadlines(state).filter((at) => at > now));
  if (next === Number.POSITIVE_INFINITY) return;
  effects.push({ type: 'setTimer', timer: suspicionCheckTimerName, afterMs: Math.ceil(next - now) });
}

/**
 * Returns the times at which a silence, probe or suspicion must be re-evaluated if no message arrives first.
 */
function pendingDeadlines(state: DetectorState): number[] {
  const ofSilences = nodesToEvaluate(state).flatMap(([, , watch]) => {
    const { lastSeenAt, probe } = watch;
    if (probe === null) return [lastSeenAt + computeProbeTimeoutMs(state, watch)];
    const { nextRoundAt, startedAt } = probe;
    return [
      nextRoundAt,
      startedAt + state.options.indirectTimeoutMs,
      lastSeenAt + computeSuspectTimeoutMs(state, watch),
    ];
  });
  const ofSuspicions = suspects(state).flatMap(([node, member]) => [
    confirmAt(state, member),
    getReportedSuspicionDeadline(state, node),
  ]);
  return [...ofSilences, ...ofSuspicions];
}

/** Returns the time at which a suspicion is confirmed. A second node's suspicion does not extend it. */
function confirmAt({ options }: DetectorState, { since }: MemberState): number {
  return since + options.confirmAfterMs;
}
