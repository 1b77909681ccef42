import { expect } from '@playwright/test';
import { freezePage, launchBrowserWithBackgroundTabs, openPageInRoom } from '../support/background.js';
import { insecureHostname, insecureHostnameArg } from '../support/harness.js';
import { test } from '../support/live.js';
import {
  getHostTab,
  getItemOrThrow,
  openRoom,
  openTab,
  startRaft,
  waitForFullMesh,
  waitForJoin,
  waitForStoresToAgree,
} from '../support/tabs.js';

test('the newest tab continues a node, and an older one can take it back or add a second node @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'tiger']);
  const [others, first] = [tabs.slice(0, 2), getItemOrThrow(tabs, 2)];
  const id = await first.id();
  await startRaft(tabs);
  // A duplicated tab has the original's URL and a copy of its session storage.
  const opening = context.waitForEvent('page');
  await first.page.evaluate(() => void window.open(location.href));
  const copy = await waitForJoin(await opening);
  expect(await copy.id()).toBe(id);
  expect(await copy.submit({ op: 'put', path: '/a', value: 1 })).toMatchObject({ ok: true });
  await waitForStoresToAgree([...others, copy]);
  await getHostTab(tabs).page.evaluate(() => window.quorate.stop());

  await first.page.getByRole('link', { name: 'Continue here' }).click();
  await copy.page.getByRole('button', { name: 'Add a second node' }).click();
  await copy.page.waitForURL((url) => url.searchParams.get('name') === 'tiger 2');
  expect(await (await waitForJoin(first.page)).id()).toBe(id);
  expect(await (await waitForJoin(copy.page)).id()).not.toBe(id);
  await waitForFullMesh([...others, first, copy]);
});

for (const hostname of ['localhost', insecureHostname])
  test(`on ${hostname}, a new tab continues the node of a tab that froze as it was hidden @full`, async ({
    launchOptions,
    server,
  }) => {
    const browser = await launchBrowserWithBackgroundTabs(launchOptions, [insecureHostnameArg]);
    try {
      const address = Object.assign(new URL('/?host=1&name=ada', server.url), { hostname });
      const former = await openPageInRoom(browser, address.href);
      await former.evaluate(async () => {
        await window.quorate.start({ protocol: 'raft', voters: [window.quorate.nodeId()] });
        await window.quorate.submit({ op: 'put', path: '/a', value: 1 });
      });
      const thaw = await freezePage(former);
      const page = await openPageInRoom(browser, former.url());
      const read = () => page.evaluate(() => window.quorate.submit({ op: 'get', path: '/a' }));
      expect(await read()).toMatchObject({ value: 1 });
      await thaw();
      await expect.poll(() => former.content()).toContain('You continued in another tab');
      expect(await read()).toMatchObject({ value: 1 });
    } finally {
      await browser.close();
    }
  });

test('a tab that freezes while it writes blocks no database @full', async ({ launchOptions, server }) => {
  const browser = await launchBrowserWithBackgroundTabs(launchOptions, [insecureHostnameArg]);
  try {
    const { href } = Object.assign(new URL(server.url), { hostname: insecureHostname });
    const other = await browser.newPage();
    await other.goto(`${href}config.json`);
    const page = await openPageInRoom(browser, `${href}?host=1&name=ada`);
    await page.evaluate(async () => {
      const { quorate } = window;
      const repeat = async (write: (count: number) => Promise<unknown>) => {
        for (let count = 0; ; count += 1) await write(count);
      };
      await quorate.start({ protocol: 'raft', voters: [quorate.nodeId()] });
      void repeat((value) => quorate.submit({ op: 'put', path: '/a', value }));
      void repeat((count) => quorate.members.rename(quorate.nodeId(), `ada ${count}`));
    });
    for (let round = 0; round < 5; round += 1) {
      await page.evaluate(() => window.quorate.submit({ op: 'put', path: '/b', value: 1 }));
      const thaw = await freezePage(page);
      await expect.poll(() => other.evaluate(lockEveryDatabase)).toBe(3);
      await thaw();
    }
  } finally {
    await browser.close();
  }
});

/** Runs a write transaction on each database of the page's origin, and returns their number. */
async function lockEveryDatabase(): Promise<number> {
  const databases = await indexedDB.databases();
  for (const { name = '' } of databases)
    await new Promise((resolve) => {
      const request = indexedDB.open(name);
      request.onsuccess = () => {
        const stores = [...request.result.objectStoreNames];
        request.result
          .transaction(stores, 'readwrite')
          .objectStore(stores[0] ?? '')
          .count().onsuccess = resolve;
      };
    });
  return databases.length;
}

test('opening a room rewrites the URL so that reloading it restores the same node @full', async ({
  context,
  server,
}) => {
  const first = getHostTab(await openRoom(context, server.url, ['ada']));
  const [id, code] = [await first.id(), await first.code()];
  const address = new URL(first.page.url());
  expect(Object.fromEntries(address.searchParams)).toEqual({ room: code, name: 'ada', key: id.slice(0, 16) });
  await first.close();
  const back = await openTab(context, address.href);
  expect(back.page.url()).toBe(address.href);
  expect(await back.id()).toBe(id);
  expect((await back.room()).host).toBe(true);
});

test('the home page offers to rejoin under the names stored in this browser @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun']);
  const [first, second] = [getHostTab(tabs), getItemOrThrow(tabs, 1)];
  const [code, id] = [await first.code(), await second.id()];
  await second.close();
  const page = await context.newPage();
  await page.goto(server.url);
  const kept = page.getByRole('region', { name: 'Rejoin' });
  await expect(kept.getByRole('button')).toHaveCount(2);
  await kept.getByRole('button', { name: `jun in ${code}` }).click();
  const back = await waitForJoin(page);
  expect(await back.id()).toBe(id);
  await waitForFullMesh([first, back]);
  expect(await first.tabInfo(id)).toMatchObject({ name: 'jun', presence: 'here' });
});

test("the browser's Back button goes from a room to the home page, and Forward rejoins as the same node @full", async ({
  context,
  server,
}) => {
  const first = getHostTab(await openRoom(context, server.url, ['ada']));
  const code = await first.code();
  const page = await context.newPage();
  await page.goto(server.url);
  await page.getByLabel('Room code or link').fill(code);
  await page.locator('#join-name').fill('jun');
  await page.keyboard.press('Enter');
  const id = await (await waitForJoin(page)).id();
  await page.goBack();
  await expect(page.getByRole('form', { name: 'Join a room' })).toBeVisible();
  expect(new URL(page.url()).search).toBe('');
  await page.goForward();
  expect(await (await waitForJoin(page)).id()).toBe(id);
  await waitForFullMesh([first, await waitForJoin(page)]);
});

test('joining with an unknown room code shows an error that names the code, and Back returns to the home page @full', async ({
  page,
  server,
}) => {
  await page.goto(server.url);
  await page.getByLabel('Room code or link').fill('maple-otter-43');
  await page.locator('#join-name').fill('jun');
  await page.keyboard.press('Enter');
  await expect(page.getByText('maple-otter-43', { exact: false })).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('form', { name: 'Join a room' })).toBeVisible();
});

test('other tabs show a tab as "left" after it clicks Leave, and as "crashed" after it is closed @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
  const [first, leaving, closing] = [getHostTab(tabs), getItemOrThrow(tabs, 1), getItemOrThrow(tabs, 2)];
  const [left, closed] = [await leaving.id(), await closing.id()];
  await leaving.page.getByRole('button', { name: 'Leave' }).click();
  await closing.close();
  await expect.poll(async () => (await first.tabInfo(left))?.presence).toBe('left');
  await expect.poll(async () => (await first.tabInfo(closed))?.presence).toBe('crashed');
  await expect(leaving.page.getByRole('form', { name: 'Join a room' })).toBeVisible();
});

test("a link without a name, like the QR code's, fills in the room code and focuses the name field", async ({
  context,
  server,
}) => {
  const host = await openTab(context, `${server.url}/?host=1&name=ada`);
  const code = await host.code();
  const page = await context.newPage();
  await page.goto(`${server.url}/?room=${code}`);
  await expect(page.getByLabel('Room code or link')).toHaveValue(code);
  await expect(page.locator('#join-name')).toBeFocused();
  await page.keyboard.type('Minji');
  await page.keyboard.press('Enter');
  const joined = await waitForJoin(page);
  expect(await joined.code()).toBe(code);
});
