import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { devices, expect } from '@playwright/test';
import type { Page as FirefoxPage } from 'puppeteer-core';
import { startFirefox } from '../support/firefox.js';
import { insecureHostnameArg } from '../support/harness.js';
import { test } from '../support/live.js';
import { startWebKit } from '../support/safari.js';
import { getActionBar } from '../support/screens/cluster-view.js';
import { startHttpsServer } from '../support/server.js';
import { generousRaftTimeouts, openTab, waitForJoin } from '../support/tabs.js';
import { networkCheckTimeout, openPage, readQrLink } from './network-check.js';

declare global {
  interface Window {
    /** The wake locks that the browser has granted to this page. */
    locks: WakeLockSentinel[];
  }
}

const keepOn = 'Keep this screen on';
const { defaultBrowserType: _, ...phone } = devices['Pixel 7'];

/** Init script that records granted wake locks without changing their behaviour. */
function recordWakeLocks(): void {
  window.locks = [];
  if (!('wakeLock' in navigator)) return;
  const request = navigator.wakeLock.request.bind(navigator.wakeLock);
  navigator.wakeLock.request = async (type) => {
    const lock = await request(type);
    window.locks.push(lock);
    return lock;
  };
}

const heldLocks = (): number => window.locks.filter((lock) => !lock.released).length;

/**
 * Accepts Firefox's certificate warning. Retries, because Firefox briefly ignores clicks there to prevent
 * clickjacking.
 */
async function acceptCertificateInFirefox(page: FirefoxPage): Promise<void> {
  await expect(async () => {
    if (await page.evaluate(() => document.documentURI.startsWith('https:'))) return;
    const acceptButton = await page.$('>>> #exception-button');
    await page.click((await acceptButton?.isVisible()) ? '>>> #exception-button' : '>>> #advanced-button');
    throw new Error('Firefox still shows the certificate warning.');
  }).toPass({ timeout: 60_000 });
}

test('a room with Chromium and Firefox tabs works over self-signed HTTPS @full', async ({
  page,
  context,
}) => {
  const home = await mkdtemp(path.join(tmpdir(), 'quorate-home-'));
  let server = await startHttpsServer(0, home);
  const firefox = await startFirefox();
  try {
    // The certificate does not cover this address, just as it covers no address that a phone would use.
    const origin = `https://127.0.0.1:${server.port}`;
    const sockets: string[] = [];
    page.on('websocket', (socket) => socket.once('framereceived', () => sockets.push(socket.url())));
    await context.grantPermissions(['screen-wake-lock']);
    await page.addInitScript(recordWakeLocks);
    await expect(page.goto(`${origin}/?host=1&name=Ada`)).rejects.toThrow('ERR_CERT_AUTHORITY_INVALID');
    await page.getByRole('button', { name: 'Advanced' }).click();
    await page.locator('#proceed-link').click();
    const ada = await waitForJoin(page);

    const jun = await firefox.newPage();
    await jun.evaluateOnNewDocument(recordWakeLocks);
    await expect(jun.goto(`${origin}/?room=${await ada.code()}&name=Jun`)).rejects.toThrow(/CERT/);
    await acceptCertificateInFirefox(jun);
    await expect.poll(async () => (await ada.room()).tabs.map((tab) => tab.link)).toEqual(['self', 'direct']);

    await page.evaluate(
      (options) => window.quorate.start({ protocol: 'raft', voters: [window.quorate.nodeId()], options }),
      generousRaftTimeouts,
    );
    await jun.waitForFunction(() => window.quorate.status().leader !== null);
    await jun.evaluate(() => window.quorate.submit({ op: 'put', path: '/lunch', value: 'pizza' }));
    expect(await ada.submit({ op: 'get', path: '/lunch' })).toMatchObject({ value: 'pizza' });
    expect(sockets).toEqual([expect.stringMatching(/^wss:/)]);
    expect([await page.evaluate(heldLocks), await jun.evaluate(heldLocks)]).toEqual([1, 1]);

    const state = (): string => window.quorate.room().server;
    const states = async () => [await page.evaluate(state), await jun.evaluate(state)];
    await server.stop();
    await expect.poll(states).toEqual(['offline', 'offline']);
    server = await startHttpsServer(server.port, home);
    await expect.poll(states).toEqual(['online', 'online']);
  } finally {
    await firefox.close();
    await server.stop();
    await rm(home, { recursive: true });
  }
});

test('a phone shows the hint to keep its screen on only while it holds no wake lock @full', async ({
  browser,
  context,
  server,
}) => {
  const host = await openTab(context, `${server.url}/?host=1&name=Ada`);
  const student = await browser.newContext(phone);
  await student.grantPermissions(['screen-wake-lock']);
  await student.addInitScript(recordWakeLocks);
  const { page } = await openTab(student, `${server.url}/?room=${await host.code()}&name=Jun`);
  await expect.poll(() => page.evaluate(heldLocks)).toBe(1);
  await expect(page.getByText('You have joined')).toBeVisible();
  await expect(page.getByText(keepOn)).toBeHidden();

  // Browsers release the lock when the battery runs low.
  await page.evaluate(() => window.locks[0]?.release());
  await page.getByText(keepOn).tap();
  await expect(page.getByText(keepOn)).toBeHidden();
  expect(await page.evaluate(heldLocks)).toBe(1);
  await student.close();
});

test('on plain HTTP, a phone is asked to keep its screen on even if its node does not vote @full', async ({
  playwright,
  launchOptions,
  server,
}) => {
  const args = [...(launchOptions.args ?? []), insecureHostnameArg];
  const browser = await playwright.chromium.launch({ ...launchOptions, args });
  const context = await browser.newContext(phone);
  const host = await openTab(context, `${server.plainUrl}/?host=1&name=Ada`);
  const { page } = await openTab(context, `${server.plainUrl}/?room=${await host.code()}&name=Jun`);
  await expect(page.getByText(keepOn)).toBeVisible();
  await host.page.evaluate(() =>
    window.quorate.start({ protocol: 'raft', voters: [window.quorate.nodeId()] }),
  );
  await expect(getActionBar(page)).toBeVisible();
  await expect(page.getByText(keepOn)).toBeVisible();
  await browser.close();
});

test('WebKit denies the wake lock at first and grants it after a touch @full', async ({
  context,
  server,
}) => {
  const host = await openPage(context, `${server.url}/check/?host=1`);
  const safari = await startWebKit(phone.viewport.width, phone.viewport.height);
  try {
    await safari.goto(`${server.url}/check/${(await readQrLink(host)).search}`);
    await expect(host.getByRole('cell', { name: 'may lock' })).toBeVisible(networkCheckTimeout);
    await safari.touch('h1');
    await expect(host.getByRole('cell', { name: 'stays on' })).toBeVisible();
  } finally {
    await safari.close();
  }
});
