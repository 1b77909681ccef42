import { expect } from '@playwright/test';
import {
  freezePage,
  hidePages,
  launchBrowserWithBackgroundTabs,
  openPageInRoom,
} from '../support/background.js';
import {
  broadcast,
  broadcastDuringPartition,
  expectDelivered,
  getDeliveredMessages,
  mergePartitionMessages,
  type PartitionSides,
} from '../support/broadcasts.js';
import { test } from '../support/live.js';
import { useSharedRoom } from '../support/shared-room.js';
import { getHostTab, getItemOrThrow, setFaultsAndWait, type Tab, waitForFullMesh } from '../support/tabs.js';

const room = useSharedRoom(['ada', 'jun', 'minji', 'sora', 'tiger']);
const { tabs } = room;

test.beforeEach(() => room.reset());

/**
 * Starts a broadcast protocol in all tabs. The first three tabs and the nodes in `more` are its core nodes,
 * which the API calls voters.
 */
async function start(protocol: string, options: string, ...more: readonly string[]): Promise<void> {
  const voters = [...(await Promise.all(tabs.slice(0, 3).map((tab) => tab.id()))), ...more];
  await getHostTab(tabs).page.evaluate(
    (given) => window.quorate.start({ ...given, options: JSON.parse(given.options) }),
    { protocol, voters, options },
  );
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().running);
}

/**
 * Partitions the network by dropping all protocol messages between the two groups of tabs, in both
 * directions.
 */
async function partition([left, right]: PartitionSides): Promise<void> {
  const [few = [], many = []] = await Promise.all(
    [left, right].map((side) => Promise.all(side.map((tab) => tab.id()))),
  );
  await setFaultsAndWait(
    tabs,
    few.flatMap((one) =>
      many.flatMap((other) => [
        { kind: 'cut', from: one, to: other } as const,
        { kind: 'cut', from: other, to: one } as const,
      ]),
    ),
  );
}

test('gossip delivers the messages from both sides of a partition to all nodes after it heals @full', async () => {
  await start('gossip', '{}');
  const sides: PartitionSides = [tabs.slice(0, 2), tabs.slice(2)];
  await broadcast(getItemOrThrow(tabs, 4), 'together');
  await expectDelivered(tabs, ['together']);
  await partition(sides);
  const all = mergePartitionMessages(
    await broadcastDuringPartition(sides, [['together'], ['together']], 'apart'),
  );
  await getHostTab(tabs).page.evaluate(() => window.quorate.faults.clear());
  await expectDelivered(tabs, all);
  await broadcast(getItemOrThrow(tabs, 0), 'together again');
  await expectDelivered(tabs, [...all, 'together again']);
});

/**
 * Returns the nodes that this tab's failure detector suspects of having crashed, according to its latest
 * state event.
 */
function suspectedBy(tab: Tab): Promise<string[]> {
  return tab.page.evaluate(() => {
    const [self, { run }] = [window.quorate.nodeId(), window.quorate.status()];
    const last = window.quorate
      .trace()
      .findLast(
        (event) =>
          event.type === 'state' && event.node === self && event.run === run && event.instance === 'server',
      );
    const suspects = last?.type === 'state' ? last.observation.detail['suspects'] : null;
    return typeof suspects === 'string' ? suspects.split(' ') : [];
  });
}

test('when a sender freezes, the other nodes suspect it and relay its messages @full', async ({
  launchOptions,
  server,
}) => {
  const browser = await launchBrowserWithBackgroundTabs(launchOptions);
  try {
    const code = await getHostTab(tabs).code();
    const sender = await openPageInRoom(browser, `${server.url}/?room=${code}&name=zoe`);
    await waitForFullMesh(tabs, 1);
    await hidePages(browser, [sender]);
    const from = await sender.evaluate(() => window.quorate.nodeId());
    // Digest exchange is disabled, so a missing message can only come from its sender or from a node that
    // suspects the sender. The sender is a voter, because voters would relay for a non-voter anyway. The long
    // acceptable pause keeps a slow node on a busy machine from being suspected.
    await start('reliable', '{"syncEveryMs": 0, "detector": {"acceptablePauseMs": 3000}}', from);
    const [witness, lacking, ...others] = [
      getItemOrThrow(tabs, 0),
      getItemOrThrow(tabs, 1),
      getItemOrThrow(tabs, 2),
      getItemOrThrow(tabs, 3),
    ];
    const to = await lacking.id();
    await sender.evaluate(() => window.quorate.broadcast('to all'));
    await expectDelivered(tabs, ['to all']);
    // Cut one direction only, so that both ends still consider the link up.
    await getHostTab(tabs).page.evaluate(
      ([a = '', b = '']) => window.quorate.faults.set([{ kind: 'cut', from: a, to: b }]),
      [from, to],
    );
    // A dropped heartbeat shows that the cut has taken effect at the sender.
    await sender.waitForFunction(
      () => window.quorate.trace().some((event) => event.type === 'lost' && event.reason === 'cut'),
      { polling: 50 },
    );
    await sender.evaluate(() => window.quorate.broadcast('half'));
    await expectDelivered([witness, ...others], ['to all', 'half']);
    expect(await getDeliveredMessages(lacking)).toEqual(['to all']);
    const thaw = await freezePage(sender);
    await expectDelivered([lacking], ['to all', 'half']);
    await expect.poll(() => suspectedBy(witness)).toEqual([from]);
    expect(await countDisconnects(witness, from)).toBe(0);
    await thaw();
    await expect.poll(() => suspectedBy(witness)).toEqual([]);
  } finally {
    await browser.close();
  }
});

/** Counts how often the link between this tab's node and `peer` has gone down in the current run. */
function countDisconnects(tab: Tab, peer: string): Promise<number> {
  return tab.page.evaluate((other) => {
    const [self, { run }] = [window.quorate.nodeId(), window.quorate.status()];
    return window.quorate
      .trace()
      .filter(
        (event) =>
          event.type === 'peer' &&
          event.run === run &&
          event.node === self &&
          event.peer === other &&
          !event.up,
      ).length;
  }, peer);
}
