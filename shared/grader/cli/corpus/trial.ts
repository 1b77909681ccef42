import { runSeedsOnThreads } from '@quorate/simulator/cli/seed-pool.js';
import { assignmentsText, findAssignment, Tester } from '../../src/assignments/index.js';
import { ProgramError } from '../../src/sdk/index.js';
import { loadEngine } from '../../testing/programs.js';
import type { Program } from './programs.js';

/** A request to test one program until its first failure. */
export type Trial = {
  readonly program: Program;
  readonly seed: string | undefined;
  /** Replaces each test's number of runs. */
  readonly runs?: number;
  /** If no test fails, the tests are repeated with other seeds and this many times the runs. */
  readonly longer?: number;
};

export type Outcome = {
  /** `failedLater` means that only the longer search found a failure. */
  readonly verdict: 'passed' | 'failed' | 'inconclusive' | 'failedLater';
  /** The violation and its schedule, or the reason why a test is inconclusive. */
  readonly detail: string;
};

export type TrialReport = Trial & Outcome;

/** Runs trials on worker threads, and yields their reports in order. */
export function runTrials(trials: readonly Trial[], threads: number): AsyncGenerator<TrialReport> {
  return runSeedsOnThreads({ moduleUrl: import.meta.url, task: trials }, [...trials.keys()], threads);
}

/** Runs the trial at an index. The threads of the seed pool call it. */
export async function runSeed(trials: readonly Trial[], index: number): Promise<TrialReport> {
  const trial = trials[index];
  if (trial === undefined) throw new RangeError(`there is no trial ${index}`);
  try {
    const outcome = await runTests(trial, 1);
    if (outcome.verdict === 'failed' || !trial.longer) return { ...trial, ...outcome };
    const { verdict, detail } = await runTests(
      { ...trial, seed: `longer ${trial.seed ?? ''}` },
      trial.longer,
    );
    return verdict === 'failed' ? { ...trial, verdict: 'failedLater', detail } : { ...trial, ...outcome };
  } catch (cause) {
    if (cause instanceof ProgramError) return { ...trial, verdict: 'failed', detail: cause.message };
    throw new Error(`the tests threw an error on ${trial.program.name}`, { cause });
  }
}

async function runTests({ program, seed, runs }: Trial, multiplier: number): Promise<Outcome> {
  const assignment = findAssignment(program.assignment, 'en');
  if (assignment === null) throw new RangeError(`there is no assignment ${program.assignment}`);
  const [engine, text] = [await loadEngine(), assignmentsText.en.harness];
  const tester = await Tester.create({ engine, assignment, source: program.source, text, isGrading: true });
  const tests = [...assignment.tests].sort(
    (a, b) => Number(b.id === program.test) - Number(a.id === program.test),
  );
  let outcome: Outcome = { verdict: 'passed', detail: '' };
  for (const test of tests) {
    const { failure, missed } = await tester.runTest(
      { ...test, runs: runs ?? test.runs },
      { seed, multiplier },
    );
    if (missed !== null) outcome = { verdict: 'inconclusive', detail: `${test.id}: ${missed}` };
    if (failure === null) continue;
    const { violation, spec } = failure;
    return {
      verdict: 'failed',
      detail: `${violation.title}: ${violation.explanation} ${JSON.stringify(spec)}`,
    };
  }
  return outcome;
}
