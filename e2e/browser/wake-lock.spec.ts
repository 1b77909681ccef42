import { chromium, expect } from '@playwright/test';
import { insecureHostnameArg } from '../support/harness.js';
import { test } from '../support/live.js';
import { openTab } from '../support/tabs.js';

test('a phone holds a wake lock over plain HTTP @full', async ({ launchOptions, server }) => {
  const browser = await chromium.launch({
    ...launchOptions,
    args: [...(launchOptions.args ?? []), insecureHostnameArg],
  });
  try {
    await browser.startTracing(undefined, { categories: ['toplevel'] });
    const phone = await browser.newContext({ isMobile: true, hasTouch: true });
    const { page } = await openTab(phone, `${server.plainUrl}/?host=1&name=Ada`);
    expect(await page.evaluate(() => 'wakeLock' in navigator)).toBe(false);
    await page.waitForFunction(() => (document.querySelector('video')?.currentTime ?? 0) > 3);
    // Only Chromium's own trace shows that the page has requested a lock from the browser.
    expect((await browser.stopTracing()).includes('blink.mojom.WakeLockService')).toBe(true);
  } finally {
    await browser.close();
  }
});
