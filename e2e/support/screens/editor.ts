import type { Page } from '@playwright/test';

export const getCodeEditor = (page: Page) => page.getByRole('textbox', { name: /^Code/ });
export const getFailurePane = (page: Page) => page.getByRole('region', { name: 'Failure' });

/** Replaces the code in the editor, as pasting does. */
export async function pasteCode(page: Page, source: string): Promise<void> {
  await getCodeEditor(page).press('ControlOrMeta+a');
  await getCodeEditor(page).evaluate((element, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, source);
}

export async function runCode(page: Page, source: string): Promise<void> {
  await pasteCode(page, source);
  await page.getByRole('button', { name: 'Run tests' }).click();
}

export async function chooseFromFileMenu(page: Page, name: string): Promise<void> {
  await page.locator('summary', { hasText: 'File' }).click();
  await page.getByRole('button', { name }).first().click();
}
