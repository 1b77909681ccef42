import { signal } from '@preact/signals';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { createExampleNodes } from '../../workbench/setup/example-nodes.js';
import { formatPlaygroundLink } from '../../workbench/setup/playground-url.js';
import { markCompleted } from '../progress.js';
import { Stage, StageCancelledError } from '../stage/stage.js';
import type { CourseEntry, Lesson, Scene } from './lesson.js';
import { LessonRunner } from './lesson-runner.js';
import { PlaybackClock } from './playback-clock.js';

/** Virtual time after each step, in which the markers of delivered messages fade. */
const settleMs = 1_000;

/** How far a learner is in a lesson. It is stored in the URL. */
export type LessonPosition = {
  /** The number of the step, from 1. */
  readonly step: number;
  /** The learner's predictions, by the name of the step that asked for them. */
  readonly choices: { readonly [step: string]: string };
};

/** Creates the simulated cluster for a lesson. Its nodes and seed are always the same. */
export function createLessonCluster({ nodeCount, simulatedNodeCount = nodeCount }: Lesson): SimulatedCluster {
  return new SimulatedCluster(createExampleNodes(simulatedNodeCount));
}

/** One learner's pass through a lesson in a simulated cluster. It only moves forward. */
export class LessonSession {
  readonly entry: CourseEntry;
  readonly cluster: SimulatedCluster;
  readonly scenes = signal<readonly Scene[]>([]);
  readonly choices = signal<LessonPosition['choices']>({});
  /** Whether the cluster is running to the next step. */
  readonly isRunning = signal(false);
  /** The step that is playing, unless it answers a prediction. Its text accompanies the animation. */
  readonly upcoming = signal<Scene | undefined>(undefined);
  readonly #clock: PlaybackClock;
  readonly #stage: Stage;
  readonly #runner: LessonRunner;
  /** The arguments of the latest call to `follow`. */
  #followed = { step: 0, playsNext: false };
  /** Whether a call to `follow` is in progress. Unlike `isRunning`, it stays true between two steps. */
  #isFollowing = false;
  /** A copy of this session that runs ahead, because a step's facts are known only at its end. */
  #lookahead: LessonSession | undefined;

  constructor(entry: CourseEntry) {
    const { lesson } = entry;
    this.entry = entry;
    this.cluster = createLessonCluster(lesson);
    this.#clock = new PlaybackClock(this.cluster);
    this.#stage = new Stage(this.cluster, this.#clock);
    this.#runner = new LessonRunner(lesson, this.#stage);
  }

  get position(): LessonPosition {
    return { step: this.scenes.value.length, choices: this.choices.value };
  }

  /** Replays the lesson without animation up to a position, or to its end if it has fewer steps. */
  async replayTo({ step, choices }: LessonPosition): Promise<void> {
    this.choices.value = choices;
    do await this.#advance();
    while (this.#runner.scenes.length < step && !this.#runner.isFinished);
  }

  /** Plays the next step. If one is already playing, skips to its end. */
  async next(): Promise<void> {
    this.#clock.isAnimated = !this.isRunning.peek();
    if (this.isRunning.peek() || this.#runner.isFinished) return;
    await this.#advance({ looksAhead: true });
    if (this.#runner.isFinished) markCompleted(`lesson:${this.entry.id}`);
  }

  /** Follows a teacher or a group: skips to a step without animation, and then plays the next one if `playsNext` is true. */
  async follow(step: number, playsNext: boolean): Promise<void> {
    const runner = this.#runner;
    this.#followed = { step, playsNext };
    this.#clock.isAnimated &&= runner.scenes.length >= step;
    if (this.#isFollowing) return;
    this.#isFollowing = true;
    try {
      while (
        !runner.isFinished &&
        runner.scenes.length < this.#followed.step + Number(this.#followed.playsNext)
      ) {
        this.#clock.isAnimated = runner.scenes.length >= this.#followed.step;
        await this.#advance();
      }
    } catch (error) {
      if (!(error instanceof StageCancelledError)) throw error;
    } finally {
      this.#isFollowing = false;
    }
  }

  /** Pauses or resumes the animation. A paused session still skips to a step. */
  setPaused(isPaused: boolean): void {
    this.#clock.isPaused = isPaused;
  }

  /** Stops the script permanently. A pending call to `follow` resolves without reaching its step. */
  cancel(): void {
    this.#stage.cancel();
    this.#clock.isAnimated = false;
  }

  choose(step: string, choice: string): void {
    this.choices.value = { ...this.choices.value, [step]: choice };
  }

  /** Returns a link that opens the playground in the cluster's current state. */
  formatPlaygroundLink(): string {
    const { run, nodes } = this.cluster;
    if (run === null) throw new Error('The lesson has not started.');
    return formatPlaygroundLink(nodes.peek().length, { setup: run.setup, branch: run.history.branch });
  }

  async #findUpcomingScene(): Promise<Scene | undefined> {
    const { scenes } = this.#runner;
    if (this.entry.lesson.steps[scenes.at(-1)?.step ?? '']?.answer !== undefined) return undefined;
    this.#lookahead ??= new LessonSession(this.entry);
    await this.#lookahead.follow(scenes.length + 1, false);
    return this.#lookahead.scenes.peek().at(-1);
  }

  async #advance({ looksAhead = false } = {}): Promise<void> {
    this.isRunning.value = true;
    try {
      if (looksAhead) this.upcoming.value = await this.#findUpcomingScene();
      await this.#runner.next();
      this.cluster.advance(settleMs);
      this.scenes.value = this.#runner.scenes;
    } finally {
      this.upcoming.value = undefined;
      this.isRunning.value = false;
    }
  }
}
