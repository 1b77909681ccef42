import type { NodeId } from '@quorate/protocols/core';

/** A list of exactly `Count` nodes. */
export type Nodes<Count extends number, List extends NodeId[] = []> = List['length'] extends Count
  ? Readonly<List>
  : Nodes<Count, [...List, NodeId]>;

/** Returns the first `count` nodes as a tuple. Throws a `RangeError` if there are fewer. */
export function takeNodes<Count extends number>(count: Count, nodes: readonly NodeId[]): Nodes<Count> {
  if (nodes.length < count) throw new RangeError(`expected ${count} nodes, but there are ${nodes.length}`);
  return nodes.slice(0, count) as Nodes<Count>;
}

/** Returns the nodes other than `excluded`, in their original order. */
export function without(nodes: readonly NodeId[], ...excluded: readonly NodeId[]): readonly NodeId[] {
  return nodes.filter((node) => !excluded.includes(node));
}
