import { expect, type Page, test } from '@playwright/test';
import { findObscuredText, findSeriousAxeViolations, findSmallText } from '../support/screens/legibility.js';
import { resizePage } from '../support/screens/rendering.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();

/** Checks the current page on a phone, a laptop and the projector. `items` must all fit on the projector. */
async function checkLayout(page: Page, items: string): Promise<void> {
  for (const size of [
    { width: 360, height: 640 },
    { width: 1280, height: 720 },
  ]) {
    await resizePage(page, size);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(size.width);
    expect(await findObscuredText(page)).toEqual([]);
  }
  expect(await findSeriousAxeViolations(page)).toEqual([]);
  await page.keyboard.press('w');
  await expect(page.locator('html')).toHaveClass(/projected/);
  await expect(page.locator('.group-row.stuck, .group-run')).toHaveCount(0);
  await expect(page.locator(items).last()).toBeInViewport({ ratio: 0.95 });
  expect([...(await findSmallText(page, true)), ...(await findObscuredText(page))]).toEqual([]);
  await page.keyboard.press('w');
}

for (const [count, locale] of [
  [2, 'ko'],
  [6, 'en'],
  [14, 'en'],
  [30, 'en'],
  [30, 'ko'],
] as const)
  test.describe(locale, () => {
    test.use({ locale });
    test(`the overview and the results of ${count} groups fit every screen @full`, async ({ page }) => {
      await open(page, `groups=${count}`);
      await expect(page.locator('.group-row')).toHaveCount(count);
      await expect(page.locator('.group-row.stuck').last()).toBeInViewport();
      await checkLayout(page, '.group-row.working');
      await page.getByRole('button', { name: /Compare results|결과 비교/ }).click();
      await checkLayout(page, '.class-prediction, .group-results > li');
    });
  });
