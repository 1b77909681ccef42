import { type DetectorState, resetSilenceTimer } from './state.js';

/**
 * Fraction of a heartbeat interval by which the timer may be late before the node assumes that it was paused.
 */
const maxTimerLateness = 0.5;
/**
 * Minimum number of heartbeats between two grace periods. A grace period restarts all peers' timeouts after
 * this node was paused. Without a minimum, a node that is paused often would never detect a failure.
 */
const graceEveryHeartbeats = 10;

/**
 * Returns the local time minus the time for which this node was paused. A pause is inferred from an overdue
 * heartbeat timer. Excluding it keeps the node from suspecting peers that it had no chance to ping.
 */
export function toTimeExcludingPauses(state: DetectorState, clockMs: number): number {
  const { awake, options } = state;
  const now = clockMs - awake.sleptMs;
  if (awake.tickDueAt === null) return now;
  const latest = awake.tickDueAt + maxTimerLateness * options.heartbeatMs;
  if (now <= latest) return now;
  awake.sleptMs += now - latest;
  startGracePeriod(state, latest);
  return latest;
}

/**
 * Gives every monitored peer a fresh timeout after this node was paused or its clock changed speed. Messages
 * may have been lost meanwhile, so the peers' silence proves nothing. Existing suspicions are kept.
 */
export function startGracePeriod({ awake, options, members, watches }: DetectorState, now: number): void {
  if (now < awake.graceFrom) return;
  awake.graceFrom = now + graceEveryHeartbeats * options.heartbeatMs;
  for (const [node, watch] of Object.entries(watches)) {
    if (members[node]?.status === 'alive') resetSilenceTimer(watch, now);
  }
}
