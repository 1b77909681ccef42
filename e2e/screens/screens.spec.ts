import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { openDemoCase, type ViewerRole, viewerRoles } from '../support/cases.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();

/** Minimum font size in pixels. Smaller text cannot be read by a person sitting next to the laptop. */
const minFontPx = 13;
/**
 * Minimum font size of the headline as a fraction of the projector's height, so that the last row of a
 * classroom can read it.
 */
const minHeadlineFraction = 1 / 24;
const minTextFraction = 1 / 32;
const maxHeadlineWords = 25;

/** Returns the distinct visible texts that are smaller than `leastPx`, with their sizes. */
function smallText(page: Page, leastPx: number): Promise<readonly string[]> {
  return page.evaluate((least) => {
    const found = new Set<string>();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const element = node.parentElement;
      const text = node.textContent?.trim() ?? '';
      // Symbols such as a tick count as graphics.
      if (
        element === null ||
        !/[\p{L}\p{N}]/u.test(text) ||
        !element.checkVisibility({ visibilityProperty: true })
      )
        continue;
      // Text for screen readers has no visible size.
      const { width, height } = element.getBoundingClientRect();
      if (width <= 1 || height <= 1 || element.closest('.visually-hidden, [hidden]') !== null) continue;
      // An SVG may be rendered at a different scale than its font size suggests.
      const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : 1;
      const px = Math.round(Number.parseFloat(getComputedStyle(element).fontSize) * scale * 10) / 10;
      if (px < least) found.add(`${text.slice(0, 40)}: ${px} px`);
    }
    return [...found];
  }, leastPx);
}

async function problemsOnScreen(page: Page, role: ViewerRole): Promise<readonly string[]> {
  const { violations } = await new AxeBuilder({ page }).analyze();
  const serious = violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .flatMap(({ id, nodes }) =>
      nodes.map(({ html, failureSummary }) => `${id}: ${html.slice(0, 160)} ${failureSummary}`),
    );
  const height = page.viewportSize()?.height ?? 0;
  const small = await smallText(page, role === 'projector' ? height * minTextFraction : minFontPx);
  return [...serious, ...small];
}

/**
 * Returns the accessibility and legibility problems of a demo case. Checks every size and theme if
 * `isThorough`, and otherwise one screen per role.
 */
async function problemsInCase(page: Page, name: string, isThorough: boolean): Promise<readonly string[]> {
  const problems = new Set<string>();
  for (const role of Object.keys(viewerRoles) as ViewerRole[]) {
    await openDemoCase(open, page, name, role);
    for (const size of isThorough ? viewerRoles[role].sizes : viewerRoles[role].sizes.slice(-1)) {
      await page.setViewportSize(size);
      for (let theme = 0; theme < (isThorough ? 2 : 1); theme++) {
        for (const problem of await problemsOnScreen(page, role))
          problems.add(`${name}, ${role} ${size.width}: ${problem}`);
        // Toggle the theme.
        await page.keyboard.press('t');
      }
    }
    const heading = page.locator('.projector h1');
    if (role !== 'projector' || (await heading.count()) === 0) continue;
    const px = await heading.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
    if (px < viewerRoles.projector.sizes[0].height * minHeadlineFraction)
      problems.add(`${name}: the headline is only ${px} px`);
    const words = (await page.locator('.headline-text').innerText()).split(/\s+/);
    if (words.length > maxHeadlineWords) problems.add(`${name}: ${words.length} words: ${words.join(' ')}`);
  }
  return [...problems];
}

test('the two-leaders demo is accessible and legible on a phone, a laptop and the projector', async ({
  page,
}) => {
  expect(await problemsInCase(page, 'two-leaders', false)).toEqual([]);
});

test('every demo case is accessible and legible at all sizes and in both themes @full', async ({ page }) => {
  test.setTimeout(0);
  await open(page, 'page=home');
  const problems: string[] = [];
  for (const name of await page.evaluate(() => window.uiFixtures))
    problems.push(...(await problemsInCase(page, name, true)));
  expect(problems).toEqual([]);
});
