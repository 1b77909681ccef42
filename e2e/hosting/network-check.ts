import { type BrowserContext, expect, type Page } from '@playwright/test';
import { pageErrors } from '../support/page-errors.js';

/**
 * Timeout for a network check. A check takes up to 30 seconds when all traffic is blocked, and longer on a
 * busy machine.
 */
export const networkCheckTimeout = { timeout: 90_000 } as const;

export async function openPage(context: BrowserContext, url: string): Promise<Page> {
  pageErrors.watch(context);
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

/** Returns the link encoded in the QR code on the host's page. */
export async function readQrLink(host: Page): Promise<URL> {
  return new URL((await host.getByRole('img').getAttribute('aria-label')) ?? '');
}

/** Waits until the network check shows this headline and advice. */
export async function expectCheckResult(page: Page, headline: string, advice: string): Promise<void> {
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(headline, networkCheckTimeout);
  await expect(page.getByRole('status')).toContainText(advice);
}

/** Waits until the host's device table has these rows, one per phone. */
export async function expectDeviceList(host: Page, lines: readonly string[]): Promise<void> {
  const read = () =>
    host
      .locator('.check-table tbody tr')
      .evaluateAll((rows) =>
        rows.map((row) => [...row.querySelectorAll('small, td')].map((cell) => cell.textContent).join(' | ')),
      );
  await expect.poll(read, networkCheckTimeout).toEqual(lines);
}

/** Returns the number of sheets of paper needed to print the web page. */
export async function countPrintedPages(page: Page, format: 'A4' | 'Letter'): Promise<number> {
  const pdf = await page.pdf({ format });
  return pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0;
}
