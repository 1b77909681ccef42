import { type Browser, chromium, expect, type LaunchOptions } from '@playwright/test';
import { plainHost, plainHostArg } from './support/harness.js';
import { quiet, test } from './support/live.js';
import { type Refusal, refuse } from './support/refusals.js';
import { entered, openTab } from './support/tabs.js';

/** Without these nobody can be a node: the page says so, and what to do. Whatever else a browser refuses, the page does without. */
const needed = [
  'IDBFactory.prototype.open',
  'IDBDatabase.prototype.transaction',
  'IDBObjectStore.prototype.get',
  'IDBObjectStore.prototype.put',
  'Worker',
];
const sparable = [
  'localStorage',
  'LockManager.prototype.request',
  'LockManager.prototype.query',
  'BroadcastChannel',
  'SubtleCrypto.prototype.generateKey',
  'SubtleCrypto.prototype.exportKey',
  'SubtleCrypto.prototype.importKey',
  'SubtleCrypto.prototype.sign',
  'SubtleCrypto.prototype.verify',
  'RTCPeerConnection',
  'StorageManager.prototype.getDirectory',
];
/** Of the worker: each node's disk, and what it signs. */
const inWorker = [
  'IDBFactory.prototype.open',
  'StorageManager.prototype.getDirectory',
  'FileSystemFileHandle.prototype.createSyncAccessHandle',
  'SubtleCrypto.prototype.generateKey',
  'SubtleCrypto.prototype.sign',
  'SubtleCrypto.prototype.verify',
];
const ways = ['once', 'always', 'never'] as const;
/** Two at a time: each is a browser's whole start. */
const atOnce = 2;

function withPlainHost(options: LaunchOptions): LaunchOptions {
  return { ...options, args: [...(options.args ?? []), plainHostArg] };
}

/** The outcome that is expected when a call that a node needs is refused. */
function failureOf({ call, way }: Refusal): RegExp {
  if (way === 'never') return /^still waiting$/;
  return call === 'Worker' ? /^This tab’s node could not st$/ : /^This browser refuses[^,]+$/;
}

/** What somebody sees who opens a room. */
async function outcomeOf(browser: Browser, url: string, refusal: Refusal): Promise<string> {
  const context = await browser.newContext({ ...quiet, bypassCSP: true });
  const errors: string[] = [];
  context.on('weberror', (error) => errors.push(error.error().message));
  try {
    await refuse(context, refusal);
    const page = await context.newPage();
    await page.goto(url);
    const isOver = page.waitForFunction(
      () => {
        const said = document.querySelector('main [role=alert]')?.textContent ?? '';
        if (said !== '') return said.slice(0, 28);
        // A call that never returns can't be told from a slow one. The timeouts of all fallbacks have passed by now.
        const status = document.querySelector('main [role=status]')?.textContent ?? '';
        if (status.includes('longer than usual') && performance.now() > 30_000) return 'still waiting';
        try {
          const { tabs } = window.quorate.room();
          return tabs.find((tab) => tab.self)?.lab === 'idle' ? 'in the room' : false;
        } catch {
          return false;
        }
      },
      undefined,
      { polling: 100, timeout: 60_000 },
    );
    return [String(await (await isOver).jsonValue()), ...errors].join(', ');
  } finally {
    await context.close();
  }
}

for (const isPlain of [false, true])
  test(`whatever a browser refuses, ${isPlain ? 'on plain http' : 'where there is a secure context'}: in the room, or a sentence that says why not @full`, async ({
    server,
    launchOptions,
  }) => {
    test.setTimeout(20 * 60_000);
    const browser = await chromium.launch(withPlainHost(launchOptions));
    const address = new URL('/?host=1&name=ada', server.url);
    if (isPlain) address.hostname = plainHost;
    const refusals: Refusal[] = ways.flatMap((way) => [
      ...[...needed, ...sparable].map((call) => ({ call, way })),
      ...inWorker.map((call) => ({ call, way, inWorker: true })),
    ]);
    const next = refusals[Symbol.iterator]();
    const wrong: string[] = [];
    const tryNext = async (): Promise<void> => {
      for (const refusal of next) {
        const { call, way } = refusal;
        const isNeeded = way !== 'once' && refusal.inWorker !== true && needed.includes(call);
        const isDisk = isPlain && way !== 'once' && refusal.inWorker === true && call.startsWith('IDB');
        const expected = isNeeded || isDisk ? failureOf(refusal) : /^in the room$/;
        const outcome = await outcomeOf(browser, address.href, refusal);
        if (!expected.test(outcome))
          wrong.push(`${refusal.inWorker ? 'in the worker, ' : ''}${call} ${way}: ${outcome}`);
      }
    };
    await Promise.all(Array.from({ length: atOnce }, tryNext));
    await browser.close();
    expect(wrong).toEqual([]);
  });

test('a browser that keeps no data watches, and says to who would join what to allow', async ({
  browser,
  context,
  server,
}) => {
  const host = await openTab(context, `${server.url}/?host=1&name=kim`);
  const blocked = await browser.newContext(quiet);
  for (const call of ['localStorage', 'IDBFactory.prototype.open', 'BroadcastChannel'])
    await refuse(blocked, { call, way: 'always' });
  const page = await blocked.newPage();
  await page.goto(server.url);
  await expect(page.getByRole('heading', { name: 'Join a room' })).toBeVisible();
  await page.getByLabel('Code or link').fill(await host.code());
  await page.locator('#join-name').fill('ada');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert')).toContainText('Allow site data (cookies) for this address');
  await page.getByRole('link', { name: 'To the front page' }).click();
  await page.getByLabel('Code or link').fill(await host.code());
  await page.getByRole('button', { name: 'Only watch' }).click();
  await entered(page);
  await blocked.close();
});

test('a phone that wakes up loses a transaction of each database, and nothing else', async ({
  launchOptions,
  server,
}) => {
  const browser = await chromium.launch(withPlainHost(launchOptions));
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
  const context = await browser.newContext({ ...quiet, ...phone, bypassCSP: true });
  const call = 'IDBDatabase.prototype.transaction';
  // In the worker it is one of the log's writes.
  await refuse(context, { call, way: 'once', spared: 12, inWorker: true });
  const address = new URL('/?host=1&name=kim', server.url);
  address.hostname = plainHost;
  const { page } = await openTab(context, address.href);
  await page.evaluate(() => window.quorate.start({ protocol: 'raft', voters: [window.quorate.nodeId()] }));
  await page.getByRole('button', { name: 'My node' }).click();
  await expect(page.getByText('Keep this screen on')).toBeVisible();
  const put = (value: number) =>
    page.evaluate((written) => window.quorate.submit({ op: 'put', path: '/a', value: written }), value);
  for (let value = 1; value <= 20; value += 1) expect(await put(value)).toMatchObject({ ok: true });
  await page.evaluate(() => {
    const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (...given) {
      IDBDatabase.prototype.transaction = transaction;
      const undone = transaction.apply(this, given);
      undone.abort();
      return undone;
    };
    document.dispatchEvent(new Event('visibilitychange'));
  });
  expect(await put(21)).toMatchObject({ ok: true });
  await page.reload();
  await entered(page);
  await expect(async () => {
    const read = await page.evaluate(() => window.quorate.submit({ op: 'get', path: '/a' }));
    expect(read).toMatchObject({ value: 21 });
  }).toPass();
  await browser.close();
});

/** When this browser has kept a room last. */
function savedAtMs(): Promise<number> {
  return new Promise((resolve) => {
    const opening = indexedDB.open('quorate-rooms');
    opening.onsuccess = () => {
      const database = opening.result;
      const asked = database.transaction('rooms').objectStore('rooms').getAll();
      asked.onsuccess = () => {
        database.close();
        resolve(Math.max(...asked.result.map((room) => room.savedAtMs)));
      };
    };
  });
}

test('a room is kept, though the browser has closed its database', async ({ context, server }) => {
  await context.addInitScript(() => {
    const { open } = IDBFactory.prototype;
    const opened: IDBOpenDBRequest[] = [];
    IDBFactory.prototype.open = function (...given) {
      const request = open.apply(this, given);
      opened.push(request);
      return request;
    };
    Object.assign(window, { closeDatabases: () => opened.map(({ result }) => result.close()) });
  });
  const { page } = await openTab(context, `${server.url}/?host=1&name=kim`);
  await page.evaluate('closeDatabases()');
  const before = await page.evaluate(savedAtMs);
  await page.evaluate(() => window.quorate.permit('everything'));
  await expect(async () => expect(await page.evaluate(savedAtMs)).toBeGreaterThan(before)).toPass();
  const address = page.url();
  await page.close();
  const back = await openTab(context, address);
  expect((await back.room()).students).toBe('everything');
});
