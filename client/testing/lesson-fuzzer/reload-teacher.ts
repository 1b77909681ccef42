import { expect } from 'vitest';
import type { CourseEntry } from '../../src/activities/lesson/lesson.js';
import { yieldToEventLoop } from '../../src/browser/event-loop.js';
import {
  getCurrentTask,
  isLastStep,
  isPollOpen,
  resolveClassLesson,
} from '../../src/classroom/lesson/class-lesson.js';
import { LiveCluster } from '../../src/cluster/live-cluster.js';
import { followRoom, resumeLesson, teachLesson } from '../lessons/teach-lesson.js';
import { createSimulatedRoom } from '../simulated-room/simulated-room.js';
import { RevealChecker } from './reveal-checker.js';
import { loadMs, stepLimitMs, tasksPerTurn, turnMs } from './unruly-room.js';

type Reloads = {
  /** Whether the teacher reloads just after each press of Next, instead of before it. */
  readonly isRunning?: boolean;
  /** Whether a student whom the question names leaves during the poll. The teacher then reloads only at the question. */
  readonly losesStudent?: boolean;
  /** The number of tabs beyond those that the lesson needs. With none, the teacher is a voter. */
  readonly extraTabs: number;
};

export const reloadCases = {
  'before each step': { extraTabs: 2 },
  'during each step': { extraTabs: 0, isRunning: true },
  'after a student has left': { extraTabs: 2, losesStudent: true },
  'after a student has left a small class': { extraTabs: 0, losesStudent: true },
} satisfies Record<string, Reloads>;

/** Plays a lesson in which the teacher reloads. The roles and the answers must survive unless a student has left. */
export async function reloadTeacher(entry: CourseEntry, seed: number, reloads: Reloads): Promise<void> {
  const { isRunning = false, losesStudent = false, extraTabs } = reloads;
  const checker = await RevealChecker.create(entry);
  const sim = createSimulatedRoom(entry.lesson.nodeCount + extraTabs, seed, { isFast: true });
  const students = sim.tabs.slice(1);
  const read = () => resolveClassLesson(sim.host.quorate.room()) ?? expect.fail('there is no lesson');
  let { session, cluster } = await teachLesson(sim, entry);
  /** The number of answers to each poll, by its serial number. */
  const answers = new Map<number, number>();
  const askedSteps = new Set<string | undefined>();

  const settle = async (request: Promise<void>): Promise<void> => {
    for (let ms = 0; session.state.value === 'busy'; ms += turnMs) {
      expect(ms).toBeLessThan(stepLimitMs);
      await sim.waitFor(new Promise<void>((resolve) => void sim.clock.after(turnMs, resolve)));
      if (losesStudent) for (let i = 0; i < tasksPerTurn; i++) await yieldToEventLoop();
    }
    await request;
    const lesson = read();
    expect(lesson.status).toBe('waiting');
    checker.check(lesson, cluster);
    const revealed = lesson.result?.poll;
    if (revealed) expect(revealed.counts?.last[0], 'answers were lost').toBe(answers.get(revealed.serial));
    if (losesStudent) return;
    expect([lesson.changed, lesson.isSimulated], 'the roles have changed').toEqual([undefined, false]);
  };
  const reload = (): Promise<void> => {
    session.end();
    sim.host.close();
    sim.host.open();
    sim.advance(loadMs);
    const page = followRoom(sim.host);
    const reloaded = resumeLesson(sim.host, page);
    [session, cluster] = [reloaded.session, new LiveCluster(page.room)];
    return settle(reloaded.resumed);
  };

  checker.check(read(), cluster);
  while (!isLastStep(read()) && !(losesStudent && read().result !== null)) {
    const { poll, scene } = read();
    if (poll !== null && isPollOpen(read()) && !answers.has(poll.serial)) {
      if (askedSteps.has(scene?.step)) expect(read().changed).toBe('question');
      askedSteps.add(scene?.step);
      const present = students.filter(({ isOpen }) => isOpen);
      sim.advance(loadMs);
      for (const { quorate } of present) await sim.waitFor(quorate.polls.answer(0));
      answers.set(poll.serial, present.length);
      if (losesStudent && answers.size === 1) {
        students.find(({ id }) => Object.values(scene?.facts ?? {}).includes(id))?.close();
        await reload();
      }
    }
    if (isRunning) {
      void session.next();
      await sim.advanceWithPromises(turnMs);
      await reload();
    } else if (losesStudent) await settle(session.next());
    else {
      await reload();
      const task = getCurrentTask(read());
      const closing = students.filter(({ id }) => task?.action === 'closeTab' && task.nodes.includes(id));
      for (const tab of closing) tab.close();
      await settle(session.next());
      for (const tab of closing) tab.open();
      await sim.advanceWithPromises(loadMs);
    }
  }
  expect(answers.size, 'the number of polls').toBeLessThanOrEqual(askedSteps.size + Number(losesStudent));
}
