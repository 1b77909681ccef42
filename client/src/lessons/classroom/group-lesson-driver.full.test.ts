import { describe, expect, it } from 'vitest';
import { LessonGroup } from '../../../testing/lessons/group-lesson.js';
import { course } from '../curriculum.js';
import { getCurrentTask, getNextButtonEffect, isLastStep, isPollOpen } from './class-lesson.js';

/** Takes a lesson to its end. Every member answers every question. */
async function finish(group: LessonGroup, beforeNext?: () => void): Promise<void> {
  while (!isLastStep(group.lesson)) {
    const { lesson } = group;
    if (isPollOpen(lesson)) await group.answer();
    const answered = group.lesson.poll?.answered;
    const advances = getNextButtonEffect(lesson) === 'run';
    beforeNext?.();
    await group.next();
    expect(group.lesson.scenes).toHaveLength(lesson.scenes.length + Number(advances));
    if (advances) expect(group.lesson.result?.poll.counts?.last[0]).toBe(answered);
  }
}

describe.each(course)('$id', ({ id, lesson: { nodeCount } }) => {
  it.each([...new Set([4, nodeCount])])('reaches its conclusion in a group of %i', async (size) => {
    const group = await LessonGroup.start(id, size);
    await finish(group);
    expect(group.lesson.isSimulated).toBe(size < nodeCount);
  });

  it('reaches its conclusion if the members who are asked to close their tabs never return', async () => {
    const group = await LessonGroup.start(id, nodeCount);
    await finish(group, () => {
      const task = getCurrentTask(group.lesson);
      for (const tab of group.present)
        if (task?.action === 'closeTab' && task.nodes.includes(tab.id)) tab.close();
    });
  });
});
