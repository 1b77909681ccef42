import { signal } from '@preact/signals';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { createExampleNodes } from '../../workbench/setup/example-nodes.js';
import { Stage } from '../stage/stage.js';
import type { Frame } from './frame.js';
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
  #setUp: Promise<readonly Frame[]> | undefined;
  #played: Promise<readonly Frame[]> | undefined;

  constructor(experiment: Experiment, value: ExperimentValue) {
    this.value = value;
    this.cluster = new SimulatedCluster(createExampleNodes(experiment.nodeCount));
    this.clock = new PlaybackClock(this.cluster);
    this.stage = new Stage(this.cluster, this.clock);
    this.#script = experiment.run(this.stage, value);
  }

  /** Runs once to the situation in which the learner chooses. The last frame shows it. */
  setUp(): Promise<readonly Frame[]> {
    this.#setUp ??= this.#record();
    return this.#setUp;
  }

  /** Runs once from that situation to the outcome, and returns the recording. */
  play(): Promise<readonly Frame[]> {
    this.#played ??= this.setUp().then(() => this.#record());
    return this.#played;
  }

  #record(): Promise<readonly Frame[]> {
    return this.clock.record(async () => {
      const { done, value } = await this.#script.next();
      if (!this.stage.status.paused) await this.stage.pause();
      if (done === true) this.result.value = value;
    });
  }
}
