import type { NodeSummary } from '../../../api/types.js';

/** The latest status summary that each node has sent to all tabs, keyed by node id. */
type Summaries = { readonly [node: string]: NodeSummary };

/**
 * Returns a tally of the latest message that each user has submitted.
 *
 * The tally comes from the node with the highest commit index, which is returned as `reporter`. Among equals,
 * a running node is preferred, because a stopped one may still count a removed user.
 */
export function getLatestMessageCounts(
  nodes: Summaries,
  isRunning: (node: string) => boolean = () => true,
): { readonly reporter: string; readonly tally: NodeSummary['tally'] } | null {
  const ranked = byCommitIndex(nodes);
  const committed = (node = ''): number | undefined => nodes[node]?.observation.commitIndex;
  const reporter =
    ranked.find((node) => committed(node) === committed(ranked[0]) && isRunning(node)) ?? ranked[0];
  return reporter === undefined ? null : { reporter, tally: nodes[reporter]?.tally ?? [] };
}

function byCommitIndex(nodes: Summaries): readonly string[] {
  const commitIndexOf = (node: string): number => nodes[node]?.observation.commitIndex ?? 0;
  return Object.keys(nodes).sort((one, other) => commitIndexOf(other) - commitIndexOf(one));
}
