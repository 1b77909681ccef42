import { expect, test } from '@playwright/test';
import { getActionBar, getNodeRows } from '../support/screens/cluster-view.js';
import { listVisibleControls } from '../support/screens/controls.js';
import { resizePage } from '../support/screens/rendering.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();

test('during a run, the top bar has six controls, and a menu that works by keyboard', async ({ page }) => {
  await open(page, 'tabs=3&fixture=leader-elected');
  await page.locator('body[data-fixture=ready]').waitFor();
  const bar = page.getByRole('banner');
  await expect.poll(() => listVisibleControls(bar)).toHaveLength(6);

  await resizePage(page, { width: 320, height: 568 });
  expect((await bar.boundingBox())?.height).toBeLessThan(60);
  const menu = bar.getByLabel('Menu', { exact: true });
  const speed = bar.getByRole('slider', { name: 'Speed' });
  await menu.press('Enter');
  await expect(bar.locator('.menu[open] > .panel')).toBeInViewport({ ratio: 1 });
  await speed.click();
  await expect(speed).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(speed).toBeHidden();
  await expect(menu).toBeFocused();
});

test('the protocol changes in two taps, or after a warning if that erases work', async ({ page }) => {
  await open(page, 'page=lobby&tabs=4');
  await page.evaluate(() => window.quorate.start({ protocol: 'raft' }));
  await expect(getNodeRows(page).filter({ hasText: /term [1-9]/ })).toHaveCount(4);
  await page.getByLabel('Protocol: Raft').click();
  const pbft = page.getByRole('button', { name: 'PBFT', exact: true });
  await expect(pbft).toHaveAccessibleDescription(/Survives liars/);
  await pbft.click();
  await page.getByLabel('Protocol: PBFT').waitFor();
  await getActionBar(page).getByRole('button', { name: 'tea' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('is committed');
  await page.getByLabel('Protocol: PBFT').click();
  await page.getByRole('button', { name: 'Gossip' }).click();
  await expect(page.getByRole('alert')).toContainText('erases');
  await page.getByRole('button', { name: 'Erase and start Gossip' }).click();
  await expect(page.getByLabel('Protocol: Gossip')).toBeVisible();
});

test('a press on a protocol counts although a command arrives during it', async ({ page }) => {
  await open(page, 'page=lobby&tabs=4');
  await page.evaluate(() => window.quorate.start({ protocol: 'raft' }));
  await expect(getNodeRows(page).filter({ hasText: /term [1-9]/ })).toHaveCount(4);
  await page.getByLabel('Protocol: Raft').click();
  const item = page.getByRole('button', { name: 'PBFT' });
  await item.hover();
  await page.mouse.down();
  await getActionBar(page).getByRole('button', { name: 'tea' }).dispatchEvent('click');
  await expect(item).toHaveAttribute('aria-expanded', 'false');
  await page.mouse.up();
  await expect(page.getByRole('button', { name: 'Erase and start PBFT' })).toBeVisible();
});

test('a notice names who started a new run, and moves nothing', async ({ page }) => {
  await open(page, 'host=0&slow=20&commands=0');
  const before = await page.locator('.cluster-view').boundingBox();
  await page.evaluate(async () => {
    const { quorate } = window.dev.sim.host;
    await quorate.stop();
    await quorate.start({ protocol: 'zab' });
  });
  await expect(page.getByText('Ada started a new run of ZAB.')).toBeVisible();
  expect(await page.locator('.cluster-view').boundingBox()).toEqual(before);
});
