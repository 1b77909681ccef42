import type { Page } from '@playwright/test';

/* Helpers for opening the demo cases of `client/testing/dev/ui-fixtures.ts` in each viewer's role. */

declare global {
  interface Window {
    readonly uiFixtures: readonly string[];
  }
}

/** One demo case for each kind of view. The full suite checks these, and a sweep checks the others. */
export const representativeCases: readonly string[] = [
  'two-leaders',
  'pbft',
  'paxos',
  'partial-broadcast',
  'poll',
];

type Size = { readonly width: number; readonly height: number };
const phone: Size = { width: 390, height: 664 };

/**
 * The URL query and viewport sizes for each kind of viewer. For the projector, tests open the host's page and
 * press the `w` shortcut.
 */
export const viewerRoles = {
  host: {
    query: 'host=1',
    sizes: [phone, { width: 1024, height: 768 }, { width: 1366, height: 768 }, { width: 1440, height: 900 }],
  },
  projector: { query: 'host=1', sizes: [{ width: 1920, height: 1080 }] },
  voter: { query: 'host=0', sizes: [phone] },
  client: { query: 'host=0&tab=8', sizes: [phone] },
} as const;
export type ViewerRole = keyof typeof viewerRoles;

/** Opens a demo case in the given role and waits until it has finished playing. */
export async function openDemoCase(
  open: (page: Page, query: string) => Promise<void>,
  page: Page,
  name: string,
  role: ViewerRole,
): Promise<void> {
  await page.setViewportSize(viewerRoles[role].sizes[0]);
  await open(page, `tabs=9&fixture=${name}&${viewerRoles[role].query}`);
  await page.locator('body[data-fixture=ready]').waitFor();
  if (role === 'projector') await page.keyboard.press('w');
}
