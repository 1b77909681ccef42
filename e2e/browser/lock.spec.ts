import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { selectPanel } from '../support/screens/cluster-view.js';
import { expandRow } from '../support/screens/my-node.js';
import { useSharedRoom } from '../support/shared-room.js';
import { generousRaftTimeouts, getItemOrThrow, startRun } from '../support/tabs.js';

const timeouts = {
  raft: generousRaftTimeouts,
  'multi-paxos': generousRaftTimeouts,
  zab: {},
  pbft: {},
} as const;

const room = useSharedRoom(['ada', 'jun', 'minji', 'sora']);
const { tabs } = room;

test.beforeEach(() => room.reset());

for (const [protocol, options] of Object.entries(timeouts))
  test(`${protocol}: when the lock holder closes its tab, the next waiter gets the lock with a higher fencing token @full`, async () => {
    await startRun(tabs, protocol, options);
    const [{ page: sharedScreen }, holder, next] = [
      getItemOrThrow(tabs, 0),
      getItemOrThrow(tabs, 2),
      getItemOrThrow(tabs, 3),
    ];
    // The shared screen only observes and does not join the queue.
    await sharedScreen.getByRole('button', { name: 'Cluster', exact: true }).click();
    await selectPanel(sharedScreen, 'Presence and locks');
    for (const { page } of [holder, next]) {
      await page.getByRole('button', { name: 'My node', exact: true }).click();
      await expandRow(page, 'Presence and locks');
      await page.getByRole('button', { name: 'Check in' }).click();
      await page.getByRole('button', { name: 'Request lock' }).click();
      await expect(page.getByRole('button', { name: /Leave queue|Release lock/ })).toBeVisible();
    }
    const fencingToken = async (of: typeof next): Promise<number> =>
      Number(/ticket (\d+)/.exec(await of.page.getByText(/You hold the lock/).innerText())?.[1]);
    const before = await fencingToken(holder);
    await expect(sharedScreen.getByText('2 present')).toBeVisible();
    await holder.close();
    await expect(sharedScreen.getByText('1 present')).toBeVisible();
    expect(await fencingToken(next)).toBeGreaterThan(before);
  });
