import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { startServer } from '../support/server.js';
import {
  generousRaftTimeouts,
  getHostTab,
  getItemOrThrow,
  getOtherTabs,
  openRoom,
  openTab,
  startRaft,
  startRun,
  waitForFullMesh,
  waitForLeader,
  waitForStoresToAgree,
} from '../support/tabs.js';

const names = ['ada', 'jun', 'minji', 'tomas', 'lea'];

test('five tabs with the default timeouts elect one leader and end with identical store digests @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, names);
  await startRaft(tabs, {});
  for (const [i, tab] of tabs.entries()) {
    const result = await tab.submit({ op: 'put', path: `/class/${i}`, value: i });
    expect(result).toMatchObject({ ok: true, op: 'put', version: 1 });
  }
  expect(await getItemOrThrow(tabs, 4).submit({ op: 'get', path: '/class/0' })).toMatchObject({
    ok: true,
    value: 0,
  });
  expect(await getItemOrThrow(tabs, 3).submit({ op: 'list', path: '/class' })).toMatchObject({
    paths: ['/class/0', '/class/1', '/class/2', '/class/3', '/class/4'],
  });
  await waitForStoresToAgree(tabs);
});

test("Multi-Paxos elects a new leader when the leader's tab closes, and that tab catches up when reopened @full", async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, names);
  const leader = await startRun(tabs, 'multi-paxos', generousRaftTimeouts);
  for (const tab of tabs) await tab.submit({ op: 'put', path: '/a', value: 1 });
  await waitForStoresToAgree(tabs);
  const [leaderId, address] = [await leader.id(), leader.page.url()];
  await leader.close();
  const others = getOtherTabs(tabs, leader);
  const next = await waitForLeader(others);
  expect(await next.id()).not.toBe(leaderId);
  expect(await getHostTab(others).submit({ op: 'put', path: '/a', value: 2 })).toMatchObject({ ok: true });
  const back = await openTab(context, address);
  expect(await back.id()).toBe(leaderId);
  await waitForStoresToAgree([...others, back]);
  expect(await back.submit({ op: 'get', path: '/a' })).toMatchObject({ value: 2 });
});

test('nothing commits with two of five voters left, and the pending command completes when a third returns @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, names);
  await startRaft(tabs, { ...generousRaftTimeouts, checkQuorum: true });
  await getItemOrThrow(tabs, 1).submit({ op: 'put', path: '/a', value: 'before' });
  await waitForStoresToAgree(tabs);
  const [first, second, third] = [getItemOrThrow(tabs, 0), getItemOrThrow(tabs, 1), getItemOrThrow(tabs, 2)];
  const address = third.page.url();
  for (const tab of tabs.slice(2)) await tab.close();
  const before = await first.status();
  let answered = false;
  const pending = first.submit({ op: 'put', path: '/a', value: 'after' }).finally(() => {
    answered = true;
  });
  // CheckQuorum: a leader without a quorum steps down.
  for (const tab of [first, second]) {
    await expect.poll(async () => (await tab.status()).role).not.toBe('leader');
  }
  expect((await first.status()).commitIndex).toBe(before.commitIndex);
  expect(answered).toBe(false);
  const back = await openTab(context, address);
  expect(await pending).toMatchObject({ ok: true });
  await waitForStoresToAgree([first, second, back]);
  expect(await back.submit({ op: 'get', path: '/a' })).toMatchObject({ value: 'after' });
});

test('commits continue while the signaling server is down, and a new tab can join after it restarts @full', async ({
  context,
}) => {
  let server = await startServer();
  try {
    const tabs = await openRoom(context, server.url, names.slice(0, 3));
    await startRaft(tabs);
    const code = await getHostTab(tabs).code();
    await server.stop();
    await getHostTab(tabs).page.waitForFunction(() => window.quorate.room().server !== 'online');
    expect(await getItemOrThrow(tabs, 1).submit({ op: 'put', path: '/a', value: 1 })).toMatchObject({
      ok: true,
    });
    server = await startServer(server.port);
    await Promise.all(
      tabs.map((tab) => tab.page.waitForFunction(() => window.quorate.room().server === 'online')),
    );
    const late = await openTab(context, `${server.url}/?room=${code}&name=late`);
    await waitForFullMesh([...tabs, late]);
    expect(await late.submit({ op: 'get', path: '/a' })).toMatchObject({ value: 1 });
  } finally {
    await server.stop();
  }
});

test('a single tab elects itself and commits @full', async ({ context, server }) => {
  const tabs = await openRoom(context, server.url, ['ada']);
  const leader = await startRaft(tabs);
  expect(await leader.submit({ op: 'put', path: '/alone', value: 1 })).toMatchObject({ ok: true });
  expect(await leader.submit({ op: 'get', path: '/alone' })).toMatchObject({ value: 1 });
  expect((await leader.status()).voters).toEqual([await leader.id()]);
});

test('a new run starts with an empty store and an empty history @full', async ({ context, server }) => {
  const tabs = await openRoom(context, server.url, ['ada']);
  const ada = await startRaft(tabs);
  await ada.submit({ op: 'put', path: '/a', value: 1 });
  await ada.page.evaluate(() => window.quorate.stop());
  await startRaft(tabs);
  expect(await ada.submit({ op: 'get', path: '/a' })).toMatchObject({ value: null });
  const lines = await ada.page.evaluate(() => window.quorate.history().map(({ f, type }) => `${f} ${type}`));
  expect(lines).toEqual(['get invoke', 'get ok']);
});

test("by default, the voters are ordered by when their tabs joined, even if the tabs' clocks disagree @full", async ({
  context,
  server,
}) => {
  const ada = await openTab(context, `${server.url}/?host=1&name=ada`);
  const code = await ada.code();
  await context.addInitScript(() => {
    const now = Date.now;
    Date.now = () => now() - 3_600_000;
  });
  const late = await openTab(context, `${server.url}/?room=${code}&name=jun`);
  const last = await openTab(context, `${server.url}/?room=${code}&name=minji`);
  const tabs = [ada, late, last];
  await waitForFullMesh(tabs);
  await startRaft(tabs);
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  expect((await ada.status()).voters).toEqual(ids);
});
