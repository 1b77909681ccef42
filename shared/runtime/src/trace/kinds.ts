import type { TraceEventBody } from './events.js';

/**
 * The priority of a trace event, which decides whether it may be dropped.
 *
 * - `report`: needed to check invariants. It is stored, and resent if it is lost.
 * - `display`: needed to draw the screen. It is never dropped.
 * - `noise`: may be dropped by the rate limit.
 */
export type TraceEventPriority = 'report' | 'display' | 'noise';

/** Returns an event's priority class, which determines whether the event may be dropped. */
export function getTraceEventPriority(body: TraceEventBody): TraceEventPriority {
  switch (body.type) {
    // Checks that each epoch has at most one leader.
    case 'role':
    // Checks that equal committed entries produce equal stores.
    case 'applied':
    // Checks agreement, integrity and total order of broadcasts.
    case 'delivery':
    // These delimit an incarnation, within which no index decreases. A local invariant violation ends the
    // incarnation and is recorded in `crashed`.
    case 'started':
    case 'stopped':
    case 'crashed':
    // Signed evidence of equivocation, and the unsigned claims that each node received.
    case 'evidence':
    case 'claims':
      return 'report';
    // The protocol marks the notes that can prove a violation, such as Raft's votes.
    case 'note':
      return body.isReport === true ? 'report' : 'noise';
    // An installed snapshot advances the applied index without applying entries.
    case 'snapshot':
      return body.phase === 'installed' ? 'report' : 'display';
    // The checker must learn that reports are missing, because its result is then incomplete.
    case 'gap':
      return body.reports > 0 ? 'report' : 'display';
    case 'keyframe':
    case 'state':
    case 'speed':
    case 'cuts':
    case 'peer':
    case 'breakpoint':
    case 'entryText':
    case 'proposed':
      return 'display';
    case 'held':
    case 'sentLocally':
    case 'sent':
    case 'arrived':
    case 'delivered':
    case 'faultApplied':
    case 'lost':
    case 'timerFired':
    case 'persisted':
      return 'noise';
  }
}

/**
 * Returns whether an event is included in the event count that consumers use to detect missing events.
 * `keyframe` and `gap` events are not, because they only describe earlier events.
 */
export function isCountedTraceEvent(body: TraceEventBody): boolean {
  return body.type !== 'keyframe' && body.type !== 'gap';
}

/**
 * Maximum time, in real ms, for which a node buffers its trace while it is busy or idle, or no tab displays it.
 * Each batch has a high fixed cost.
 */
export const maxTraceDelayMs = 1_000;

/** Returns whether an event reports that its node is under heavy load, and therefore delays its trace. */
export function indicatesBusyNode(body: TraceEventBody): boolean {
  return body.type === 'gap' && body.isBusy === true;
}
