import { expect, type Page } from '@playwright/test';
import { reducedMotionOptions, test } from '../support/live.js';
import { chooseBehaviour, getByzantineNodes, openPanel } from '../support/screens/cluster-view.js';
import { resizePage } from '../support/screens/rendering.js';
import {
  getHostTab,
  getItemOrThrow,
  openRoom,
  openTab,
  setSpeedAndWait,
  waitForJoin,
} from '../support/tabs.js';

const phone = { width: 390, height: 664 };

/**
 * Checks the layout of the dialog that shows evidence of equivocation. The two conflicting messages must
 * appear side by side, one line each, within the window.
 */
async function expectReadableEvidence(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText(/signed two conflicting (PRE-)?PREPAREs/);
  await expect(dialog.getByRole('row', { name: /^request/ })).toContainText(/(?=.*“tea”).*“pizza”/);
  const cells = await dialog.locator('tr.differs td').all();
  expect(cells).toHaveLength(2);
  for (const cell of cells) {
    await expect(cell).toBeInViewport({ ratio: 0.99 });
    expect(await cell.evaluate(({ clientWidth, clientHeight }) => clientWidth > clientHeight)).toBe(true);
  }
}

test('the projector view shows an agreement violation when two students make their Byzantine nodes collude @full', async ({
  browser,
  server,
}) => {
  test.setTimeout(240_000);
  const context = await browser.newContext(reducedMotionOptions);
  const tabs = await openRoom(context, server.url, ['Prof', 'Ana', 'Ben', 'Cho']);
  const [laptop, ana, ben, cho] = [
    getHostTab(tabs).page,
    getItemOrThrow(tabs, 1).page,
    getItemOrThrow(tabs, 2).page,
    getItemOrThrow(tabs, 3).page,
  ];
  for (const page of [ana, ben, cho]) await page.setViewportSize(phone);
  const { page: projector } = await openTab(
    context,
    `${server.url}/?room=${await getHostTab(tabs).code()}&watch=1`,
  );
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  // Ana is the primary of view 0. The long timeout keeps a busy machine from deposing her.
  const voters = [...ids.slice(1), ...ids.slice(0, 1)];
  const options = { viewTimeoutMs: 16_000 };
  await laptop.evaluate((how) => window.quorate.start(how), { protocol: 'pbft', voters, options });
  await setSpeedAndWait(tabs, 1);

  for (const page of [ben, ana]) await chooseBehaviour(page, 'Collude');
  for (const page of [laptop, cho, projector]) await expect(getByzantineNodes(page)).toHaveCount(2);

  const expectViolation = async (page: Page): Promise<void> => {
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Agreement violated');
    await expect(page.locator('.headline-text')).toContainText(/has “pizza”.+Ana and Ben voted for both/);
    await expect(getByzantineNodes(page)).toHaveCount(2);
  };
  await cho.getByRole('button', { name: 'pizza', exact: true }).click();
  await expectViolation(projector);
  await expectViolation(laptop);
  for (const page of [ana, ben, cho])
    await expect(page.getByRole('heading', { name: 'Agreement violated' })).toBeVisible();
  await ana.getByRole('button', { name: 'tea', exact: true }).click();
  await expect(ana.locator('.cluster-scene')).toContainText('tea');
  await projector.reload();
  await waitForJoin(projector);
  await expectViolation(projector);

  await openPanel(laptop, 'Safety');
  await laptop.getByRole('button', { name: 'Show', exact: true }).click();
  await expectReadableEvidence(laptop);
  await expectReadableEvidence(projector);
  await resizePage(laptop, phone);
  await expectReadableEvidence(laptop);
  await context.close();
});
