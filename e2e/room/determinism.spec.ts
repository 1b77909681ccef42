import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { build, type PreviewServer, preview } from 'vite';
import type { computeFuzzFingerprint } from '../../client/testing/room-fuzzer/room-fuzzer.js';
import { listSeeds } from '../../shared/protocols/testing/seeds.js';
import { startFirefox } from '../support/firefox.js';

type Rooms = { readonly computeFuzzFingerprint: typeof computeFuzzFingerprint };

/**
 * Path of the client package, from which the test builds one room simulator that runs both in Node and in
 * browsers.
 */
const root = fileURLToPath(new URL('../../client/', import.meta.url));
const seeds = listSeeds([3], 3).map((seed) => ({ seed, tabs: 4, steps: 40 }));

let folder = '';
let server: PreviewServer;
let nodeFingerprints: readonly string[] = [];

test.beforeAll(async () => {
  folder = await mkdtemp(path.join(tmpdir(), 'quorate-rooms-'));
  const entry = path.join(root, 'testing/room-fuzzer/room-fuzzer.ts');
  await build({
    root,
    logLevel: 'error',
    build: {
      outDir: folder,
      sourcemap: false,
      lib: { entry, formats: ['es'], fileName: () => 'rooms.mjs' },
      // Node would load a `.js` chunk as CommonJS.
      rolldownOptions: { output: { chunkFileNames: '[name]-[hash].mjs' } },
    },
  });
  server = await preview({
    root,
    logLevel: 'error',
    build: { outDir: folder },
    preview: { port: 0, host: '127.0.0.1', proxy: {} },
  });
  const rooms: Rooms = await import(pathToFileURL(path.join(folder, 'rooms.mjs')).href);
  nodeFingerprints = await simulateRooms(seeds, rooms);
});

test.afterAll(async () => {
  await server.close();
  await rm(folder, { recursive: true, force: true });
});

/** Simulates a room for each seed in turn, and returns a fingerprint of each room's trace. */
async function simulateRooms(given: typeof seeds, rooms?: Rooms): Promise<readonly string[]> {
  // Inside a page, the module has to be imported by URL.
  const room: Rooms = rooms ?? (await import(`${location.origin}/rooms.mjs`));
  const fingerprints: string[] = [];
  for (const seed of given) fingerprints.push(await room.computeFuzzFingerprint(seed));
  return fingerprints;
}

test('the same seed produces a byte-identical trace of a simulated room in Node and in Chromium', async ({
  page,
}) => {
  await page.goto(`${server.resolvedUrls?.local[0]}rooms.mjs`);
  expect(await page.evaluate(simulateRooms, seeds)).toEqual(nodeFingerprints);
  expect(nodeFingerprints.filter((each) => each.endsWith('whole'))).toHaveLength(seeds.length);
});

// Tagged @full because `npm test` can only rely on Chromium being installed.
test('the same seed produces a byte-identical trace of a simulated room in Node and in Firefox @full @sweep', async () => {
  const browser = await startFirefox();
  try {
    const page = await browser.newPage();
    await page.goto(`${server.resolvedUrls?.local[0]}rooms.mjs`);
    expect(await page.evaluate(simulateRooms, seeds)).toEqual(nodeFingerprints);
  } finally {
    await browser.close();
  }
});
