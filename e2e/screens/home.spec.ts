import { AxeBuilder } from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { findNodeName, getNode } from '../support/screens/cluster-view.js';
import { openParticipant } from '../support/screens/lobby.js';
import { openTab, waitForJoin } from '../support/tabs.js';

test('a click crashes the leader of the simulated cluster, and another restarts it @full', async ({
  page,
  server,
}) => {
  await page.goto(server.url);
  const demo = page.getByRole('region', { name: 'A simulated Raft cluster' });
  const name = await findNodeName(page, 'leader');
  const node = getNode(page, name);
  const row = demo.getByRole('row', { name: new RegExp(`^${name} `) });
  // These tests prefer reduced motion, so the cluster waits for the first click.
  await expect(demo.getByRole('button', { name: 'Resume' })).toBeVisible();
  await node.click();
  await expect(row).toHaveAccessibleName(/crashed/);
  await expect(demo.locator('tr[data-look=leader]')).toBeAttached({ timeout: 60_000 });
  await node.press('Enter');
  await expect(row).toHaveAccessibleName(/follower/);
});

test('the picture moves while the cluster runs, and costs no frames while it is paused @full', async ({
  page,
  server,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto(server.url);
  const listMoving = () =>
    page
      .locator('.motion')
      .evaluate((layer) =>
        [...layer.children].flatMap((each) =>
          each.getAnimations({ subtree: true }).length > 0 ? each.className : [],
        ),
      );
  await expect.poll(listMoving).toContain('motion-ring');
  // At this speed, heartbeats have no dots. An election's messages do.
  await getNode(page, await findNodeName(page, 'leader')).click();
  await expect.poll(listMoving, { intervals: [100], timeout: 60_000 }).toContain('motion-dot');
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect.poll(listMoving).toEqual([]);
  await expect(page.locator('.motion-ring').first()).toBeAttached();
});

test('hosting takes one click even if the lazy chunks fail, and reuses the name that the host chose', async ({
  page,
  server,
}) => {
  await page.route(/\/assets\/DemoPanel-/, (route) => route.abort());
  await page.goto(server.url);
  await expect(page.getByText('This part of the page did not load.')).toBeVisible();
  await page.getByRole('button', { name: 'Host a class' }).click();
  await (await openParticipant(page, 'Teacher')).getByLabel('New name for Teacher').fill('Ms Kim');
  await page.keyboard.press('Enter');
  await expect(page.locator('.participant summary')).toContainText('Ms Kim');
  await expect(page.getByText('Part of this page did not load')).toBeHidden();

  await page.goto(server.url);
  await page.getByRole('button', { name: 'Host a class' }).click();
  const { tabs } = await (await waitForJoin(page)).room();
  expect(tabs).toMatchObject([{ name: 'Ms Kim', host: true }]);
});

test('the home page is accessible, and all its links lead to pages that exist @full', async ({
  page,
  server,
}) => {
  await page.goto(server.url);
  await page.locator('.nodes-picture svg').waitFor();
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  for (const url of await page.evaluate(() => [...document.links].map(({ href }) => href)))
    expect((await page.request.head(url)).status(), url).toBe(200);
});

test('a student corrects a mistyped code, and is not offered a new node after removal @full', async ({
  page,
  context,
  server,
}) => {
  const teacher = await openTab(context, `${server.url}/?host=1&name=Prof`);
  await page.goto(server.url);
  await page.getByLabel('Room code or link').fill('maple-oter-42');
  await page.getByLabel('Your name').fill('Eve');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: 'Room not found' }).waitFor();
  await page.getByLabel('Room code or link').fill(await teacher.code());
  await page.keyboard.press('Enter');
  const id = await (await waitForJoin(page)).id();
  await teacher.page.evaluate((node) => window.quorate.members.remove(node), id);
  const heading = page.getByRole('heading', { name: 'This tab was removed' });
  await heading.waitFor();
  await page.reload();
  await heading.waitFor();
  await expect(page.getByRole('button', { name: 'Join as a new node' })).toBeHidden();
});
