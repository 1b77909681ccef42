import { expect, type Locator, type Page } from '@playwright/test';
import type { CourseEntry } from '../../../client/src/activities/lesson/lesson.js';
import { course, findLesson } from '../../../client/src/course/curriculum.js';

/**
 * Timeout for one lesson step. It is longer than any timeout in a lesson script, so that a stuck step shows
 * its own error first.
 */
export const stepTimeout = { timeout: 150_000 };

/** Returns the lesson with this ID. Throws if the course has none. */
export function requireLesson(id: string): CourseEntry {
  const entry = findLesson(id);
  if (entry === undefined) throw new Error(`The course has no lesson ${id}.`);
  return entry;
}

export function getNextButton(teacher: Page): Locator {
  return teacher.locator('.lesson-buttons > .button:last-child');
}

/** Starts a lesson from the teacher's lobby. */
export async function pickLesson(teacher: Page, entry: CourseEntry): Promise<void> {
  await teacher.getByRole('button', { name: 'Teach a lesson…' }).click();
  const button = teacher.locator('.teach-units').getByRole('button').nth(course.indexOf(entry));
  await button.click();
  await expect(teacher.getByRole('heading', { name: entry.lesson.text.value.title, level: 1 })).toBeVisible();
}

/** Waits until the teacher can press Next again, and returns the number of the step. */
export async function waitForStep(teacher: Page): Promise<number> {
  await expect(getNextButton(teacher)).toBeEnabled(stepTimeout);
  const lesson = await teacher.evaluate(() => window.quorate.room().lesson);
  expect(lesson?.status, `after ${lesson?.scenes.at(-1)?.step}`).toBe('waiting');
  const step = lesson?.scenes.length ?? 0;
  await expect(teacher.locator('.lesson-progress .reached')).toHaveCount(step);
  return step;
}

/** Presses Next until the lesson has reached a step. Opening, skipping or closing a poll may take a press of its own. */
export async function advanceTo(teacher: Page, step: number): Promise<void> {
  const readVersion = () => teacher.evaluate(() => window.quorate.room().version);
  while ((await waitForStep(teacher)) < step) {
    const before = await readVersion();
    await getNextButton(teacher).click();
    const skip = getNextButton(teacher).filter({ hasText: /Continue without|기다리지 않고/ });
    await expect.poll(async () => (await readVersion()) > before || (await skip.isVisible())).toBe(true);
  }
}

export async function chooseFromLessonMenu(teacher: Page, name: string): Promise<void> {
  await teacher.getByLabel('Lesson menu').click();
  await teacher.getByRole('button', { name }).click();
}
