import { signal } from '@preact/signals';
import { loadSituation } from '../../../api/situation.js';
import type { SimulatedCluster } from '../../../cluster/simulated/simulated-cluster.js';
import type { Counterexample } from './counterexample.js';
import { formatStart } from './registry.js';
import { ScriptedRun } from './scripted-run.js';

/** The scripts need slow motion, in which no message is due at the instant at which it is sent. */
const speed = 1 / 40;

export type PlayerOptions = {
  readonly protocol: string;
  readonly topic: string;
  readonly example: Counterexample;
  /** Returns the displayed cluster, which is another object after an undo. */
  readonly getCluster: () => SimulatedCluster;
  /** Waits between two visible changes. */
  readonly pause: () => Promise<void>;
};

export type PlayerState = {
  /** False while the same steps are played with the standard rules. */
  readonly isChanged: boolean;
  /** The position of the step that is playing or comes next. It equals the number of steps after the last. */
  readonly step: number;
  readonly isPlaying: boolean;
};

/** Ends a step, because the user has acted on the run. */
class InterruptedError extends Error {}

/** Plays a counterexample in the playground, one step for each press. */
export class CounterexamplePlayer {
  readonly options: PlayerOptions;
  readonly state = signal<PlayerState>({ isChanged: true, step: 0, isPlaying: false });
  #script: ScriptedRun | null = null;
  #runId: string | null = null;
  #actionCount = 0;

  constructor(options: PlayerOptions) {
    this.options = options;
  }

  /** The id of the counterexample's run. */
  get runId(): string | null {
    return this.#runId;
  }

  /** Whether the run has only the script's actions. Otherwise its remaining steps and its conclusion may be false. */
  get isOnScript(): boolean {
    return this.options.getCluster() === this.#script?.cluster && this.#countActions() === this.#actionCount;
  }

  /** Replaces the run with the counterexample's start. */
  async start(isChanged: boolean): Promise<void> {
    const { protocol, topic, example, getCluster } = this.options;
    const situation = await loadSituation({ situation: formatStart(protocol, topic, example, isChanged) });
    const cluster = getCluster();
    await cluster.control.speed.set(speed);
    await cluster.control.startSituation(situation);
    const script: ScriptedRun = new ScriptedRun(cluster, () => this.#pause(script));
    this.#script = script;
    this.#runId = cluster.readStatus().run;
    this.#actionCount = this.#countActions();
    this.state.value = { isChanged, step: 0, isPlaying: false };
  }

  async playStep(): Promise<void> {
    const [script, state] = [this.#script, this.state.peek()];
    const play = this.options.example.steps[state.step];
    if (script === null || play === undefined || state.isPlaying || !this.isOnScript) return;
    this.state.value = { ...state, isPlaying: true };
    let { step } = state;
    try {
      await play(script, state.isChanged);
      step += 1;
    } catch (error) {
      if (!(error instanceof InterruptedError)) throw error;
    } finally {
      if (script === this.#script) this.state.value = { ...state, step };
    }
  }

  async #pause(script: ScriptedRun): Promise<void> {
    this.#actionCount = this.#countActions();
    await this.options.pause();
    if (script !== this.#script || !this.isOnScript) throw new InterruptedError();
  }

  #countActions(): number {
    const { run } = this.options.getCluster();
    return run?.setup.run === this.#runId ? run.history.branch.actions.length : -1;
  }
}
