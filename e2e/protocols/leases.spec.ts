import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { chooseScenario, openPanel } from '../support/screens/cluster-view.js';
import { generousRaftTimeouts, getHostTab, openRoom, startRun } from '../support/tabs.js';

test('Multi-Paxos: a leader with a slow clock serves a stale read, which the UI explains @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
  const holder = await startRun(tabs, 'multi-paxos', generousRaftTimeouts);
  const { page } = getHostTab(tabs);
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await chooseScenario(page, 'Slow the leader’s clock');
  await expect(page.locator('.violation-alert')).toContainText('A stale read occurred.', { timeout: 60_000 });
  await openPanel(page, 'Leases');
  // The slow clock's lease extends beyond the chart. Scaling to fit it would make the overlap unreadable.
  const findRightmostPercent = (bars: HTMLElement[]) =>
    Math.max(...bars.map(({ style }) => Number.parseFloat(style.left) + Number.parseFloat(style.width)));
  await expect
    .poll(() => page.locator('.lease-track .held').evaluateAll(findRightmostPercent))
    .toBeCloseTo(100);
  expect(await holder.submit({ op: 'get', path: '/lunch' })).toMatchObject({ value: 'pizza' });
  await openPanel(page, 'Safety');
  const safety = page.getByRole('region', { name: 'Safety' });
  await expect(safety).toContainText(/Fresh reads \(violated\)/i);
  await expect(safety).toContainText(/used its lease/);
  await page.getByRole('button', { name: 'Heal all', exact: true }).click();
  await expect(async () => {
    expect(await holder.submit({ op: 'get', path: '/lunch' })).toMatchObject({ value: 'bulgogi' });
  }).toPass();
});
