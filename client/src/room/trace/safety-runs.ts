import { type Safety as Judged, ReportJudge } from '@quorate/shared/check';
import type { NodeId, RunId } from '@quorate/shared/core';
import { findFacts } from '@quorate/shared/facts';
import type { TraceEvent } from '@quorate/shared/trace';
import type { Safety } from '../../api/types.js';

/** The description of a run whose invariants are checked. */
export type JudgedRun = {
  readonly id: RunId;
  readonly protocol: string;
  readonly voters: readonly NodeId[];
  readonly options: unknown;
  readonly salvaged: { readonly node: NodeId } | null;
};

type Case = { readonly judge: ReportJudge; said: { readonly liars: string; readonly judged: Judged } | null };

/**
 * Checks the invariants of the active runs. The last run's results are kept after it stops, so that they can
 * still be inspected.
 */
export class SafetyRuns {
  readonly #cases = new Map<RunId, Case>();

  /**
   * Processes a batch of events. A newly seen run is first checked against all the events that this tab has
   * stored.
   */
  takeEvents(
    events: readonly TraceEvent[],
    runs: readonly JudgedRun[],
    held: () => readonly TraceEvent[],
    /** The page's wall clock. */
    nowMs: number,
  ): void {
    const fresh = runs.filter(({ id }) => !this.#cases.has(id));
    for (const event of events) {
      if (event.report === undefined && event.type !== 'gap' && event.type !== 'state') continue;
      const found = this.#cases.get(event.run);
      if (found === undefined) continue;
      found.judge.take(event, nowMs);
      found.said = null;
    }
    for (const run of fresh) this.#open(run, held());
    for (const id of [...this.#cases.keys()])
      if (runs.length > 0 && !runs.some((run) => run.id === id)) this.#cases.delete(id);
  }

  /**
   * Returns the verdict on a run, or null if it was not checked. Reports from `byzantineNodes` and `removed`
   * nodes are ignored, except as `keepViolations` describes. `byzantineNodes` lists proven nodes before
   * revealed ones, each in the order in which they became known.
   */
  verdict(run: JudgedRun, liars: readonly NodeId[], removed: readonly NodeId[] = []): Safety | null {
    const found = this.#cases.get(run.id);
    const protocol = findFacts(run.protocol);
    if (found === undefined || protocol === null) return null;
    // Options can affect liveness under Byzantine faults but never safety, so the default options give the
    // tolerance for these invariants.
    const borne = protocol.bears.liars?.(run.voters.length, protocol.parseOptions({})) ?? 0;
    const key = `${liars.join()} ${removed.join()}`;
    if (found.said?.liars !== key) {
      const judged = found.judge.verdict(new Set([...liars, ...removed]));
      found.said = { liars: key, judged: keepViolations(found.judge, judged, liars, borne) };
    }
    return { ...found.said.judged, run: run.id, liarsTolerated: borne, leftOut: liars };
  }

  /**
   * Starts checking a run with the events already stored, since some may have arrived before the run was
   * known.
   */
  #open({ id, protocol, options, salvaged }: JudgedRun, held: readonly TraceEvent[]): void {
    const judge = new ReportJudge(findFacts(protocol)?.rules.ofReports?.(options) ?? [], salvaged?.node);
    for (const event of held) if (event.run === id) judge.take(event);
    this.#cases.set(id, { judge, said: null });
  }
}

/**
 * Restores the agreement violations that are explained by the first Byzantine nodes alone. More than `tolerated` of them can make
 * correct replicas diverge, and such a replica must not erase that by turning Byzantine or being removed afterwards. The result does
 * not depend on when reports arrived, so a reloaded page reaches it too.
 */
function keepViolations(
  judge: ReportJudge,
  judged: Judged,
  liars: readonly NodeId[],
  tolerated: number,
): Judged {
  // Without Byzantine fault tolerance, a single Byzantine node's own reports routinely conflict with those of correct nodes.
  if (tolerated === 0) return judged;
  let { rules } = judged;
  // Discount as many nodes as possible.
  for (let count = liars.length; count > tolerated; count -= 1) {
    const earlier = judge.verdict(new Set(liars.slice(0, count))).rules;
    rules = rules.map((rule, i) => {
      const isAgreement = rule.kind === 'applied' || rule.kind === 'prepared';
      return isAgreement && rule.verdict !== 'broken' && earlier[i]?.verdict === 'broken' ? earlier[i] : rule;
    });
  }
  return { ...judged, rules };
}
