import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, type Page, test } from '@playwright/test';
import { repositoryRoot } from '../support/root.js';
import {
  chooseScenario,
  getResumeButton,
  openNodeInspector,
  openScenarios,
  selectPanel,
} from '../support/screens/cluster-view.js';
import { listVisibleControls } from '../support/screens/controls.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();
const playground = pathToFileURL(path.join(repositoryRoot, 'client/dist/file/playground/index.html')).href;

const maxControls = 14;
/**
 * Selects the clickable elements that do not count as controls: nodes, timeline events and submitted values.
 */
const content = '.disc, .row-name, .timeline li button, .user-text';

const places = {
  room: (page: Page) => open(page, 'page=lobby&tabs=5'),
  playground: async (page: Page) => {
    await page.goto(`${playground}?tabs=5`);
    await page.getByRole('button', { name: 'Start Raft' }).waitFor();
  },
};

for (const [place, enter] of Object.entries(places)) {
  test(`the cluster view of a ${place} shows at most ${maxControls} controls for each kind of protocol`, async ({
    page,
  }) => {
    await enter(page);
    for (const protocol of ['raft', 'paxos', 'best-effort']) {
      // A crashed node and a pause make the optional buttons appear.
      await page.evaluate(async (name) => {
        const { quorate } = window;
        await quorate.start({ protocol: name });
        await quorate.crash(quorate.status().voters.at(-1));
        await quorate.pause();
      }, protocol);
      await expect(page.getByRole('button', { name: 'Heal all' })).toBeVisible();
      const controls = await listVisibleControls(page, content);
      expect(controls.length, `${protocol}: ${controls.join(', ')}`).toBeLessThanOrEqual(maxControls);
      await page.evaluate(() => window.quorate.stop());
    }
  });
}

test('a node’s inspector submits a command from that node @full', async ({ page }) => {
  await open(page, 'slow=5&commands=0');
  await openNodeInspector(page, 'Jun');
  await page.getByRole('button', { name: /^Submit “/ }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Jun’s .* is committed/);
});

test('a message can be inspected by keyboard and by pointer, delayed and dropped @full', async ({ page }) => {
  await open(page, 'slow=20&commands=0');
  await page.evaluate(() => window.quorate.pause());
  const inspector = page.getByRole('complementary');
  await openNodeInspector(page, 'Ada');
  await inspector.getByTitle(/^Fire the heartbeat/).click();
  await openNodeInspector(page, 'Jun');
  await inspector.getByTitle('Inspect this AppendEntries').first().press('Enter');
  await expect(inspector).toBeFocused();
  await expect(inspector.getByRole('term')).toContainText(['term', 'prevLogIndex', 'leaderCommit']);

  const marker = await page.locator('.message-highlight').boundingBox();
  if (marker === null) throw new Error('The message is not highlighted.');
  await page.keyboard.press('Escape');
  await expect(inspector).toBeHidden();
  await page.mouse.click(marker.x + marker.width / 2, marker.y + marker.height / 2);
  await expect(inspector.getByRole('status')).toHaveText('Ada → Jun · in flight');
  await inspector.getByRole('button', { name: /^Delay by/ }).click();
  await expect(inspector).toContainText(/Arrives in 1[2-4]\d/);
  await inspector.getByRole('button', { name: 'Drop', exact: true }).click();
  await expect(inspector.getByRole('status')).toHaveText('Ada → Jun · dropped');
  await inspector.getByRole('button', { name: 'Duplicate all' }).click();
  await expect(inspector.getByRole('button', { name: 'Duplicate all' })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
});

test('a phone shows the whole partitioned cluster and the whole Scenarios menu', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, 'slow=5&commands=0');
  await chooseScenario(page, 'Partition the leader into a minority');
  await expect(page.locator('.partition')).toHaveCount(2);
  await expect(getResumeButton(page)).toBeVisible();
  await page.evaluate(() => scrollTo(0, 0));
  await expect(page.locator('.ring')).toBeInViewport({ ratio: 1 });
  await openScenarios(page);
  await expect(page.locator('.menu[open] > .panel')).toBeInViewport({ ratio: 1 });
});

test('on a phone, the playground neither loses the keyboard focus nor covers the diagram with the inspector @full', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await places.playground(page);
  await page.getByLabel('Number of nodes').selectOption('3');
  await expect(page.getByLabel(/is a voter$/)).toHaveCount(3);
  await expect(page.getByLabel('Number of nodes')).toBeFocused();
  await page.getByRole('button', { name: 'Start Raft' }).click();
  await chooseScenario(page, 'Crash the leader');
  await expect(page.getByText('Undo…')).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(page.locator('.branch-controls')).toBeFocused();
  await openNodeInspector(page, 'Kim');
  const inspector = page.getByRole('complementary');
  await expect(inspector).toBeFocused();
  const measureOverlap = async (): Promise<number> => {
    const [ring, sheet] = await Promise.all([page.locator('.ring').boundingBox(), inspector.boundingBox()]);
    return ring === null || sheet === null ? Number.NaN : ring.y + ring.height - sheet.y;
  };
  await expect.poll(measureOverlap).toBeLessThanOrEqual(1);
});

test('a violated invariant is reported until the user dismisses it @full', async ({ page }) => {
  await open(page, 'page=lobby&tabs=3');
  await page.evaluate(() => window.quorate.start({ protocol: 'multi-paxos' }));
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/is the leader\.$/);
  await chooseScenario(page, 'Slow the leader’s clock');
  const alert = page.locator('.violation-alert');
  await expect(alert).toContainText('A stale read occurred.');
  await page.getByRole('button', { name: 'Heal all' }).click();
  await alert.getByRole('button', { name: 'Details' }).click();
  await expect(page.getByRole('region', { name: 'Safety' })).toContainText('(violated)');
  await selectPanel(page, 'Events');
  await alert.getByRole('button', { name: 'Dismiss' }).click();
  await expect(alert).toBeHidden();
});

test('all five Paxos acceptors are visible below the chosen value on a small laptop @full', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, 'tabs=9&fixture=paxos');
  const ballots = page.getByRole('region', { name: 'Ballots' });
  await expect(ballots.getByRole('status')).toContainText('is chosen');
  await expect(ballots.getByRole('button', { name: 'Lea' })).toBeInViewport({ ratio: 1 });
});

test('the diagram draws the client that submitted the newest command @full', async ({ page }) => {
  await open(page, 'tabs=6&voters=5&slow=5&commands=0');
  await page.evaluate(() => window.dev.sim.tab(5).quorate.broadcast('tea'));
  await expect(page.locator('.client-box')).toHaveText(/^\S+ client$/);
});

test('a phone shows the first entry of each branch of a forked log @full', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, 'tabs=9&fixture=two-leaders');
  await page.locator('body[data-fixture=ready]').waitFor();
  await getResumeButton(page).click();
  await page.evaluate(() => window.dev.sim.tab(3).quorate.broadcast('noodles'));
  await expect(page.locator('.branches')).toContainText('noodles');
  const branches = page.locator('.branches > li');
  await expect(branches).toHaveCount(2);
  for (const branch of await branches.all()) {
    await branch.scrollIntoViewIfNeeded();
    await expect(branch.locator('.log-index').first()).toBeInViewport();
  }
});

test('the projector shows the partition and the logs with a poll about them @full', async ({ page }) => {
  await open(page, 'tabs=9&fixture=two-leaders');
  await page.locator('body[data-fixture=ready]').waitFor();
  await page.evaluate(() =>
    window.quorate.polls.open({
      topic: 'own',
      about: ['Which entry survives?'],
      choices: ['pizza', 'bulgogi'],
    }),
  );
  await page.keyboard.press('w');
  await expect(page.locator('.projector-poll .partition')).toHaveCount(2);
  await expect(page.locator('.projector-poll .branches')).toBeInViewport({ ratio: 1 });
});
