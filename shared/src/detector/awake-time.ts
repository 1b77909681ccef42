import { type DetectorState, resetSilenceTimer } from './state.js';

/**
 * Fraction of a heartbeat interval by which the timer may be late before the node assumes that it was paused.
 */
const maxTimerLateness = 0.5;
/**
 * Minimum number of heartbeats between two grace periods, in which the detector restarts its peers' timeouts
 * after a pause. It lets a node that is paused repeatedly still detect failures.
 */
const graceEveryHeartbeats = 10;

/**
 * Converts the local clock to awake time, which stops while the heartbeat timer is overdue. Peers are then
 * not suspected for a silence during which this node could not ping them.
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
 * Restarts the timeout of every monitored peer after a pause or a speed change, because messages may have
 * been lost and links reconnect one by one. Peers that are already suspected stay suspected until they refute
 * the suspicion.
 */
export function startGracePeriod({ awake, options, members, watches }: DetectorState, now: number): void {
  if (now < awake.graceFrom) return;
  awake.graceFrom = now + graceEveryHeartbeats * options.heartbeatMs;
  for (const [node, watch] of Object.entries(watches)) {
    if (members[node]?.status === 'alive') resetSilenceTimer(watch, now);
  }
}
