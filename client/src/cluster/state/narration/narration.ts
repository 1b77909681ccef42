import { type NodeId, type Observation, serverInstanceName } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { leftRoomCrashReason } from '../../../api/availability.js';
import { type EventTime, markLeadershipEnded, withTimelineEvent } from '../timeline/timeline-events.js';
import type { TraceRules } from '../trace-rules.js';
import { findCutLinksReportedByMajority } from './cuts.js';
import { applyWrittenEntries, detectCommits, detectOverwrites } from './log-entries.js';
import type { Narration, NodeStateForNarration } from './narration-state.js';
import { addProposal, hasEquivocated } from './proposals.js';

const maxNotes = 256;

export function isActingAsLeader({ isUp, hasLeaderRole }: NodeStateForNarration): boolean {
  return isUp && hasLeaderRole;
}

type NodeIncarnation = { readonly node: NodeId; readonly incarnation: number };

/** Returns the summary of the run (the narration) updated with one trace event. This function is pure. */
export function applyTraceEvent(
  rules: TraceRules,
  narration: Narration,
  event: TraceEvent,
  when: EventTime,
): Narration {
  // When the runtime itself fails, its `crashed` event names no instance.
  if (event.instance !== serverInstanceName && event.type !== 'crashed') return narration;
  const next = applyCommonEvent(rules, narration, event, when);
  return rules.narrate?.(next, event, when) ?? next;
}

function applyCommonEvent(
  rules: TraceRules,
  narration: Narration,
  event: TraceEvent,
  when: EventTime,
): Narration {
  switch (event.type) {
    case 'started':
      return applyStart(narration, event, event.recovered, when);
    case 'crashed':
      return isFromOldIncarnation(narration, event) ? narration : applyCrash(narration, event, when);
    case 'stopped':
      return isFromOldIncarnation(narration, event) ? narration : applyStop(narration, event.node, when);
    case 'role':
      return applyRole(rules, narration, event, event, when);
    case 'state':
      return applyState(rules, narration, event, event.observation, when);
    case 'keyframe':
      return event.observation === null
        ? narration
        : applyState(rules, narration, event, event.observation, when);
    case 'entryText':
      return applyWrittenEntries(rules, narration, event, when);
    case 'proposed':
      return applyProposal(narration, event, when);
    case 'note':
      return event.code === 'submitted' || rules.keptNotes?.includes(event.code)
        ? withNote(narration, event, when)
        : narration;
    case 'cuts': {
      const cuts = new Map(narration.cuts).set(event.node, event);
      const cut = findCutLinksReportedByMajority({ ...narration, cuts }) ?? narration.cut;
      const hasChanged = cut.join() !== narration.cut.join();
      return withTimelineEvent(
        { ...narration, cuts, cut },
        hasChanged ? { ...when, kind: 'cut', links: cut } : null,
      );
    }
    default:
      return narration;
  }
}

/** Marks a node as crashed, either because it reported a crash or because the room lost contact with it. */
export function markNodeCrashed(narration: Narration, node: NodeId, when: EventTime): Narration {
  const member = narration.members.get(node);
  if (member?.isUp !== true) return narration;
  const gone = withMember(narration, node, { ...member, isUp: false }, when);
  return withTimelineEvent(gone, { ...when, kind: 'crashed', nodes: [node] });
}

function applyCrash(
  narration: Narration,
  { node, why }: Extract<TraceEvent, { readonly type: 'crashed' }>,
  when: EventTime,
): Narration {
  const next = markNodeCrashed(narration, node, when);
  const member = next.members.get(node);
  if (member === undefined) return next;
  return withMember(
    next,
    node,
    { ...member, hasReportedCrash: true, hasLeft: why === leftRoomCrashReason },
    when,
  );
}

/** Marks a node as down without recording a crash, because the run has ended or the node was removed. */
function applyStop(narration: Narration, node: NodeId, when: EventTime): Narration {
  const member = narration.members.get(node);
  return member?.isUp !== true ? narration : withMember(narration, node, { ...member, isUp: false }, when);
}

function isFromOldIncarnation({ members }: Narration, { node, incarnation }: NodeIncarnation): boolean {
  return incarnation < (members.get(node)?.incarnation ?? 0);
}

/**
 * Marks a node as up when it becomes reachable again, for example because its phone was unlocked. If the node
 * also restarted, a separate `started` trace event follows. A node that has reported its crash stays down until then.
 */
export function markNodeReachableAgain(narration: Narration, node: NodeId, when: EventTime): Narration {
  const member = narration.members.get(node);
  if (member === undefined || member.isUp || member.hasReportedCrash === true) return narration;
  const back = withMember(
    narration,
    node,
    { ...member, isUp: true, isReturning: true, role: '', hasLeaderRole: false },
    when,
  );
  return withTimelineEvent(back, { ...when, kind: 'restarted', node });
}

/** Returns whether a node is reachable again after being down, but has not yet reported its role. */
function hasJustReturned({ isUp, role }: NodeStateForNarration): boolean {
  return isUp && role === '';
}

function applyStart(
  narration: Narration,
  { node, incarnation }: NodeIncarnation,
  isRecovered: boolean,
  when: EventTime,
): Narration {
  const member = narration.members.get(node);
  if (member !== undefined && incarnation <= member.incarnation) return narration;
  const fresh = { incarnation, isUp: true, role: '', hasLeaderRole: false, epoch: 0, observation: null };
  const begun = withMember(narration, node, fresh, when);
  // A node that crashed before its first write has nothing to recover.
  const hasCrashed = narration.events.some((event) => event.kind === 'crashed' && event.nodes.includes(node));
  const isRestart = (isRecovered || hasCrashed) && member !== undefined && !hasJustReturned(member);
  return isRestart ? withTimelineEvent(begun, { ...when, kind: 'restarted', node }) : begun;
}

function applyRole(
  rules: TraceRules,
  narration: Narration,
  { node, incarnation }: NodeIncarnation,
  { role, epoch }: Pick<Observation, 'role' | 'epoch'>,
  when: EventTime,
): Narration {
  const member = narration.members.get(node);
  if (incarnation < (member?.incarnation ?? 0)) return narration;
  const before = member?.incarnation === incarnation ? member : undefined;
  if (before?.role === role && before.epoch === epoch) return narration;
  const now: NodeStateForNarration = {
    ...before,
    incarnation,
    isUp: before?.isUp ?? true,
    isReturning: false,
    role,
    hasLeaderRole: role === rules.leaderRole,
    epoch,
    observation: before?.observation ?? null,
  };
  const next = withMember(
    before?.isReturning === true ? markReconnected(narration, node) : narration,
    node,
    now,
    when,
  );
  return isActingAsLeader(now)
    ? withTimelineEvent(next, { ...when, kind: 'elected', node, epoch, untilMs: null })
    : next;
}

/** Records that a node's latest return was not a restart. */
function markReconnected(narration: Narration, node: NodeId): Narration {
  const { events } = narration;
  const at = events.findLastIndex((event) => event.kind === 'restarted' && event.node === node);
  const event = events[at];
  return event?.kind === 'restarted'
    ? { ...narration, events: events.with(at, { ...event, isReconnection: true }) }
    : narration;
}

function applyState(
  rules: TraceRules,
  narration: Narration,
  who: NodeIncarnation,
  observation: Observation,
  when: EventTime,
): Narration {
  const { node, incarnation } = who;
  const withRole = applyRole(rules, narration, who, observation, when);
  const member = withRole.members.get(node);
  if (member === undefined || member.incarnation !== incarnation) return withRole;
  const seen = withMember(withRole, node, { ...member, observation }, when);
  return detectCommits(detectOverwrites(seen, node, member.observation, when), when);
}

function applyProposal(
  narration: Narration,
  event: Extract<TraceEvent, { readonly type: 'proposed' }>,
  when: EventTime,
): Narration {
  const { node, epoch } = event;
  const proposals = addProposal(narration.proposals, node, event, when.seenMs);
  const next = { ...narration, proposals };
  const led = narration.events.findLast(
    (timelineEvent) => timelineEvent.kind === 'elected' && timelineEvent.epoch === epoch,
  );
  return led?.kind === 'elected' && hasEquivocated(proposals, epoch, led.node)
    ? withTimelineEvent(next, { ...when, kind: 'equivocation', node: led.node, epoch })
    : next;
}

/** Returns the narration with a note added to `notes`, from which a protocol can explain later states. */
export function withNote(
  narration: Narration,
  { node, code, data }: Extract<TraceEvent, { readonly type: 'note' }>,
  { seenMs }: EventTime,
): Narration {
  return { ...narration, notes: [...narration.notes, { node, code, data, seenMs }].slice(-maxNotes) };
}

function withMember(
  narration: Narration,
  node: NodeId,
  member: NodeStateForNarration,
  { atMs }: EventTime,
): Narration {
  const before = narration.members.get(node);
  const isStillLeading = isActingAsLeader(member) && member.epoch === before?.epoch;
  const events =
    before !== undefined && isActingAsLeader(before) && !isStillLeading
      ? markLeadershipEnded(narration.events, node, atMs)
      : narration.events;
  return { ...narration, members: new Map(narration.members).set(node, member), events };
}
