import { batch, computed, signal } from '@preact/signals';
import type { Failure, RunSpec, TestProgress, TestResult, Violation } from '@quorate/grader/assignments';
import { RunReplay } from '../replay/run-replay.js';
import type { TestTask, WorkerMessage } from './messages.js';
import { runJob } from './run-job.js';

/** The progress and results of the tests that were started last. */
export class TestRun {
  readonly status = signal<'idle' | 'running' | 'cancelled' | TestResult['verdict']>('idle');
  /** The tested source, to which all line numbers in the results refer. */
  readonly source = signal('');
  readonly progress = signal<(TestProgress & { readonly test: string }) | null>(null);
  readonly results = signal<readonly TestResult[]>([]);
  /** The reason why the tests could not run, such as a syntax error. */
  readonly error = signal<Violation | null>(null);
  /** The displayed run: the failure, or the run that the user chose. */
  readonly replay = signal<RunReplay | null>(null);
  readonly violation = computed(() => this.error.value ?? this.replay.value?.recording.failure?.violation);
  /** The run that is being recorded for `showRun`. */
  readonly loading = signal<RunSpec | null>(null);
  #replayController = new AbortController();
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
      this.#display(null);
    });
    const error = await runJob({ source, task }, abort, (message) => {
      if (message.kind === 'progress') this.progress.value = message;
      if (message.kind === 'result') this.results.value = [...this.results.value, message.result];
      this.#displayRunIn(message);
    });
    if (abort.aborted) return false;
    this.error.value = error;
    if (error !== null) this.#display(null);
    const worst = this.results.value.findLast(({ verdict }) => verdict !== 'passed');
    this.status.value = error === null ? (worst?.verdict ?? 'passed') : 'failed';
    return this.status.value === 'passed';
  }

  /** Displays a run of a finished test. Only failures are recorded while testing, so any other run is repeated. */
  async showRun({ failure, spec }: TestResult): Promise<void> {
    this.error.value = null;
    this.#display(failure && replayFailure(failure));
    if (failure !== null || spec === null || this.#task === null) return;
    this.#replayController = new AbortController();
    this.loading.value = spec;
    const abort = this.#replayController.signal;
    const task = { ...this.#task, tests: [spec.test], replay: spec };
    const error = await runJob({ source: this.source.value, task }, abort, (message) =>
      this.#displayRunIn(message),
    );
    if (abort.aborted) return;
    this.loading.value = null;
    this.error.value = error;
  }

  /** Extends the displayed run beyond its failure's cause. */
  showLaterEvents(): void {
    const replay = this.replay.value;
    if (replay !== null) this.#display(new RunReplay(replay.whole, true));
  }

  #displayRunIn(message: WorkerMessage): void {
    if (message.kind === 'recording') this.#display(new RunReplay(message.recording));
    if (message.kind === 'result' && message.result.failure !== null)
      this.#display(replayFailure(message.result.failure));
  }

  #display(replay: RunReplay | null): void {
    this.#replayController.abort();
    this.loading.value = null;
    this.replay.value = replay;
  }

  cancel(): void {
    this.#controller.abort();
    this.status.value = 'cancelled';
  }

  /**
   * Reruns tests that did not pass after a language change, because the test worker generates the explanations.
   */
  translate(source: string): void {
    if (this.#task !== null && ['failed', 'inconclusive'].includes(this.status.value))
      void this.start(source, this.#task);
  }
}

function replayFailure(failure: Failure): RunReplay {
  return new RunReplay({ ...failure, failure, missed: null });
}
