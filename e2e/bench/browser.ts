import process from 'node:process';
import type { LaunchOptions } from '@playwright/test';
import { chromiumArgs } from '../support/chromium.js';
import { insecureHostnameArg } from '../support/harness.js';

/**
 * The same Chromium arguments as in the tests. `insecureHostnameArg` resolves the plain HTTP hostname to
 * loopback.
 */
const args = [
  ...chromiumArgs,
  // Give each tab its own process, so that a crash does not take other tabs of the same site with it.
  '--renderer-process-limit=64',
  insecureHostnameArg,
];

/**
 * Returns the launch options for every benchmarked browser. Uses the Chromium at `QUORATE_CHROMIUM`, which
 * the launcher script sets, or else Playwright's own.
 */
export function browserOptions(): Pick<LaunchOptions, 'args' | 'executablePath'> {
  const executablePath = process.env['QUORATE_CHROMIUM'];
  return {
    args,
    ...(executablePath ? { executablePath } : {}),
  };
}
