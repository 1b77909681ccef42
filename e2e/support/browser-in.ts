import process from 'node:process';
import { type BrowserContext, chromium } from '@playwright/test';
import { quiet } from './live.js';
import type { Namespaces } from './namespaces.js';

export type LaunchOptions = NonNullable<Parameters<typeof chromium.launch>[0]>;

/** Launches Chromium inside one of the network namespaces. */
export async function browserIn(
  namespaces: Namespaces,
  index: number,
  launchOptions: LaunchOptions,
): Promise<{ readonly context: BrowserContext; readonly close: () => Promise<void> }> {
  const command = process.env['QUORATE_CHROMIUM'] ?? chromium.executablePath();
  const browser = await chromium.launch({
    ...launchOptions,
    executablePath: await namespaces.program(index, command),
  });
  return { context: await browser.newContext(quiet), close: () => browser.close() };
}
