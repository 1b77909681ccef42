import { devices, expect } from '@playwright/test';
import { test } from '../support/live.js';

const patiently = { timeout: 90_000 };

// A phone keeps its disks in IndexedDB.
test.use({ userAgent: devices['Pixel 7'].userAgent, viewport: { width: 390, height: 664 } });

test('Restart with an empty disk erases the stored log, which a reload does not bring back', async ({
  page,
  server,
}) => {
  test.slow();
  const narration = page.getByRole('region', { name: 'Narration' });
  const bar = page.locator('.action-bar');
  await page.goto(server.url);
  await page.getByRole('button', { name: 'Start a cluster' }).click();
  await expect(narration).toContainText('leader', patiently);
  await bar.getByRole('button', { name: 'tea', exact: true }).click();
  await expect(narration).toContainText('is committed', patiently);
  const id = await page.evaluate(() => window.quorate.nodeId());
  const readOwnLog = () =>
    page.evaluate((node) => window.quorate.status().nodes[node]?.observation.lastIndex, id);
  await expect.poll(readOwnLog, patiently).toBeGreaterThan(0);
  // No leader can repair the log during a pause.
  await page.evaluate(async () => {
    await window.quorate.pause();
    await window.quorate.crash(undefined, { flush: true });
  });
  await bar.getByRole('button', { name: 'Restart with an empty disk' }).click();
  await expect.poll(readOwnLog, patiently).toBe(0);

  await page.reload();
  await expect(page.getByRole('note')).toContainText(
    'lost its disk, which is outside the fault model',
    patiently,
  );
  await expect.poll(readOwnLog, patiently).toBe(0);
  expect(await page.evaluate(() => window.quorate.nodeId())).toBe(id);
  await page.evaluate(() => window.quorate.resume());
  await expect.poll(readOwnLog, patiently).toBeGreaterThan(0);
});
