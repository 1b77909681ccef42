import { beforeEach, describe, expect, it } from 'vitest';
import { getStores, LessonGroup } from '../../../testing/lessons/group-lesson.js';
import { teachLesson } from '../../../testing/lessons/teach-lesson.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { collectResults, loadQuestions } from '../groups/results/results.js';
import { answerQuestion, createBackAction, createPrimaryAction, createRerunAction } from './actions.js';
import { getShownLesson, isLastStep, isTextOutdated } from './class-lesson.js';
import { listNamesakes } from './group-lesson.js';
import { createLessonSimulation, simulateLesson } from './simulation.js';

/** A lesson of five steps. Step 2 has a question, and step 4 the experiment. */
const id = 'election-restriction';

beforeEach(() => stubBrowser());

async function startAndAnswer(): Promise<LessonGroup> {
  const group = await LessonGroup.start(id, 3);
  await group.next();
  await group.answer();
  return group;
}

function restart(group: LessonGroup): Promise<void> {
  return group.press((lesson) => createRerunAction(lesson, () => '', { step: 1 }));
}

describe('a lesson in a group', () => {
  it.each([false, true])('rejects an answer after the reveal (restarted: %s)', async (isRestarted) => {
    const group = await startAndAnswer();
    const asked = group.lesson;
    await group.next();
    if (isRestarted) {
      await restart(group);
      await group.next();
    }
    const late = answerQuestion(group.sim.tab(1).quorate, asked, 1);
    await expect(group.settle(late)).rejects.toMatchObject({ code: 'no-poll' });
    expect(group.read(group.sim.tab(1), 2).poll).toMatchObject({ phase: 'closed', ownAnswer: 0 });
  });

  it('advances once if all members press Next, and leaves the other group alone', async () => {
    const group = await LessonGroup.start(id, 3, 2);
    await group.next();
    expect(
      group.sim.tabs
        .slice(1)
        .map((tab) => group.read(tab).scenes.length)
        .sort(),
    ).toEqual([1, 1, 1, 2, 2, 2]);
  });

  it('ignores a press that was meant for an earlier step', async () => {
    const group = await startAndAnswer();
    const outdated = group.lesson;
    await group.next();
    await group.next();
    await group.press((_, stores) => createPrimaryAction(stores, outdated));
    await group.press(() => createBackAction(outdated));
    expect(group.lesson.group).toMatchObject({ step: 4, view: null });
  });

  it('keeps its answers while one member continues alone, and the others catch up', async () => {
    const group = await startAndAnswer();
    const leaving = group.present.slice(0, 2);
    expect(group.lesson.poll).toMatchObject({
      answered: 3,
      participants: 3,
      counts: null,
      correctChoice: null,
    });
    for (const tab of leaving) tab.close();
    await group.next();
    for (const tab of leaving) tab.open();
    group.sim.advance(3_000);
    for (const tab of group.present)
      expect(group.read(tab)).toMatchObject({
        group: { step: 3 },
        result: { poll: { ownAnswer: 0, counts: { last: [3, 0, 0, 0] } } },
      });
  });

  it('keeps the roles of its question after a member has gone', async () => {
    const group = await startAndAnswer();
    const { sim, present } = group;
    const members = present[0]?.quorate.room().group?.members ?? [];
    await group.settle(sim.host.quorate.members.remove(present[1]?.id ?? ''));
    present[1]?.close();
    sim.advance(3_000);
    await group.next();
    expect(present[0]?.quorate.room().group?.members).toHaveLength(2);
    expect(group.lesson).toMatchObject({ formerVoters: members, result: { poll: { ownAnswer: 0 } } });
  });

  it('gives a latecomer a free role, and renames no other node', async () => {
    const { entry, group } = (await startAndAnswer()).lesson;
    const { listNodes } = await simulateLesson(entry);
    const progress = group && { ...group, formerVoters: ['Kim'] };
    const listNames = (...members: string[]) =>
      listNodes(listNamesakes(entry.lesson, progress, members), (name) => name).map(({ name }) => name);
    const before = listNames('Kim');
    expect(listNames('Kim', 'Lea').filter((name, i) => name !== before[i])).toEqual(['Lea']);
  });

  it('goes back without losing its place or its answers', async () => {
    const group = await startAndAnswer();
    await group.press(createBackAction);
    expect(getShownLesson(group.lesson).scenes).toHaveLength(1);
    await group.next();
    expect(getShownLesson(group.lesson).poll).toMatchObject({ phase: 'open', answered: 3 });
  });

  it('keeps a question’s text while the next step plays, but not another step’s', async () => {
    const group = await startAndAnswer();
    const outdated: boolean[] = [];
    for (const played of [2, 3, 4]) {
      expect(isTextOutdated(group.lesson)).toBe(false);
      await group.next();
      outdated.push(isTextOutdated(group.read(group.sim.tab(1), played)));
    }
    expect(outdated).toEqual([false, true, false]);
    expect(isLastStep(group.lesson)).toBe(true);
  });

  it.each([id, 'zab-discovery'])(
    'has the same facts and names in %s as the teacher’s results',
    async (lessonId) => {
      const {
        lesson: { entry },
        present,
        sim,
      } = await LessonGroup.start(lessonId, 2);
      const [page, namesakes] = [getStores(sim.tab(1)), present.map((tab) => tab.id)];
      const { session, stores } = createLessonSimulation({ entry, formerVoters: namesakes }, page);
      const { scenes, listNodes } = await simulateLesson(entry);
      await session.follow(scenes.length, false);
      expect(session.scenes.value).toEqual(scenes);
      const names = listNodes(namesakes, (node) => page.roster.nameOf(node)).map(({ name }) => name);
      expect(stores.roster.tabs.map(({ name }) => name)).toEqual(names);
      expect(names).toContain(page.roster.nameOf(sim.tab(2).id));
    },
  );
});

describe('the teacher', () => {
  it('keeps a group at its step during a pause', async () => {
    const group = await LessonGroup.start(id, 3);
    const { groups } = group.sim.host.quorate;
    await group.settle(groups.setPaused(true));
    await expect(group.next()).rejects.toMatchObject({ code: 'not-allowed' });
    await group.settle(groups.setPaused(false));
    await group.next();
    expect(group.lesson.scenes).toHaveLength(2);
  });

  it('moves the group to a step, from which a member can restart the lesson', async () => {
    const group = await LessonGroup.start(id, 3);
    await group.settle(group.sim.host.quorate.groups.moveTo(2));
    expect(group.lesson.poll?.phase).toBe('open');
    await restart(group);
    expect(group.lesson).toMatchObject({ group: { step: 1 }, poll: null });
  });

  it('keeps seeing the answers after the only group has returned to the first step', async () => {
    const group = await startAndAnswer();
    const { groups } = group.sim.host.quorate;
    const activity = { kind: 'lesson', id } as const;
    await loadQuestions(activity);
    const readResults = () => {
      group.sim.advance(3_000);
      return collectResults(activity, groups.list())[0]?.groups;
    };
    await group.next();
    await restart(group);
    expect(readResults()).toMatchObject([{ counts: [3, 0, 0, 0], hasSeenAnswer: true }]);
    await group.settle(groups.moveTo(1));
    expect(readResults()).toMatchObject([{ counts: [3, 0, 0, 0], hasSeenAnswer: false }]);
  });

  it('reopens a question by moving the groups back to it', async () => {
    const group = await startAndAnswer();
    await group.next();
    await group.settle(group.sim.host.quorate.groups.moveTo(2));
    await group.settle(answerQuestion(group.sim.tab(1).quorate, group.lesson, 1));
    expect(group.read(group.sim.tab(1)).poll).toMatchObject({ phase: 'open', ownAnswer: 1 });
  });

  it('ends the group work by teaching a lesson to the whole class', async () => {
    const group = await startAndAnswer();
    await teachLesson(group.sim, group.lesson.entry);
    for (const { quorate } of group.present)
      expect(quorate.room()).toMatchObject({ group: null, lesson: { by: group.sim.host.id } });
  });
});
