import { afterEach, beforeEach, expect, it } from 'vitest';
import { getStores, LessonGroup } from '../../../testing/lessons/group-lesson.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { createPrimaryAction, isGroupTrialPlaying, isPollRecent } from './actions.js';

beforeEach(() => stubBrowser());
afterEach(() => {
  isPollRecent.value = false;
  isGroupTrialPlaying.value = false;
});

/** Returns why the first member's Next button is disabled. */
function getDisabledReason(group: LessonGroup, lesson = group.lesson): string | null | undefined {
  const stores = getStores(group.sim.tab(1));
  return createPrimaryAction(stores, lesson).disabledReason?.(stores);
}

it('makes a group wait for an answer only while the poll is recent and the member responds', async () => {
  const group = await LessonGroup.start('election-restriction', 3);
  const { sim } = group;
  await group.next();
  await group.answer(group.present.slice(0, 2));
  expect(getDisabledReason(group)).toBeNull();
  isPollRecent.value = true;
  expect(getDisabledReason(group)).toMatch(/^Waiting for [^,]+$/);
  sim.tab(3).freeze();
  sim.advance(10_000);
  expect(getDisabledReason(group)).toBeNull();
});

it('disables a group’s Next button while a trial plays, also after Back', async () => {
  const group = await LessonGroup.start('election-restriction', 3);
  await group.next();
  await group.answer();
  isGroupTrialPlaying.value = true;
  for (const lesson of [group.lesson, { ...group.lesson, view: { step: 1 } }])
    expect(getDisabledReason(group, lesson)).toMatch(/^Playing/);
});
