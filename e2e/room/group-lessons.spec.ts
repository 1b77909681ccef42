import { expect, type Page } from '@playwright/test';
import { test } from '../support/live.js';
import { getNextButton, stepTimeout } from '../support/screens/lessons.js';
import { getHostTab, getItemOrThrow, openRoom } from '../support/tabs.js';

async function advance(page: Page, step: number): Promise<void> {
  await getNextButton(page).click(stepTimeout);
  await expect(page.getByRole('img', { name: `Step ${step} of 5` })).toBeVisible(stepTimeout);
}

test('a study group finishes a lesson although the tab that runs the script closes @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['Ada', 'Jun', 'Minji', 'Lea', 'Oto']);
  const { page: host } = getHostTab(tabs);
  for (const { page } of tabs) await page.setViewportSize({ width: 390, height: 844 });
  await host.evaluate(async () => {
    await window.quorate.groups.split(5, { includesHost: true });
    await window.quorate.groups.start({ kind: 'lesson', id: 'election-restriction' });
  });
  await advance(getItemOrThrow(tabs, 1).page, 2);
  await advance(getItemOrThrow(tabs, 2).page, 3);
  await expect(host.getByRole('button', { name: /^Run it and see/ })).toBeDisabled();
  await host.keyboard.press('a');
  await expect(host.getByRole('button', { name: /The first candidate to ask/, pressed: true })).toBeVisible();
  for (const { page } of tabs) await page.getByRole('button', { name: /The others refuse to vote/ }).click();
  await expect(host.getByText('5 of 5 answered')).toBeVisible();

  const lesson = await host.evaluate(() => window.quorate.room().lesson);
  expect(lesson?.isSimulated).toBe(false);
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  const closing = getItemOrThrow(tabs, ids.indexOf(lesson?.by ?? ''));
  const others = tabs.filter((tab) => tab !== closing);
  await closing.close();
  await advance(getItemOrThrow(others, 3).page, 4);
  for (const { page } of others) {
    await expect(page.getByText('Correct.')).toBeVisible(stepTimeout);
    await expect(page.getByText('This cluster is simulated.')).toBeVisible();
  }
  await advance(getItemOrThrow(others, 0).page, 5);
  for (const { page } of others) {
    await expect(page.getByText('The group has finished this lesson.')).toBeVisible();
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
});
