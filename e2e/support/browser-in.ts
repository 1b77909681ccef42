import process from 'node:process';
import { type BrowserContext, chromium } from '@playwright/test';
import { reducedMotionOptions } from './live.js';
import type { NetworkNamespaces } from './namespaces.js';

export type LaunchOptions = NonNullable<Parameters<typeof chromium.launch>[0]>;

/** Launches Chromium inside one of the network namespaces. */
export async function launchInNamespace(
  namespaces: NetworkNamespaces,
  index: number,
  launchOptions: LaunchOptions,
): Promise<{ readonly context: BrowserContext; readonly close: () => Promise<void> }> {
  const command = process.env['QUORATE_CHROMIUM'] ?? chromium.executablePath();
  const browser = await chromium.launch({
    ...launchOptions,
    executablePath: await namespaces.createLauncher(index, command),
  });
  return { context: await browser.newContext(reducedMotionOptions), close: () => browser.close() };
}
