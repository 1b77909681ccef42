import type { SeedSimulationReport, SeedVerdict } from '../../src/index.js';

/** Accumulates the results of a batch of simulated seeds. */
export class SimulationBatchSummary {
  readonly #verdicts = new Map<SeedVerdict, number>();
  #stale = 0;
  #violatedBeyondBound = 0;
  /**
   * Number of violations of each invariant, counted over the runs that had more Byzantine nodes than the
   * protocol tolerates.
   */
  readonly #violationCounts = new Map<string, number>();
  #seeds = 0;
  #steps = 0;
  #acknowledged = 0;
  #batched = 0;
  #virtualMs = 0;
  #changes = 0;
  #checkpoints = 0;

  get seeds(): number {
    return this.#seeds;
  }

  /** Whether no invariant was violated and every history could be checked. */
  get passed(): boolean {
    return this.#count('violated') + this.#count('undecided') === 0;
  }

  add(report: SeedSimulationReport): void {
    const { verdict, invariant, violatedInvariants } = report;
    this.#verdicts.set(verdict, this.#count(verdict) + 1);
    if (verdict === 'beyond-clock-bound' && invariant !== null) this.#stale += 1;
    if (verdict === 'too-many-byzantine' && invariant !== null) this.#countViolations(violatedInvariants);
    this.#seeds += 1;
    this.#steps += report.steps;
    this.#acknowledged += report.acknowledged;
    this.#batched += report.batched;
    this.#virtualMs += report.virtualMs;
    this.#changes += report.changes;
    this.#checkpoints += report.checkpoints;
  }

  /** Formats the totals as one line, given the elapsed seconds and the number of threads. */
  format(seconds: number, threads: number): string {
    const tooFew = this.#count('too-few-nodes');
    const beyond = this.#count('beyond-clock-bound');
    const beyondFaultBound = this.#count('too-many-byzantine');
    const perSecond = Math.round(this.#steps / seconds / threads);
    return (
      `${this.#seeds} seeds: ${this.#count('clean')} clean, ${this.#count('violated')} violated, ` +
      `${this.#count('undecided')} undecided` +
      (tooFew === 0 ? '' : `, ${tooFew} safe with too few nodes for progress`) +
      (beyond === 0
        ? ''
        : `, ${beyond} with clocks beyond the bound, ${this.#stale} of them with stale reads`) +
      (beyondFaultBound === 0
        ? ''
        : `, ${beyondFaultBound} with too many Byzantine nodes, ${this.#violatedBeyondBound} of them with a violation${this.#formatViolations()}`) +
      `; ${this.#steps} steps, ${perSecond} per second${threads === 1 ? '' : ` on each of ${threads} threads`}, ` +
      `${this.#acknowledged} writes acknowledged, ` +
      (this.#batched === 0 ? '' : `${this.#batched} log entries saved by batching, `) +
      (this.#changes === 0 ? '' : `${this.#changes} changes of voters or leader, `) +
      (this.#checkpoints === 0 ? '' : `${this.#checkpoints} checkpoints restored, `) +
      `${(this.#virtualMs / 1000).toFixed(0)} s of virtual time in ${seconds.toFixed(1)} s`
    );
  }

  #countViolations(invariants: readonly string[]): void {
    this.#violatedBeyondBound += 1;
    for (const invariant of invariants)
      this.#violationCounts.set(invariant, (this.#violationCounts.get(invariant) ?? 0) + 1);
  }

  #formatViolations(): string {
    const counts = [...this.#violationCounts]
      .sort(([, a], [, b]) => b - a)
      .map(([invariant, count]) => `${invariant} ${count}`);
    return counts.length === 0 ? '' : ` (${counts.join(', ')})`;
  }

  #count(verdict: SeedVerdict): number {
    return this.#verdicts.get(verdict) ?? 0;
  }
}
