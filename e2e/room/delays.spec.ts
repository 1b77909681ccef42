import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { openLab } from '../support/screens/labs.js';
import {
  advanceTo,
  getNextButton,
  pickLesson,
  requireLesson,
  stepTimeout,
  waitForStep,
} from '../support/screens/lessons.js';
import { getHostTab, getItemOrThrow, openRoom } from '../support/tabs.js';

test('a lesson keeps its question and continues in a simulation when a needed tab is lost @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['Prof', 'Ada', 'Jun', 'Minji']);
  const { page: teacher } = getHostTab(tabs);
  const { page: student } = getItemOrThrow(tabs, 1);
  await pickLesson(teacher, requireLesson('byzantine-primary'));
  await advanceTo(teacher, 2);
  await expect(student.evaluate(() => window.quorate.crash())).rejects.toThrow('only what the step asks for');
  await student.locator('.step-choices button').first().click();
  await expect(teacher.getByText('1 of 3 answered')).toBeVisible();
  const question = await teacher.locator('.lesson-poll').innerText();

  await getItemOrThrow(tabs, 3).close();
  await getNextButton(teacher).click();
  await expect(student.getByText('This step was waiting for Minji.')).toBeVisible(stepTimeout);
  await expect(student.locator('.step-question')).toBeVisible();
  await expect(student.getByText(/^Simulated( in a new run)?$/)).toBeVisible(stepTimeout);
  expect(await waitForStep(teacher)).toBe(3);
  expect(question).toContain(await teacher.locator('.distribution h2').innerText());
  // The simulated replicas have the names and roles of the real ones, so the answer still fits the explanation.
  await expect(teacher.locator('.right-answer')).toContainText('Neither');
  await expect(teacher.locator('.lesson-step')).toContainText('and Prof have a quorum');
  await expect(teacher.locator('.scene')).toContainText('Prof');
  await expect(teacher.locator('.answer-count').first()).toHaveText('1');
});

test('the last member of a group restarts a lab’s round with spare nodes @full', async ({
  context,
  server,
}) => {
  const { teacher, group } = await openLab(context, server.url, 'crash-raft', 3);
  await group.startRound();
  const { players } = await group.untilGoal('elect');
  await group.close(...players.slice(1));
  const page = group.pageOf();
  await expect(page.getByRole('heading', { name: /Too many faults|reach a quorum/ })).toBeVisible(
    stepTimeout,
  );
  await group.chooseFromMenu('Restart round');
  await page.getByRole('button', { name: 'Start without waiting' }).click();
  await expect(page.getByRole('rowheader')).toContainText(['Iris', 'Kofi'], stepTimeout);
  await expect(teacher.page.getByRole('alert')).toHaveCount(0);
});
