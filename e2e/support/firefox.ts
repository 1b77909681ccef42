import process from 'node:process';
import puppeteer, { type Browser } from 'puppeteer-core';

/**
 * Launches the distribution's Firefox with Puppeteer, because Playwright can only drive its own patched
 * build.
 */
export function startFirefox(extraPrefsFirefox: Record<string, unknown> = {}): Promise<Browser> {
  return puppeteer.launch({
    browser: 'firefox',
    executablePath: process.env['QUORATE_FIREFOX'] ?? '/usr/bin/firefox-esr',
    extraPrefsFirefox,
    headless: true,
  });
}
