import type { Effect, NodeId, ProcessEvent, Violation } from '@quorate/protocols/core';
import type { GossipMessage } from '@quorate/protocols/gossip/messages.js';
import type { OverlayNodeState } from '@quorate/protocols/gossip/state.js';
import { gossipTimerNames } from '@quorate/protocols/gossip/step.js';

/**
 * Number of keepalive rounds for which a neighbour relation may stay one-sided after a DISCONNECT. This
 * leaves time for a lost DISCONNECT to be sent again.
 */
const maxGraceTicks = 3;

/** Checks the invariants that involve the active views of several nodes: symmetry and connectivity. */
export class OverlayChecker {
  private readonly active = new Map<NodeId, readonly NodeId[]>();
  /** For each node, the peers that have not yet answered its JOIN or NEIGHBOR request. */
  private readonly asked = new Map<NodeId, readonly NodeId[]>();
  /**
   * For each DISCONNECT in flight, the number of keepalive rounds that its receiver has run since it was
   * sent. The key is `<sender> <receiver>`.
   */
  private readonly leaving = new Map<string, number>();

  afterStep(
    node: NodeId,
    { membership }: OverlayNodeState,
    event: ProcessEvent<GossipMessage>,
    effects: readonly Effect<GossipMessage>[],
  ): void {
    this.active.set(
      node,
      membership.active.map((neighbour) => neighbour.node),
    );
    this.asked.set(
      node,
      membership.requests.filter(({ sent }) => sent).map(({ peer }) => peer),
    );
    if (event.type === 'deliver' && event.message.type === 'disconnect')
      this.leaving.delete(`${event.from} ${node}`);
    if (event.type === 'timeout' && event.timer === gossipTimerNames.keepalive) this.tick(node);
    for (const effect of effects) {
      if (effect.type !== 'send' || effect.message.type !== 'disconnect') continue;
      const pair = `${node} ${effect.to}`;
      // A repeated DISCONNECT does not restart the grace period.
      if (!this.leaving.has(pair)) this.leaving.set(pair, 0);
    }
  }

  afterCrash(node: NodeId): void {
    this.active.delete(node);
    this.asked.delete(node);
  }

  neighboursOf(node: NodeId): readonly NodeId[] {
    return this.active.get(node) ?? [];
  }

  checkAtQuiescence(remaining: readonly NodeId[]): Violation | null {
    return this.checkSymmetry(remaining) ?? this.checkConnectivity(remaining);
  }

  private tick(node: NodeId): void {
    for (const [pair, ticks] of this.leaving) {
      if (!pair.endsWith(` ${node}`)) continue;
      if (ticks + 1 >= maxGraceTicks) this.leaving.delete(pair);
      else this.leaving.set(pair, ticks + 1);
    }
  }

  private checkSymmetry(remaining: readonly NodeId[]): Violation | null {
    for (const node of remaining) {
      for (const other of this.active.get(node) ?? []) {
        if (!remaining.includes(other))
          return { invariant: 'symmetry', node, reason: `its neighbour ${other} is not running` };
        if (this.active.get(other)?.includes(node) === true) continue;
        // The asymmetry is temporary, because a reply or a DISCONNECT is in flight.
        if (this.asked.get(other)?.includes(node) === true || this.leaving.has(`${other} ${node}`)) continue;
        return {
          invariant: 'symmetry',
          node,
          reason: `it is not in the active view of its neighbour ${other}`,
        };
      }
    }
    return null;
  }

  private checkConnectivity(remaining: readonly NodeId[]): Violation | null {
    const [first] = remaining;
    if (first === undefined) return null;
    const reached = new Set([first]);
    for (const node of reached) {
      for (const other of this.active.get(node) ?? []) reached.add(other);
    }
    const lone = remaining.find((node) => !reached.has(node));
    if (lone === undefined) return null;
    return {
      invariant: 'connectivity',
      node: lone,
      reason: `it is not reachable from ${first} through active views`,
    };
  }
}
