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

type Report = Pick<Outcome, 'verdict'> & { readonly program: Pick<Program, 'kind'> };

export const summaryColumns = [
  'Correct accepted',
  'Handwritten detected',
  'Generated detected',
  'Detection rate',
  'Generated, not shown to be wrong',
];

/** A mutation counts as wrong only if some schedule shows it, because many mutations are harmless. */
export function classify({ program: { kind }, verdict }: Report) {
  if (kind === 'correct') return verdict === 'passed' ? 'accepted' : 'rejected';
  if (verdict === 'failed') return 'detected';
  return kind === 'handwritten' || verdict === 'failedLater' ? 'missed' : 'survived';
}

/** Returns one cell for each of the `summaryColumns`. */
export function summarise(reports: readonly Report[]): string[] {
  const count = (result: ReturnType<typeof classify>, kind?: Program['kind']) =>
    reports.filter((report) => classify(report) === result && (!kind || report.program.kind === kind)).length;
  const formatShare = (right: number, wrong: number) => `${right} of ${right + wrong}`;
  const wrongCount = count('detected') + count('missed');
  return [
    formatShare(count('accepted'), count('rejected')),
    formatShare(count('detected', 'handwritten'), count('missed', 'handwritten')),
    formatShare(count('detected', 'generated'), count('missed', 'generated')),
    wrongCount === 0 ? '-' : `${((100 * count('detected')) / wrongCount).toFixed(1)}%`,
    String(count('survived')),
  ];
}
