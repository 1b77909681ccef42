import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { chooseFromNodeMenu } from '../support/screens/cluster-view.js';
import { useSharedRoom } from '../support/shared-room.js';
import { getHostTab } from '../support/tabs.js';

/* Checks that a mid-broadcast crash stages exactly the same situation every time on real tabs. */

const protocols = ['best-effort', 'reliable', 'gossip'] as const;
const rounds = 20;

const { tabs } = useSharedRoom(['ada', 'jun', 'minji', 'sora']);

/** Returns, for each tab, whether its own node has delivered a message in the current run. */
function haveDelivered(): Promise<boolean[]> {
  const hasDelivered = (): boolean => {
    const { quorate } = window;
    const [self, { run }] = [quorate.nodeId(), quorate.status()];
    return quorate
      .trace()
      .some((event) => event.type === 'delivery' && event.node === self && event.run === run);
  };
  return Promise.all(tabs.map(({ page }) => page.evaluate(hasDelivered)));
}

/** Starts a run at full speed, presses the button, and checks who has the message before and after resuming. */
async function crashSenderMidBroadcast(protocol: (typeof protocols)[number]): Promise<void> {
  const { page } = getHostTab(tabs);
  const voters = await Promise.all(tabs.map((tab) => tab.id()));
  await page.evaluate((options) => window.quorate.start(options), { protocol, voters });
  if (protocol === 'gossip') await page.waitForFunction(hasNeighbours, tabs.length - 1);
  await chooseFromNodeMenu(page, 'ada', 'Crash mid-broadcast');
  await page.waitForFunction(() => !window.quorate.status().running);
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().paused);
  await expect.poll(haveDelivered).toEqual([true, true, true, false]);
  await page.evaluate(() => window.quorate.resume());
  await expect.poll(haveDelivered).toEqual([true, true, true, protocol !== 'best-effort']);
  await page.evaluate(() => window.quorate.stop());
}

/** Page script that returns whether this tab's node has this many neighbours in the gossip overlay. */
function hasNeighbours(count: number): boolean {
  const { quorate } = window;
  const state = quorate
    .trace()
    .findLast((event) => event.type === 'state' && event.node === quorate.nodeId());
  if (state?.type !== 'state' || state.run !== quorate.status().run) return false;
  const { eager, lazy } = state.observation.detail;
  return `${eager} ${lazy}`.trim().split(/ +/).length === count;
}

for (const protocol of protocols)
  test(`${protocol}: a sender that crashes mid-broadcast reaches exactly the intended nodes${protocol === 'reliable' ? '' : ' @full'}`, () =>
    crashSenderMidBroadcast(protocol));

for (const protocol of protocols)
  test(`${protocol}: a sender that crashes mid-broadcast reaches exactly the intended nodes, ${rounds} times in a row @sweep`, async () => {
    for (let round = 1; round <= rounds; round++)
      await test.step(`round ${round}`, () => crashSenderMidBroadcast(protocol));
  });
