import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import type { BrowserContext, LaunchOptions } from '@playwright/test';
import { chromiumArgs } from '../support/chromium.js';
import { insecureHostnameArg } from '../support/harness.js';
import { BrowserProfile } from '../support/profile.js';
import { repositoryRoot } from '../support/root.js';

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
 * Creates a browser profile on the same disk as the repository, so that the benchmark measures real disk
 * writes.
 * Playwright's default contexts keep storage in memory, and so may the temporary directory.
 */
export function createProfile(): Promise<BrowserProfile> {
  return BrowserProfile.create(
    { headless: true, ...browserOptions() },
    path.join(repositoryRoot, 'e2e', 'dist'),
  );
}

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

export type MachineInfo = {
  readonly browser: string;
  readonly cpu: string;
  readonly cores: number;
  readonly memoryGiB: number;
  readonly system: string;
  /**
   * One-minute load average before the benchmark. A value above 0 means that the machine is doing other work.
   */
  readonly loadBefore: number;
  readonly node: string;
  readonly date: string;
};

export async function describeMachine(context: BrowserContext): Promise<MachineInfo> {
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  const { product } = await session.send('Browser.getVersion');
  await page.close();
  return {
    browser: product.replace(/^\w+\//, 'Chromium '),
    cpu: os.cpus()[0]?.model.trim() ?? 'unknown',
    cores: os.cpus().length,
    memoryGiB: Math.round(os.totalmem() / 2 ** 30),
    system: `${os.type()} ${os.release()}`,
    loadBefore: os.loadavg()[0] ?? 0,
    node: process.version,
    date: new Date().toISOString().slice(0, 10),
  };
}
