import { batch, signal } from '@preact/signals';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { Stores } from '../../workbench/stores/index.js';
import { ExperimentTrial } from './experiment-trial.js';
import type { Experiment, ExperimentResult, ExperimentText, ExperimentValue, Lesson } from './lesson.js';
import { createSimulationStores } from './simulation-stores.js';
import { playerText } from './text.js';
import type { FigureSource } from './use-snapshot.js';

/** A page's trials of a lesson's experiment. It includes the simulator, so a room's page imports it lazily. */
export class ExperimentSession {
  readonly definition: Experiment;
  /** The latest choice, or undefined before the first. */
  readonly chosen = signal<ExperimentValue | undefined>(undefined);
  readonly #lesson: Lesson;
  readonly #page: Stores;
  /** The latest trial, or null while it is being set up. */
  readonly #shown = signal<{ readonly trial: ExperimentTrial; readonly stores: Stores } | null>(null);
  readonly #names = signal<readonly string[] | null>(null);
  readonly #finished = signal<ReadonlyMap<ExperimentValue, FinishedTrial>>(new Map());
  #latest: ExperimentTrial | null = null;
  #isSkipped = false;

  constructor(lesson: Lesson, page: Stores) {
    this.definition = lesson.experiment;
    this.#lesson = lesson;
    this.#page = page;
  }

  /** The experiment's text, or undefined until the names of its voters are known. */
  get text(): ExperimentText | undefined {
    return this.#names.value === null ? undefined : this.#lesson.text.value.experiment(this.#names.value);
  }

  get isPlaying(): boolean {
    return this.chosen.value !== undefined && this.outcome === undefined;
  }

  /** The outcome of each value that has been played to its end, most recent first. */
  get outcomes(): readonly TrialOutcome[] {
    return [...this.#finished.value].toReversed().map(([value, { result, names }]) => {
      const description = this.#lesson.text.value.experiment(names).describe(result);
      return { value, isViolation: result.isViolation, ...description };
    });
  }

  /** The outcome of the displayed trial, once it has ended. */
  get outcome(): TrialOutcome | undefined {
    const trial = this.#shown.value?.trial;
    return trial?.result.value && this.outcomes.find(({ value }) => value === trial.value);
  }

  get source(): FigureSource | null {
    if (this.#shown.value === null) return null;
    const { trial, stores } = this.#shown.value;
    const { value } = trial;
    const result = trial.result.value;
    return {
      stores,
      key: `${value} ${result !== undefined}`,
      isRunning: this.isPlaying,
      warning: this.isUnsafe(value) ? playerText.value.ruleWarning : undefined,
      draw: (run) => this.definition.figure(run, value, result),
    };
  }

  isUnsafe(value: ExperimentValue): boolean {
    return this.definition.control === 'rule' && value === 'off';
  }

  formatValue(value: ExperimentValue): string {
    if (this.definition.control === 'rule') return playerText.value.rule[this.isUnsafe(value) ? 'off' : 'on'];
    return this.text?.formatValue?.(value) ?? String(value);
  }

  /** Cancels the current trial and plays a new one. Without a value, it only sets up the first value's trial. */
  async choose(value?: ExperimentValue): Promise<void> {
    const trial = new ExperimentTrial(this.definition, value ?? this.definition.values[0]);
    batch(() => {
      this.cancel();
      this.chosen.value = value;
    });
    this.#latest = trial;
    this.#isSkipped = false;
    try {
      await this.#run(trial, value);
    } catch (error) {
      // A group's buttons are disabled for as long as the trial counts as playing.
      if (trial === this.#latest) this.chosen.value = undefined;
      throw error;
    }
  }

  async #run(trial: ExperimentTrial, value: ExperimentValue | undefined): Promise<void> {
    await trial.setUp();
    if (trial !== this.#latest) return;
    const stores = createSimulationStores(
      trial.cluster,
      this.#page,
      this.#page.cluster.status.peek().voters,
      this.#lesson,
    );
    const listNames = () => trial.stage.status.voters.map((id) => markUpNodeName(stores.roster.nameOf(id)));
    this.#names.value = listNames();
    this.#shown.value = { trial, stores };
    if (value === undefined) return;
    await trial.play(!this.#isSkipped);
    const result = trial.result.peek();
    if (result === undefined) return;
    const others = [...this.#finished.peek()].filter(([other]) => other !== value);
    this.#finished.value = new Map([...others, [value, { result, names: listNames() }]]);
  }

  /** Plays the rest of the current trial without animation. */
  skip(): void {
    this.#isSkipped = true;
    if (this.#latest !== null) this.#latest.clock.isAnimated = false;
  }

  cancel(): void {
    this.#latest?.stage.cancel();
    this.#latest = null;
    this.#shown.value = null;
  }
}

type FinishedTrial = { readonly result: ExperimentResult; readonly names: readonly string[] };

export type TrialOutcome = ExperimentResult &
  ReturnType<ExperimentText['describe']> & { readonly value: ExperimentValue };
