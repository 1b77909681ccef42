import { type BrowserContext, expect } from '@playwright/test';
import {
  broadcast,
  broadcastDuringPartition,
  expectDelivered,
  type MessagesByPartitionSide,
  mergePartitionMessages,
} from '../support/broadcasts.js';
import { test } from '../support/live.js';
import {
  canCreateNetworkNamespaces,
  type LaunchOptions,
  launchInNamespace,
  NetworkNamespaces,
} from '../support/namespaces.js';
import type { RunningServer } from '../support/server.js';
import {
  generousRaftTimeouts,
  getItemOrThrow,
  openTab,
  type Tab,
  waitForFullMesh,
  waitForLeader,
  waitForStoresToAgree,
} from '../support/tabs.js';

type Room = {
  /** The two tabs on the machine that stays connected. The host is first. */
  readonly few: readonly Tab[];
  /** The three tabs on the machine that gets disconnected. */
  readonly many: readonly Tab[];
  readonly namespaces: NetworkNamespaces;
};

/**
 * Opens a room on two simulated machines, each a browser in its own network namespace, runs `use` and cleans
 * up.
 */
async function onTwoMachines(
  server: RunningServer,
  launchOptions: LaunchOptions,
  use: (room: Room) => Promise<void>,
): Promise<void> {
  const namespaces = await NetworkNamespaces.create(2);
  const browsers = await Promise.all(
    [0, 1].map((index) => launchInNamespace(namespaces, index, launchOptions)),
  );
  try {
    const [left, right] = browsers.map(({ context }) => context);
    if (left === undefined || right === undefined) throw new Error('Expected two browsers.');
    const origin = `http://${namespaces.address}:${server.port}`;
    const first = await openTab(left, `${origin}/?host=1&name=ada`);
    const code = await first.code();
    const join = (context: BrowserContext, name: string): Promise<Tab> =>
      openTab(context, `${origin}/?room=${code}&name=${name}`);
    const few = [first, await join(left, 'jun')];
    const many = [await join(right, 'minji'), await join(right, 'tiger'), await join(right, 'sora')];
    await waitForFullMesh([...few, ...many]);
    await use({ few, many, namespaces });
  } finally {
    for (const browser of browsers) await browser.close();
    await namespaces.close();
  }
}

async function start(tab: Tab, protocol: string, options: object): Promise<void> {
  await tab.page.evaluate(
    (text) => window.quorate.start(JSON.parse(text)),
    JSON.stringify({ protocol, options }),
  );
}

/** Waits until the browsers have closed every link between the two sides. */
async function waitUntilDisconnected(few: readonly Tab[], many: readonly Tab[]): Promise<void> {
  for (const [side, others] of [
    [few, many],
    [many, few],
  ] as const) {
    const ids = await Promise.all(others.map((tab) => tab.id()));
    for (const tab of side) {
      await tab.page.waitForFunction(
        (gone) =>
          window.quorate
            .room()
            .tabs.every(
              ({ id, link }) => !gone.includes(id) || !['direct', 'turn', 'relayed', 'silent'].includes(link),
            ),
        ids,
      );
    }
  }
}

// Network namespaces need root. Otherwise, partitions are only tested through injected faults
// (controls.spec.ts, broadcast.spec.ts).
if (canCreateNetworkNamespaces()) {
  for (const protocol of ['raft', 'multi-paxos'])
    test(`${protocol}: in a real network partition the majority keeps committing, and all nodes agree after it heals @full`, async ({
      server,
      launchOptions,
    }) => {
      await onTwoMachines(server, launchOptions, async ({ few, many, namespaces }) => {
        const tabs = [...few, ...many];
        await start(getItemOrThrow(few, 0), protocol, generousRaftTimeouts);
        await waitForLeader(tabs);
        await getItemOrThrow(few, 1).submit({ op: 'put', path: '/before', value: 1 });
        await waitForStoresToAgree(tabs);

        await namespaces.disconnect(1);
        const leader = await waitForLeader(many);
        expect(await leader.submit({ op: 'put', path: '/majority', value: 2 })).toMatchObject({ ok: true });
        let isAnswered = false;
        const waiting = getItemOrThrow(few, 1)
          .submit({ op: 'put', path: '/minority', value: 3 })
          .finally(() => {
            isAnswered = true;
          });
        await waitForStoresToAgree(many);
        expect(isAnswered).toBe(false);

        await namespaces.reconnect(1);
        expect(await waiting).toMatchObject({ ok: true });
        await waitForFullMesh(tabs);
        await waitForLeader(tabs);
        await waitForStoresToAgree(tabs);
        const get = { op: 'get', path: '/majority' } as const;
        expect(await getItemOrThrow(few, 1).submit(get)).toMatchObject({ value: 2 });
      });
    });

  for (const protocol of ['reliable', 'gossip']) {
    test(`${protocol}: after a real network partition heals, all nodes deliver the messages from both sides @full`, async ({
      server,
      launchOptions,
    }) => {
      await onTwoMachines(server, launchOptions, async ({ few, many, namespaces }) => {
        const tabs = [...few, ...many];
        await start(getItemOrThrow(few, 0), protocol, {});
        for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().running);
        await broadcast(getItemOrThrow(many, 2), 'together');
        await expectDelivered(tabs, ['together']);
        const before: MessagesByPartitionSide = [['together'], ['together']];

        await namespaces.disconnect(1);
        // The early messages are queued in links that are still open, and are lost when those close. The late
        // ones are sent without links.
        const early = await broadcastDuringPartition([few, many], before, 'cable pulled');
        await waitUntilDisconnected(few, many);
        const late = await broadcastDuringPartition([few, many], early, 'links gone');

        await namespaces.reconnect(1);
        await waitForFullMesh(tabs);
        await expectDelivered(tabs, mergePartitionMessages(late));
        await broadcast(getItemOrThrow(few, 1), 'together again');
        await expectDelivered(tabs, [...mergePartitionMessages(late), 'together again']);
      });
    });
  }
}
