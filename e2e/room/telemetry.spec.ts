import { type BrowserContext, expect } from '@playwright/test';
import { test } from '../support/live.js';
import {
  getHostTab,
  getItemOrThrow,
  getOtherTabs,
  openRoom,
  openTab,
  startRaft,
  type Tab,
} from '../support/tabs.js';

/**
 * Returns the sequence numbers of the invariant reports that this tab has received from each node, in order
 * of receipt. An invariant report is a trace event used for safety checks.
 */
function getReceivedReportNumbers(tab: Tab, nodes: readonly string[]): Promise<number[][]> {
  return tab.page.evaluate(
    (ids) =>
      ids.map((id) =>
        window.quorate
          .trace()
          .filter((event) => event.node === id && event.run === window.quorate.status().run)
          .flatMap((event) => event.report ?? []),
      ),
    nodes,
  );
}

async function openWatcher(context: BrowserContext, origin: string, room: Tab): Promise<Tab> {
  return openTab(context, `${origin}/?room=${await room.code()}&watch=1`);
}

test('a spectator that joins late receives all trace events needed to check the invariants @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
  const leader = await startRaft(tabs);
  for (let value = 0; value < 30; value++) await leader.submit({ op: 'put', path: '/a', value });
  const gone = getItemOrThrow(getOtherTabs(tabs, getHostTab(tabs)), 0);
  const nodes = await Promise.all(tabs.map((tab) => tab.id()));
  const reportsAtHost = await getReceivedReportNumbers(getHostTab(tabs), nodes);
  await gone.close();

  const watcher = await openWatcher(context, server.url, getHostTab(tabs));
  await expect(async () => {
    const late = await getReceivedReportNumbers(watcher, nodes);
    late.forEach((numbers, i) => {
      expect(numbers.length).toBeGreaterThanOrEqual(reportsAtHost[i]?.length ?? 0);
      expect(numbers).toEqual(numbers.map((_, place) => place + 1));
    });
  }).toPass();
  await expect(watcher.page.getByText(/check is incomplete/)).toHaveCount(0);
});
