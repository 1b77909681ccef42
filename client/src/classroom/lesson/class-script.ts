import type { NodeId } from '@quorate/protocols/core';
import type { Lesson, Scene } from '../../activities/lesson/lesson.js';
import { LessonRunner } from '../../activities/lesson/lesson-runner.js';
import type { PlaybackClock } from '../../activities/lesson/playback-clock.js';
import type { StageClock } from '../../activities/stage/stage.js';
import { deadlinesMs, throwIfStalled, watchScript } from '../../activities/stage/watch-script.js';
import { QuorateError } from '../../api/error.js';
import type { ClassStage } from './class-stage.js';

/** How long a running step tolerates a voter that has crashed or is silent, in real ms. */
const disturbanceMs = 3_000;

/** Where a script runs. A simulation has a clock that adds up how long the pages need to play it. */
export type Venue = { readonly stage: ClassStage; readonly playback: PlaybackClock | null };

export type ScriptTarget = {
  readonly step: number;
  /** The steps up to this one are fast-forwarded. */
  readonly fastUntil: number;
  /** Returns true to stop early, after these steps. */
  shouldStop(scenes: readonly Scene[]): boolean;
  onOverdue(awaited: readonly NodeId[]): Promise<void>;
};

/** One execution of a lesson's script. It only moves forward, and is of no use after it has thrown. */
export class ClassScript {
  readonly stage: ClassStage;
  readonly runner: LessonRunner;
  readonly #playback: PlaybackClock | null;
  readonly #clock: StageClock;

  constructor(lesson: Lesson, { stage, playback }: Venue, clock: StageClock) {
    this.stage = stage;
    this.runner = new LessonRunner(lesson, stage);
    this.#playback = playback;
    this.#clock = clock;
  }

  /** Runs to a step. Throws if the script fails or misses a deadline, or if the step's text may be untrue. */
  async runTo(target: ScriptTarget): Promise<void> {
    const { stage, runner } = this;
    const isBefore = (step: number): boolean =>
      runner.scenes.length < step && !target.shouldStop(runner.scenes);
    if (isBefore(target.fastUntil))
      await stage.fastForward(async () => {
        while (isBefore(target.fastUntil)) await this.#runNextStep(target);
      });
    if (isBefore(target.step)) {
      const beforeMs = this.#playback?.slowMotionMs ?? 0;
      await this.#runNextStep(target);
      // Each page is still playing the step in its own simulation.
      if (this.#playback !== null) await this.#clock.advance(this.#playback.slowMotionMs - beforeMs);
    }
    const task = runner.scenes.at(-1)?.task;
    if (task?.action === 'closeTab') stage.expectCrash(task.nodes);
    if (task?.action === 'reopenTab') stage.stopSupervising(task.nodes);
    if (stage.disturbedNodes.value.length > 0 || stage.auditCommands() !== null)
      throw createDisturbanceError();
  }

  /** Only the room's tabs can disturb or delay a step, so a simulation runs unwatched. */
  #runNextStep({ onOverdue }: ScriptTarget): Promise<Scene> {
    const [stage, step] = [this.stage, this.runner.next()];
    if (this.#playback !== null) return step;
    let undisturbedAtMs = 0;
    return watchScript(stage, this.#clock, step, async (wait) => {
      if (stage.disturbedNodes.value.length === 0) undisturbedAtMs = wait.elapsedMs;
      if (wait.elapsedMs - undisturbedAtMs >= disturbanceMs || stage.auditCommands() !== null)
        throw createDisturbanceError();
      throwIfStalled(wait);
      if (wait.elapsedMs === deadlinesMs.overdue) await onOverdue(stage.listAwaited());
    });
  }
}

function createDisturbanceError(): QuorateError {
  return new QuorateError('unreachable', 'A node has crashed, is silent or has submitted a command unasked.');
}
