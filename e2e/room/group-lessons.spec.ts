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
  const tabs = await openRoom(context, server.url, ['Ada', 'Jun', 'Minji']);
  const { page: host } = getHostTab(tabs);
  for (const { page } of tabs) await page.setViewportSize({ width: 390, height: 844 });
  await host.evaluate(async () => {
    await window.quorate.groups.split(3, { includesHost: true });
    await window.quorate.groups.start({ kind: 'lesson', id: 'election-restriction' });
  });
  await advance(getItemOrThrow(tabs, 1).page, 2);
  await expect(host.getByRole('button', { name: /^Run it and see/ })).toBeDisabled();
  await host.keyboard.press('a');
  await expect(host.getByRole('button', { name: /Only / }).first()).toHaveAttribute('aria-pressed', 'true');
  for (const { page } of tabs) await page.getByRole('button', { name: /Only / }).last().click();
  await expect(host.getByText('3 of 3 answered')).toBeVisible();

  const lesson = await host.evaluate(() => window.quorate.room().lesson);
  expect(lesson?.isSimulated).toBe(false);
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  const closing = getItemOrThrow(tabs, ids.indexOf(lesson?.by ?? ''));
  const others = tabs.filter((tab) => tab !== closing);
  await closing.close();
  await advance(getItemOrThrow(others, 1).page, 3);
  for (const { page } of others) {
    await expect(page.getByText('Correct.')).toBeVisible(stepTimeout);
    await expect(page.getByText('Simulated', { exact: true })).toBeVisible();
  }
  const [{ page: first }, { page: second }] = [getItemOrThrow(others, 0), getItemOrThrow(others, 1)];
  await second.getByRole('button', { name: 'Back' }).click();
  await expect(first.getByLabel('Step 2 of')).toBeVisible();
  await advance(first, 3);
  await advance(first, 4);
  await second.getByRole('switch').click();
  await expect(first.getByText('committed entry lost')).toBeVisible(stepTimeout);
  await advance(first, 5);
  for (const { page } of others) {
    await expect(page.getByText('The group has finished this lesson.')).toBeVisible();
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
});
