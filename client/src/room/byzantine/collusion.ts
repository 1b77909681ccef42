import type { NodeId, RunId } from '@quorate/shared/core';
import type { ByzantineCommand } from '../control-plane/remote-command.js';
import type { RunEntry } from '../document/document.js';
import type { DoneCallback } from '../done-callback.js';
import { listPublicColluders } from './byzantine-specs.js';

export type CollusionRegistration = Extract<ByzantineCommand, { readonly kind: 'collude' }>;

/**
 * Introduces colluding Byzantine nodes to each other. It runs only on the host's or a co-host's tab, which
 * keeps collusion secret from other students.
 *
 * It is not persisted. Colluders register periodically, which rebuilds it after a reload.
 */
export class CollusionRegistry {
  readonly #send: (node: NodeId, command: ByzantineCommand, done: DoneCallback) => void;
  /**
   * Each server's plan number, by run. Servers with the same number collude, and null means that a server has
   * stopped colluding.
   */
  readonly #runs = new Map<RunId, Map<NodeId, number | null>>();

  constructor(send: (node: NodeId, command: ByzantineCommand, done: DoneCallback) => void) {
    this.#send = send;
  }

  /**
   * Records that a server has started or stopped colluding. Sends the colluders the current list of their
   * partners if anyone's copy is out of date.
   */
  register(
    run: RunEntry,
    from: NodeId,
    { plan, members }: CollusionRegistration,
    removed: readonly NodeId[],
  ): void {
    const plans = this.#runs.get(run.id) ?? new Map<NodeId, number | null>();
    this.#runs.set(run.id, plans);
    // A public colluder whose tab is closed cannot register with a new registry.
    const eligible = [...members, ...listPublicColluders(run)].filter(
      (node) => run.servers.includes(node) && !removed.includes(node),
    );
    const unknown = plan === null ? [] : eligible.filter((node) => !plans.has(node));
    const hasChanged = plans.get(from) !== plan || unknown.length > 0;
    for (const node of [from, ...unknown]) plans.set(node, plan);
    if (hasChanged || (plan !== null && membersOf(plans, plan).join() !== members.join()))
      this.#announce(run.id, plans);
  }

  /** Forgets all runs except these. */
  retain(runs: readonly RunEntry[]): void {
    for (const id of this.#runs.keys()) if (!runs.some((run) => run.id === id)) this.#runs.delete(id);
  }

  /**
   * Drops tabs that were removed from the room, and sends the remaining colluders the updated list of their
   * partners.
   */
  purge(removed: readonly NodeId[]): void {
    for (const [run, plans] of this.#runs) {
      const colluders = removed.filter((node) => typeof plans.get(node) === 'number');
      for (const node of colluders) plans.set(node, null);
      if (colluders.length > 0) this.#announce(run, plans);
    }
  }

  /**
   * Checks that `node` is still colluding by resending it the list of its partners. A node that has stopped
   * rejects the list and is then removed from the registry.
   */
  verify(node: NodeId): void {
    for (const [run, plans] of this.#runs)
      if (typeof plans.get(node) === 'number') this.#announce(run, plans);
  }

  #announce(run: RunId, plans: Map<NodeId, number | null>): void {
    for (const [node, plan] of plans) {
      if (plan === null) continue;
      this.#send(node, { kind: 'colluders', run, plan, members: membersOf(plans, plan) }, (error) => {
        // An unreachable node catches up with its next registration. A node that refuses has stopped colluding.
        if (error?.code !== 'bad-fault' || plans.get(node) !== plan) return;
        plans.set(node, null);
        this.#announce(run, plans);
      });
    }
  }
}

function membersOf(plans: ReadonlyMap<NodeId, number | null>, plan: number): readonly NodeId[] {
  return [...plans].flatMap(([node, its]) => (its === plan ? [node] : [])).sort();
}
