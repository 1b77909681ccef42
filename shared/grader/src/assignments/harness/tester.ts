import { nextUint32, type RandomState, seedRandom } from '@quorate/protocols/core';
import { minimiseFailingInput } from '@quorate/runtime/util';
import { compileProgram, type Engine, Sandbox } from '../../sdk/index.js';
import type { Assignment, AssignmentTest } from './assignment.js';
import { CauseFinder, last, type Match } from './cause.js';
import type { RecordingOptions } from './recorder.js';
import { RunFailed, SituationMissed, TestCluster } from './test-cluster.js';
import type { HarnessText } from './text.js';
import type { Failure, Recording, RunSpec, Score } from './types.js';

export type TesterOptions = {
  readonly engine: Engine;
  readonly assignment: Assignment;
  readonly source: string;
  readonly text: HarnessText;
  /** If true, the program's own invariants are skipped, and failures are neither shrunk nor recorded. */
  readonly isGrading?: boolean;
};

export type TestResult = {
  readonly test: string;
  /** A test is inconclusive if nothing failed, but no run of some cluster size reached the test's situation. */
  readonly verdict: 'passed' | 'failed' | 'inconclusive';
  /** Why the test is inconclusive, or null if it is not. */
  readonly missed: string | null;
  /** A run that illustrates the verdict, for `replay`. It is null if the test has no runs. */
  readonly spec: RunSpec | null;
  /** The number of runs, including the one that failed. */
  readonly runs: number;
  readonly failure: Failure | null;
  /** The mean of each score over the runs that passed. */
  readonly scores: readonly Score[];
};

export type TestProgress = { readonly run: number; readonly runs: number; readonly isShrinking: boolean };

export type TestOptions = {
  /** Multiplies the test's number of runs. It must be at least 1, which is the default. */
  readonly multiplier?: number | undefined;
  /** A phrase from which private seeds are derived. */
  readonly seed?: string | undefined;
  /** Called before each run, and before a failure is shrunk. */
  readonly onProgress?: (progress: TestProgress) => void;
};

/**
 * The computation budget, in sandbox fuel, for shrinking one failing run to a smaller example. It amounts to
 * a few seconds. A time limit would make the result irreproducible.
 */
const shrinkingFuel = 100_000_000;
/** The number of further seeds that are searched for a smaller example of a failure. */
const alternativeSeeds = 12;
/** Maximum number of retries of a run that misses its test's situation. */
const maxRetries = 8;

type Run = {
  readonly cluster: TestCluster;
  readonly failed: RunFailed | null;
  readonly missed: string | null;
};
type FailedRun = { readonly cluster: TestCluster; readonly failed: RunFailed };

/** Tests one program against an assignment. Its methods block, so a page must use it in a worker. */
export class Tester {
  private constructor(
    private readonly options: TesterOptions,
    private readonly load: () => Promise<Sandbox>,
    private readonly sandboxes: Sandbox[],
    private readonly invariantSandbox: Sandbox | null,
  ) {}

  /** Loads the program. Rejects with a `ProgramError` if it does not compile or does not define a protocol. */
  static async create(options: TesterOptions): Promise<Tester> {
    const { engine, source, isGrading = false } = options;
    const script = compileProgram(source);
    const load = async () => new Sandbox(await engine.instantiate(), script);
    const first = await load();
    const checksInvariants = !isGrading && first.description.hasInvariants;
    return new Tester(options, load, [first], checksInvariants ? await load() : null);
  }

  /** Runs a test until its first failure, which it then shrinks. */
  async runTest(test: AssignmentTest, options: TestOptions = {}): Promise<TestResult> {
    await this.loadSandboxes(Math.max(...test.nodeCounts));
    const { multiplier = 1, seed, onProgress } = options;
    if (!(multiplier >= 1)) throw new RangeError('the multiplier must be at least 1');
    const runs = (test.kept?.length ?? 0) + Math.ceil(test.runs * multiplier);
    const sequence = new RunSequence(test, seed);
    const scores: Score[] = [];
    const bySize = new Map<number, { readonly missed: string | null; readonly spec: RunSpec }>();
    for (let run = 1; run <= runs; run++) {
      onProgress?.({ run, runs, isShrinking: false });
      const spec = sequence.next();
      // Once all retries have missed, further retries would only make the test slow.
      const retries = bySize.get(spec.nodeCount)?.missed ? 0 : maxRetries;
      let outcome = this.run(test, spec, null);
      for (let i = 0; i < retries && outcome.missed !== null; i++)
        outcome = this.run(test, sequence.retry(spec), null);
      const { cluster, failed, missed } = outcome;
      if (failed !== null) {
        onProgress?.({ run, runs, isShrinking: true });
        const failure = this.explain(test, { cluster, failed });
        return {
          test: test.id,
          verdict: 'failed',
          missed: null,
          spec: failure.spec,
          runs: run,
          failure,
          scores: average(scores),
        };
      }
      if (bySize.get(spec.nodeCount)?.missed !== null)
        bySize.set(spec.nodeCount, { missed, spec: cluster.recorder.spec });
      scores.push(...cluster.scores);
    }
    const examples = [...bySize.values()];
    const { missed = null, spec = null } = examples.find((each) => each.missed !== null) ?? examples[0] ?? {};
    const verdict = missed === null ? 'passed' : 'inconclusive';
    return { test: test.id, verdict, missed, spec, runs, failure: null, scores: average(scores) };
  }

  /** Repeats one run and records it. Rejects with a `RangeError` if the assignment has no such test or cluster size. */
  async replay(spec: RunSpec): Promise<Recording> {
    const { assignment } = this.options;
    const test = assignment.tests.find(({ id }) => id === spec.test);
    if (test === undefined || !test.nodeCounts.includes(spec.nodeCount))
      throw new RangeError(`${assignment.id} has no test "${spec.test}" with ${spec.nodeCount} nodes`);
    await this.loadSandboxes(spec.nodeCount);
    return this.record(test, spec);
  }

  private async loadSandboxes(count: number): Promise<void> {
    while (this.sandboxes.length < count) this.sandboxes.push(await this.load());
  }

  /** Repeats a run as it was graded, to learn its costs and where it failed, and then records it. */
  private record(test: AssignmentTest, spec: RunSpec): Recording {
    const graded = this.run(test, spec, null);
    const causes = graded.failed?.causes;
    const search = (recording: RecordingOptions | null) => {
      const finder = causes ? new CauseFinder([...causes, last('unknown', null, {})]) : null;
      return { ...this.run(test, spec, recording, finder), match: finder?.match ?? null };
    };
    const { budget, recorder } = graded.cluster;
    const focus = (causes && search(null).match?.index) ?? recorder.eventCount - 1;
    let recorded = search({ gradedCosts: budget.costs, focus });
    const error = recorded.failed;
    if (
      error !== null &&
      error.message !== graded.failed?.message &&
      recorded.cluster.recorder.omittedCount > 0
    ) {
      // Recording caused this failure, for example by calling `display`. It may also occur at an earlier step.
      const earliest = search({ gradedCosts: budget.costs, focus: null });
      if (earliest.failed?.violation.title === error.violation.title) recorded = earliest;
    }
    const { cluster, failed, missed, match } = recorded;
    const failure = failed && toFailure({ cluster, failed }, failed.causes && match);
    return { ...describeRun(cluster), failure, missed };
  }

  private run(
    test: AssignmentTest,
    spec: RunSpec,
    recording: RecordingOptions | null,
    finder: CauseFinder | null = null,
  ): Run {
    const { assignment, text } = this.options;
    const { sandboxes, invariantSandbox } = this;
    const cluster = new TestCluster({
      specification: assignment,
      spec,
      sandboxes,
      invariantSandbox,
      recording,
      finder,
      text,
    });
    try {
      const missed = drive(test, cluster);
      cluster.check(cluster.checker.afterRun?.());
      return { cluster, failed: null, missed };
    } catch (error) {
      if (error instanceof RunFailed) return { cluster, failed: error, missed: null };
      throw error;
    }
  }

  private explain(test: AssignmentTest, run: FailedRun): Failure {
    if (this.options.isGrading) return toFailure(run);
    // A replay can pass if the program changes its state in `display`, which only replays call.
    return this.record(test, this.shrink(test, run)).failure ?? toFailure(run);
  }

  /** Looks for a run that violates the same property with fewer nodes, and then with fewer faults and requests. */
  private shrink(test: AssignmentTest, original: FailedRun): RunSpec {
    const getFuel = () => this.sandboxes.reduce((sum, { usage }) => sum + usage.fuel, 0);
    const startFuel = getFuel() - original.cluster.budget.usage.fuel;
    const attempt = (spec: RunSpec, maxFuel: number) => {
      if (getFuel() - startFuel > maxFuel) return null;
      const { cluster, failed } = this.run(test, spec, null);
      return failed?.violation.title === original.failed.violation.title ? cluster.recorder : null;
    };
    let best = original.cluster.recorder;
    for (const nodeCount of test.nodeCounts)
      for (let seed = 1; seed <= alternativeSeeds && nodeCount <= best.spec.nodeCount; seed++) {
        const found = attempt({ test: test.id, seed, nodeCount, only: null }, shrinkingFuel / 3);
        if (found !== null && (nodeCount < best.spec.nodeCount || found.eventCount < best.eventCount))
          best = found;
      }
    const { spec, choices } = best;
    const fails = (only: readonly string[]) => attempt({ ...spec, only }, shrinkingFuel) !== null;
    return { ...spec, only: minimiseFailingInput(choices, fails) };
  }
}

/** Drives one run. Returns why it missed the test's situation, or null if it did not. */
function drive(test: AssignmentTest, cluster: TestCluster): string | null {
  try {
    test.run(cluster);
    return null;
  } catch (error) {
    if (error instanceof SituationMissed) return error.message;
    throw error;
  }
}

function describeRun({ recorder, scripted }: TestCluster) {
  const { spec, events, eventCount, omittedCount, faultCount } = recorder;
  return {
    spec,
    scriptedNodes: [...scripted.keys()],
    events,
    omittedEventCount: omittedCount,
    omittedLaterCount: eventCount - omittedCount - events.length,
    faultCount,
  };
}

function toFailure(
  { cluster, failed: { violation, stall } }: FailedRun,
  match: Match | null = null,
): Failure {
  const run = describeRun(cluster);
  const site = match?.call && { line: match.call.line, callerLine: match.call.callerLine };
  return {
    ...run,
    kind: violation.kind ?? (stall === null ? 'safety' : 'liveness'),
    violation: { ...violation, ...site },
    stall,
    cause: match && { index: match.index - run.omittedEventCount, reason: match.reason },
  };
}

function average(scores: readonly Score[]): Score[] {
  return [...new Map(scores.map((score) => [score.label, score])).values()].map((score) => {
    const samples = scores.filter(({ label }) => label === score.label);
    return { ...score, value: samples.reduce((sum, { value }) => sum + value, 0) / samples.length };
  });
}

/** Chooses the runs of one test: first its kept schedules, and then random ones. */
class RunSequence {
  private readonly random: RandomState;
  private readonly kept: RunSpec[];
  private freshCount = 0;

  /** Without a `phrase` to derive them from, the seeds are 1, 2 and so on. */
  constructor(
    private readonly test: AssignmentTest,
    private readonly phrase: string | undefined,
  ) {
    this.random = seedRandom(0, `${test.id}/${phrase ?? ''}`);
    this.kept = (test.kept ?? []).map((schedule) => ({ ...schedule, test: test.id, only: null }));
  }

  next(): RunSpec {
    return this.kept.shift() ?? this.createFresh();
  }

  /** Returns a replacement for a run that missed the test's situation. */
  retry({ test, nodeCount }: RunSpec): RunSpec {
    return { test, nodeCount, seed: nextUint32(this.random), only: null, isRetry: true };
  }

  private createFresh(): RunSpec {
    const { id, nodeCounts, cases = 1 } = this.test;
    const nodeCount = nodeCounts[this.freshCount++ % nodeCounts.length] ?? nodeCounts[0];
    const sampled = this.phrase === undefined ? this.freshCount : nextUint32(this.random);
    const seed = sampled - (sampled % cases) + (this.freshCount % cases);
    return { test: id, seed, nodeCount, only: null };
  }
}
