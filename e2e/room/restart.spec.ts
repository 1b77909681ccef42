import { type BrowserContext, expect } from '@playwright/test';
import { test } from '../support/live.js';
import { startServer } from '../support/server.js';
import {
  generousRaftTimeouts,
  getHostTab,
  getItemOrThrow,
  openRoom,
  openTab,
  startRaft,
  startRun,
  type Tab,
  waitForFullMesh,
  waitForJoin,
  waitForLeader,
  waitForStoresToAgree,
} from '../support/tabs.js';

const names = ['ada', 'jun', 'minji'];
const written = Array.from({ length: 20 }, (_, i) => i);

/** Writes all values and returns as soon as the last one is acknowledged. */
async function write(tabs: readonly Tab[]): Promise<void> {
  for (const i of written) {
    const tab = getItemOrThrow(tabs, i % tabs.length);
    expect(await tab.submit({ op: 'put', path: `/kept/${i}`, value: i })).toMatchObject({ ok: true });
  }
}

/** Reopens all URLs and checks that the nodes, the run and the written values are the same as before. */
async function expectRecovered(
  context: BrowserContext,
  addresses: readonly string[],
  before: { readonly ids: readonly string[]; readonly run: string | null },
): Promise<void> {
  const tabs = await Promise.all(addresses.map((address) => openTab(context, address)));
  expect(await Promise.all(tabs.map((tab) => tab.id()))).toEqual(before.ids);
  expect((await getHostTab(tabs).room()).host).toBe(true);
  await waitForFullMesh(tabs);
  await waitForLeader(tabs);
  const status = await getHostTab(tabs).status();
  expect(status).toMatchObject({ run: before.run, running: true });
  expect([...status.voters].sort()).toEqual([...before.ids].sort());
  for (const i of written) {
    expect(await getItemOrThrow(tabs, i % 3).submit({ op: 'get', path: `/kept/${i}` })).toMatchObject({
      value: i,
    });
  }
  await waitForStoresToAgree(tabs);
}

for (const protocol of ['raft', 'multi-paxos']) {
  test(`${protocol}: the room, its voters and all acknowledged writes survive killing the browser @full`, async ({
    profile,
    server,
  }) => {
    const tabs = await openRoom(await profile.context(), server.url, names);
    await startRun(tabs, protocol, generousRaftTimeouts);
    const ids = await Promise.all(tabs.map((tab) => tab.id()));
    const { run } = await getHostTab(tabs).status();
    const addresses = tabs.map((tab) => tab.page.url());
    await write(tabs);
    await profile.kill();
    await expectRecovered(await profile.context(), addresses, { ids, run });
  });

  test(`${protocol}: on plain HTTP, the room and all acknowledged writes survive killing both the browser and the server @full`, async ({
    profile,
  }) => {
    let server = await startServer();
    try {
      const tabs = await openRoom(await profile.context(), server.plainUrl, names);
      expect(await getHostTab(tabs).page.evaluate(() => window.isSecureContext)).toBe(false);
      await startRun(tabs, protocol, generousRaftTimeouts);
      const ids = await Promise.all(tabs.map((tab) => tab.id()));
      const { run } = await getHostTab(tabs).status();
      const addresses = tabs.map((tab) => tab.page.url());
      await write(tabs);
      await profile.kill();
      await server.stop();
      server = await startServer(server.port);
      await expectRecovered(await profile.context(), addresses, { ids, run });
    } finally {
      await server.stop();
    }
  });
}

test('the host is still the host of the same run after a reload @full', async ({ context, server }) => {
  const tabs = await openRoom(context, server.url, names);
  await startRaft(tabs);
  const [first, second] = [getHostTab(tabs), getItemOrThrow(tabs, 1)];
  const id = await first.id();
  const { run } = await first.status();
  await second.submit({ op: 'put', path: '/a', value: 1 });
  await first.page.reload();
  await waitForJoin(first.page);
  await waitForFullMesh(tabs);
  expect(await first.id()).toBe(id);
  expect((await first.room()).host).toBe(true);
  expect(await first.submit({ op: 'get', path: '/a' })).toMatchObject({ value: 1 });
  expect((await first.status()).run).toBe(run);
  await first.page.evaluate(() => window.quorate.stop());
  await second.page.waitForFunction(() => !window.quorate.status().running);
});
