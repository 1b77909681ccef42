import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { openPanel } from '../support/screens/cluster-view.js';
import {
  generousZabTimeouts,
  getHostTab,
  getItemOrThrow,
  getOtherTabs,
  openRoom,
  startRun,
} from '../support/tabs.js';

test('an equivocating ZAB leader violates agreement, and is detected by comparing what its followers received @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji', 'sora']);
  const leader = await startRun(tabs, 'zab', generousZabTimeouts);
  const others = getOtherTabs(tabs, leader);
  await getHostTab(tabs).page.evaluate(
    (node) => window.quorate.faults.set([{ kind: 'byzantine', node, strategy: 'equivocating' }]),
    await leader.id(),
  );
  await getItemOrThrow(others, 0).submit({ op: 'put', path: '/x', value: 'one thing' });
  const { page } = getItemOrThrow(others, 1);
  await openPanel(page, 'Safety');
  const safety = page.getByRole('region', { name: 'Safety' });
  await expect(safety.getByRole('listitem').filter({ hasText: 'Agreement (violated)' })).toBeVisible();
  await expect.poll(() => page.evaluate(() => window.quorate.evidence().length)).toBeGreaterThan(0);
});
