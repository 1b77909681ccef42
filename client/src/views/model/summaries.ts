import { epochAt, type Index } from '@quorate/shared/core';
import type { NodeSummary } from '../../api/types.js';
import { hasEntry } from '../../narration/index.js';

/** The latest summary that each node has sent to the room. */
type Summaries = { readonly [node: string]: NodeSummary };

/**
 * Returns how many users last submitted each message, according to `reporter`, the node with the highest
 * commit index. On a tie a running node wins, because a stopped one may still count a removed tab.
 */
export function latestTallyOf(
  nodes: Summaries,
  isRunning: (node: string) => boolean = () => true,
): { readonly reporter: string; readonly tally: NodeSummary['tally'] } | null {
  const ranked = byCommitIndex(nodes);
  const committed = (node = ''): number | undefined => nodes[node]?.observation.commitIndex;
  const reporter =
    ranked.find((node) => committed(node) === committed(ranked[0]) && isRunning(node)) ?? ranked[0];
  return reporter === undefined ? null : { reporter, tally: nodes[reporter]?.tally ?? [] };
}

/** Counts the voters that are known to store the entry committed at `index`. */
export function countVotersWithEntry(nodes: Summaries, voters: readonly string[], index: Index): number {
  const newest = nodes[byCommitIndex(nodes)[0] ?? '']?.observation;
  if (newest === undefined || newest.commitIndex < index) return 0;
  const epoch = epochAt(newest, index);
  return voters.filter((voter) => {
    const seen = nodes[voter]?.observation;
    return seen !== undefined && (seen.commitIndex >= index || hasEntry(seen, { index, epoch }) === true);
  }).length;
}

function byCommitIndex(nodes: Summaries): readonly string[] {
  const commitIndexOf = (node: string): number => nodes[node]?.observation.commitIndex ?? 0;
  return Object.keys(nodes).sort((one, other) => commitIndexOf(other) - commitIndexOf(one));
}
