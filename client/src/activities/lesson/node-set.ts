/** A set of a run's voters, as the value of an experiment. Bit i stands for the voter at position i. */
export type NodeSet = number;

/** Returns every set of the voters at these positions, starting with the empty set. */
export function listNodeSets(...positions: readonly number[]): readonly [NodeSet, ...NodeSet[]] {
  const sets: [NodeSet, ...NodeSet[]] = [0];
  for (const position of positions) sets.push(...sets.map((set) => toggleNode(set, position)));
  return sets;
}

export function hasNode(set: NodeSet, position: number): boolean {
  return (set & (1 << position)) !== 0;
}

export function toggleNode(set: NodeSet, position: number): NodeSet {
  return set ^ (1 << position);
}

/** Returns the voters, or their names, that are in the set. */
export function pickNodes(voters: readonly string[], set: NodeSet): readonly string[] {
  return voters.filter((_, position) => hasNode(set, position));
}
