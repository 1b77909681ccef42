import { expect, onTestFinished, vi } from 'vitest';
import type { CourseEntry, Facts, Scene } from '../../src/activities/lesson/lesson.js';
import { mapFacts } from '../../src/activities/lesson/step-text.js';
import type { ClassLesson } from '../../src/classroom/lesson/class-lesson.js';
import { type SimulatedLesson, simulateLesson } from '../../src/classroom/lesson/simulation.js';
import type { Cluster } from '../../src/cluster/cluster.js';
import { traceRun } from '../lessons/check-figure.js';

/** Checks that a revealed answer agrees with the question that the class answered, and with the run in the figure. */
export class RevealChecker {
  readonly #simulated: SimulatedLesson;
  /** The question of each poll as the class first saw it, by the poll's serial number. */
  readonly #questions = new Map<number, Facts>();
  /** What the latest script on the room's tabs has yielded, whatever the session has published. */
  #played: readonly Scene[] = [];

  static async create(entry: CourseEntry): Promise<RevealChecker> {
    return new RevealChecker(await simulateLesson(entry));
  }

  private constructor(simulated: SimulatedLesson) {
    this.#simulated = simulated;
    const { lesson } = simulated.entry;
    const { play } = lesson;
    const spy = vi.spyOn(lesson, 'play');
    spy.mockImplementation((stage) =>
      stage.cluster.hasSharedClock ? play(stage) : this.#record(play(stage)),
    );
    onTestFinished(() => spy.mockRestore());
  }

  /** Call this whenever the lesson waits for Next. */
  check(lesson: ClassLesson, cluster: Cluster): void {
    const { entry, scenes, result } = lesson;
    const poll = result?.poll ?? lesson.poll;
    const index = scenes.length - (result === null ? 1 : 2);
    const asked = scenes[index];
    if (poll === null || asked === undefined) return;
    const pictured = this.#getPicturedFacts(lesson, index);
    const answered = this.#questions.get(poll.serial) ?? pictured;
    this.#questions.set(poll.serial, answered);
    expect(pictured, 'the figure contradicts the poll').toEqual(answered);
    if (!lesson.isSimulated) expect(asked.facts, 'the question has changed').toEqual(answered);
    if (result === null) return;
    expect(poll.choices[poll.correctChoice ?? -1]).toBe(entry.lesson.steps[asked.step]?.answer);
    if (lesson.isSimulated) return;
    expect(lesson.scene?.facts, 'the reveal is about another run').toEqual(this.#played.at(-1)?.facts);
    const run = traceRun(cluster, cluster.trace(), lesson.scene);
    for (const node of asked.task?.action === 'closeTab' ? asked.task.nodes : [])
      expect(run.voters.includes(node) && !run.isUp(node), 'another node is drawn as crashed').toBe(true);
  }

  /** Returns a step's facts in the run that the pages draw. A simulated node counts as the tab whose name it has. */
  #getPicturedFacts({ isSimulated, formerVoters = [] }: ClassLesson, index: number): Facts {
    if (!isSimulated) return this.#played[index]?.facts ?? {};
    const nodes = this.#simulated.listNodes(formerVoters, (id) => id);
    const facts = this.#simulated.scenes[index]?.facts ?? {};
    return mapFacts(facts, (value) => nodes.find(({ id }) => id === value)?.name ?? value);
  }

  async *#record(script: AsyncGenerator<Scene, void>): AsyncGenerator<Scene, void> {
    const scenes: Scene[] = [];
    this.#played = scenes;
    for await (const scene of script) {
      scenes.push(scene);
      yield scene;
    }
  }
}
