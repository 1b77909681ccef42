import type { TestResult } from '../../src/assignments/index.js';
import { type Job, type JobEvent, runJob } from '../assignments/job.js';
import { listTestIds, type Outcome } from './mark.js';

export type GradingOptions = Pick<Job, 'assignment' | 'tests' | 'language' | 'runs' | 'seed'> & {
  /** In seconds. */
  readonly timeLimit?: number;
};

/** The time limit for one submission in seconds, before it is multiplied by `runs`. */
export const defaultTimeLimit = 300;

/** Runs all the selected tests on a program. */
export async function testProgram(
  source: string,
  options: GradingOptions,
  interruption?: AbortSignal,
): Promise<Outcome> {
  const results: TestResult[] = [];
  let ending: Outcome | undefined;
  const onEvent = (event: JobEvent): void => {
    if (event.kind === 'result') results.push(event);
    if (event.kind === 'error') ending = { kind: 'invalid', violation: event.violation, results };
    if (event.kind === 'fault') ending = { kind: 'grader fault', reason: event.reason, results };
  };
  const seconds = options.timeLimit ?? defaultTimeLimit * options.runs;
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), seconds * 1_000);
  const signal = interruption ? AbortSignal.any([timeout.signal, interruption]) : timeout.signal;
  await runJob({ ...options, source, isGrading: true }, onEvent, signal);
  clearTimeout(timer);
  if (ending !== undefined) return ending;
  if (results.length === options.tests.length) return { kind: 'completed', results };
  if (interruption?.aborted) return { kind: 'interrupted', results };
  return { kind: 'timed out', reason: `Stopped after ${seconds} s (--time-limit).`, results };
}

/**
 * Returns the ids of the tests that an empty program or the starter code passes. Rejects if the assignment fails on
 * either of them, or has no other test.
 */
export async function findFreeTests(starter: string, options: GradingOptions): Promise<Set<string>> {
  const timeLimit = Math.max(options.timeLimit ?? 0, defaultTimeLimit);
  const outcomes = await Promise.all(
    ['export default {};', starter].map((source) => testProgram(source, { ...options, runs: 1, timeLimit })),
  );
  for (const outcome of outcomes)
    if ('reason' in outcome) throw new Error(`nothing was graded. ${outcome.reason}`);
  const free = new Set(outcomes.flatMap(({ results }) => listTestIds(results, 'passed')));
  if (free.size === options.tests.length)
    throw new Error(
      'nothing was graded, because the starter code or an empty program passes every test. Add a test that calls cluster.expectProgress.',
    );
  return free;
}
