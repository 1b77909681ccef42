import { expect } from '@playwright/test';
import { closeOneConnection, countConnections, recordConnections } from '../support/connections.js';
import { test } from '../support/live.js';
import { showRoom } from '../support/screens/cluster-view.js';
import { openNetworkDialog } from '../support/screens/lobby.js';
import { startServer } from '../support/server.js';
import {
  getHostTab,
  getItemOrThrow,
  openRoom,
  openTab,
  startRaft,
  waitForFullMesh,
  waitForJoin,
  waitForStoresToAgree,
} from '../support/tabs.js';

test('with the server killed, a lost link is restored by signaling through other tabs, and commits continue @full', async ({
  context,
}) => {
  const server = await startServer();
  await recordConnections(context);
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji', 'tomas']);
  await startRaft(tabs);
  await getHostTab(tabs).submit({ op: 'put', path: '/a', value: 1 });
  await server.stop();
  for (const tab of tabs) await expect.poll(async () => (await tab.room()).server).toBe('offline');
  // The link is restored whether the offering or the answering side loses it.
  for (const { page } of [getItemOrThrow(tabs, 0), getItemOrThrow(tabs, 3), getItemOrThrow(tabs, 1)]) {
    const { made } = await countConnections(page);
    await closeOneConnection(page);
    await expect
      .poll(async () => {
        const now = await countConnections(page);
        return now.made > made ? now.up : 0;
      })
      .toBe(3);
  }
  await waitForFullMesh(tabs);
  expect(await getItemOrThrow(tabs, 2).submit({ op: 'put', path: '/a', value: 2 })).toMatchObject({
    ok: true,
  });
  expect(await getItemOrThrow(tabs, 3).submit({ op: 'get', path: '/a' })).toMatchObject({ value: 2 });
  await waitForStoresToAgree(tabs);
});

test("while the server's signaling is stopped, the cluster keeps working but new tabs cannot join @full", async ({
  context,
  server,
}) => {
  await recordConnections(context);
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
  await startRaft(tabs);
  expect(await getItemOrThrow(tabs, 1).errorCodeOf('quorate.stopSignaling()')).toBe('not-host');
  const stop = getHostTab(tabs).page.getByRole('button', { name: 'Disconnect server' });
  await showRoom(getHostTab(tabs).page);
  await openNetworkDialog(getHostTab(tabs).page);
  await stop.click();
  for (const tab of tabs) {
    await expect.poll(() => tab.room()).toMatchObject({ server: 'offline', signalingEnabled: false });
    await expect(
      tab.page.getByText('Signaling is off, so new tabs can’t connect. The cluster keeps running.'),
    ).toBeVisible();
  }
  const applicant = await context.newPage();
  await applicant.goto(`${server.url}/?room=${await getHostTab(tabs).code()}&name=lea`);
  const { page } = getItemOrThrow(tabs, 2);
  const { made } = await countConnections(page);
  await closeOneConnection(page);
  await expect
    .poll(async () => {
      const now = await countConnections(page);
      return now.made > made ? now.up : 0;
    })
    .toBe(2);
  expect(await getItemOrThrow(tabs, 1).submit({ op: 'put', path: '/a', value: 1 })).toMatchObject({
    ok: true,
  });
  await waitForStoresToAgree(tabs);
  await expect(applicant.getByRole('heading', { name: 'Waiting for the host' })).toBeVisible();

  expect(await getItemOrThrow(tabs, 1).errorCodeOf('quorate.resumeSignaling()')).toBe('not-host');
  await getHostTab(tabs).page.getByRole('button', { name: 'Reconnect server' }).click();
  const newcomer = await waitForJoin(applicant);
  await waitForFullMesh([...tabs, newcomer]);
  for (const tab of [...tabs, newcomer])
    await expect.poll(() => tab.room()).toMatchObject({ server: 'online', signalingEnabled: true });
  await expect(getHostTab(tabs).page.getByText('Signaling is off')).toHaveCount(0);
});

test('@full with signaling stopped, a host that closed its tab can rejoin its room', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
  const [address, id] = [getHostTab(tabs).page.url(), await getHostTab(tabs).id()];
  await getHostTab(tabs).page.evaluate(() => window.quorate.stopSignaling());
  for (const tab of tabs) await expect.poll(async () => (await tab.room()).server).toBe('offline');
  await getHostTab(tabs).close();
  const others = tabs.slice(1);
  // Only the host can resume signaling, so the other tabs reconnect to the server while the host is
  // unreachable.
  for (const tab of others)
    await expect.poll(async () => (await tab.room()).server, { timeout: 40_000 }).toBe('online');
  const back = await openTab(context, address);
  expect(await back.id()).toBe(id);
  await waitForFullMesh([back, ...others]);
  for (const tab of [back, ...others])
    await expect
      .poll(() => tab.room(), { timeout: 20_000 })
      .toMatchObject({ server: 'offline', signalingEnabled: false });
  await back.page.evaluate(() => window.quorate.resumeSignaling());
  for (const tab of [back, ...others])
    await expect.poll(async () => (await tab.room()).server).toBe('online');
});
