import { describe, expect, it } from 'vitest';
import { createRoomStage } from '../../../testing/dev/room-stage.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { ClassStage } from '../../classroom/lesson/class-stage.js';
import { electionRestriction } from '../../course/raft/election-restriction/lesson.js';
import { startRun } from '../stage/start.js';
import type { Lesson, StudentTask } from './lesson.js';
import { LessonRunner } from './lesson-runner.js';

/**
 * Starts a PBFT lesson in a room and plays its first step. Step i asks one student to perform `actions[i]`.
 */
async function startLessonWithTasks(...actions: readonly StudentTask['action'][]) {
  const sim = createSimulatedRoom(4, 1, { isFast: true });
  const stage = createRoomStage(sim, 0, sim.host, ClassStage);
  const student = sim.tab(1);
  const stepNames = ['0', '1', '2'];
  const lesson: Lesson = {
    ...electionRestriction,
    steps: Object.fromEntries(stepNames.map((step) => [step, {}])),
    async *play() {
      await startRun(stage, 'pbft', 4);
      for (const [i, step] of stepNames.entries()) {
        const action = actions[i];
        yield {
          step,
          facts: {},
          ...(action && { task: { action, nodes: [student.id], strategy: 'silent' } }),
        };
      }
    },
  };
  const runner = new LessonRunner(lesson, stage);
  await runner.next();
  return { sim, stage, student, runner };
}

describe('a student’s task', () => {
  it.each(['close', 'kill'] as const)('is done if the tab has just gone (%s) unnoticed', async (end) => {
    const { stage, student, runner } = await startLessonWithTasks('closeTab');
    student[end]();
    expect(stage.isUp(student.id)).toBe(true);
    await runner.next();
    expect(stage.isUp(student.id)).toBe(false);
  });

  it('is done by the teacher if the student does nothing', async () => {
    const { student, runner } = await startLessonWithTasks('closeTab', 'reopenTab');
    await runner.next();
    expect(student.room.nodeHandle?.alive).toBe(false);
    await runner.next();
    expect(student.room.nodeHandle?.alive).toBe(true);
  });

  it('delays the lesson until a closed tab is reopened', async () => {
    const { sim, stage, student, runner } = await startLessonWithTasks('closeTab', 'reopenTab');
    student.close();
    await runner.next();
    sim.host.room.page.scheduler.after(5_000, () => student.open());
    await runner.next();
    expect(stage.isUp(student.id)).toBe(true);
  });

  it('is not repeated for a student who is already Byzantine, so they can still end the behaviour themselves', async () => {
    const { sim, stage, student, runner } = await startLessonWithTasks('becomeByzantine');
    await sim.waitFor(student.quorate.byzantine.add(student.id, 'silent'));
    await sim.waitFor(student.quorate.reveal(student.id));
    sim.advanceUntil(() => stage.cluster.byzantineNodes.value.length > 0);
    await runner.next();
    expect(sim.host.quorate.room().byzantineNodes).toMatchObject([
      { node: student.id, strategy: 'silent', revealed: true, ended: false },
    ]);
    expect(student.quorate.room().byzantineNodes).toMatchObject([{ canEnd: true }]);
  });
});
