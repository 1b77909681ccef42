import { Worker } from 'node:worker_threads';
import type { AssignmentLanguage, TestProgress, TestResult, Violation } from '../../src/assignments/index.js';
import { getErrorMessage } from './load.js';

/** A request to run an assignment's tests on one student's program. */
export type Job = {
  readonly assignment: string;
  readonly language: AssignmentLanguage;
  readonly source: string;
  /**
   * If true, all tests run. Otherwise the job stops at the first failing run, and shrinks it to a minimal
   * example.
   */
  readonly isGrading: boolean;
  /** The ids of the tests to run. */
  readonly tests: readonly string[];
  /** Multiplies each test's number of runs. */
  readonly runs: number;
  /** If true, each result includes the program's logs from one run. */
  readonly logs?: boolean;
  /** A phrase from which the seeds are derived. Without it, they are the same as in the editor. */
  readonly seed?: string | undefined;
};

export type JobEvent =
  | ({ readonly kind: 'progress'; readonly title: string } & TestProgress)
  | ({ readonly kind: 'result'; readonly title: string; readonly logs: readonly string[] } & TestResult)
  /** The program could not be loaded. */
  | { readonly kind: 'error'; readonly violation: Violation }
  /** The assignment or the harness failed, which says nothing about the program. */
  | { readonly kind: 'fault'; readonly reason: string };

/**
 * The heap limit of a job's thread. It bounds the data that a student's program can make the test harness
 * store. The sandboxes' memory is separate.
 */
const resourceLimits = { maxOldGenerationSizeMb: 1_024 };

/**
 * Time limit for loading a program and starting its first test run. The compiler has no limit of its own, and
 * some source code can hang it.
 */
const loadTimeoutSeconds = 30;

function describeFault(error: unknown): string {
  const frame = error instanceof Error ? /^ +(at .*:\d+.*)$/m.exec(error.stack ?? '')?.[1] : undefined;
  return `The assignment or the grader failed: ${getErrorMessage(error)}${frame === undefined ? '' : `, ${frame}`}`;
}

/** Runs a job on its own thread, and resolves when the thread has ended. Aborting `signal` terminates it. */
export function runJob(job: Job, onEvent: (event: JobEvent) => void, signal: AbortSignal): Promise<void> {
  const worker = new Worker(new URL('./worker.js', import.meta.url), { workerData: job, resourceLimits });
  const terminate = () => void worker.terminate();
  signal.addEventListener('abort', terminate);
  const timeOut = (): void => {
    terminate();
    const explanation = `The file did not compile within ${loadTimeoutSeconds} s.`;
    onEvent({ kind: 'error', violation: { title: 'Compilation timed out', explanation, nodes: [] } });
  };
  // Grading has a time limit for the whole job, which the teacher chooses.
  const loadTimer = job.isGrading ? undefined : setTimeout(timeOut, loadTimeoutSeconds * 1_000);
  worker.on('message', (event: JobEvent) => {
    clearTimeout(loadTimer);
    if (!signal.aborted) onEvent(event);
  });
  worker.on('error', (error) => onEvent({ kind: 'fault', reason: describeFault(error) }));
  return new Promise((resolve) => {
    worker.on('exit', () => {
      clearTimeout(loadTimer);
      signal.removeEventListener('abort', terminate);
      resolve();
    });
  });
}
