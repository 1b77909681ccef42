import { test as base, expect } from '@playwright/test';
import { insecureHostnameArg } from './harness.js';
import { type PageErrors, pageErrors } from './page-errors.js';
import { BrowserProfile } from './profile.js';
import { type RunningServer, startServer } from './server.js';

/**
 * Context options that disable animation. Five tabs that render 60 frames per second would occupy two cores.
 */
export const reducedMotionOptions = { reducedMotion: 'reduce' } as const;

/**
 * Playwright test with fixtures for the whole product.
 * - `server`: the real signaling server, shared by a worker's tests. A test that stops the server must start
 *   its own.
 * - `profile`: a browser profile that can be killed, in which `classroom.test` is an insecure origin on
 *   loopback.
 * - `pageErrors`: uncaught page errors, which fail the test unless it takes them.
 */
export const test = base.extend<
  { profile: BrowserProfile; pageErrors: PageErrors },
  { server: RunningServer }
>({
  server: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
    async ({}, use) => {
      const server = await startServer();
      await use(server);
      await server.stop();
    },
    { scope: 'worker' },
  ],
  context: async ({ context }, use) => {
    pageErrors.watch(context);
    await use(context);
  },
  pageErrors: [
    // biome-ignore lint/correctness/noEmptyPattern: as above.
    async ({}, use) => {
      await use(pageErrors);
      expect(pageErrors.take(), 'uncaught page errors').toEqual([]);
    },
    { auto: true },
  ],
  contextOptions: async ({ contextOptions }, use) => use({ ...contextOptions, ...reducedMotionOptions }),
  profile: async ({ launchOptions }, use) => {
    const args = [...(launchOptions.args ?? []), insecureHostnameArg];
    const profile = await BrowserProfile.create({ ...launchOptions, ...reducedMotionOptions, args });
    await use(profile);
    await profile.close();
  },
});
