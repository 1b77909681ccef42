import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { advanceTo, chooseFromLessonMenu, pickLesson, requireLesson } from '../support/screens/lessons.js';
import { getHostTab, openRoom, openTab } from '../support/tabs.js';

test('the teacher is asked before a recording is discarded', async ({ context, server }) => {
  const { page } = await openTab(context, `${server.url}/?host=1&name=Ada`);
  const runAndCommit = async (value: string): Promise<void> => {
    await page.evaluate(() => window.quorate.start({ protocol: 'raft' }));
    await page.evaluate((text) => window.quorate.broadcast(text), value);
    await expect(page.getByRole('region', { name: 'Replicated log' }).getByText(value).first()).toBeVisible();
  };
  const save = async (name: string): Promise<string> => {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name }).click();
    return readFileSync(await (await download).path(), 'utf8');
  };
  await runAndCommit('fig');
  await page.evaluate(() => window.quorate.stop());
  await runAndCommit('kiwi');
  const previous = await save('Save previous recording');
  expect(previous).toContain('"fig"');
  expect(previous).not.toContain('"kiwi"');

  const asked = page.waitForEvent('dialog');
  await page.close({ runBeforeUnload: true });
  await (await asked).dismiss();
  await expect(page.getByRole('heading', { name: 'Save before you leave' })).toBeVisible();
  expect(await save('Save recording')).toContain('"kiwi"');
  await expect(page.getByRole('heading', { name: 'Everything is saved' })).toBeVisible();
});

test('the teacher is asked before repeating a lesson’s step discards its recording @full', async ({
  context,
  server,
}) => {
  const { page } = getHostTab(await openRoom(context, server.url, ['Kim', 'Ada', 'Jun', 'Lea', 'Oto']));
  const save = page.getByRole('button', { name: 'Save previous recording' });
  await pickLesson(page, requireLesson('leader-election'));
  for (const step of [1, 2]) {
    await advanceTo(page, step);
    await expect(save).toBeHidden();
    const { run } = await page.evaluate(() => window.quorate.status());
    await chooseFromLessonMenu(page, 'Run this step again');
    const download = page.waitForEvent('download');
    await save.click();
    expect(readFileSync(await (await download).path(), 'utf8')).toContain(`"${run}"`);
  }
});
