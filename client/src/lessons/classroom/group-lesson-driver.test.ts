import { describe, expect, it } from 'vitest';
import { LessonGroup } from '../../../testing/lessons/group-lesson.js';
import { teachLesson } from '../../../testing/lessons/teach-lesson.js';
import { startGroups } from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { isTextOutdated } from './class-lesson.js';

/** A lesson for three nodes. Step 1 asks the leader to close their tab, and step 2 has a question. */
const id = 'election-restriction';

async function answerQuestion(size: number): Promise<LessonGroup> {
  const group = await LessonGroup.start(id, size);
  await group.next();
  await group.answer();
  // The last answer needs one message delay to leave its tab.
  await group.sleep(20);
  return group;
}

describe('a lesson in a group', () => {
  it('advances once if two members press Next, and leaves the other group alone', async () => {
    const sim = createSimulatedRoom(7, 1, { isFast: true });
    const [first = [], second = []] = await startGroups(sim, 3, { kind: 'lesson', id });
    const [fast, slow] = [new LessonGroup(sim, first), new LessonGroup(sim, second)];
    await fast.untilStep(1);
    const { by, group } = fast.lesson;
    await fast.next();
    await sim.waitFor(fast.member(by).quorate.groups.requestLesson('next', group?.revision ?? 0));
    await fast.sleep(2_000);
    await slow.untilStep(1);
    expect(fast.lesson).toMatchObject({ status: 'waiting', group: { step: 2 }, isSimulated: false });
  });

  it.each([3, 4])('of %i keeps its answers when the tab that runs the script closes', async (size) => {
    const group = await answerQuestion(size);
    group.member(group.lesson.by).close();
    await group.next();
    expect(group.lesson).toMatchObject({ scene: { step: 'refused' }, isSimulated: size === 3 });
    expect(group.lesson.result?.poll.counts?.last).toEqual([size, 0, 0, 0]);
  });

  it('reaches its step if the tab that takes over is lost too, and stays there when the first wakes up', async () => {
    const group = await answerQuestion(4);
    const first = group.member(group.lesson.by);
    await group.press();
    await group.until(() => group.lesson.status === 'running');
    first.freeze();
    await group.until(() => group.lesson.by !== first.id);
    group.member(group.lesson.by).kill();
    await group.untilStep(3);
    const { by } = group.lesson;
    first.thaw();
    await group.sleep(15_000);
    expect(group.lesson).toMatchObject({ by, status: 'waiting', scene: { step: 'refused' } });
  });

  it('continues on the members’ tabs after the page that runs the script has reloaded', async () => {
    const group = await LessonGroup.start(id, 3);
    const tab = group.member(group.lesson.by);
    tab.close();
    group.reopen(tab);
    await group.next();
    expect(group.lesson).toMatchObject({ scene: { step: 'predict' }, isSimulated: false });
  });

  it('keeps its run while the page that runs the script is hidden and the leader closes their tab', async () => {
    const group = await LessonGroup.start(id, 5);
    const tab = group.member(group.lesson.by);
    const { run } = tab.quorate.status();
    tab.setHidden(true);
    group.member(group.lesson.scene?.task?.nodes[0]).close();
    await group.next();
    expect([group.lesson.scene?.step, tab.quorate.status().run]).toEqual(['predict', run]);
  });

  it('keeps a question’s text while the next step plays, but not the experiment’s', async () => {
    const group = await answerQuestion(3);
    const outdated: boolean[] = [];
    for (const step of [3, 4, 5]) {
      expect(isTextOutdated(group.lesson)).toBe(false);
      outdated.push(isTextOutdated({ ...group.lesson, status: 'running' }));
      await group.next();
      await group.untilStep(step);
    }
    expect(outdated).toEqual([false, false, true]);
  });

  it('runs a step again without a voter that falls asleep', async () => {
    const group = await answerQuestion(4);
    const sleeper = group.member(String(group.lesson.scene?.facts['behind']));
    sleeper.freeze();
    await group.next();
    expect(group.lesson).toMatchObject({ scene: { step: 'refused' }, isSimulated: false });
    expect(group.present[0]?.quorate.status().voters).not.toContain(sleeper.id);
  });
});

describe('the teacher', () => {
  it('pauses a running step for longer than the script’s timeout', async () => {
    const sim = createSimulatedRoom(6, 1, { isFast: true });
    const [members = []] = await startGroups(sim, 5, { kind: 'lesson', id });
    const group = new LessonGroup(sim, members);
    const { quorate } = sim.tab(1);
    await group.until(() => quorate.status().run !== null);
    const { run } = quorate.status();
    await sim.waitFor(sim.host.quorate.groups.setPaused(true));
    await group.sleep(120_000);
    expect(group.lesson.status).toBe('running');
    await sim.waitFor(sim.host.quorate.groups.setPaused(false));
    await group.untilStep(1);
    expect(quorate.status().run).toBe(run);
  });

  it('moves the group to a step, from which a member can restart the lesson', async () => {
    const group = await LessonGroup.start(id, 5);
    const { sim } = group;
    await sim.waitFor(sim.host.quorate.groups.moveTo(2));
    await group.untilStep(2);
    expect(group.lesson.poll?.phase).toBe('open');
    await sim.waitFor(sim.tab(2).quorate.groups.requestLesson({ step: 1 }, 0));
    await group.untilStep(1);
    await group.sleep(2_000);
    expect(sim.tab(2).quorate.room()).toMatchObject({ lesson: { group: { step: 1 } }, poll: null });
  });

  it('ends the group work by teaching a lesson to the whole class', async () => {
    const group = await LessonGroup.start(id, 5);
    await group.press();
    await teachLesson(group.sim, group.lesson.entry);
    await group.untilStep(1);
    for (const { quorate } of group.members)
      expect(quorate.room()).toMatchObject({ group: null, lesson: { by: group.sim.host.id } });
  });
});
