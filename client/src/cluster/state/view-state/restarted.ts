import type { CrashedNode } from '../../../api/lessons.js';
import type { ViewState } from './state.js';

/** Returns whether the trace shows a later incarnation of the node, as it does once its tab has been reopened. */
export function hasRestarted({ node, incarnation }: CrashedNode, view: ViewState): boolean {
  return (view.nodes.get(node)?.incarnation ?? 0) > incarnation;
}
