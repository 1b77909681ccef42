import { expect, type Page, test } from '@playwright/test';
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

/** Opens the teacher's lesson menu, and returns its drop-down for the projector's panel. */
async function openPanelSelect(page: Page) {
  await page.evaluate(() => window.simulatedClass.show('teacher', 'en'));
  await page.getByLabel('Lesson menu').click();
  return page.getByRole('combobox', { name: 'Panel on the projector' });
}

async function showProjector(page: Page): Promise<void> {
  await page.evaluate(async () => {
    window.simulatedClass.settle();
    await window.simulatedClass.show('projector', 'en');
  });
}

test('during a lesson, the teacher can project another panel until the next step, but not during a question @full', async ({
  page,
}) => {
  await open(page, 'lesson=network-partition');
  await page.waitForFunction(() => 'simulatedClass' in window);
  const events = page.locator('.scene-panel .event-log');
  const select = await openPanelSelect(page);
  await select.selectOption({ label: 'Events' });
  await expect(events).toBeVisible();
  await showProjector(page);
  await expect(events).toBeVisible();

  await openPanelSelect(page);
  await expect(select).toHaveValue('events');
  await page.evaluate(() => window.simulatedClass.next());
  await expect(select).toHaveValue('');
  await showProjector(page);
  await expect(events).toHaveCount(0);

  while ((await page.locator('.lesson-poll').count()) === 0) {
    expect(await page.evaluate(() => window.simulatedClass.next())).toBe(true);
    await showProjector(page);
  }
  await expect(await openPanelSelect(page)).toBeDisabled();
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
