import { batch, computed, signal } from '@preact/signals';
import type { TestProgress, TestResult, Violation } from '@quorate/shared/assignments';
import { FailureReplay } from '../failure/failure-replay.js';
import type { TestTask } from './messages.js';
import { runJob } from './run-job.js';

/** The progress and results of the tests that were started last. */
export class TestRun {
  readonly status = signal<'idle' | 'running' | 'cancelled' | 'passed' | 'failed'>('idle');
  /** The tested source, to which all line numbers in the results refer. */
  readonly source = signal('');
  readonly progress = signal<(TestProgress & { readonly test: string }) | null>(null);
  readonly results = signal<readonly TestResult[]>([]);
  /** The reason why the tests could not run, such as a syntax error. */
  readonly error = signal<Violation | null>(null);
  readonly replay = computed(() => {
    const failure = this.results.value.at(-1)?.failure;
    return failure ? new FailureReplay(failure) : null;
  });
  #task: TestTask | null = null;
  #controller = new AbortController();

  /** Cancels any tests in progress and starts these. Resolves to whether they all passed. */
  async start(source: string, task: TestTask): Promise<boolean> {
    this.#controller.abort();
    this.#controller = new AbortController();
    this.#task = task;
    const abort = this.#controller.signal;
    batch(() => {
      this.status.value = 'running';
      this.source.value = source;
      this.progress.value = null;
      this.results.value = [];
      this.error.value = null;
    });
    const error = await runJob({ source, task }, abort, (message) => {
      if (message.kind === 'progress') this.progress.value = message;
      if (message.kind === 'result') this.results.value = [...this.results.value, message.result];
    });
    if (abort.aborted) return false;
    this.error.value = error;
    this.status.value = error === null && this.replay.value === null ? 'passed' : 'failed';
    return this.status.value === 'passed';
  }

  cancel(): void {
    this.#controller.abort();
    this.status.value = 'cancelled';
  }

  /**
   * Reruns failed tests after a language change, because the test worker generates the failure's explanation.
   */
  translate(): void {
    if (this.#task !== null && this.status.value === 'failed') void this.start(this.source.value, this.#task);
  }
}
