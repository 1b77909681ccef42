import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { repositoryRoot } from '../support/root.js';
import { chooseFromNodeMenu, getActionBar } from '../support/screens/cluster-view.js';
import { findUnusableControls } from '../support/screens/legibility.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();
const offlineFile = pathToFileURL(path.join(repositoryRoot, 'client/dist/file/playground/index.html')).href;
test.use({ viewport: { width: 390, height: 664 }, reducedMotion: 'reduce' });

async function openFixture(page: Page, query: string): Promise<void> {
  await open(page, `tabs=5&fixture=${query}`);
  await page.locator('body[data-fixture=ready]').waitFor();
}

/** Checks the controls of the current screen and of each of its menus. */
async function expectUsableControls(page: Page): Promise<void> {
  const check = () => expect.poll(() => findUnusableControls(page), { message: page.url() }).toEqual([]);
  await check();
  for (const menu of await page.locator('.menu > summary:visible').all()) {
    await menu.click();
    await check();
    await menu.press('Escape');
  }
}

for (const locale of ['en', 'ko'])
  test.describe(`at 200% zoom on a phone (${locale})`, () => {
    test.use({ locale, viewport: { width: 195, height: 332 } });

    test('every control of the home page, a cluster and a poll is usable', async ({ page }) => {
      await open(page, 'page=home');
      await expectUsableControls(page);
      for (const query of ['poll&host=0', 'pbft']) {
        await openFixture(page, query);
        await expectUsableControls(page);
      }
      for (const name of [/^(Invite|초대)/, /^Aa$/]) {
        await page.getByRole('button').filter({ hasText: name }).click();
        await page.getByRole('dialog').waitFor();
        await expect.poll(() => findUnusableControls(page)).toEqual([]);
        await page.keyboard.press('Escape');
      }
    });

    test('every control of a lesson and a lab is usable @full', async ({ page }) => {
      for (const query of ['lesson=election-restriction&step=2', 'lab=get-the-message-through']) {
        await page.goto(`${offlineFile}?${query}`);
        await page.locator('.step-choices button').first().click();
        await expectUsableControls(page);
      }
      await page.locator('main .button.main').click();
      await getActionBar(page).waitFor();
      await expectUsableControls(page);
    });
  });

test('text follows the browser’s default font size', async ({ page, context }) => {
  const session = await context.newCDPSession(page);
  await session.send('Page.setFontSizes', { fontSizes: { standard: 24 } });
  await openFixture(page, 'pbft');
  await expect(getActionBar(page).getByRole('button').first()).toHaveCSS('font-size', '22.5px');
  await expectUsableControls(page);
});

const getStyle = (element: Locator, property: string) =>
  element.evaluate((each, name) => getComputedStyle(each).getPropertyValue(name), property);

test('high contrast shows a pressed button, and draws the picture in the system’s palette', async ({
  page,
}) => {
  await openFixture(page, 'leader-elected');
  await chooseFromNodeMenu(page, 'Ada', 'Clock', 'Almost stopped');
  const menu = await chooseFromNodeMenu(page, 'Ada', 'Clock');
  const pressed = menu.locator('[aria-pressed=true]');
  const other = menu.locator('[aria-pressed=false]').first();
  await pressed.waitFor();
  for (const [colorScheme, canvas] of [
    ['dark', 'rgb(0, 0, 0)'],
    ['light', 'rgb(255, 255, 255)'],
  ] as const) {
    await page.emulateMedia({ forcedColors: 'active', colorScheme });
    await expect(page.locator('body')).toHaveCSS('background-color', canvas);
    await expect(pressed).not.toHaveCSS('color', await getStyle(other, 'color'));
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    await expect(page.locator('.logs-picture .haloed').first()).toHaveCSS('stroke', canvas);
  }
});
