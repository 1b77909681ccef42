import { listTraceInvariants } from '@quorate/checkers/registry';
import { type InvariantReport, type InvariantVerdict, TraceInvariantChecker } from '@quorate/checkers/traces';
import { listDisabledRules, type NodeId, type RunId } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { SafetyReport } from '../../../api/types.js';
import { AssignmentCheck } from './assignment-check.js';
import { isDiskLoss } from './disk-loss.js';

/** The description of a run whose invariants are checked. */
export type MonitoredRun = {
  readonly id: RunId;
  readonly protocol: string;
  readonly voters: readonly NodeId[];
  readonly options: unknown;
  /** True in a simulation, whose nodes' times can be compared exactly. */
  readonly hasOneClock?: boolean;
};

/** Checks the invariants of one run. */
export class SafetyMonitor {
  readonly run: MonitoredRun;
  readonly #checker: TraceInvariantChecker;
  /** The checker for a run of student-written programs, or null for a built-in protocol. */
  readonly #assignment: AssignmentCheck | null;
  readonly #lostDisks = new Set<NodeId>();
  #cached: { readonly key: string; readonly result: InvariantReport } | null = null;

  /** `storedEvents` are those that arrived before the run was known. Those of other runs are ignored. */
  constructor(run: MonitoredRun, storedEvents: readonly TraceEvent[] = []) {
    const { protocol, voters, options } = run;
    this.run = run;
    this.#checker = new TraceInvariantChecker(listTraceInvariants(protocol, options), run.hasOneClock);
    this.#assignment =
      protocol === 'custom' ? new AssignmentCheck(String(Object(options).assignment), voters) : null;
    for (const event of storedEvents) this.addEvent(event, null);
  }

  /** Processes one event. `receivedMs` is its time of arrival on the page's wall clock, if that is known. */
  addEvent(event: TraceEvent, receivedMs: number | null): void {
    if (event.run !== this.run.id) return;
    if (event.report === undefined && event.type !== 'gap' && !('observation' in event)) return;
    if (isDiskLoss(event)) this.#lostDisks.add(event.node);
    this.#checker.add(event, receivedMs);
    this.#assignment?.add(event);
    this.#cached = null;
  }

  /**
   * Returns whether each invariant holds, or null if the protocol is unknown.
   *
   * Reports from `byzantineNodes` and `removed` nodes are ignored. List `byzantineNodes` in the order of
   * discovery, starting with those proven by signed evidence, because `keepViolations` depends on the order.
   * `lostDisks` adds to those that the trace shows, because this page may have missed that part of it.
   */
  verdict(
    byzantineNodes: readonly NodeId[],
    removed: readonly NodeId[] = [],
    lostDisks: readonly NodeId[] = [],
  ): SafetyReport | null {
    const { id, protocol, voters, options } = this.run;
    const manifest = findManifest(protocol);
    if (manifest === null) return null;
    const tolerated = manifest.faultModel.maxByzantineNodes?.(voters.length) ?? 0;
    const key = `${byzantineNodes.join()} ${removed.join()}`;
    if (this.#cached?.key !== key) {
      const result = this.#checker.verdict(new Set([...byzantineNodes, ...removed]));
      this.#cached = { key, result: keepViolations(this.#checker, result, byzantineNodes, tolerated) };
    }
    return {
      ...(this.#assignment?.extend(this.#cached.result) ?? this.#cached.result),
      run: id,
      byzantineTolerated: tolerated,
      excluded: byzantineNodes,
      lostDisks: [...new Set([...lostDisks, ...this.#lostDisks])].sort(),
      disabledRules: listDisabledRules(options),
    };
  }
}

/**
 * Adds to `result` the agreement violations between replicas that were still correct at the time.
 *
 * Such a violation is possible once more than `tolerated` nodes are Byzantine. It would otherwise disappear
 * when one of the replicas later becomes Byzantine or is removed, because its reports are then ignored.
 */
function keepViolations(
  checker: TraceInvariantChecker,
  result: InvariantReport,
  byzantineNodes: readonly NodeId[],
  tolerated: number,
): InvariantReport {
  // Without Byzantine fault tolerance, a single Byzantine node's own reports routinely conflict with those of correct nodes.
  if (tolerated === 0) return result;
  let { invariants } = result;
  // Discount as many nodes as possible.
  for (let count = byzantineNodes.length; count > tolerated; count -= 1) {
    const earlier = checker.verdict(new Set(byzantineNodes.slice(0, count))).invariants;
    invariants = invariants.map((invariant, i) => {
      const isAgreement = invariant.kind === 'applied' || invariant.kind === 'prepared';
      return isAgreement && invariant.verdict !== 'violated' && earlier[i]?.verdict === 'violated'
        ? earlier[i]
        : invariant;
    });
  }
  return { ...result, invariants };
}

/** Returns the violated invariants that show that nodes have decided different values. */
export function listAgreementViolations(report: SafetyReport | null): readonly InvariantVerdict[] {
  return report?.invariants.filter((each) => each.verdict === 'violated' && isAgreement(each)) ?? [];
}

function isAgreement({ kind, violations }: InvariantVerdict): boolean {
  // With a subject, the invariant is about one ballot and not about the chosen value.
  if (kind === 'one-value') return violations[0]?.subject === '';
  return kind === 'applied' || kind === 'prepared' || kind === 'same-content' || kind === 'output-safety';
}
