import type { NodeId } from '../core/index.js';
import { type DetectorState, getMemberStatusReport } from './state.js';
import { type DetectorStepContext, send } from './step.js';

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
