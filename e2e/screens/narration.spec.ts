import { expect, test } from '@playwright/test';
import {
  chooseFromNodeMenu,
  crashLeader,
  getHeadline,
  getResumeButton,
  partitionLeader,
  replayOutcome,
} from '../support/screens/cluster-view.js';
import { chooseFromTopBarMenu } from '../support/screens/controls.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();

test('the status headline names the leader and the crashed nodes @full', async ({ page }) => {
  await open(page, 'slow=10&commands=0');
  const narration = page.getByRole('region', { name: 'Narration' });
  const headline = narration.getByRole('heading');
  await crashLeader(page);
  await expect(headline).toHaveText('Your node has crashed. There is no leader.');
  await expect(headline).toHaveText(/ is the new leader\.$/);
  const leads = await headline.innerText();
  await page.keyboard.press('b');
  await expect(headline).toHaveText(leads);
  await page.keyboard.press('b');
  await expect(headline).toHaveText('Your node has crashed. There is no leader.');
  // The past is shown without a leader and is read-only. The run is paused in the meantime.
  await expect(page.locator('tr[data-look=leader]')).toHaveCount(0);
  await expect((await chooseFromNodeMenu(page, 'Jun')).getByRole('button')).toHaveText(['Inspect']);
  await page.keyboard.press('Escape');
  expect(await page.evaluate(() => window.quorate.status().paused)).toBe(true);
  await page.getByRole('button', { name: 'Back to now' }).click();
  await expect(headline).toHaveText(leads);
  await expect(page.locator('tr[data-look=leader]')).toHaveCount(1);
  expect(await page.evaluate(() => window.quorate.status().paused)).toBe(false);
  await replayOutcome(page, 'became the leader');
  await expect(headline).toHaveText('Your node has crashed. There is no leader.');
  await expect(headline).toHaveText(leads);
});

test('during a partition, the headline says which side can commit @full', async ({ page }) => {
  await open(page, 'slow=5&commands=0&tabs=9&voters=5');
  await partitionLeader(page);
  const submitValue = (tab: number, value: string) =>
    page.evaluate(
      ([at, word]) => {
        const { quorate } = window.dev.sim.tab(at);
        quorate.submit({ op: 'put', path: '/lunch', value: word }).catch(() => undefined);
      },
      [tab, value] as const,
    );
  // The run pauses so that each side can submit a value.
  const resume = getResumeButton(page);
  await submitValue(0, 'pizza');
  await resume.click();
  const headline = getHeadline(page);
  await expect(headline).toHaveText(/submitted “pizza”/);
  await submitValue(4, 'bulgogi');
  await expect(headline).toHaveText(/“bulgogi” is committed/);
  await chooseFromTopBarMenu(page, 'Heal all');
  await expect(headline).toHaveText(/“pizza” is overwritten/);
});

test('the projector view shows the status headline without controls, and the host can toggle that view with a key @full', async ({
  page,
}) => {
  await open(page, 'watch=1&commands=0');
  // The last of a burst of commands, which the nodes' traces report out of order.
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Ada’s “count = 11” is committed.');
  await expect(page.getByText('maple otter 42')).toBeVisible();
  const focused = () => page.evaluate(() => document.activeElement?.tagName);
  await page.keyboard.press('Tab');
  expect(await focused()).toBe('BODY');
  await open(page, 'slow=5');
  await page.keyboard.press('w');
  await expect(page.getByRole('button', { name: /^Pause/ })).toBeHidden();
  await page.keyboard.press('w');
  await expect(page.getByRole('button', { name: /^Pause/ })).toBeVisible();
});

test('the projector view shows the speed and whether the run is paused @full', async ({ page }) => {
  await open(page, 'slow=20&watch=1');
  await expect(page.getByText('20× slower')).toBeVisible();
  await page.evaluate(() => window.dev.sim.host.quorate.pause());
  await expect(page.getByRole('status').filter({ hasText: 'paused' })).toBeVisible();
});

test('a name in a sentence stays on one line at every width', async ({ page }) => {
  await open(page, 'tabs=5&commands=0');
  await chooseFromNodeMenu(page, '민지 Minji', 'Crash');
  const name = page.getByRole('region', { name: 'Narration' }).locator('strong', { hasText: '민지 Minji' });
  const lineCounts = await name.first().evaluate((element) =>
    Array.from({ length: 30 }, (_, i) => {
      element.parentElement?.style.setProperty('width', `${10 * (i + 1)}px`);
      return element.getClientRects().length;
    }),
  );
  expect(new Set(lineCounts)).toEqual(new Set([1]));
});
