import { signal } from '@preact/signals';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { createExampleNodes } from '../../workbench/setup/example-nodes.js';
import { Stage, StageCancelledError } from '../stage/stage.js';
import type { Experiment, ExperimentResult, ExperimentValue } from './lesson.js';
import { PlaybackClock } from './playback-clock.js';

/** One run of a lesson's experiment with one value, in a simulated cluster of its own. */
export class ExperimentTrial {
  readonly value: ExperimentValue;
  readonly cluster: SimulatedCluster;
  readonly clock: PlaybackClock;
  readonly stage: Stage;
  /** The outcome, once the trial has played to its end. */
  readonly result = signal<ExperimentResult | undefined>(undefined);
  readonly #script: AsyncGenerator<void, ExperimentResult>;

  constructor(experiment: Experiment, value: ExperimentValue) {
    this.value = value;
    this.cluster = new SimulatedCluster(createExampleNodes(experiment.nodeCount));
    this.clock = new PlaybackClock(this.cluster);
    this.stage = new Stage(this.cluster, this.clock);
    this.#script = experiment.run(this.stage, value);
  }

  /** Runs without animation to the situation in which the learner chooses, and pauses. */
  setUp(): Promise<void> {
    return this.#advance();
  }

  /** Runs from that situation to the outcome. Resolves without a result if `stage` is cancelled. */
  play(isAnimated: boolean): Promise<void> {
    this.clock.isAnimated = isAnimated;
    return this.#advance();
  }

  async #advance(): Promise<void> {
    try {
      const { done, value } = await this.#script.next();
      if (!this.stage.status.paused) await this.stage.pause();
      if (done === true) this.result.value = value;
    } catch (error) {
      if (!(error instanceof StageCancelledError)) throw error;
    }
  }
}
