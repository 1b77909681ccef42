import type { Effect } from '../../core/index.js';
import { isWatch, type SessionNews, storeLimits } from '../../store/index.js';

/**
 * A client's record of its session's watches and ephemeral entries. A session that has any expires when idle,
 * so the client renews it three times per timeout. It is plain data.
 */
export type Ownership = {
  /** The session timeout in ms, or 0 while the session has no watches or ephemeral entries. */
  sessionMs: number;
  /** The time at which the next renewal is due. */
  renewAt: number;
  /** Sequence number of the latest command whose response showed that the session has resources. */
  ownedSince: number;
  /** The time at which the client last polled for events after a server's notification. */
  askedAt: number;
  /** Number of the last watch event delivered to the user. */
  heard: number;
  /** True if a server has signalled new events that the client has not polled for yet. */
  isNudged: boolean;
};

export function ownsNothing(): Ownership {
  return { sessionMs: 0, renewAt: 0, ownedSince: 0, askedAt: 0, heard: 0, isNudged: false };
}

type Step = {
  readonly state: { ownership: Ownership };
  readonly now: number;
  readonly effects: { push(effect: Extract<Effect<never>, { type: 'notify' }>): unknown };
};

/**
 * Updates the renewal state for a proposed command. Any command renews the session. A watch starts event
 * tracking immediately, because it may fire before its own response arrives.
 */
export function noteProposed({ state: { ownership }, now }: Step, operation: Uint8Array): void {
  if (ownership.sessionMs === 0 && !isWatch(operation)) return;
  if (ownership.sessionMs === 0) ownership.sessionMs = storeLimits.sessionMs.byDefault;
  renewLater(ownership, now);
}

/**
 * Applies the session timeout and the watch events in a response. Each event reaches the user once, in order
 * and before the result.
 */
export function takeNews(
  { state, now, effects }: Step,
  news: SessionNews | undefined,
  /** Sequence number of the answered command, or 0 for a read. */
  sequence: number,
): void {
  const { ownership } = state;
  if (news === undefined) return;
  if (news.sessionMs > 0) {
    const sessionMs = Math.max(news.sessionMs, storeLimits.sessionMs.min);
    const isOther = sessionMs !== ownership.sessionMs;
    ownership.sessionMs = sessionMs;
    ownership.ownedSince = Math.max(ownership.ownedSince, sequence);
    if (isOther) renewLater(ownership, now);
  }
  for (const [number, watch, index] of news.events) {
    if (number <= ownership.heard) continue;
    ownership.heard = number;
    effects.push({ type: 'notify', notice: { kind: 'fired', watch, index } });
  }
}

/**
 * Stops renewing if a renewal's response shows that the session has no resources left. Other responses may be
 * stale, so they cannot. `isWatching` is true while a watch request is pending.
 */
export function endRenewal(
  { state: { ownership } }: Step,
  news: SessionNews | undefined,
  isWatching: boolean,
  sequence: number,
): void {
  // A retried renewal returns its cached first response, which may predate newer resources.
  const isOld = ownership.ownedSince > sequence;
  if ((news?.sessionMs ?? 0) === 0 && !isWatching && !isOld) ownership.sessionMs = 0;
}

/**
 * Maximum number of unanswered renewals. One is not enough when a response takes almost as long as the
 * session timeout.
 */
export const renewalsMax = 2;

/**
 * Schedules the next renewal a third of the session timeout after `now`, without waiting for the previous
 * response.
 */
export function renewLater(ownership: Ownership, now: number): void {
  ownership.renewAt = now + Math.floor(ownership.sessionMs / 3);
}

/** Clears the resources of an expired session. If there were any, it notifies the user and returns true. */
export function loseAll({ state, effects }: Step): boolean {
  const hasLost = state.ownership.sessionMs > 0;
  if (hasLost) effects.push({ type: 'notify', notice: { kind: 'session-expired' } });
  state.ownership = ownsNothing();
  return hasLost;
}
