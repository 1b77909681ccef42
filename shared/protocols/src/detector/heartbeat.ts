import type { NodeId } from '../core/index.js';
import { rotateMonitoredNodeIfDue, sampleItems } from './monitoring.js';
import { addInterval, computeIntervalStats } from './phi.js';
import { type DetectorState, getMemberStatusReport } from './state.js';
import { type DetectorStepContext, heartbeatTimerName, send } from './step.js';

/** Number of heartbeat ticks between attempts to reach a node that is confirmed as failed. */
const retryEveryTicks = 4;

/** Pings all watched nodes, and periodically retries those that are confirmed as failed. */
export function onHeartbeatTimeout(step: DetectorStepContext): void {
  const { state, now, effects } = step;
  rotateMonitoredNodeIfDue(step);
  state.ticks += 1;
  state.sequence += 1;
  for (const node of Object.keys(state.watches)) sendPing(step, node, state.sequence);
  if (state.ticks % retryEveryTicks === 0) for (const node of state.retried) retry(step, node);
  state.awake.tickDueAt = now + state.options.heartbeatMs;
  effects.push({ type: 'setTimer', timer: heartbeatTimerName, afterMs: state.options.heartbeatMs });
}

/**
 * Pings a node that is confirmed as failed, both directly and through one other node. The failed node may be
 * alive but unreachable from here, and the other node may know that it has refuted the suspicion.
 */
function retry(step: DetectorStepContext, node: NodeId): void {
  const { random, options } = step.state;
  sendPing(step, node, 0);
  const helpers = sampleItems(
    random,
    findIndirectProbeHelpers(step.state, node),
    Math.min(1, options.helpers),
  );
  for (const helper of helpers) sendPingReq(step, helper, node);
}

/** Sends a PING. Sequence number 0 marks a liveness check that is not a regular heartbeat. */
export function sendPing(step: DetectorStepContext, node: NodeId, sequence: number): void {
  send(step, node, { type: 'ping', sequence, onBehalfOf: null });
}

/**
 * Records that a peer has responded, directly or through another node. This restarts the peer's timeout and
 * ends any indirect probe of it.
 */
export function onSignOfLife({ state, now }: DetectorStepContext, node: NodeId): void {
  const watch = state.watches[node];
  if (watch === undefined) return;
  watch.lastSeenAt = now;
  watch.probe = null;
}

/**
 * Adds the interval since the previous heartbeat to the sampling window (Hayashibara et al., 2004).
 * Late and duplicate ACKs are ignored.
 */
export function onHeartbeat({ state, now }: DetectorStepContext, node: NodeId, sequence: number): void {
  const watch = state.watches[node];
  if (watch === undefined || sequence <= watch.sequence || sequence > state.sequence) return;
  watch.sequence = sequence;
  if (watch.lastHeartbeatAt !== null) {
    addInterval(watch.intervals, now - watch.lastHeartbeatAt, state.options);
    watch.intervalStats = computeIntervalStats(watch.intervals, state.options);
  }
  watch.lastHeartbeatAt = now;
}

/**
 * Returns the nodes that can probe `target` indirectly (SWIM section 3.1): all other connected members that
 * are alive.
 */
export function findIndirectProbeHelpers({ members, linked }: DetectorState, target: NodeId): NodeId[] {
  return Object.keys(linked).filter((node) => members[node]?.status === 'alive' && node !== target);
}

export function sendPingReq(step: DetectorStepContext, helper: NodeId, target: NodeId): void {
  const { state } = step;
  const held = getMemberStatusReport(state, target);
  send(step, helper, { type: 'pingReq', sequence: state.sequence, target, held });
}
