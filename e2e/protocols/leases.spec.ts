import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { causeStaleRead, openPanel, showCluster } from '../support/screens/cluster-view.js';
import { chooseFromTopBarMenu } from '../support/screens/controls.js';
import { generousRaftTimeouts, getHostTab, openRoom, startRun } from '../support/tabs.js';

test('Multi-Paxos: a leader with a slow clock serves a stale read, which the UI explains @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
  const holder = await startRun(tabs, 'multi-paxos', generousRaftTimeouts);
  const { page } = getHostTab(tabs);
  await showCluster(page);
  await causeStaleRead(page);
  await expect(page.getByRole('region', { name: 'Narration' })).toContainText('A stale read occurred.', {
    timeout: 60_000,
  });
  expect(await holder.submit({ op: 'get', path: '/lunch' })).toMatchObject({ value: 'pizza' });
  await openPanel(page, 'Safety');
  const safety = page.getByRole('region', { name: 'Safety' });
  await expect(safety).toContainText(/Fresh reads \(violated\)/i);
  await expect(safety).toContainText(/used its lease/);
  await chooseFromTopBarMenu(page, 'Heal all');
  await expect(async () => {
    expect(await holder.submit({ op: 'get', path: '/lunch' })).toMatchObject({ value: 'tea' });
  }).toPass();
});
