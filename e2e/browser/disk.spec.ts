import { type Browser, test as base, chromium, expect } from '@playwright/test';
import type { DiskHarness } from '../pages/disk/harness.js';
import { startFirefox } from '../support/firefox.js';
import {
  createHarnessCaller,
  type HarnessCaller,
  type HarnessServer,
  insecureHostnameArg,
  type ScriptablePage,
  serveHarness,
} from '../support/harness.js';

let server: HarnessServer;
const test = base.extend<{ call: HarnessCaller<DiskHarness> }>({
  call: async ({ page }, use) => {
    await page.goto(server.url);
    await use(createHarnessCaller<DiskHarness>(page));
  },
});

test.beforeAll(async () => {
  server = await serveHarness('disk');
});
test.afterAll(() => server.close());

/** Runs the disk acceptance suite in a page and returns the cases that failed. */
async function runAll(page: ScriptablePage, kind: 'opfs' | 'indexeddb'): Promise<readonly string[]> {
  const call = createHarnessCaller<DiskHarness>(page);
  const cases = await call('cases');
  expect(cases.length).toBeGreaterThan(10);
  const failures: string[] = [];
  for (const name of cases) {
    const outcome = await call('run', name, kind);
    if (outcome !== 'ok') failures.push(`${name}: ${outcome}`);
  }
  return failures;
}

test('the OPFS disk passes the acceptance suite', async ({ page }) => {
  await page.goto(server.url);
  expect(await runAll(page, 'opfs')).toEqual([]);
});

test('the IndexedDB disk passes the acceptance suite', async ({ page }) => {
  await page.goto(server.url);
  expect(await runAll(page, 'indexeddb')).toEqual([]);
});

test('falls back to the IndexedDB disk on plain HTTP, where it passes the acceptance suite @full', async ({
  launchOptions,
}) => {
  const browser: Browser = await chromium.launch({
    ...launchOptions,
    args: [...(launchOptions.args ?? []), insecureHostnameArg],
  });
  try {
    const page = await browser.newPage();
    await page.goto(server.plainUrl);
    expect(await createHarnessCaller<DiskHarness>(page)('open', 1, 'any', 'node', null)).toBe(
      'indexeddb created',
    );
    expect(await runAll(page, 'indexeddb')).toEqual([]);
  } finally {
    await browser.close();
  }
});

// Tagged @full because `npm test` can only rely on Chromium being installed.
test('Firefox passes the acceptance suite with both disks @full', async () => {
  const browser = await startFirefox();
  try {
    const page = await browser.newPage();
    await page.goto(server.url);
    expect(await runAll(page, 'opfs')).toEqual([]);
    expect(await runAll(page, 'indexeddb')).toEqual([]);
  } finally {
    await browser.close();
  }
});

test('creates the disk in OPFS in a secure context and finds it again after a reload', async ({
  call,
  page,
}) => {
  expect(await call('hasDisk', 'node')).toBe(false);
  expect(await call('open', 1, 'any', 'node', null)).toBe('opfs created');
  expect(await call('set', 1, 'k')).toBe('ok');
  expect(await call('hasDisk', 'node')).toBe(true);
  await page.reload();
  expect(await call('open', 1, 'any', 'node', null, true)).toBe('opfs found');
  expect(await call('keys', 1)).toEqual(['k']);
});

test('keeps using IndexedDB for a node whose disk was created there', async ({ call }) => {
  expect(await call('open', 1, 'indexeddb', 'node', null)).toBe('indexeddb created');
  await call('close', 1);
  expect(await call('open', 2, 'any', 'node', null)).toBe('indexeddb found');
});

test('treats an IndexedDB disk in an older format as absent', async ({ call, page }) => {
  await page.evaluate(
    () =>
      new Promise<void>((resolve, reject) => {
        const opening = indexedDB.open('quorate-disk-node', 1);
        opening.onerror = () => reject(opening.error);
        opening.onupgradeneeded = () => {
          // A storage area with a one-letter name, encoded in the old disk format.
          opening.result.createObjectStore('groups').put(Uint8Array.of(1, 0, 0, 0, 97, 0, 0, 0, 0), 1);
          opening.result
            .createObjectStore('holder')
            .put({ owner: 'node', generation: 0, session: 1 }, 'holder');
        };
        opening.onsuccess = () => {
          opening.result.close();
          resolve();
        };
      }),
  );
  expect(await call('hasDisk', 'node')).toBe(false);
  expect(await call('open', 1, 'indexeddb', 'node', null)).toBe('indexeddb created');
});

test("opening an existing node's disk fails with a `lost` error if the disk is missing", async ({ call }) => {
  for (const kind of ['opfs', 'indexeddb'] as const) {
    expect(await call('open', 1, kind, 'node', null, true)).toBe('lost');
    expect(await call('hasDisk', 'node')).toBe(false);
  }
});

test('an OPFS disk is deleted only after the worker that has it open closes it', async ({ call }) => {
  await call('open', 1, 'opfs', 'node', null);
  expect(await call('removeDisk', 'node')).toBe('held');
  expect(await call('set', 1, 'k')).toBe('ok');
  await call('close', 1);
  expect(await call('removeDisk', 'node')).toBe('ok');
  expect(await call('hasDisk', 'node')).toBe(false);
  expect(await call('removeDisk', 'node')).toBe('ok');
});

test('writing to an IndexedDB disk that was deleted while open fails with a `lost` error', async ({
  call,
}) => {
  await call('open', 1, 'indexeddb', 'node', null);
  expect(await call('removeDisk', 'node')).toBe('ok');
  expect(await call('set', 1, 'k')).toBe('lost');
});

test('an OPFS disk stays locked until the worker that opened it is killed', async ({ call }) => {
  expect(await call('open', 1, 'opfs', 'node', null)).toBe('opfs created');
  expect(await call('open', 2, 'opfs', 'node', null)).toBe('held');
  const waiting = call('open', 3, 'opfs', 'node', null);
  await call('kill', 1);
  expect(await waiting).toBe('opfs found');
});

test("an IndexedDB disk rejects the old worker's writes once a worker with a higher generation number opens it", async ({
  call,
}) => {
  expect(await call('open', 1, 'indexeddb', 'node', 4)).toBe('indexeddb created');
  expect(await call('set', 1, 'before')).toBe('ok');
  expect(await call('open', 2, 'indexeddb', 'node', 5)).toBe('indexeddb found');
  expect(await call('set', 1, 'late')).toBe('superseded');
  expect(await call('set', 1, 'later')).toBe('broken');
  expect(await call('open', 3, 'indexeddb', 'node', 4)).toBe('superseded');
  expect(await call('set', 2, 'after')).toBe('ok');
  expect(await call('keys', 2)).toEqual(['before', 'after']);
});

test("an IndexedDB disk rejects the old worker's writes once a worker with an equal generation number opens it", async ({
  call,
}) => {
  await call('open', 1, 'indexeddb', 'node', 4);
  await call('open', 2, 'indexeddb', 'node', 4);
  expect(await call('set', 1, 'late')).toBe('superseded');
  expect(await call('set', 2, 'k')).toBe('ok');
});
