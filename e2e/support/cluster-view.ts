import type { Locator, Page } from '@playwright/test';

/** The accessible names of the panel buttons. The Safety button's name shows the state of the invariants. */
const names = { Safety: /^(Safety|[✓✗] .*)$/, Membership: /^Membership$/, Events: /^Events$/ } as const;

/** Switches to the cluster view and opens one of its side panels. */
export async function openPanel(page: Page, panel: keyof typeof names): Promise<void> {
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await ensurePressed(page.locator('.panel-buttons').getByRole('button', { name: names[panel] }));
}

/** Opens the inspector of the node with this name. */
export async function openNodeInspector(page: Page, name: string): Promise<void> {
  const disc = page.getByRole('button', { name: new RegExp(`^${name}, `) });
  // Use the keyboard, because a node may be small and covered by its label.
  await disc.press('Enter');
  await page.getByRole('complementary').getByRole('heading', { name, exact: true }).waitFor();
}

/**
 * Returns the top bar's Resume button. A paused cluster view can show a second one among its scenario
 * buttons.
 */
export function getResumeButton(page: Page): Locator {
  return page.getByRole('banner').getByRole('button', { name: /^Resume/ });
}

/** Presses a toggle button unless it is already pressed. */
async function ensurePressed(button: Locator): Promise<void> {
  await button.waitFor();
  if ((await button.getAttribute('aria-pressed')) !== 'true') await button.click();
}
