import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { repositoryRoot } from '../support/root.js';

const file = pathToFileURL(path.join(repositoryRoot, 'client/dist/file/playground/index.html')).href;

test.use({ viewport: { width: 390, height: 664 } });

test('a keycap chooses its answer, and a wrong prediction shows the right one', async ({ page }) => {
  await page.goto(`${file}?lesson=election-restriction&step=2`);
  const choice = page.getByRole('button', { name: /Either of them/ });
  await choice.waitFor();
  await page.keyboard.press('Tab');
  await expect(page.locator('.step-choices button').first()).toBeFocused();
  await page.keyboard.press('b');
  await expect(choice).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('button', { name: 'Run it and see' }).click();
  await page.getByRole('button', { name: 'Skip ahead' }).click();
  await expect(page.getByText('The answer: Only Jun')).toBeVisible();
});

test('a learner switches a rule off, inspects the result beside the figure, and tries again', async ({
  page,
}) => {
  await page.goto(`${file}?lesson=election-restriction&step=4`);
  const [figure, next] = [page.locator('.figure'), page.getByRole('button', { name: 'Next' })];
  await expect(next).not.toHaveClass(/main/);
  // Scroll to the switch first.
  await page.getByRole('switch').click({ trial: true });
  const box = await figure.boundingBox();
  await page.getByRole('switch', { checked: true }).click();
  await expect(page.locator('.scene[data-running="true"]')).toContainText('off (unsafe)');
  expect(await figure.boundingBox()).toEqual(box);
  await expect(page.locator('.scene-title.violated')).toContainText('overwrites tea');
  await expect(next).toHaveClass(/main/);
  expect(await figure.ariaSnapshot()).toContain('leader, term 2');

  await figure.getByRole('button', { name: /^Kim/ }).click();
  await expect(page.getByRole('complementary')).toContainText(/leader/i);
  const top = await page.getByRole('complementary').evaluate((panel) => panel.getBoundingClientRect().top);
  expect(await figure.evaluate((element) => element.getBoundingClientRect().bottom)).toBeLessThan(top);
  await page.keyboard.press('Escape');

  await page.getByRole('switch', { checked: false }).click();
  await expect(page.locator('.trial-list li')).toHaveText([
    'on vote refused',
    'off (unsafe) committed entry lost',
  ]);
});

test('a lesson stays usable if its figure throws @full', async ({ page }) => {
  // Every arrow's layout calls this function.
  await page.addInitScript(() => Reflect.deleteProperty(Math, 'hypot'));
  await page.goto(`${file}?lesson=election-restriction&step=3`);
  await expect(page.locator('.figure')).toContainText('cannot be drawn');
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.getByRole('switch')).toBeVisible();
});
