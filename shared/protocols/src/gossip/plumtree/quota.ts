import type { NodeId } from '../../core/index.js';
import { rateLimitWindowMs } from '../limits.js';
import type { OverlayStepContext } from '../step.js';

/**
 * Returns whether this node may send another reply to a neighbour under the rate limit, and counts the reply
 * if so. The limit stops a peer from triggering many large replies with small requests.
 */
export function tryConsumeReplyQuota(
  { state, now }: OverlayStepContext,
  node: NodeId,
  kind: 'grafts' | 'digests',
  perWindowMax: number,
): boolean {
  const { answers } = state.tree;
  let counted = Object.hasOwn(answers, node) ? answers[node] : undefined;
  if (counted === undefined || now - counted.since >= rateLimitWindowMs) {
    counted = { since: now, grafts: 0, digests: 0 };
    answers[node] = counted;
  }
  if (counted[kind] >= perWindowMax) return false;
  counted[kind] += 1;
  return true;
}
