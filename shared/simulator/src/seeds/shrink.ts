import { minimiseFailingInput } from '@quorate/runtime/util';
import type { ScheduledFault } from '../faults/actions.js';
import { type FaultKind, scheduledFaultKinds } from '../faults/fault-kinds.js';
import { runSeedSimulation, type SeedSimulationOptions, type SeedSimulationReport } from './run-seed.js';

/** A minimal set of faults that still reproduces a seed's violation. */
export type ShrinkResult = {
  readonly faults: ReadonlySet<FaultKind>;
  readonly actions: readonly ScheduledFault[];
  /** The number of protocol steps after which no more faults are injected. */
  readonly steps: number;
  readonly untilMs: number | undefined;
  /** The report of the run with only these faults, which violates the same invariant. */
  readonly report: SeedSimulationReport;
  /** Number of runs that shrinking took. */
  readonly runs: number;
};

/**
 * Default limit on the number of trial simulations while shrinking. It amounts to a few seconds for runs of
 * typical length.
 */
const defaultMaxRuns = 300;
/** A step limit so high that every run reaches its time limit first. */
const unboundedSteps = 10_000_000;

/**
 * Searches for a minimal subset of a failing seed's faults that violates the same invariant, removing whole
 * fault kinds first and then single actions. Returns the best result found within `maxRuns` runs.
 */
export function shrinkFailingFaults(
  options: SeedSimulationOptions,
  report: SeedSimulationReport,
  maxRuns = defaultMaxRuns,
): ShrinkResult {
  const shrinker = new Shrinker({ ...options, transcript: undefined }, report, maxRuns);
  shrinker.boundByTime();
  shrinker.withoutKinds();
  shrinker.withoutActions();
  shrinker.withoutBackground();
  return shrinker.result();
}

class Shrinker {
  #options: SeedSimulationOptions;
  readonly #maxRuns: number;
  #report: SeedSimulationReport;
  /**
   * The enabled fault kinds that are not scheduled at specific times, such as message loss, Byzantine nodes
   * and hostile clients.
   */
  #background: ReadonlySet<FaultKind>;
  #actions: readonly ScheduledFault[];
  #runs = 0;

  constructor(options: SeedSimulationOptions, report: SeedSimulationReport, maxRuns: number) {
    this.#options = options;
    this.#report = report;
    this.#maxRuns = maxRuns;
    const withActions: ReadonlySet<FaultKind> = new Set(scheduledFaultKinds);
    this.#background = new Set([...options.faults].filter((kind) => !withActions.has(kind)));
    this.#actions = report.schedule;
  }

  /**
   * Makes later trial runs stop injecting faults just after the time of the violation, instead of after a
   * number of steps. A step limit could end a trial too early, because nodes take more steps when there are
   * fewer faults.
   */
  boundByTime(): void {
    const { violation, faultyMs } = this.#report;
    const { steps, untilMs } = this.#options;
    const endMs = Math.ceil(violation === null ? faultyMs : Math.min(violation.atMs, faultyMs) + 1);
    this.#options = { ...this.#options, steps: unboundedSteps, untilMs: endMs };
    if (!this.#fails(this.#background, this.#actions)) this.#options = { ...this.#options, steps, untilMs };
  }

  withoutKinds(): void {
    for (const kind of new Set(this.#actions.map(kindOf))) {
      const rest = this.#actions.filter((action) => kindOf(action) !== kind);
      if (this.#fails(this.#background, rest)) this.#actions = rest;
    }
    this.withoutBackground();
  }

  withoutBackground(): void {
    for (const kind of this.#background) {
      const rest = new Set([...this.#background].filter((other) => other !== kind));
      if (this.#fails(rest, this.#actions)) this.#background = rest;
    }
  }

  withoutActions(): void {
    this.#actions = minimiseFailingInput(this.#actions, (actions) => this.#fails(this.#background, actions));
  }

  result(): ShrinkResult {
    const faults = this.#faults(this.#background, this.#actions);
    const { steps, untilMs } = this.#options;
    return { faults, actions: this.#actions, steps, untilMs, report: this.#report, runs: this.#runs };
  }

  #faults(background: ReadonlySet<FaultKind>, actions: readonly ScheduledFault[]): ReadonlySet<FaultKind> {
    const kinds = new Set<string>([...background, ...actions.map(kindOf)]);
    return new Set([...this.#options.faults].filter((kind) => kinds.has(kind)));
  }

  /** Returns whether these faults alone violate the same invariant, and saves the report if so. */
  #fails(background: ReadonlySet<FaultKind>, actions: readonly ScheduledFault[]): boolean {
    if (this.#runs >= this.#maxRuns) return false;
    this.#runs += 1;
    const report = runSeedSimulation({
      ...this.#options,
      faults: this.#faults(background, actions),
      actions: new Set(actions.map(({ id }) => id)),
    });
    const isSame = report.verdict === 'violated' && report.invariant === this.#report.invariant;
    if (isSame) this.#report = report;
    return isSame;
  }
}

/** Returns a scheduled fault's kind, which is the prefix of its id: `crashes` for `crashes-3`. */
function kindOf({ id }: ScheduledFault): string {
  return id.slice(0, id.lastIndexOf('-'));
}
