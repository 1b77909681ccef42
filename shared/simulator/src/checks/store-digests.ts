import type { NodeId, ProcessEvent, Violation } from '@quorate/protocols/core';

/**
 * Checks the `equal-stores` invariant: nodes that have applied the same log prefix have the same store
 * digest.
 */
export class StoreDigestChecker {
  /** The digest that was first reported for each applied index. */
  private readonly digests = new Map<number, string>();

  /** Returns a violation if `event` reports a digest that differs from another node's at the same index. */
  check(node: NodeId, event: ProcessEvent<unknown>): Violation | null {
    if (event.type !== 'executed') return null;
    const index = event.outcomes.at(-1)?.index;
    if (index === undefined) return null;
    const first = this.digests.get(index) ?? event.digest;
    this.digests.set(index, first);
    if (first === event.digest) return null;
    const reason = `its store has digest ${event.digest} after entry ${index}, where another had ${first}`;
    return { invariant: 'equal-stores', node, reason };
  }
}
