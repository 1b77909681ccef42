import { register } from 'node:module';
import process from 'node:process';
import { defineConfig } from '@playwright/test';
import { chromiumArgs } from './e2e/support/chromium.js';
import { findInstalledChromium } from './scripts/setup.mjs';
import { isFull, sweepSeed } from './shared/protocols/testing/suite.js';

register('./client/prose/node-hooks.mjs', import.meta.url);

const executablePath = process.env['QUORATE_CHROMIUM'] ?? (await findInstalledChromium());
// Tests that launch their own browser use the same executable.
if (executablePath) process.env['QUORATE_CHROMIUM'] = executablePath;

/**
 * Test files that use a single page and do not race against real time, so a slow machine only makes them
 * slower.
 */
const onePage =
  /\/(?:cards|cluster-view|determinism|disk|display-settings|editor|editor-sandbox|errors-and-reflow|group-layout|lesson-layout|lesson-player|lobby|narration|offline-page|phone|projector|random-runs|redaction|rules|screens|site|top-bar|views)\.spec\.ts$/;
/** Tests with a few tabs that spend much of their time waiting for timeouts. They run one at a time, beside another test. */
const mostlyWaiting =
  /\/(?:browser-api-failures|check|https|identity|identity-live|lock|mesh|start-up|static-copy|upgrade)\.spec\.ts$/;
const screenshots = /\/screenshots\.spec\.ts$/;
const noTests = ['**/dist/**', '**/bench/**'];

/** The quick suite is the first thing that a newcomer runs, on a machine of any speed, and it checks no deadlines. */
const isQuick = process.env['QUORATE_QUICK'] === '1';

/** Only the full suite runs `@full`, and a sweep can run any test. `scripts/test.mjs` divides the rest by `@quick`. */
function listOmittedTags(): RegExp[] {
  if (sweepSeed !== null) return [];
  return [isFull ? /^(?!.*@full).*@sweep/ : /@full|@sweep/];
}

export default defineConfig({
  testDir: './e2e',
  // Playwright would otherwise pass compiled JavaScript through Babel.
  build: { external: ['**/dist/**', '**/*.mjs'] },
  projects: [
    // A room test opens several tabs, so two concurrent ones would slow each other down.
    {
      name: 'room',
      workers: 1,
      testIgnore: [...noTests, onePage, mostlyWaiting, screenshots],
      outputDir: './test-results/room',
    },
    {
      name: 'waiting',
      workers: 1,
      testMatch: mostlyWaiting,
      testIgnore: noTests,
      outputDir: './test-results/waiting',
    },
    { name: 'page', testMatch: onePage, testIgnore: noTests, outputDir: './test-results/page' },
    // The suites omit this project, because the pictures depend on the browser's version and the system's fonts.
    {
      name: 'screenshots',
      testMatch: screenshots,
      testIgnore: noTests,
      outputDir: './test-results/screenshots',
      snapshotPathTemplate: '{testDir}/screens/screenshots/{platform}/{arg}{ext}',
    },
  ],
  grepInvert: listOmittedTags(),
  workers: 1,
  retries: 0,
  forbidOnly: true,
  // Catches a hung test, and is long enough for a busy machine.
  timeout: isFull || isQuick ? 300_000 : 120_000,
  // Catches a hung run, and is long enough for a slow machine.
  globalTimeout: isFull ? 0 : 30 * 60_000,
  // The default polling interval backs off to one second.
  expect: { timeout: isQuick ? 60_000 : 15_000, toPass: { intervals: [100] } },
  reporter: 'list',
  use: {
    browserName: 'chromium',
    headless: true,
    // Without this, a click on a missing element waits until the test times out.
    actionTimeout: 60_000,
    // A sweep's failure may be hard to repeat, so it keeps a trace. Screenshots of five tabs cost more than the tabs themselves.
    trace: { mode: sweepSeed === null ? 'off' : 'retain-on-failure', screenshots: false, snapshots: false },
    launchOptions: {
      ...(executablePath ? { executablePath } : {}),
      args: [...chromiumArgs],
    },
  },
});
