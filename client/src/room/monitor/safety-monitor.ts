import { listTraceInvariants } from '@quorate/checkers/registry';
import { type InvariantReport, type InvariantVerdict, TraceInvariantChecker } from '@quorate/checkers/traces';
import { listDisabledRules, type NodeId, type RunId } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { SafetyReport } from '../../api/types.js';
import { AssignmentCheck } from './assignment-check.js';

/** The description of a run whose invariants are checked. */
export type MonitoredRun = {
  readonly id: RunId;
  readonly protocol: string;
  readonly voters: readonly NodeId[];
  readonly options: unknown;
};

type RunCheck = {
  readonly checker: TraceInvariantChecker;
  /** The checker for a run of student-written programs, or null for a built-in protocol. */
  readonly assignment: AssignmentCheck | null;
  cached: { readonly byzantineNodes: string; readonly result: InvariantReport } | null;
};

/**
 * Checks the invariants of the active runs. The last run's results are kept after it stops, so that they can
 * still be inspected.
 */
export class SafetyMonitor {
  readonly #checks = new Map<RunId, RunCheck>();

  /**
   * Processes a batch of events. A newly seen run is first checked against all the events that this tab has
   * stored.
   */
  addEvents(
    events: readonly TraceEvent[],
    runs: readonly MonitoredRun[],
    storedEvents: () => readonly TraceEvent[],
    /** The page's wall clock. */
    nowMs: number,
  ): void {
    const fresh = runs.filter(({ id }) => !this.#checks.has(id));
    for (const event of events) this.addEvent(event, nowMs);
    for (const run of fresh) this.#open(run, storedEvents());
    for (const id of [...this.#checks.keys()])
      if (runs.length > 0 && !runs.some((run) => run.id === id)) this.#checks.delete(id);
  }

  /** Processes one event of a run that is already being checked. `receivedMs` is its time of arrival. */
  addEvent(event: TraceEvent, receivedMs: number): void {
    if (event.report === undefined && event.type !== 'gap' && !('observation' in event)) return;
    const found = this.#checks.get(event.run);
    if (found === undefined) return;
    found.checker.add(event, receivedMs);
    found.assignment?.add(event);
    found.cached = null;
  }

  /**
   * Returns whether each invariant of a run holds, or null if the run was not checked.
   *
   * Reports from `byzantineNodes` and `removed` nodes are ignored. List `byzantineNodes` in the order of
   * discovery, starting with those proven by signed evidence, because `keepViolations` depends on the order.
   */
  verdict(
    run: MonitoredRun,
    byzantineNodes: readonly NodeId[],
    removed: readonly NodeId[] = [],
  ): SafetyReport | null {
    const found = this.#checks.get(run.id);
    const protocol = findManifest(run.protocol);
    if (found === undefined || protocol === null) return null;
    const tolerated = protocol.faultModel.maxByzantineNodes?.(run.voters.length) ?? 0;
    const key = `${byzantineNodes.join()} ${removed.join()}`;
    if (found.cached?.byzantineNodes !== key) {
      const result = found.checker.verdict(new Set([...byzantineNodes, ...removed]));
      found.cached = {
        byzantineNodes: key,
        result: keepViolations(found.checker, result, byzantineNodes, tolerated),
      };
    }
    const report = found.assignment?.extend(found.cached.result) ?? found.cached.result;
    return {
      ...report,
      run: run.id,
      byzantineTolerated: tolerated,
      excluded: byzantineNodes,
      disabledRules: listDisabledRules(run.options),
    };
  }

  /**
   * Starts checking a run with the events already stored, since some may have arrived before the run was
   * known.
   */
  #open({ id, protocol, voters, options }: MonitoredRun, storedEvents: readonly TraceEvent[]): void {
    const checker = new TraceInvariantChecker(listTraceInvariants(protocol, options));
    const assignment =
      protocol === 'custom' ? new AssignmentCheck(String(Object(options).assignment), voters) : null;
    for (const event of storedEvents.filter(({ run }) => run === id)) {
      checker.add(event);
      assignment?.add(event);
    }
    this.#checks.set(id, { checker, assignment, cached: null });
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
