import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { getHostTab, getItemOrThrow, openRoom, startRaft } from '../support/tabs.js';

test('the teacher can remove a student who fills the store, and sees no notice about honest load @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['kim', 'ada', 'eve']);
  const [host, ada, eve] = [getHostTab(tabs), getItemOrThrow(tabs, 1), getItemOrThrow(tabs, 2)];
  await startRaft(tabs);
  await ada.page.evaluate(async () => {
    const lane = async (_: unknown, i: number): Promise<void> => {
      for (let n = 0; n < 40; n++) await window.quorate.submit({ op: 'put', path: `/load/${i}`, value: n });
    };
    await Promise.all(Array.from({ length: 256 }, lane));
  });
  await eve.page.evaluate(async () => {
    const value = 'x'.repeat(16_000);
    for (let i = 0; (await window.quorate.submit({ op: 'put', path: `/x${i}`, value })).ok; ) i++;
  });
  expect(await ada.submit({ op: 'put', path: '/lunch', value: 'pizza' })).toMatchObject({ ok: true });

  await host.page.bringToFront();
  const notice = host.page.locator('.notice', { hasText: 'quota' });
  await expect(notice).toContainText('may have exceeded their quota for space in the store');
  expect((await host.room()).quotaReports).toMatchObject([{ member: await eve.id() }]);
  await notice.getByRole('button', { name: 'Remove' }).click();
  await expect(notice).toBeHidden();
  await expect(eve.page.locator('body')).toContainText('removed');
});
