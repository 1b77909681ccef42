import { getOwn, type NodeId } from '@quorate/shared/core';

/** The number of messages that each fault has affected at one node, by fault id. */
export type FaultedMessageCountsByFault = { readonly [fault: string]: number };

/** Aggregates the nodes' reports of how many messages each fault has affected. */
export class FaultedMessageCounter {
  readonly #countsByNode = new Map<NodeId, FaultedMessageCountsByFault>();

  setCounts(node: NodeId, counts: FaultedMessageCountsByFault): void {
    this.#countsByNode.set(node, counts);
  }

  /** Returns the number of messages that a fault has affected across all nodes. */
  total(fault: string): number {
    let sum = 0;
    for (const counts of this.#countsByNode.values()) sum += getOwn(counts, fault) ?? 0;
    return sum;
  }

  /** Discards the counts of a tab that the room has forgotten. */
  forget(node: NodeId): void {
    this.#countsByNode.delete(node);
  }
}
