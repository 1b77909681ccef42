import { expect } from '@playwright/test';
import { test } from './support/live.js';
import { nth, openRoom, startRun, tolerantTimeouts } from './support/tabs.js';

const timeouts = { raft: tolerantTimeouts, 'multi-paxos': tolerantTimeouts, zab: {}, pbft: {} } as const;

for (const [protocol, options] of Object.entries(timeouts))
  test(`${protocol}: when the lock holder closes its tab, the next waiter gets the lock with a higher fencing token @full`, async ({
    context,
    server,
  }) => {
    const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji', 'sora']);
    await startRun(tabs, protocol, options);
    const [{ page: sharedScreen }, holder, next] = [nth(tabs, 0), nth(tabs, 2), nth(tabs, 3)];
    // The shared screen only observes and does not join the queue.
    await sharedScreen.getByRole('button', { name: 'Stage', exact: true }).click();
    await sharedScreen.getByRole('button', { name: 'Together', exact: true }).click();
    for (const { page } of [holder, next]) {
      await page.getByRole('button', { name: 'My node', exact: true }).click();
      await page.getByRole('button', { name: 'I’m here' }).click();
      await page.getByRole('button', { name: 'I want the chalk' }).click();
      await expect(page.getByRole('button', { name: /Leave the queue|Pass the chalk on/ })).toBeVisible();
    }
    const fencingToken = async (of: typeof next): Promise<number> =>
      Number(/number (\d+)/.exec(await of.page.getByText(/You have the chalk/).innerText())?.[1]);
    const before = await fencingToken(holder);
    await expect(sharedScreen.getByText('2 are here')).toBeVisible();
    await holder.close();
    await expect(sharedScreen.getByText('1 is here')).toBeVisible();
    expect(await fencingToken(next)).toBeGreaterThan(before);
  });
