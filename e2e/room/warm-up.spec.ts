import { expect, type Page } from '@playwright/test';
import { test } from '../support/live.js';
import { getNodeRows } from '../support/screens/cluster-view.js';
import { openTab, waitForJoin } from '../support/tabs.js';

const patiently = { timeout: 60_000 };
test.describe.configure({ timeout: 180_000 });

const expectWorkers = (page: Page, count: number) =>
  expect.poll(() => page.workers().length, patiently).toBe(count);

async function startCluster(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Start a cluster' }).click();
  await expect(getNodeRows(page)).toHaveCount(4, patiently);
  await page.waitForFunction(() => window.quorate.status().run !== null, undefined, patiently);
}

test('a new cluster runs in the workers that the home page has started', async ({ page, server }) => {
  await page.goto(server.url);
  await expectWorkers(page, 4);
  const warm = page.workers();
  expect(await page.evaluate(async () => (await navigator.locks.query()).held)).toEqual([]);
  await startCluster(page);
  expect(page.workers().map((worker) => warm.includes(worker))).toEqual([true, true, true, true]);
});

test('the home page terminates unused workers after a minute, and can still start a cluster', async ({
  page,
  server,
}) => {
  await page.clock.install();
  await page.goto(server.url);
  await expectWorkers(page, 4);
  await page.clock.fastForward(60_000);
  await expectWorkers(page, 0);
  await startCluster(page);
});

test('a visitor who joins a room instead keeps one worker', async ({ context, page, server }) => {
  const host = await openTab(context, `${server.url}/?host=1&name=Ada`);
  await page.goto(server.url);
  await expectWorkers(page, 4);
  await page.locator('#join-code').fill(await host.code());
  await page.locator('#join-name').fill('Jun');
  await page.keyboard.press('Enter');
  await waitForJoin(page);
  await expect.poll(() => page.workers().length).toBe(1);
});
