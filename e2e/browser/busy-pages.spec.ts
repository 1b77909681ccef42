import { expect, type Page, type Route } from '@playwright/test';
import { test } from '../support/live.js';
import { getOtherTabs, openRoom, startRaft } from '../support/tabs.js';

/**
 * Blocks the page's main thread with a synchronous request. Returns a function that answers the request and
 * unblocks the page.
 */
async function blockMainThread(page: Page): Promise<() => Promise<void>> {
  let answer: (route: Route) => void = () => undefined;
  const asked = new Promise<Route>((resolve) => {
    answer = resolve;
  });
  await page.route('**/held', (route) => answer(route));
  const held = page.evaluate(() => {
    const request = new XMLHttpRequest();
    request.open('GET', '/held', false);
    request.send();
  });
  const route = await asked;
  return async () => {
    await route.fulfill({ body: '' });
    await held;
  };
}

test("node workers exchange messages while their pages' main threads are blocked @full", async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
  const leader = await startRaft(tabs);
  // The first command may still be routed through the main threads.
  await leader.submit({ op: 'put', path: '/a', value: 0 });
  const releases = await Promise.all(getOtherTabs(tabs, leader).map(({ page }) => blockMainThread(page)));
  for (let value = 1; value <= 5; value += 1)
    expect(await leader.submit({ op: 'put', path: '/a', value })).toMatchObject({ ok: true });
  for (const release of releases) await release();
  for (const tab of tabs) expect(await tab.submit({ op: 'get', path: '/a' })).toMatchObject({ value: 5 });
});
