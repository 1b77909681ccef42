import { expect, test } from '@playwright/test';
import { selectPanel } from '../support/screens/cluster-view.js';
import { findSmallText } from '../support/screens/legibility.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();

test.use({ viewport: { width: 1280, height: 720 } });

test('the projector shows each panel that the host selects, in large type and without buttons @full', async ({
  page,
}) => {
  await open(page, 'tabs=9&fixture=leader-elected');
  await page.locator('body[data-fixture=ready]').waitFor();
  await page.evaluate(() => window.quorate.resume());
  await selectPanel(page, 'Presence and locks');
  await page.getByRole('button', { name: 'Request lock' }).click();
  for (const [label, text] of [
    ['Presence and locks', /Ada\s*holds the lock/],
    ['Costs', 'Nothing measured yet.'],
    ['Membership', 'Voters (5)'],
    ['Events', 'Events'],
    ['Safety', /invariants hold/],
  ] as const) {
    await selectPanel(page, label);
    await page.keyboard.press('w');
    await expect(page.locator('.projector .results-pane')).toContainText(text);
    await expect(page.locator('.projector .results-pane button:visible')).toHaveCount(0);
    await expect(page.locator('.projector-panes > .legend')).toContainText('heartbeat');
    expect(await findSmallText(page, true)).toEqual([]);
    await page.keyboard.press('w');
  }
});

test('a projector on another machine follows the host’s panel, and survives malformed data', async ({
  page,
}) => {
  await open(page, 'tabs=9&fixture=leader-elected&watch=1');
  await page.locator('body[data-fixture=ready]').waitFor();
  const pane = page.locator('.projector .results-pane');
  const cost = { messages: 10, bytes: 1, writes: 5, delays: 2 };
  for (const [name, data, text] of [
    [
      'costs',
      JSON.stringify([{ protocol: 'zab', nodes: 3, roomCode: 'ABCDE', isViaFollower: false, cost }]),
      'ZAB, 3 nodes',
    ],
    ['events', null, 'became the leader'],
    ['costs', '[{"protocol":', 'Nothing measured yet.'],
    ['no-such-panel', null, 'Replicated log'],
  ] as const) {
    await page.evaluate((panel) => window.dev.sim.host.room.projector.setProjectorPanel(panel), {
      name,
      data,
    });
    await expect(pane).toContainText(text);
  }
});

test('a projector follows the language that is selected in another tab @full', async ({ page, context }) => {
  await open(page, 'tabs=5&fixture=leader-elected');
  await page.locator('body[data-fixture=ready]').waitFor();
  await page.keyboard.press('w');
  await page.locator('html.projected').waitFor();
  const laptop = await context.newPage();
  await open(laptop, 'tabs=1');
  await laptop.evaluate(() => localStorage.setItem('quorate.language', 'ko'));
  await expect(page.locator('.projector')).toContainText('리더');
});
