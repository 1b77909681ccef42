import type { Page } from '@playwright/test';
import { chooseFromTopBarMenu } from './controls.js';

/** Expands one of the rows with details about the user's node. A phone shows them in a dialog. */
export async function expandRow(page: Page, title: string): Promise<void> {
  await page.locator('.voter-diagram').waitFor();
  if (await page.locator('.own-details').isHidden()) await chooseFromTopBarMenu(page, 'Node details…');
  await page.locator('summary', { hasText: title }).click();
}
