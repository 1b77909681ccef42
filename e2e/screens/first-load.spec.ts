import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { openTab, waitForJoin } from '../support/tabs.js';

/**
 * Maximum transfer size of the scripts, styles and fonts that a phone loads to join a room. See
 * docs/benchmarks.md for measurements.
 */
const maxFirstLoadBytes = 200_000;
/** Matches the lazily loaded chunks. Joining must work even if they fail to load. */
const lazyChunks = /\/assets\/(?:registry|browser-relay|run-screens|fonts|translations|qr-drawing)-/;

test('a phone can join a room within the download size budget, even if the lazily loaded chunks are unavailable', async ({
  context,
  server,
}) => {
  const host = await openTab(context, `${server.url}/?host=1&name=Ada`);
  const page = await context.newPage();
  await page.route(lazyChunks, (route) => route.abort());
  const sizes = new Map<string, number>();
  page.on('response', (response) => {
    if (response.url().includes('/assets/'))
      sizes.set(response.url(), Number(response.headers()['content-length']));
  });
  await page.goto(`${server.url}/?room=${await host.code()}&name=Jun`);
  await waitForJoin(page);
  // The measured assets include the node worker.
  expect([...sizes.keys()].filter((url) => url.includes('/assets/node-worker-'))).toHaveLength(1);
  const bytes = [...sizes.values()].reduce((sum, size) => sum + size);
  console.log(`first load: ${bytes} bytes`);
  expect(bytes).toBeLessThan(maxFirstLoadBytes);

  await expect(page.getByRole('heading', { name: 'You have joined.' })).toBeVisible();
  await expect(page.getByRole('main').getByRole('alert')).toContainText('reload this tab');
  await page.unroute(lazyChunks);
  await page.reload();
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'Cluster', exact: true })).toBeVisible();
});
