import { type BrowserContext, expect } from '@playwright/test';
import { test } from './support/live.js';
import { hostTab, nth, openRoom, openTab, startRaft, type Tab, tabsExcept } from './support/tabs.js';

/**
 * Returns, for each node, the sequence numbers of the reports that this tab has received in the current run,
 * in order of receipt.
 */
function reportsAt(tab: Tab, nodes: readonly string[]): Promise<number[][]> {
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

test('a late spectator receives all invariant reports in order, including those of a closed tab @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
  const leader = await startRaft(tabs);
  for (let value = 0; value < 30; value++) await leader.submit({ op: 'put', path: '/a', value });
  const gone = nth(tabsExcept(tabs, hostTab(tabs)), 0);
  const nodes = await Promise.all(tabs.map((tab) => tab.id()));
  const reportsAtHost = await reportsAt(hostTab(tabs), nodes);
  await gone.close();

  const watcher = await openWatcher(context, server.url, hostTab(tabs));
  await expect(async () => {
    const late = await reportsAt(watcher, nodes);
    late.forEach((numbers, i) => {
      expect(numbers.length).toBeGreaterThanOrEqual(reportsAtHost[i]?.length ?? 0);
      expect(numbers).toEqual(numbers.map((_, place) => place + 1));
    });
  }).toPass();
  await expect(watcher.page.getByText(/check is incomplete/)).toHaveCount(0);
});
