import type { Effect, Index, NodeId, Observation, ProcessEvent, Violation } from '@quorate/protocols/core';

/**
 * Checks that the servers of a log protocol have applied everything that any correct server has ever
 * committed, including servers that have since crashed or been lost.
 */
export class ConvergenceChecker {
  private highestCommit: { readonly node: NodeId; readonly index: Index } | null = null;
  /** The servers that have crashed and not yet restarted. Their last observed state is out of date. */
  private readonly crashed = new Set<NodeId>();

  /** Records a step of a correct server. */
  afterStep(node: NodeId, event: ProcessEvent<unknown>, effects: readonly Effect<unknown>[]): void {
    if (event.type === 'start') this.crashed.delete(node);
    for (const effect of effects) {
      if (effect.type !== 'commit') continue;
      const index = effect.entries.at(-1)?.index ?? 0;
      if (index > (this.highestCommit?.index ?? 0)) this.highestCommit = { node, index };
    }
  }

  afterCrash(node: NodeId): void {
    this.crashed.add(node);
  }

  /**
   * Returns a violation for one of `servers` that is behind, or null if none is. If the protocol can change
   * its voters, servers outside the configuration of the most advanced server are exempt.
   */
  findLaggingServer(servers: ReadonlyMap<NodeId, Observation>, canChangeVoters: boolean): Violation | null {
    if (this.highestCommit === null) return null;
    const { node: committer, index } = this.highestCommit;
    const [newest] = [...servers.values()].sort((a, b) => b.appliedIndex - a.appliedIndex);
    const members = [newest?.voters, newest?.incoming, newest?.learners].flatMap((nodes) => nodes ?? []);
    for (const [node, { appliedIndex }] of servers) {
      const applied = this.crashed.has(node) ? 0 : appliedIndex;
      if (applied >= index || (canChangeVoters && !members.includes(node))) continue;
      const reason = `has applied only up to ${applied}, but ${committer} committed ${index}`;
      return { invariant: 'convergence', node, reason };
    }
    return null;
  }
}
