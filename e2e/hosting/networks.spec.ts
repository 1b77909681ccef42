import { expect } from '@playwright/test';
import type { LinkPath } from '../../client/src/api/types.js';
import { canCreateNetworkNamespaces } from '../support/namespaces.js';
import { expectLinksInInspector } from '../support/screens/cluster-view.js';
import {
  getHostTab,
  getItemOrThrow,
  startRaft,
  type Tab,
  waitForLeader,
  waitForLinks,
} from '../support/tabs.js';
import { type SimulatedClassroomNetwork, test } from './classroom.js';
import { ReadWriteWorkload, slowRaftOptions } from './read-write-workload.js';

const noUdp = 'meta l4proto udp';

/**
 * Waits until all links between the tabs are of the given kind, such as direct or relayed, and checks that
 * the host's cluster view shows it.
 */
async function expectPath(tabs: readonly Tab[], path: LinkPath): Promise<void> {
  await waitForLinks(tabs, path, 120_000);
  await expectLinksInInspector(getHostTab(tabs).page, path === 'relayed' ? 'via the server' : path);
}

declare global {
  interface Window {
    linkStates: Set<string>;
  }
}

/**
 * Page script that periodically records the state of the page's links. It misses no outage, because a link
 * stays down for at least half a second.
 */
function watchLinks(): void {
  window.linkStates = new Set();
  setInterval(() => {
    for (const { self, link } of window.quorate.room().tabs) if (!self) window.linkStates.add(link);
  }, 50);
}

async function expectNoLinkDown(tabs: readonly Tab[]): Promise<void> {
  for (const { page } of tabs)
    expect(['direct', 'relayed', 'silent']).toEqual(
      expect.arrayContaining(await page.evaluate(() => [...window.linkStates])),
    );
}

const networks: readonly (readonly [
  string,
  (classroom: SimulatedClassroomNetwork) => Promise<void>,
  LinkPath,
])[] = [
  ['multicast is filtered', ({ namespaces }) => namespaces.filterMulticast(), 'direct'],
  [
    'clients are isolated',
    ({ filter, namespaces }) =>
      filter(`iif != lo ip saddr != ${namespaces.address}`, 'iif != lo meta nfproto ipv6', `iif lo ${noUdp}`),
    'relayed',
  ],
  ['UDP is blocked', ({ filter }) => filter(noUdp), 'relayed'],
];

// Network namespaces need root.
if (canCreateNetworkNamespaces()) {
  for (const [network, prepare, path] of networks) {
    test(`when ${network}, five Chromium and Firefox tabs use ${path} links and keep a linearizable history @full`, async ({
      classroom,
    }) => {
      test.slow();
      await prepare(classroom);
      const tabs = await classroom.openRoom();
      await waitForLinks(tabs, path, 120_000);
      await startRaft(tabs, slowRaftOptions);
      const load = new ReadWriteWorkload(tabs);
      await load.waitForCommands(60);
      await expectPath(tabs, path);
      await load.end();
    });
  }

  test('links switch from relayed to direct and back during an election without going down @full', async ({
    classroom,
  }) => {
    test.slow();
    await classroom.filter(noUdp);
    const tabs = await classroom.openRoom();
    await waitForLinks(tabs, 'relayed', 120_000);
    const leader = await startRaft(tabs, slowRaftOptions);
    for (const { page } of tabs) await page.evaluate(watchLinks);
    const load = new ReadWriteWorkload(tabs);
    await load.waitForCommands(10);
    const { epoch } = await leader.status();

    // Two of five voters keep requesting votes in the meantime. The third vote arrives just after the direct
    // path has broken.
    const down = [leader, ...tabs.filter((tab) => tab !== leader).slice(-2)];
    const ids = await Promise.all(down.map((tab) => tab.id()));
    for (const id of ids) await getHostTab(tabs).page.evaluate((node) => window.quorate.crash(node), id);
    const asking = tabs.filter((tab) => !down.includes(tab));
    for (const tab of asking)
      await expect.poll(async () => (await tab.status()).role, { timeout: 60_000 }).toContain('candidate');
    await classroom.filter();
    await expectPath(tabs, 'direct');
    await classroom.filter(noUdp);
    for (const tab of down) await tab.page.evaluate(() => window.quorate.restart());
    await expectPath(tabs, 'relayed');

    expect((await (await waitForLeader(tabs)).status()).epoch).toBeGreaterThan(epoch);
    await load.waitForCommands(30);
    await load.end();
    await expectNoLinkDown(tabs);
  });

  for (const [path, rules] of [
    ['direct', []],
    ['relayed', [noUdp]],
  ] as const) {
    test(`${path} links recover after the teacher's laptop switches Wi-Fi under load @full`, async ({
      classroom,
    }) => {
      test.slow();
      await classroom.filter(...rules);
      const tabs = await classroom.openRoom();
      await waitForLinks(tabs, path, 120_000);
      await startRaft(tabs, slowRaftOptions);
      for (const { page } of tabs) await page.evaluate(watchLinks);
      const load = new ReadWriteWorkload(tabs);
      await load.waitForCommands(20);
      await classroom.switchWifi();
      const switchedAtMs = performance.now();
      await load.waitForCommands(3);
      console.log(
        `all tabs received responses again after ${Math.round(performance.now() - switchedAtMs)} ms`,
      );
      await load.waitForCommands(20);
      await expectPath(tabs, path);
      await load.end();
      await expectNoLinkDown(tabs);
    });
  }

  test('the cluster keeps running when the laptop that runs the server changes its address @full', async ({
    classroom,
  }) => {
    test.slow();
    const tabs = await classroom.openRoom('teacher');
    await waitForLinks(tabs, 'direct', 120_000);
    await startRaft(tabs, slowRaftOptions);
    const load = new ReadWriteWorkload(tabs);
    await load.waitForCommands(10);
    await classroom.switchWifi();
    await expect
      .poll(async () => (await getItemOrThrow(tabs, 1).room()).server, { timeout: 60_000 })
      .not.toBe('online');
    await expectPath(tabs, 'direct');
    await load.waitForCommands(10);
    await load.end();
  });
}
