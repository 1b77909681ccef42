import { assert } from '@quorate/protocols/core';
import { setCurriculum } from '../../src/classroom/curriculum.js';
import { answerQuestion, createPrimaryAction } from '../../src/classroom/lesson/actions.js';
import type { ClassLesson } from '../../src/classroom/lesson/class-lesson.js';
import { resolveGroupLesson } from '../../src/classroom/lesson/group-lesson.js';
import { type SimulatedLesson, simulateLesson } from '../../src/classroom/lesson/simulation.js';
import { LiveCluster } from '../../src/cluster/live-cluster.js';
import { curriculum, findLesson } from '../../src/course/curriculum.js';
import type { Action } from '../../src/workbench/actions/action.js';
import { createStores, type Stores } from '../../src/workbench/stores/index.js';
import { startGroups } from '../simulated-room/groups.js';
import { createSimulatedRoom, type SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { followRoom } from './teach-lesson.js';

setCurriculum(curriculum);

/** Virtual time within which a change must reach every member. */
const deliveryMs = 150;

/** A group that takes a lesson in a simulated room. */
export class LessonGroup {
  readonly sim: SimulatedRoom;
  readonly #members: readonly VirtualTab[];
  readonly #simulated: SimulatedLesson;

  private constructor(sim: SimulatedRoom, members: readonly VirtualTab[], simulated: SimulatedLesson) {
    this.sim = sim;
    this.#members = members;
    this.#simulated = simulated;
  }

  /** Creates a room with a teacher and groups of `size` members, and returns the first group. */
  static async start(id: string, size: number, groupCount = 1): Promise<LessonGroup> {
    const entry = findLesson(id);
    assert(entry !== undefined, `there is no lesson ${id}`);
    const sim = createSimulatedRoom(size * groupCount + 1, 1, { isFast: true });
    const [members = []] = await startGroups(sim, size, { kind: 'lesson', id });
    return new LessonGroup(sim, members, await simulateLesson(entry));
  }

  get present(): readonly VirtualTab[] {
    return this.#members.filter((tab) => tab.isOpen && !tab.isFrozen);
  }

  get lesson(): ClassLesson {
    return this.read(this.present[0]);
  }

  /** Returns what a page displays once its simulation has reached step `played`, by default the group's step. */
  read(tab: VirtualTab | undefined, played?: number): ClassLesson {
    const info = tab?.quorate.room();
    const progress = info?.group?.lesson ?? null;
    assert(info !== undefined && progress !== null, 'the group has no lesson');
    const { entry, scenes } = this.#simulated;
    return resolveGroupLesson(info, entry, progress, scenes.slice(0, played ?? progress.step));
  }

  /** Makes members choose the first answer at the same instant. */
  answer(tabs = this.present): Promise<void> {
    return this.settle(...tabs.map((tab) => answerQuestion(tab.quorate, this.read(tab), 0)));
  }

  /** Makes every present member press a button at the same instant. It needs `stubBrowser`. */
  press(createAction: (lesson: ClassLesson, stores: Stores) => Action): Promise<void> {
    const presses = this.present.map((tab) => {
      const stores = getStores(tab);
      return createAction(this.read(tab), stores).perform(stores, null);
    });
    return this.settle(...presses);
  }

  next(): Promise<void> {
    return this.press((lesson, stores) => createPrimaryAction(stores, lesson));
  }

  /** Waits for calls, and for their changes to reach the members. */
  async settle(...calls: readonly unknown[]): Promise<void> {
    await this.sim.waitFor(Promise.all(calls));
    this.sim.advance(deliveryMs);
  }
}

export function getStores(tab: VirtualTab): Stores {
  const { room } = followRoom(tab);
  return createStores({ cluster: new LiveCluster(room), room, connection: null });
}
