import {
  type AnyProtocol,
  assert,
  type Effect,
  evictOldest,
  type LeadershipStatus,
  type NodeId,
  type ProcessEvent,
  serverInstanceName,
  type Violation,
} from '@quorate/protocols/core';
import type { VirtualNode } from '../cluster/node.js';

/** Number of most recent reads whose arrival is remembered. An older read is not checked. */
const maxRememberedReads = 10_000;

/** The protocol-independent part of a client request message that this checker needs. */
type Requests = {
  readonly type: 'clientRequests';
  readonly requests: readonly { readonly mode: string; readonly body: Uint8Array }[];
};

/**
 * Checks that reads are linearizable. A read must see every entry that was committed before the read arrived.
 * A server may hold a lease only while no newer leader exists. Assumes that clock drift stays within the
 * protocol's bound.
 */
export class LinearizableReadChecker {
  private readonly holdsLease: AnyProtocol['invariants']['holdsLease'];
  private readonly roleState: (state: unknown) => LeadershipStatus;
  /**
   * For each pending read, the highest log index that was committed when the read arrived. Keyed by the
   * identity of the request's byte array.
   */
  private readonly committedBefore = new Map<Uint8Array, number>();
  /**
   * How long each node's machine had slept in total when the node last handled an event. A node that has
   * slept since then is not counted as a lease holder, because it discards its lease on waking.
   */
  private readonly sleptMs = new Map<NodeId, number>();
  private committed = 0;

  constructor({ invariants, instances, faultModel }: AnyProtocol, options: unknown) {
    // Only leases depend on clocks.
    this.holdsLease = faultModel.clocks?.(options) ? invariants.holdsLease : undefined;
    const server = instances[serverInstanceName]?.process;
    this.roleState = (state) => {
      assert(server !== undefined, 'a protocol with leases has servers');
      return server.leadershipStatus?.(state) ?? server.observe(state);
    };
  }

  afterStep(
    node: NodeId,
    event: ProcessEvent<unknown>,
    effects: readonly Effect<unknown>[],
  ): Violation | null {
    if (event.type === 'deliver' && isRequests(event.message)) {
      // A client on the same node retries with the same buffer, so keep the first arrival.
      for (const { mode, body } of event.message.requests)
        if (mode === 'read' && !this.committedBefore.has(body))
          this.committedBefore.set(body, this.committed);
      evictOldest(this.committedBefore, maxRememberedReads);
    }
    for (const effect of effects) {
      if (effect.type === 'commit')
        this.committed = Math.max(this.committed, effect.entries.at(-1)?.index ?? 0);
      if (effect.type !== 'query') continue;
      const committed = this.committedBefore.get(effect.operation) ?? 0;
      if (effect.atIndex >= committed) continue;
      const reason = `it reads at entry ${effect.atIndex}, but ${committed} was committed when the read arrived`;
      return { invariant: 'fresh-reads', node, reason };
    }
    return null;
  }

  afterCrash(node: NodeId): void {
    this.sleptMs.delete(node);
  }

  /**
   * Checks that no server holds a lease while a newer leader exists. Called after `node` has handled an
   * event. `states` holds each server's current state.
   */
  checkLeases(
    node: NodeId,
    nodes: readonly VirtualNode[],
    states: ReadonlyMap<NodeId, unknown>,
  ): Violation | null {
    const holdsLease = this.holdsLease;
    if (holdsLease === undefined) return null;
    const holders = nodes.filter(({ id, runtime, clock, machine }) => {
      if (id === node) this.sleptMs.set(id, machine.sleptMs);
      const state = states.get(id);
      if (
        runtime === null ||
        runtime.paused ||
        clock === undefined ||
        state === undefined ||
        this.sleptMs.get(id) !== machine.sleptMs
      )
        return false;
      return holdsLease(state, clock.nowMs());
    });
    for (const { id: holder } of holders) {
      const { epoch } = this.roleState(states.get(holder));
      const next = nodes.find(({ id, runtime }) => {
        if (runtime === null || id === holder || !states.has(id)) return false;
        const other = this.roleState(states.get(id));
        return other.leader === id && other.epoch > epoch;
      });
      if (next !== undefined)
        return {
          invariant: 'lease-exclusivity',
          node: next.id,
          reason: `it leads while ${holder} still holds a lease`,
        };
    }
    return null;
  }
}

function isRequests(message: unknown): message is Requests {
  return (
    typeof message === 'object' && message !== null && 'type' in message && message.type === 'clientRequests'
  );
}
