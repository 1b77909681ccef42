import { type Index, reignAt } from '@quorate/shared/core';
import type { NodeSummary } from '../../api/types.js';
import { hasWord } from '../../story/index.js';

/** The latest summary that each node has sent to the room. */
type Summaries = { readonly [node: string]: NodeSummary };

/**
 * Returns how many users last submitted each message, according to `reporter`, the node with the highest
 * commit index. On a tie a running node wins, because a stopped one may still count a removed tab.
 */
export function tallyIn(
  nodes: Summaries,
  isRunning: (node: string) => boolean = () => true,
): { readonly teller: string; readonly tally: NodeSummary['tally'] } | null {
  const ranked = newestFirst(nodes);
  const committed = (node = ''): number | undefined => nodes[node]?.observation.commitIndex;
  const teller =
    ranked.find((node) => committed(node) === committed(ranked[0]) && isRunning(node)) ?? ranked[0];
  return teller === undefined ? null : { teller, tally: nodes[teller]?.tally ?? [] };
}

/** Counts the voters that are known to store the entry committed at `index`. */
export function holdersIn(nodes: Summaries, voters: readonly string[], index: Index): number {
  const newest = nodes[newestFirst(nodes)[0] ?? '']?.observation;
  if (newest === undefined || newest.commitIndex < index) return 0;
  const reign = reignAt(newest, index);
  return voters.filter((voter) => {
    const seen = nodes[voter]?.observation;
    return seen !== undefined && (seen.commitIndex >= index || hasWord(seen, { index, reign }) === true);
  }).length;
}

function newestFirst(nodes: Summaries): readonly string[] {
  const decided = (node: string): number => nodes[node]?.observation.commitIndex ?? 0;
  return Object.keys(nodes).sort((one, other) => decided(other) - decided(one));
}
