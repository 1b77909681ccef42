import type { NodeId, RunId } from '@quorate/shared/core';
import type { ByzantineSpec } from '@quorate/shared/faults';
import { listControllers } from '../changes/permissions.js';
import { listActiveRuns } from '../document/document.js';
import type { DoneCallback } from '../done-callback.js';
import type { RoomDocuments } from '../replication/room-documents.js';
import type { Reachability } from '../tabs/reachability.js';
import { getCollusionPlanNumber } from './byzantine-specs.js';
import type { CollusionRegistration } from './collusion.js';

export type CollusionReporterDependencies = {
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

  /** Repeats the report for each run in which this node colludes or has an unacknowledged withdrawal. */
  refresh(): void {
    const { document, ownSpec } = this.#context;
    for (const { id } of listActiveRuns(document.version?.document ?? null))
      if (getCollusionPlanNumber(ownSpec(id)) !== null || this.#withdrawals.has(id)) this.#report(id);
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
