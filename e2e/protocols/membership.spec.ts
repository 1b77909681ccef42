import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import {
  generousRaftTimeouts,
  getHostTab,
  getOtherTabs,
  openRoom,
  openTab,
  startRaft,
  type Tab,
  waitForFullMesh,
  waitForLeader,
  waitForStoresToAgree,
} from '../support/tabs.js';

/** Options that compact the log so often that a new node needs a snapshot to catch up. */
const compacting = { ...generousRaftTimeouts, snapshotEveryEntries: 20, snapshotTrailingEntries: 5 };

async function reconfigure(tabs: readonly Tab[], voters: readonly Tab[]): Promise<void> {
  const ids = await Promise.all(voters.map((tab) => tab.id()));
  await getHostTab(tabs).page.evaluate((given) => window.quorate.reconfigure(given), ids);
}

async function votersOf(tab: Tab): Promise<string[]> {
  return [...(await tab.status()).voters].sort();
}

test('a sixth tab joins as a voter and catches up from a snapshot, and the leader can then be removed @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji', 'tomas', 'lea']);
  await startRaft(tabs, compacting);
  for (let i = 0; i < 60; i += 1) {
    expect(await getHostTab(tabs).submit({ op: 'put', path: `/kept/${i}`, value: i })).toMatchObject({
      ok: true,
    });
  }

  const code = await getHostTab(tabs).code();
  const late = await openTab(context, `${server.url}/?room=${code}&name=noor`);
  const six = [...tabs, late];
  await waitForFullMesh(six);
  expect((await late.status()).role).toBe('client');
  await reconfigure(tabs, six);
  await expect.poll(() => votersOf(late)).toHaveLength(6);
  await waitForStoresToAgree(six);
  // The trace can lag behind the status.
  const hasInstalled = () =>
    late.page.evaluate(() =>
      window.quorate.trace().some((event) => event.type === 'snapshot' && event.phase === 'installed'),
    );
  await expect.poll(hasInstalled).toBe(true);
  expect(await late.submit({ op: 'get', path: '/kept/59' })).toMatchObject({ value: 59 });

  const leader = await waitForLeader(six);
  const rest = getOtherTabs(six, leader);
  await reconfigure(tabs, rest);
  const next = await waitForLeader(rest);
  expect(next).not.toBe(leader);
  expect(await votersOf(next)).toHaveLength(5);
  expect(await votersOf(next)).not.toContain(await leader.id());
  expect(await next.submit({ op: 'put', path: '/after', value: 'removed' })).toMatchObject({ ok: true });
  await waitForStoresToAgree(rest);
  // A removed voter can still submit commands as a client.
  await expect.poll(async () => (await leader.status()).role).toBe('client');
  expect(await leader.submit({ op: 'get', path: '/after' })).toMatchObject({ value: 'removed' });
});

test('a cluster shrinks from five voters to one and grows back while serving every read and write @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji', 'tomas', 'lea']);
  await startRaft(tabs, compacting);
  let isOver = false;
  /** Writes a value and reads it back in a loop. Every tab does this, whether or not it is a voter. */
  const use = async (tab: Tab, path: string): Promise<number> => {
    let count = 0;
    for (; !isOver; count += 1) {
      expect(await tab.submit({ op: 'put', path, value: count })).toMatchObject({ ok: true });
      expect(await tab.submit({ op: 'get', path })).toMatchObject({ value: count });
    }
    return count;
  };
  const change = async () => {
    // The host is first and always stays a voter. The leader may be among those removed.
    for (const count of [4, 3, 2, 1, 2, 3, 4, 5]) {
      await reconfigure(tabs, tabs.slice(0, count));
      await expect.poll(() => votersOf(getHostTab(tabs))).toHaveLength(count);
      const { appliedIndex } = await getHostTab(tabs).status();
      // Make sure that commands are committed under each configuration.
      await expect
        .poll(async () => (await getHostTab(tabs).status()).appliedIndex)
        .toBeGreaterThan(appliedIndex + tabs.length);
    }
  };
  const uses = tabs.map((tab, i) => use(tab, `/load/${i}`));
  await Promise.race([change(), Promise.all(uses)]).finally(() => {
    isOver = true;
  });
  for (const count of await Promise.all(uses)) expect(count).toBeGreaterThan(0);
  await waitForStoresToAgree(tabs);
});
