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

for (const isSecure of [true, false])
  test(`a phone may sleep once its room has ended, over ${isSecure ? 'a secure origin' : 'plain HTTP'} @full`, async ({
    launchOptions,
    server,
  }) => {
    const browser = await chromium.launch({
      ...launchOptions,
      args: [...(launchOptions.args ?? []), insecureHostnameArg],
    });
    try {
      const permissions = isSecure ? ['screen-wake-lock'] : [];
      const phone = await browser.newContext({ isMobile: true, hasTouch: true, permissions });
      await phone.addInitScript(`window.locks = [];
        const request = navigator.wakeLock?.request.bind(navigator.wakeLock);
        if (request) navigator.wakeLock.request = (type) => request(type).then((lock) => (locks.push(lock), lock));`);
      const { page } = await openTab(phone, `${isSecure ? server.url : server.plainUrl}/?host=1&name=Ada`);
      const countHeld = () =>
        page.evaluate(
          `locks.filter((lock) => !lock.released).length + document.querySelectorAll('video').length`,
        );
      await expect.poll(countHeld).toBe(1);
      await page.evaluate(() => window.quorate.endRoom());
      await page.getByRole('heading', { name: 'This room has ended' }).tap();
      await expect.poll(countHeld).toBe(0);
    } finally {
      await browser.close();
    }
  });
