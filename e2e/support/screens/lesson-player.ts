// `npm run pictures` runs this module from compiled code, so it must not import the client's sources.
import { expect, type Page } from '@playwright/test';

/* The functions below work in any language. */

/** Presses Next in a solo lesson, and then Skip ahead. */
export async function skipToNextStep(page: Page): Promise<void> {
  const reached = page.locator('.lesson-progress .reached');
  const count = await reached.count();
  // Both clicks happen in one task, so the step cannot end between them.
  await page.locator('.lesson-buttons > :last-child').evaluate((button: HTMLElement) => {
    button.click();
    button.click();
  });
  await expect(reached).toHaveCount(count + 1);
}

/** Chooses the last target, moves the slider to its end, or switches the rule off. */
export async function chooseLastValue(page: Page): Promise<void> {
  const control = page.locator('.experiment-targets button, .experiment input, .rule-switch').last();
  await control.press((await control.getAttribute('type')) === 'range' ? 'End' : 'Enter');
}

/** Skips the rest of the trial, if it is still playing, and waits for its outcome. */
export async function skipTrial(page: Page): Promise<void> {
  await page.evaluate(() =>
    document.querySelector<HTMLElement>('[data-playing="true"] .experiment-control > .button')?.click(),
  );
  await page.locator('.lesson:has([data-playing="false"]) .trial-list').waitFor();
}
