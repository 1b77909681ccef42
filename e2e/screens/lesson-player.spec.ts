import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { repositoryRoot } from '../support/root.js';
import { stepTimeout } from '../support/screens/lessons.js';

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

test('a learner switches a rule off and tries again', async ({ page }) => {
  await page.goto(`${file}?lesson=election-restriction&step=99`);
  const [figure, next] = [page.locator('.figure'), page.getByRole('button', { name: 'Next' })];
  await expect(next).not.toHaveClass(/main/);
  await page.getByRole('switch').waitFor();
  // A step opens by scrolling smoothly to its scene.
  await expect.poll(() => page.locator('.scene').boundingBox()).toMatchObject({ y: 0 });

  const box = await figure.boundingBox();
  await page.getByRole('switch', { checked: true }).click();
  await expect(page.locator('.scene[data-running="true"]')).toContainText('off (unsafe)');
  expect(await figure.boundingBox()).toEqual(box);
  await expect(page.locator('.scene-title.violated')).toContainText('overwrites tea', stepTimeout);
  await expect(next).toHaveClass(/main/);
  expect(await figure.ariaSnapshot()).toContain('leader, term 2');

  await page.getByRole('switch', { checked: false }).click();
  await expect(page.locator('.trial-list li')).toHaveText(
    ['on vote refused', 'off (unsafe) committed entry lost'],
    stepTimeout,
  );
});

test('a lesson stays usable if its figure throws @full', async ({ page }) => {
  // Every arrow's layout calls this function.
  await page.addInitScript(() => Reflect.deleteProperty(Math, 'hypot'));
  await page.goto(`${file}?lesson=election-restriction&step=4`);
  await expect(page.locator('.figure')).toContainText('cannot be drawn');
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.getByRole('switch')).toBeVisible();
});

test('a learner clicks who crashes, scrubs the trial, and plays on with the nodes in their places @full', async ({
  page,
}) => {
  await page.goto(`${file}?lesson=leader-election&step=99`);
  const getNode = (name: string) => page.locator('.figure').getByRole('button', { name, exact: true });
  const listPlaces = () =>
    Promise.all(
      ['Ada', 'Jun', 'Kim'].map(async (name) => {
        const { x = 0, width = 0 } = (await getNode(name).boundingBox()) ?? {};
        return x + width / 2;
      }),
    );
  await getNode('Ada').click();
  const scrubber = page.getByRole('slider', { name: 'Time in this step' });
  await scrubber.press('End');
  await expect(page.locator('.figure')).toContainText('leader, term 2');
  await scrubber.press('Home');
  await expect(page.locator('.figure')).not.toContainText('term 2');
  const places = await listPlaces();

  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.locator('.nodes-picture')).toContainText('leader, term 1');
  // The cards become wider, which moves their centres by less than 50 px.
  expect(await listPlaces()).toEqual(places.map((x) => expect.closeTo(x, -2)));
  await getNode('Ada').click();
  await page
    .getByRole('dialog', { name: 'Ada' })
    .getByRole('button', { name: /^Crash/ })
    .click();
  await expect(page.locator('.nodes-picture')).toContainText('crashed');
  await page.getByRole('button', { name: 'Back' }).click();
  await expect(page.locator('.experiment')).toBeVisible();
});

test('the figure shows a slider’s outcome before the thumb is released @full', async ({ page }) => {
  await page.goto(`${file}?lesson=stable-leader&step=99`);
  await page.getByRole('slider', { name: 'Leader changes' }).hover();
  await page.mouse.down();
  await expect(page.locator('.figure')).toContainText('round trips: 5');
  await page.mouse.move(0, 500);
  await expect(page.locator('.figure')).toContainText('round trips: 4');
});
