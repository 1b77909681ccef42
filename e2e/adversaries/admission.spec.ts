import { expect, type Page } from '@playwright/test';
import { TestMember } from '@quorate/runtime/testing/member.js';
import { SimulatedTab } from '../bench/server-cluster/tab.js';
import { test } from '../support/live.js';
import { startServer } from '../support/server.js';
import {
  getHostTab,
  getItemOrThrow,
  getOtherTabs,
  openRoom,
  openTab,
  waitForFullMesh,
  waitForJoin,
  waitForLeader,
} from '../support/tabs.js';

const countMembers = (page: Page) => page.evaluate(() => window.quorate.members.list().length);

test('the teacher locks a room that a script has filled, and frees its places for a latecomer', async ({
  context,
}) => {
  const places = 24;
  const server = await startServer(0, '--members', String(places));
  const ghosts = Array.from({ length: places - 2 }, () => new SimulatedTab(server.url));
  try {
    const tabs = await openRoom(context, server.url, ['Kim', 'Eve']);
    const [kim, eve] = [getHostTab(tabs), getItemOrThrow(tabs, 1)];
    const code = await kim.code();
    for (const ghost of ghosts) expect(await ghost.join(code)).toBe('ok');
    const late = await context.newPage();
    await late.goto(`${server.url}/?room=${code}&name=Jun`);
    await expect(late.getByRole('alert')).toContainText('The room is full.');

    const bar = kim.page.locator('.top-bar');
    await bar.getByText('⋯').click();
    await bar.getByRole('button', { name: 'Members…' }).click();
    const dialog = kim.page.getByRole('dialog');
    await dialog.getByRole('button', { name: 'Lock the room' }).click();
    await dialog.getByRole('button', { name: 'Never appeared' }).click();
    await dialog.getByRole('checkbox', { name: 'Eve Connected' }).check();
    await dialog.getByRole('button', { name: `Remove ${places - 1} selected` }).click();
    await expect(eve.page.getByRole('alert')).toContainText('The host removed this tab');
    await expect.poll(() => ghosts.filter(({ socket }) => socket.connected).length).toBe(0);

    await late.reload();
    await expect(late.getByRole('heading', { name: 'This room is locked' })).toBeVisible();
    await dialog.getByRole('button', { name: 'Admit Jun' }).click();
    await waitForFullMesh([kim, await waitForJoin(late)]);
    expect(await countMembers(kim.page)).toBe(2);
    await dialog.getByRole('button', { name: 'Unlock' }).click();
    await openTab(context, `${server.url}/?room=${code}&name=Mia`);
  } finally {
    for (const { socket } of ghosts) socket.disconnect();
    await server.stop();
  }
});

test('a locked room admits only the teacher’s own projector page, which keeps its place when reloaded @full', async ({
  browser,
  context,
  server,
}) => {
  const kim = await openTab(context, `${server.url}/?host=1&name=Kim`);
  await kim.page.evaluate(() => window.quorate.members.lock());
  const address = `${server.url}/?room=${await kim.code()}&watch=1`;
  const projector = await openTab(context, address);
  const id = await projector.id();
  await projector.page.reload();
  expect(await (await waitForJoin(projector.page)).id()).toBe(id);
  await expect.poll(async () => (await projector.room()).version).toBe(3);
  const stranger = await browser.newPage();
  await stranger.goto(address);
  await expect(stranger.getByRole('heading', { name: 'This room is locked' })).toBeVisible();
  expect(await countMembers(kim.page)).toBe(2);
  await stranger.close();
});

test('after the server is killed with the host away, students return and a newcomer waits for the host @full', async ({
  context,
}) => {
  let server = await startServer();
  try {
    const tabs = await openRoom(context, server.url, ['Kim', 'Ada', 'Mia']);
    const [kim, ada, mia] = [getHostTab(tabs), getItemOrThrow(tabs, 1), getItemOrThrow(tabs, 2)];
    const [address, code, miaId] = [kim.page.url(), await kim.code(), await mia.id()];
    await kim.close();
    await server.stop();
    server = await startServer(server.port);
    await ada.page.reload();
    await waitForJoin(ada.page);
    await expect.poll(async () => (await ada.tabInfo(miaId))?.link).toBe('direct');
    const late = await context.newPage();
    await late.goto(`${server.url}/?room=${code}&name=Jun`);
    await expect(late.getByRole('heading', { name: 'Waiting for the host' })).toBeVisible();
    await waitForFullMesh([await openTab(context, address), ada, mia, await waitForJoin(late)]);
  } finally {
    await server.stop();
  }
});

test('a group recovers by itself once the teacher has removed a saboteur and her impostor @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['Kim', 'Eve', 'Ada', 'Jun']);
  const [kim, eve, ada] = [getHostTab(tabs), getItemOrThrow(tabs, 1), getItemOrThrow(tabs, 2)];
  const impostor = new SimulatedTab(server.url, 'websocket', new TestMember('Ada'));
  try {
    await kim.page.evaluate(async () => {
      await window.quorate.groups.split(4, { includesHost: true });
      await window.quorate.groups.start({ kind: 'protocol', protocol: 'raft' });
    });
    await waitForLeader(tabs);
    expect(await impostor.join(await kim.code())).toBe('ok');
    await eve.page.evaluate(() => window.quorate.pause());
    await expect.poll(async () => (await kim.status()).paused).toBe(true);

    await kim.page.locator('.top-bar').getByText('⋯').click();
    await kim.page.getByRole('button', { name: 'Members…' }).click();
    const dialog = kim.page.getByRole('dialog');
    await dialog.getByRole('button', { name: 'Lock the room' }).click();
    for (const name of ['Eve Connected', 'Ada (2) Never appeared'])
      await dialog.getByRole('checkbox', { name }).check();
    await expect(dialog).toContainText('Removing a friend erases the logs.');
    await dialog.getByRole('button', { name: 'Remove 2 selected' }).click();
    await expect(ada.page.getByText('A member was removed, so the cluster starts again.')).toBeVisible();
    await expect(eve.page.getByRole('alert')).toContainText('The host removed this tab');
    await eve.page.goto(`${server.url}/?room=${await kim.code()}&name=Mal`);
    await expect(eve.page.getByRole('heading', { name: 'This room is locked' })).toBeVisible();

    await ada.page.reload();
    await waitForJoin(ada.page);
    await waitForLeader(getOtherTabs(tabs, eve));
    const result = await ada.page.evaluate(() =>
      window.quorate.submit({ op: 'put', path: '/lunch', value: 'pizza' }),
    );
    expect(result).toMatchObject({ ok: true });
  } finally {
    impostor.socket.disconnect();
  }
});
