import { type NodeId, toRuleOptions } from '@quorate/protocols/core';
import { getFreeClusterOptions } from '@quorate/protocols/manifest';
import type { LinkFault } from '../faults/index.js';
import type { Situation } from './situation.js';

type RunOptions = { readonly [option: string]: number | boolean | string | readonly string[] };

/** What a situation changes in a free cluster's options. */
const optionsByProtocol: { readonly [protocol: string]: RunOptions } = {
  // Without an automatic no-op, the logs stay the paper's.
  raft: { leaderNoOp: 'on-demand' },
  // ZAB's shortcut takes a server without a promise for one of a new cluster, whose histories are all empty.
  zab: { fastElections: false },
};

/** Returns the options of a run that starts from a situation. */
export function getSituationOptions({
  protocol,
  nodes,
  disabledRules,
  quorumSizes = {},
}: Situation): RunOptions {
  const first = nodes[0]?.state;
  return {
    ...getFreeClusterOptions(protocol, nodes.length),
    ...(Object.hasOwn(optionsByProtocol, protocol) && optionsByProtocol[protocol]),
    // In a new cluster, Raft's shortcut times out the first voter at once, whichever node the user has chosen.
    ...(first?.kind === 'raft' && first.term === 0 && { fastElections: false }),
    ...toRuleOptions({ disabledRules, quorumSizes }),
  };
}

/** Returns the cuts that make up a situation's partition. `players` has the node that plays each line. */
export function listPartitionCuts({ partition }: Situation, players: readonly NodeId[]): LinkFault[] {
  const sides = partition.map((lines) => lines.flatMap((line) => players[line] ?? []));
  return sides.flatMap((side) => {
    const others = sides.filter((other) => other !== side).flat();
    return side.flatMap((from) => others.map((to): LinkFault => ({ kind: 'cut', from, to })));
  });
}
