import type { FaultInput } from '@quorate/runtime/faults';

/**
 * Maximum number of link cuts used to create one network partition. It is a little below the room's limit on
 * active faults.
 */
const maxCuts = 100;

/** Returns the faults that cut every link between two groups of nodes, in both directions. */
export function createLinkCutFaults(
  left: readonly string[],
  right: readonly string[],
): readonly FaultInput[] {
  return left.flatMap((a) => right.flatMap((b) => [cut(a, b), cut(b, a)]));
}

/**
 * Returns the link cuts that partition two groups of nodes. Clients are divided between the sides in
 * proportion to their sizes, so that some commands reach only the minority. Once `maxCuts` is reached, the
 * remaining clients stay connected to both sides.
 */
export function createPartitionFaults(
  left: readonly string[],
  right: readonly string[],
  clients: readonly string[],
): readonly FaultInput[] {
  const cuts = [...createLinkCutFaults(left, right)];
  const share = left.length / (left.length + right.length);
  for (const [i, client] of clients.entries()) {
    const isLeft = Math.floor((i + 1) * share) > Math.floor(i * share);
    const away = (isLeft ? right : left).map((node) => cut(client, node));
    if (cuts.length + away.length <= maxCuts) cuts.push(...away);
  }
  return cuts;
}

function cut(from: string, to: string): FaultInput {
  return { kind: 'cut', from, to };
}
