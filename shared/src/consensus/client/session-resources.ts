import type { Effect } from '../../core/index.js';
import { isEncodedWatchCommand, type SessionUpdate, storeLimits } from '../../store/index.js';

/**
 * A client's record of its session's watches and ephemeral entries. A session that has any expires when idle,
 * so the client renews it three times per timeout. It is plain data.
 */
export type SessionResources = {
  /** The session timeout in ms, or 0 while the session has no watches or ephemeral entries. */
  sessionMs: number;
  /** The time at which the next renewal is due. */
  renewAt: number;
  /**
   * Sequence number of the latest command whose response showed that the session has watches or ephemeral
   * entries.
   */
  ownedSince: number;
  /** The time at which the client last polled for events after a server's notification. */
  polledAt: number;
  /** Number of the last watch event delivered to the user. */
  lastEventSeen: number;
  /** True if a server has signalled new events that the client has not polled for yet. */
  hasPendingEvents: boolean;
};

export function createEmptySessionResources(): SessionResources {
  return { sessionMs: 0, renewAt: 0, ownedSince: 0, polledAt: 0, lastEventSeen: 0, hasPendingEvents: false };
}

type Step = {
  readonly state: { ownership: SessionResources };
  readonly now: number;
  readonly effects: { push(effect: Extract<Effect<never>, { type: 'notify' }>): unknown };
};

/**
 * Updates the session's renewal schedule when the user submits a command, since any command renews the
 * session. If the command sets a watch, the client starts asking for watch events immediately, because the
 * watch may fire before the command's response arrives.
 */
export function updateRenewalForCommand({ state: { ownership }, now }: Step, operation: Uint8Array): void {
  if (ownership.sessionMs === 0 && !isEncodedWatchCommand(operation)) return;
  if (ownership.sessionMs === 0) ownership.sessionMs = storeLimits.sessionMs.defaultValue;
  scheduleRenewal(ownership, now);
}

/**
 * Applies the session timeout and the watch events in a response. Each event reaches the user once, in order
 * and before the result.
 */
export function applySessionUpdate(
  { state, now, effects }: Step,
  update: SessionUpdate | undefined,
  /** Sequence number of the answered command, or 0 for a read. */
  sequence: number,
): void {
  const { ownership } = state;
  if (update === undefined) return;
  if (update.sessionMs > 0) {
    const sessionMs = Math.max(update.sessionMs, storeLimits.sessionMs.min);
    const hasChanged = sessionMs !== ownership.sessionMs;
    ownership.sessionMs = sessionMs;
    ownership.ownedSince = Math.max(ownership.ownedSince, sequence);
    if (hasChanged) scheduleRenewal(ownership, now);
  }
  for (const [number, watch, index] of update.events) {
    if (number <= ownership.lastEventSeen) continue;
    ownership.lastEventSeen = number;
    effects.push({ type: 'notify', notice: { kind: 'fired', watch, index } });
  }
}

/**
 * Stops renewing the session if a renewal's response shows that it has no watches or ephemeral entries left.
 * Responses to other requests never stop renewals, because they may be stale. `isWatching` is true while a
 * watch request is pending.
 */
export function handleRenewalResponse(
  { state: { ownership } }: Step,
  update: SessionUpdate | undefined,
  isWatching: boolean,
  sequence: number,
): void {
  // A retried renewal returns its cached first response, which may predate newer resources.
  const isOld = ownership.ownedSince > sequence;
  if ((update?.sessionMs ?? 0) === 0 && !isWatching && !isOld) ownership.sessionMs = 0;
}

/**
 * Maximum number of unanswered renewals. One is not enough when a response takes almost as long as the
 * session timeout.
 */
export const maxRenewalsInFlight = 2;

/**
 * Schedules the next renewal a third of the session timeout after `now`, without waiting for the previous
 * response.
 */
export function scheduleRenewal(ownership: SessionResources, now: number): void {
  ownership.renewAt = now + Math.floor(ownership.sessionMs / 3);
}

/**
 * Clears the client's record of an expired session's watches and ephemeral entries. If there were any, it
 * notifies the user and returns true.
 */
export function dropSessionResources({ state, effects }: Step): boolean {
  const hasLost = state.ownership.sessionMs > 0;
  if (hasLost) effects.push({ type: 'notify', notice: { kind: 'session-expired' } });
  state.ownership = createEmptySessionResources();
  return hasLost;
}
