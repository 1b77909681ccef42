import { beforeEach, expect, it } from 'vitest';
import { LessonGroup } from '../../../testing/lessons/group-lesson.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { getStepText } from '../../activities/lesson/step-text.js';
import { course } from '../../course/curriculum.js';
import { getPromptedTask, isLastStep } from './class-lesson.js';

const size = 4;

beforeEach(() => stubBrowser());

it.each(course)('a group finishes $id, and nobody is asked to close a tab', async ({ id, lesson }) => {
  const group = await LessonGroup.start(id, size);
  for (const [step, { answer }] of Object.entries(lesson.steps)) {
    const scene = group.lesson.scene ?? expect.fail('no step is shown');
    expect(scene.step).toBe(step);
    expect(getPromptedTask(group.lesson)).toBeUndefined();
    const text = JSON.stringify(getStepText(lesson, scene, () => 'Ada'));
    expect(text).not.toMatch(/\b(clos|reopen)[^.]*\btabs?\b/i);
    if (isLastStep(group.lesson)) break;
    if (answer !== undefined) await group.answer();
    await group.next();
    for (const tab of group.present)
      expect(group.read(tab).result?.poll.counts?.last[0]).toBe(answer === undefined ? undefined : size);
  }
  expect(isLastStep(group.lesson)).toBe(true);
});
