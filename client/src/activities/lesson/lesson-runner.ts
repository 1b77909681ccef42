import type { NodeId } from '@quorate/protocols/core';
import type { ByzantineStrategy } from '@quorate/runtime/faults';
import type { Cluster } from '../../cluster/cluster.js';
import type { Stage } from '../stage/stage.js';
import type { Lesson, Scene, StudentTask } from './lesson.js';

/** Runs a lesson's script one step at a time, on any cluster. */
export class LessonRunner {
  readonly #stage: Stage;
  readonly #stepNames: readonly string[];
  readonly #script: AsyncGenerator<Scene, void>;
  #scenes: readonly Scene[] = [];

  constructor(lesson: Lesson, stage: Stage) {
    this.#stage = stage;
    this.#stepNames = Object.keys(lesson.steps);
    this.#script = lesson.play(stage);
  }

  /** The steps reached so far, in order. */
  get scenes(): readonly Scene[] {
    return this.#scenes;
  }

  get isFinished(): boolean {
    return this.#scenes.length === this.#stepNames.length;
  }

  /**
   * Completes the current step's task, runs to the next step and pauses there. Throws if the script yields
   * its steps in another order than the lesson lists them.
   */
  async next(): Promise<Scene> {
    const stage = this.#stage;
    const task = this.#scenes.at(-1)?.task;
    if (task !== undefined) await completeTask(stage, task);
    const expected = this.#stepNames[this.#scenes.length];
    const { done, value: scene } = await this.#script.next();
    if (done === true || scene.step !== expected)
      throw new Error(`The lesson's script did not yield the step "${expected}".`);
    if (!stage.status.paused) await stage.pause();
    this.#scenes = [...this.#scenes, scene];
    return scene;
  }
}

/** Does a task for the students. Each action has no further effect if a student has already done it. */
async function completeTask(stage: Stage, task: StudentTask): Promise<void> {
  switch (task.action) {
    case 'closeTab':
      return stage.crash(...task.nodes);
    case 'reopenTab':
      return stage.restart(...task.nodes);
    case 'becomeByzantine':
      for (const node of task.nodes) {
        // Setting it again would make it the teacher's fault injection, which the student cannot end.
        if (isOpenlyByzantine(stage.cluster, node, task.strategy)) continue;
        await stage.control(({ byzantine }, run) => byzantine.add(node, task.strategy, { run }));
        await stage.control((control, run) => control.reveal(node, run));
      }
  }
}

/** Returns whether a node uses a Byzantine strategy, and has revealed that to the room. */
export function isOpenlyByzantine(cluster: Cluster, node: NodeId, strategy: ByzantineStrategy): boolean {
  return cluster.byzantineNodes.value.some(
    (each) => each.node === node && each.strategy === strategy && each.revealed && !each.ended,
  );
}
