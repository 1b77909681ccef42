import type { NodeId, RunId } from '@quorate/protocols/core';
import type { ByzantineSpec } from '@quorate/runtime/faults';
import type { Reachability } from '../../members/tabs/reachability.js';
import { listControllers } from '../../state/changes/permissions.js';
import { getActiveRun, type RunEntry } from '../../state/document/document.js';
import type { DoneCallback } from '../../state/done-callback.js';
import type { RoomDocuments } from '../../state/replication/room-documents.js';
import type { ByzantineCommand } from '../../transport/control-plane/remote-command.js';
import { getCollusionPlanNumber, listPublicColluders } from './byzantine-specs.js';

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

type CollusionReporterDependencies = {
  readonly document: Pick<RoomDocuments, 'version'>;
  readonly reachability: Pick<Reachability, 'findActingTab'>;
  readonly ownSpec: (run: RunId) => ByzantineSpec | null;
  readonly send: (node: NodeId, command: CollusionRegistration, done: DoneCallback) => void;
};

/**
 * Notifies the host's `CollusionRegistry` when this tab's node starts or stops colluding with other Byzantine
 * nodes. If the host is absent, notifies a co-host.
 */
export class CollusionReporter {
  readonly #context: CollusionReporterDependencies;
  /**
   * The runs in which this node has stopped colluding and is waiting for the host to acknowledge that. Each
   * value is a token for the latest withdrawal.
   */
  readonly #withdrawals = new Map<RunId, symbol>();

  constructor(context: CollusionReporterDependencies) {
    this.#context = context;
  }

  /** Reports that this node has started or stopped colluding. If that fails, `refresh` retries it. */
  reportChange(run: RunId, onSettled?: () => void): void {
    if (getCollusionPlanNumber(this.#context.ownSpec(run)) === null) this.#withdrawals.set(run, Symbol());
    else this.#withdrawals.delete(run);
    this.#report(run, onSettled);
  }

  /** Repeats the report if this node colludes in the active run or has an unacknowledged withdrawal. */
  refresh(): void {
    const { document, ownSpec } = this.#context;
    const id = getActiveRun(document.version?.document ?? null)?.id;
    if (id && (getCollusionPlanNumber(ownSpec(id)) !== null || this.#withdrawals.has(id))) this.#report(id);
  }

  /** Forgets all runs except these. */
  retain(runs: readonly { readonly id: RunId }[]): void {
    for (const id of this.#withdrawals.keys())
      if (!runs.some((run) => run.id === id)) this.#withdrawals.delete(id);
  }

  #report(run: RunId, onSettled?: () => void): void {
    const { reachability, ownSpec, send } = this.#context;
    const { version } = this.#context.document;
    const signers = version === null ? [] : listControllers(version);
    const registry = reachability.findActingTab(signers);
    if (registry === undefined) return onSettled?.();
    const spec = ownSpec(run);
    const withdrawal = this.#withdrawals.get(run);
    const plan = getCollusionPlanNumber(spec);
    send(registry, { kind: 'collude', run, plan, members: spec?.colluders ?? [] }, (error) => {
      // The host refuses a node that cannot collude in this run, and would refuse every repetition too.
      const isFinal = error === null || error.code === 'unknown-node' || error.code === 'bad-fault';
      // A co-host's acknowledgement is not enough: the host may return with this node still in its registry.
      const isAcknowledged = isFinal && registry === signers[0];
      if (isAcknowledged && this.#withdrawals.get(run) === withdrawal) this.#withdrawals.delete(run);
      onSettled?.();
    });
  }
}
