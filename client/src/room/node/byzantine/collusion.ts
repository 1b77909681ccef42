import type { NodeId, RunId } from '@quorate/protocols/core';
import type { DoneCallback, RunEntry } from '../../state/index.js';
import type { ByzantineCommand } from '../../transport/index.js';
import { listPublicColluders } from './byzantine-specs.js';

export type SendByzantineCommand = (node: NodeId, command: ByzantineCommand, done: DoneCallback) => void;

/**
 * Introduces the colluding nodes of one run to each other. Only the host and co-hosts accept registrations, which keeps
 * collusion secret from other students. It is not stored: colluders register periodically, which rebuilds it.
 */
export class CollusionRegistry {
  readonly run: RunId;
  readonly #send: SendByzantineCommand;
  /** Each server's plan number. Servers with the same number collude, and null means that a server has stopped. */
  readonly #plans = new Map<NodeId, number | null>();

  constructor(run: RunId, send: SendByzantineCommand) {
    this.run = run;
    this.#send = send;
  }

  /** Records that a server has started or stopped colluding, and updates the colluders if any list is out of date. */
  register(
    run: RunEntry,
    from: NodeId,
    { plan, members }: Extract<ByzantineCommand, { readonly kind: 'collude' }>,
    removed: readonly NodeId[],
  ): void {
    // A public colluder whose tab is closed cannot register with a new registry.
    const eligible = [...members, ...listPublicColluders(run)].filter(
      (node) => run.servers.includes(node) && !removed.includes(node),
    );
    const unknown = plan === null ? [] : eligible.filter((node) => !this.#plans.has(node));
    const hasChanged = this.#plans.get(from) !== plan || unknown.length > 0;
    for (const node of [from, ...unknown]) this.#plans.set(node, plan);
    if (hasChanged || (plan !== null && this.#listMembers(plan).join() !== members.join())) this.#announce();
  }

  /** Drops these nodes, and sends the remaining colluders their new partners. */
  drop(nodes: readonly NodeId[]): void {
    const colluders = nodes.filter((node) => typeof this.#plans.get(node) === 'number');
    for (const node of colluders) this.#plans.set(node, null);
    if (colluders.length > 0) this.#announce();
  }

  /** Checks that a node still colludes, by resending the lists of partners. */
  verify(node: NodeId): void {
    if (typeof this.#plans.get(node) === 'number') this.#announce();
  }

  #announce(): void {
    for (const [node, plan] of this.#plans) {
      if (plan === null) continue;
      this.#send(
        node,
        { kind: 'colluders', run: this.run, plan, members: this.#listMembers(plan) },
        (error) => {
          // An unreachable node catches up with its next registration. A node that refuses has stopped colluding.
          if (error?.code === 'bad-fault' && this.#plans.get(node) === plan) this.drop([node]);
        },
      );
    }
  }

  #listMembers(plan: number): readonly NodeId[] {
    return [...this.#plans].flatMap(([node, its]) => (its === plan ? [node] : [])).sort();
  }
}
