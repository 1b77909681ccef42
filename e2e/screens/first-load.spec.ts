import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { repositoryRoot } from '../support/root.js';
import { openTab, waitForJoin } from '../support/tabs.js';

/** Maximum transfer size of the scripts, styles and fonts that a phone loads to join a room. */
const maxFirstLoadBytes = 211_000;
/** Matches the lazily loaded chunks and their stylesheets. Joining must work even if they fail to load. */
const lazyChunks =
  /\/assets\/(?:(?:registry|browser-relay|gossip-process|run-screens|fonts|translations|qr-drawing|room-retention|sweep)-|(?!index-).*\.css$)/;

/** Returns the source files of a built script, according to its source map. */
function listSources(url: string): readonly string[] {
  const map = path.join(repositoryRoot, 'client/dist', `${new URL(url).pathname}.map`);
  return existsSync(map) ? JSON.parse(readFileSync(map, 'utf8')).sources : [];
}

/** Returns the built scripts whose names start with `prefix`, and everything that they import statically. */
function listWithImports(prefix: string): ReadonlySet<string> {
  const folder = path.join(repositoryRoot, 'client/dist/assets');
  const page = readFileSync(path.join(folder, '../index.html'), 'utf8');
  const files = new Set(page.match(new RegExp(`(?<=assets/)${prefix}[\\w-]+\\.js`, 'g')));
  for (const file of files)
    for (const [name] of readFileSync(path.join(folder, file), 'utf8').matchAll(
      /(?<=(?:from|import)"\.\/)[^"]+/g,
    ))
      files.add(name);
  return files;
}

/** Returns whether only lazily loaded chunks import a script. The page preloads such scripts while it joins. */
function isImportedOnlyLazily(file: string): boolean {
  return (
    listWithImports('(?:run-screens|browser-relay)-').has(file) &&
    !listWithImports('(?:index|node-worker)-').has(file)
  );
}

/** The page and the node worker share the gossip protocol's chunk, which therefore has no name of its own. */
function isLazy({ href }: URL): boolean {
  return (
    lazyChunks.test(href) ||
    isImportedOnlyLazily(path.basename(href)) ||
    listSources(href).some((file) => file.endsWith('/gossip/gossip.ts'))
  );
}

for (const { locale, joined, reload, menu, failure, leave } of [
  {
    locale: 'en',
    joined: 'You have joined.',
    reload: 'reload this tab',
    menu: 'Menu',
    failure: 'Part of this page did not load',
    leave: 'Leave',
  },
  {
    locale: 'ko',
    joined: '방에 들어왔습니다.',
    reload: '이 탭을 새로고침하세요',
    menu: '메뉴',
    failure: '페이지의 일부를 불러오지 못했습니다',
    leave: '나가기',
  },
])
  test.describe(locale, () => {
    test.use({ locale });

    test('a phone can join a room within the download size budget, even if the lazily loaded chunks are unavailable', async ({
      context,
      server,
    }) => {
      const host = await openTab(context, `${server.url}/?host=1&name=Ada`);
      const page = await context.newPage();
      await page.route(isLazy, (route) => route.abort());
      const sizes = new Map<string, number>();
      page.on('response', (response) => {
        if (response.url().includes('/assets/'))
          sizes.set(response.url(), Number(response.headers()['content-length']));
      });
      await page.goto(`${server.url}/?room=${await host.code()}`);
      await page.locator('#join-name').fill('Jun');
      await page.keyboard.press('Enter');
      await waitForJoin(page);
      // The measured assets include the node worker.
      expect([...sizes.keys()].filter((url) => url.includes('/assets/node-worker-'))).toHaveLength(1);
      const bytes = [...sizes.values()].reduce((sum, size) => sum + size);
      console.log(`first load (${locale}): ${bytes} bytes`);
      expect(bytes).toBeLessThan(maxFirstLoadBytes);

      const sources = [...sizes.keys()].flatMap(listSources);
      expect(
        sources.filter((file) =>
          /\/(?:simulator|figure|activities|course)\/|\/classroom\/(?!home\/|network-check\/members)|issue-ticket/.test(
            file,
          ),
        ),
      ).toEqual([]);
      // `joining-translations.ts` must list exactly the text files of the first download.
      const english = sources.filter((file) => /[./]text\.ts$/.test(file));
      const korean = sources.filter((file) => file.endsWith('text.ko.ts'));
      expect(english).not.toEqual([]);
      expect(korean.map((file) => file.replace('.ko.', '.')).sort()).toEqual(
        locale === 'ko' ? english.sort() : [],
      );

      await expect(page.getByRole('heading', { name: joined })).toBeVisible();
      await expect(page.getByRole('main').getByRole('alert')).toContainText(reload);
      // The node cannot load its runtime either. Restarting it would not help, so the notice also advises a reload.
      await expect(page.getByRole('alert').filter({ hasText: failure })).toBeVisible();
      await expect(page.getByRole('button', { name: leave, exact: true })).toBeVisible();
      await page.unroute(isLazy);
      await page.reload();
      await expect(page.getByLabel(menu, { exact: true })).toBeVisible();
    });
  });

test('an invited phone connects while its scripts download, and loads the room’s screens while the student types', async ({
  context,
  server,
}) => {
  const host = await openTab(context, `${server.url}/?host=1&name=Ada`);
  const page = await context.newPage();
  const sockets: string[] = [];
  page.on('websocket', (socket) => sockets.push(socket.url()));
  const connecting = page.waitForEvent('websocket');
  await page.route(/\/index-.*\.js$/, (route) => connecting.then(() => route.continue()));
  const screens = page.waitForResponse(/\/run-screens-.*\.js$/);
  await page.goto(`${server.url}/?room=${await host.code()}`);
  await screens;
  await page.locator('#join-name').fill('Jun');
  await page.keyboard.press('Enter');
  await waitForJoin(page);
  expect(sockets).toHaveLength(1);
});
