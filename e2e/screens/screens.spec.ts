import { expect, type Page, test } from '@playwright/test';
import { uiFixtureNames } from '../../client/testing/dev/ui-fixtures.js';
import { openDemoCase, representativeCases, type ViewerRole, viewerRoles } from '../support/cases.js';
import { findSeriousAxeViolations, findSmallText } from '../support/screens/legibility.js';
import { resizePage } from '../support/screens/rendering.js';
import { useSimulatedRoom } from '../support/simulated-room.js';
import { fullOrSweep } from '../support/tags.js';

const open = useSimulatedRoom();

/**
 * Minimum font size of the headline as a fraction of the projector's height, so that the last row of a
 * classroom can read it.
 */
const minHeadlineFraction = 1 / 24;
const maxHeadlineWords = 25;

async function problemsOnScreen(page: Page, role: ViewerRole): Promise<readonly string[]> {
  return [...(await findSeriousAxeViolations(page)), ...(await findSmallText(page, role === 'projector'))];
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
      await resizePage(page, size);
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

for (const name of uiFixtureNames) {
  const tag = fullOrSweep(representativeCases.includes(name));
  test(`the ${name} demo is accessible and legible at all sizes and in both themes ${tag}`, async ({
    page,
  }) => {
    expect(await problemsInCase(page, name, true)).toEqual([]);
  });
}
