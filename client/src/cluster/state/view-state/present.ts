import { isLater, type NodeTable } from '../../../room/observation/index.js';
import { isSilentOutage } from '../narration/current-state.js';
import { applyNodeInput } from '../narration/narration.js';
import type { Narration } from '../narration/narration-state.js';
import type { TraceRules } from '../trace-rules.js';
import { eventToLocalTime, localToClusterTime } from './clock.js';
import { newNodeView } from './reduce.js';
import type { ViewState } from './state.js';

/**
 * Returns the view of the present: the history in `view`, with the cluster's own table of nodes. A summary that has
 * overtaken its node's trace also adds the elections and commits that it shows. `view` itself stays a function of the trace.
 */
export function showPresent(rules: TraceRules, view: ViewState, nodeTable: NodeTable): ViewState {
  let { narration, nodes } = view;
  for (const [id, { summary, traced, observation, incarnation, sinceMs }] of nodeTable) {
    if (summary === null || !isLater(summary, narration.nodeTable.get(id)?.traced ?? traced)) continue;
    // Only the trace shows the offset of a node's clock.
    const seenMs = view.clock.offsets.has(id) ? eventToLocalTime(view.clock, id, summary.wallMs) : sinceMs;
    const when = { seenMs, atMs: localToClusterTime(view.clock, seenMs) };
    narration = applyNodeInput(rules, narration, { type: 'summary', event: summary }, when);
    const node = nodes.get(id) ?? newNodeView(id, incarnation);
    nodes = new Map(nodes).set(id, { ...node, observation, incarnation });
  }
  return { ...view, nodes, narration: { ...narration, nodeTable } };
}

/** Returns the view of an earlier time. A trace shows every outage as a crash, and `latest` reveals which were only silence. */
export function showPast(view: ViewState, latest: Narration): ViewState {
  const nodeTable: NodeTable = new Map(
    [...view.narration.nodeTable].map(([id, known]) => {
      const atMs = localToClusterTime(view.clock, known.sinceMs);
      const isSilent = known.kind === 'crashed' && known.ending === null && isSilentOutage(latest, id, atMs);
      return [id, isSilent ? { ...known, kind: 'silent' } : known];
    }),
  );
  return { ...view, narration: { ...view.narration, nodeTable } };
}
