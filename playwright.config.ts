import process from 'node:process';
import { defineConfig } from '@playwright/test';
import { findInstalled } from './.tools/setup.mjs';

const full = process.env['QUORATE_FULL'] === '1';
const executablePath = process.env['QUORATE_CHROMIUM'] ?? (await findInstalled());
// Tests that start a browser of their own take the same one.
if (executablePath) process.env['QUORATE_CHROMIUM'] = executablePath;
// Chromium refuses to start its sandbox as root.
const isRoot = process.getuid?.() === 0;

/** Files whose tests have one page each and no race with real time: a slow machine makes them slower, and nothing else. */
const onePage = /\/(?:alone|disk|errors-and-reflow|hidden-words|same-class|screens|story|views)\.spec\.ts$/;
const noTests = ['**/dist/**', '**/bench/**'];

export default defineConfig({
  testDir: './e2e',
  projects: [
    // `npm test` runs two of these at once, before the others.
    { name: 'page', testMatch: onePage, testIgnore: noTests, outputDir: './test-results/page' },
    { name: 'room', testIgnore: [...noTests, onePage], outputDir: './test-results/room' },
  ],
  ...(full ? {} : { grepInvert: /@full/ }),
  // A room's test runs several tabs of its own: two tests at once would measure each other's load.
  workers: 1,
  retries: 0,
  forbidOnly: true,
  // For a test that hangs, on a machine that has much else to do.
  timeout: full ? 300_000 : 120_000,
  // For a run that hangs: a slow machine takes longer, and is no failure.
  globalTimeout: full ? 0 : 18 * 60_000,
  // By default a condition is looked at once a second in the end.
  expect: { timeout: 15_000, toPass: { intervals: [100] } },
  reporter: 'list',
  use: {
    browserName: 'chromium',
    headless: true,
    // Actions, console and network only: pictures of five tabs cost more than the five tabs do.
    trace: { mode: 'retain-on-failure', screenshots: false, snapshots: false },
    launchOptions: {
      ...(executablePath ? { executablePath } : {}),
      args: [
        ...(isRoot ? ['--no-sandbox'] : []),
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--no-first-run',
        '--disable-quic',
        '--disable-gpu',
      ],
    },
  },
});
