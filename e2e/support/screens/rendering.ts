import type { Page, ViewportSize } from '@playwright/test';

/** Waits until a visible page has drawn its latest state. */
export function waitForRender(page: Page): Promise<unknown> {
  return page.evaluate(
    () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done(null)))),
  );
}

/** Resizes an open page and waits for its new layout. Components learn of a changed media query only in the next frame. */
export async function resizePage(page: Page, size: ViewportSize): Promise<void> {
  await page.setViewportSize(size);
  await waitForRender(page);
}
