import { type BrowserContext, test as base, expect, type Page } from '@playwright/test';
import type { IdentityHarness } from '../pages/identity/harness.js';
import { freezePage, launchBrowserWithBackgroundTabs } from '../support/background.js';
import {
  createHarnessCaller,
  type HarnessServer,
  insecureHostnameArg,
  serveHarness,
} from '../support/harness.js';
import { BrowserProfile } from '../support/profile.js';

type Origin = 'a secure origin' | 'plain http';
const origins: readonly Origin[] = ['a secure origin', 'plain http'];

let server: HarnessServer;

const test = base.extend<{ profile: BrowserProfile }>({
  profile: async ({ launchOptions }, use) => {
    const args = [...(launchOptions.args ?? []), insecureHostnameArg];
    const profile = await BrowserProfile.create({ ...launchOptions, args });
    await use(profile);
    await profile.close();
  },
});

test.beforeAll(async () => {
  server = await serveHarness('identity');
});
test.afterAll(() => server.close());

const addressOf = (origin: Origin, room: string, name: string): string =>
  `${origin === 'plain http' ? server.plainUrl : server.url}?${new URLSearchParams({ room, name })}`;

/** Opens the link and waits until the tab has an identity. */
async function open(context: BrowserContext, origin: Origin, name: string, room = 'maple-otter-42') {
  const page = await context.newPage();
  await page.goto(addressOf(origin, room, name));
  return { page, me: await createHarnessCaller<IdentityHarness>(page)('claimFromUrl') };
}

const identityOf = (page: Page) => createHarnessCaller<IdentityHarness>(page)('claimFromUrl');

for (const origin of origins) {
  /** Tag that moves the repetition on plain HTTP to the full suite. */
  const slow = origin === 'plain http' ? ' @full' : '';
  test.describe(`on ${origin}`, () => {
    test('a reloaded tab immediately becomes the same node with the same disk', async ({ profile }) => {
      const { page, me } = await open(await profile.context(), origin, 'tiger');
      expect(me).toMatchObject({ name: 'tiger', origin: 'new', disk: expect.stringContaining('created') });
      expect(me.nodeId).toMatch(/^[a-z2-7]{26}$/);
      expect(await createHarnessCaller<IdentityHarness>(page)('isSecure')).toBe(origin === 'a secure origin');
      expect(await createHarnessCaller<IdentityHarness>(page)('canSign')).toBe(true);
      await page.reload();
      const again = await identityOf(page);
      expect(again).toMatchObject({ nodeId: me.nodeId, name: 'tiger', origin: 'returning' });
      expect(again.disk).toContain('found');
      expect(again.generation).toBeGreaterThan(me.generation);
      expect(await createHarnessCaller<IdentityHarness>(page)('canSign')).toBe(true);
    });

    test(`a second or duplicated tab with the same name takes the node over${slow}`, async ({ profile }) => {
      const context = await profile.context();
      const first = await open(context, origin, 'tiger');
      const second = await open(context, origin, 'tiger');
      expect(second.me).toMatchObject({ nodeId: first.me.nodeId, origin: 'returning' });
      // A duplicated tab has the original's URL and a copy of its session storage.
      const opening = context.waitForEvent('page');
      await first.page.evaluate(() => window.open(location.href));
      const duplicate = await opening;
      await duplicate.waitForLoadState();
      const third = await identityOf(duplicate);
      expect(third).toMatchObject({ nodeId: first.me.nodeId, origin: 'returning' });
      for (const { page } of [first, second])
        await expect.poll(() => createHarnessCaller<IdentityHarness>(page)('isSuperseded')).toBe(true);
      expect(await createHarnessCaller<IdentityHarness>(duplicate)('write')).toBe('null');
      const elsewhere = await open(context, origin, 'tiger', 'another-room-7');
      expect(elsewhere.me).toMatchObject({ name: 'tiger', origin: 'new' });
    });

    test(`a new tab with the name of a closed tab becomes the same node${slow}`, async ({ profile }) => {
      const context = await profile.context();
      const first = await open(context, origin, 'tiger');
      const second = await open(context, origin, 'tiger 2');
      await first.page.close({ runBeforeUnload: true });
      await second.page.close({ runBeforeUnload: true });
      const back = await open(context, origin, 'tiger 2');
      expect(back.me).toMatchObject({ nodeId: second.me.nodeId, name: 'tiger 2', origin: 'returning' });
      expect((await open(context, origin, 'tiger')).me).toMatchObject({
        nodeId: first.me.nodeId,
        name: 'tiger',
        origin: 'returning',
      });
    });

    test(`a crashed page becomes the same node when it is loaded again${slow}`, async ({ profile }) => {
      const context = await profile.context();
      const { page, me } = await open(context, origin, 'tiger');
      const crashed = page.waitForEvent('crash');
      const session = await context.newCDPSession(page);
      // This request never completes, because the page is gone.
      const answered = session.send('Page.crash').then(
        () => 'answered',
        () => 'gone',
      );
      await crashed;
      const back = await open(context, origin, 'tiger');
      expect(back.me).toMatchObject({ nodeId: me.nodeId, name: 'tiger', origin: 'returning' });
      await page.close();
      expect(await answered).toBe('gone');
    });

    test(`the same link restores the same node after the browser was killed${slow}`, async ({ profile }) => {
      const { page, me } = await open(await profile.context(), origin, 'tiger');
      expect(await createHarnessCaller<IdentityHarness>(page)('write')).toBe('null');
      await profile.kill();
      const back = await open(await profile.context(), origin, 'tiger');
      expect(back.me).toMatchObject({ nodeId: me.nodeId, name: 'tiger', origin: 'returning' });
      expect(back.me.disk).toContain('found');
    });

    test(`a node whose disk is lost returns as a new node with the same name${slow}`, async ({ profile }) => {
      const { page, me } = await open(await profile.context(), origin, 'tiger');
      await createHarnessCaller<IdentityHarness>(page)('leave');
      await createHarnessCaller<IdentityHarness>(page)('removeDisk', me.nodeId);
      await page.reload();
      const back = await identityOf(page);
      expect(back).toMatchObject({
        name: 'tiger',
        origin: 'disk-lost',
        disk: expect.stringContaining('created'),
      });
      expect(back.nodeId).not.toBe(me.nodeId);
      await page.reload();
      expect(await identityOf(page)).toMatchObject({ nodeId: back.nodeId, origin: 'returning' });
    });

    test('reopening the URL of a new room restores the node that created the room @full', async ({
      profile,
    }) => {
      const context = await profile.context();
      const page = await context.newPage();
      await page.goto(origin === 'plain http' ? server.plainUrl : server.url);
      const opened = await createHarnessCaller<IdentityHarness>(page)('open', 'maple-otter-42', 'teacher');
      expect(opened).toMatchObject({ name: 'teacher', origin: 'new', nodeId: opened.fresh });
      await page.goto(addressOf(origin, 'maple-otter-42', 'teacher'));
      expect(await identityOf(page)).toMatchObject({ nodeId: opened.nodeId, origin: 'returning' });
    });

    test(`stored identities are listed most recently used first, and can be deleted with their disks${slow}`, async ({
      profile,
    }) => {
      const context = await profile.context();
      const tiger = await open(context, origin, 'tiger');
      const otter = await open(context, origin, 'otter');
      const call = createHarnessCaller<IdentityHarness>(otter.page);
      expect((await call('listStored')).map(({ name }) => name)).toEqual(['otter', 'tiger']);
      await createHarnessCaller<IdentityHarness>(tiger.page)('leave');
      await call('forget', 'maple-otter-42', 'tiger');
      expect((await call('listStored')).map(({ name }) => name)).toEqual(['otter']);
      await tiger.page.reload();
      const again = await identityOf(tiger.page);
      expect(again).toMatchObject({ name: 'tiger', origin: 'new' });
      expect(again.nodeId).not.toBe(tiger.me.nodeId);
    });
  });
}

test('on plain HTTP, a frozen tab loses its identity to a new tab and cannot write after it resumes @full', async ({
  launchOptions,
}) => {
  const browser = await launchBrowserWithBackgroundTabs(launchOptions, [insecureHostnameArg]);
  try {
    const former = await browser.newPage();
    await former.goto(addressOf('plain http', 'maple-otter-42', 'tiger'));
    const me = await createHarnessCaller<IdentityHarness>(former)('claimFromUrl');
    expect(await createHarnessCaller<IdentityHarness>(former)('write')).toBe('null');
    const page = await browser.newPage();
    await page.bringToFront();
    await former.waitForFunction(() => document.visibilityState === 'hidden', { polling: 50 });
    const thaw = await freezePage(former);
    await page.goto(addressOf('plain http', 'maple-otter-42', 'tiger'));
    const successor = await createHarnessCaller<IdentityHarness>(page)('claimFromUrl');
    expect(successor).toMatchObject({ nodeId: me.nodeId, name: 'tiger', origin: 'returning' });
    await thaw();
    expect(await createHarnessCaller<IdentityHarness>(former)('write')).toBe('superseded');
    await expect.poll(() => createHarnessCaller<IdentityHarness>(former)('isSuperseded')).toBe(true);
    expect(await createHarnessCaller<IdentityHarness>(page)('write')).toBe('null');
  } finally {
    await browser.close();
  }
});
