import type { Effect } from '../../../core/index.js';
import { isEncodedWatchCommand, type SessionUpdate, storeLimits } from '../../../store/index.js';

/**
 * A client's record of the resources tied to its session: watches and ephemeral entries, as in ZooKeeper.
 * While there are any, the client must renew the session periodically to keep it from expiring.
 */
export type SessionResources = {
  /** The session timeout in ms, or 0 while the session has no watches or ephemeral entries. */
  sessionMs: number;
  /** The time at which the next renewal is due. */
  renewAt: number;
  /**
   * The lowest sequence number of a renewal whose response can show that the session no longer has watches or
   * ephemeral entries.
   */
  ownedSince: number;
  /** The time at which the client last polled for events after a server's notification. */
  polledAt: number;
  /** Number of the last watch event delivered to the user. */
  lastEventSeen: number;
  /** True if a server has signalled new events that the client has not polled for yet. */
  hasPendingEvents: boolean;
  /** How many times slower than cluster time the client's clock runs. Absent unless the network has been slow. */
  timeoutScale?: number;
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
 * Postpones the next session renewal when the user submits a command, because any command renews the session.
 *
 * If the command sets a watch, the client also starts asking for watch events now. The watch may fire before
 * the command's response arrives.
 */
export function updateSessionRenewalForCommand(
  { state: { ownership }, now }: Step,
  operation: Uint8Array,
): void {
  if (ownership.sessionMs === 0 && !isEncodedWatchCommand(operation)) return;
  if (ownership.sessionMs === 0) ownership.sessionMs = storeLimits.sessionMs.defaultValue;
  scheduleSessionRenewal(ownership, now);
}

/**
 * Processes the session information in a response: it records the session timeout and passes new watch events
 * to the user, once each and in order.
 */
export function applySessionInfoFromResponse(
  { state, now, effects }: Step,
  update: SessionUpdate | undefined,
  /** The new `ownedSince` if the response shows resources, or 0 for a read. */
  sequence: number,
): void {
  const { ownership } = state;
  if (update === undefined) return;
  if (update.sessionMs > 0) {
    const sessionMs = Math.max(update.sessionMs, storeLimits.sessionMs.min);
    const hasChanged = sessionMs !== ownership.sessionMs;
    ownership.sessionMs = sessionMs;
    ownership.ownedSince = Math.max(ownership.ownedSince, sequence);
    if (hasChanged) scheduleSessionRenewal(ownership, now);
  }
  for (const [number, watch, index] of update.events) {
    if (number <= ownership.lastEventSeen) continue;
    ownership.lastEventSeen = number;
    effects.push({ type: 'notify', notice: { kind: 'fired', watch, index } });
  }
}

/**
 * Handles the response to a session renewal. Renewals stop if the session has no watches or ephemeral entries
 * left, because it then no longer needs them. They continue while a watch request is pending (`isWatching`).
 */
export function handleSessionRenewalResponse(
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
export const maxSessionRenewalsInFlight = 2;

/**
 * Schedules the next renewal a third of the session timeout after `now`, without waiting for the previous
 * response.
 */
export function scheduleSessionRenewal(ownership: SessionResources, now: number): void {
  ownership.renewAt = now + Math.floor(ownership.sessionMs / 3 / (ownership.timeoutScale ?? 1));
}

/** Keeps the interval between renewals constant in cluster time when the client's clock changes speed. */
export function rescaleSessionRenewal({ state: { ownership }, now }: Step, scale: number): void {
  ownership.renewAt = now + ((ownership.renewAt - now) * (ownership.timeoutScale ?? 1)) / scale;
  ownership.timeoutScale = scale;
}

/**
 * Clears the client's record of an expired session's watches and ephemeral entries. If there were any, it
 * notifies the user and returns true.
 */
export function dropSessionResources({ state, effects }: Step): boolean {
  const hasLost = state.ownership.sessionMs > 0;
  if (hasLost) effects.push({ type: 'notify', notice: { kind: 'session-expired' } });
  state.ownership = { ...state.ownership, ...createEmptySessionResources() };
  return hasLost;
}
