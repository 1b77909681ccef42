import type { NodeSummary } from '../../src/api/types.js';

/** Returns the tally of each user's latest message, as reported by the node with the highest commit index. */
export function getLatestMessageCounts(nodes: {
  readonly [node: string]: NodeSummary;
}): { readonly reporter: string; readonly tally: NodeSummary['tally'] } | null {
  const [latest] = Object.entries(nodes).sort(
    ([, a], [, b]) => b.observation.commitIndex - a.observation.commitIndex,
  );
  return latest === undefined ? null : { reporter: latest[0], tally: latest[1].tally };
}
