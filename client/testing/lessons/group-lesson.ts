import { assert } from '@quorate/shared/core';
import { yieldToEventLoop } from '../../src/browser/event-loop.js';
import { type ClassLesson, resolveClassLesson } from '../../src/lessons/classroom/class-lesson.js';
import { GroupLessonDriver } from '../../src/lessons/classroom/group-lesson-driver.js';
import { startGroups } from '../simulated-room/groups.js';
import { createSimulatedRoom, type SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { followRoom } from './teach-lesson.js';

// Loading this lazily would take real time, during which virtual time would run on.
// The bundler would remove a static import that binds nothing.
await import('../../src/lessons/classroom/simulation.js');

/** Virtual time after which a group would consider a step stalled. It includes a new run. */
const stepTimeoutMs = 90_000;
const turnMs = 20;

/** A group that takes a lesson in a simulated room, with a driver in each member's page. */
export class LessonGroup {
  readonly sim: SimulatedRoom;
  readonly members: readonly VirtualTab[];

  constructor(sim: SimulatedRoom, members: readonly VirtualTab[]) {
    this.sim = sim;
    this.members = members;
    for (const tab of members) driveGroupLesson(tab);
  }

  /** Creates a room with a teacher and one group, and waits for the lesson's first step. */
  static async start(id: string, size: number): Promise<LessonGroup> {
    const sim = createSimulatedRoom(size + 1, 1, { isFast: true });
    await startGroups(sim, [sim.tabs.slice(1)], { kind: 'lesson', id });
    const group = new LessonGroup(sim, sim.tabs.slice(1));
    await group.untilStep(1);
    return group;
  }

  get present(): readonly VirtualTab[] {
    return this.members.filter((tab) => tab.isOpen && !tab.isFrozen);
  }

  get lesson(): ClassLesson {
    const lesson = resolveClassLesson(this.present[0]?.quorate.room() ?? null);
    assert(lesson !== null, 'the group has no lesson');
    return lesson;
  }

  member(id: string | undefined): VirtualTab {
    const tab = this.members.find((each) => each.id === id);
    assert(tab !== undefined, `${id} is not a member`);
    return tab;
  }

  reopen(tab: VirtualTab): void {
    tab.open();
    this.sim.advanceUntil(() => tab.room.groupSync.coordinator !== null);
    driveGroupLesson(tab);
  }

  /** Makes every present member choose the first answer at the same instant. */
  async answer(): Promise<void> {
    await this.sim.waitFor(Promise.all(this.present.map(({ quorate }) => quorate.polls.answer(0))));
    await this.until(() => this.lesson.poll?.answered === this.present.length);
  }

  /** Makes two members press Next at the same instant. */
  async press(): Promise<void> {
    const revision = this.lesson.group?.revision ?? 0;
    await this.sim.waitFor(
      Promise.all(
        this.present.slice(-2).map(({ quorate }) => quorate.groups.requestLesson('next', revision)),
      ),
    );
  }

  /** Presses Next, and waits until the lesson is waiting again. */
  async next(): Promise<void> {
    const before = this.lesson.group?.revision;
    await this.press();
    await this.until(() => this.#isWaiting && this.lesson.group?.revision !== before);
  }

  untilStep(step: number): Promise<void> {
    return this.until(() => this.#isWaiting && this.lesson.scenes.length === step);
  }

  async until(condition: () => boolean): Promise<void> {
    for (let waitedMs = 0; !condition(); waitedMs += turnMs) {
      if (waitedMs > stepTimeoutMs)
        throw new Error(
          `timed out while the lesson was ${this.lesson.status} after ${this.lesson.scene?.step}`,
        );
      await this.sleep(turnMs);
      // A simulated cluster's script continues in a new task.
      await yieldToEventLoop();
    }
  }

  sleep(ms: number): Promise<void> {
    return this.sim.waitFor(new Promise((resolve) => void this.sim.clock.after(ms, resolve)), 2 * ms);
  }

  get #isWaiting(): boolean {
    return this.present.every(
      ({ room: { document } }) =>
        document?.lesson?.status === 'waiting' && document.lesson.request === undefined,
    );
  }
}

export function driveGroupLesson(tab: VirtualTab): void {
  const { room, clock } = followRoom(tab);
  void new GroupLessonDriver(room, clock).run();
}
