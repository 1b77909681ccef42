import path from 'node:path';
import process from 'node:process';
import { expect, type Page, test } from '@playwright/test';
import { course } from '../../client/src/lessons/curriculum.js';
import { languageCodes } from '../../client/src/ui/text/language.js';
import type { SimulatedClass } from '../../client/testing/dev/simulated-class.js';
import { repositoryRoot } from '../support/root.js';
import { ContactSheet } from '../support/screens/contact-sheet.js';
import { findObscuredText, findSeriousAxeViolations, findSmallText } from '../support/screens/legibility.js';
import { useSimulatedRoom } from '../support/simulated-room.js';
import { fullOrSweep } from '../support/tags.js';

/*
 * Teaches each lesson once in a simulated class, and checks every step on every screen in every language. With
 * QUORATE_PICTURES=1, it also writes contact sheets to test-results/lessons.
 */

declare global {
  interface Window {
    readonly simulatedClass: SimulatedClass;
  }
}

const open = useSimulatedRoom();
test.describe.configure({ mode: 'parallel' });

const takesPictures = process.env['QUORATE_PICTURES'] === '1';

/**
 * The screens to check. The axe accessibility check is slow, so it runs in only one language per screen
 * (`axeIn`). It skips the projector view, which is not interactive.
 */
const screens = [
  { name: 'laptop', viewer: 'teacher', size: { width: 1366, height: 768 }, sheetColumns: 2, axeIn: 'en' },
  { name: 'phone', viewer: 'student', size: { width: 390, height: 844 }, sheetColumns: 7, axeIn: 'ko' },
  {
    name: 'projector',
    viewer: 'projector',
    size: { width: 1280, height: 720 },
    sheetColumns: 3,
    axeIn: null,
  },
] as const;
const variants = screens.flatMap((screen) => languageCodes.map((language) => ({ ...screen, language })));
type Variant = (typeof variants)[number];

/**
 * Runs in the page. Reports unwanted page scrolling, and any answer button, instruction or log for a question
 * that extends below the viewport.
 */
function findOverflow(mayScrollDown: boolean): string[] {
  const { scrollWidth, scrollHeight } = document.documentElement;
  const needed = '.step-question button, .task-prompt, main:has(.step-question) :is(.log-table, .merged-log)';
  const hidden = [...document.querySelectorAll(needed)].filter((element) => {
    return Math.round(scrollY + element.getBoundingClientRect().bottom) > innerHeight;
  });
  return [
    ...(scrollWidth > innerWidth ? [`the page is ${scrollWidth} px wide`] : []),
    ...(scrollHeight > innerHeight && !mayScrollDown ? [`the page is ${scrollHeight} px high`] : []),
    ...hidden.map(({ textContent }) => `"${textContent}" is below the fold`),
  ];
}

async function findProblems(page: Page, { name, language, axeIn }: Variant): Promise<readonly string[]> {
  return [
    ...(await page.getByRole('alert').allInnerTexts()),
    ...(await page.evaluate(findOverflow, name === 'phone')),
    ...(await findObscuredText(page)),
    ...(await findSmallText(page, name === 'projector')),
    ...(language === axeIn ? await findSeriousAxeViolations(page) : []),
  ];
}

for (const { id, number } of course)
  test(`every step of ${id} is legible on a laptop, a phone and the projector ${fullOrSweep(number === 1)}`, async ({
    page,
  }) => {
    test.slow();
    await open(page, `lesson=${id}`);
    await page.waitForFunction(() => 'simulatedClass' in window);
    const sheets = new Map(variants.map((variant) => [variant, new ContactSheet()]));
    const problems: string[] = [];
    // A step with both a question and a task takes two presses of Next, and is checked before each.
    let presses = 0;
    do {
      const step = `${++presses}-${await page.evaluate(() => window.simulatedClass.step)}`;
      for (const [variant, sheet] of sheets) {
        const { name, size, viewer, language } = variant;
        await page.setViewportSize(size);
        await page.evaluate((shown) => window.simulatedClass.show(...shown), [viewer, language] as const);
        for (const problem of await findProblems(page, variant))
          problems.push(`${step}, ${name}, ${language}: ${problem}`);
        if (takesPictures) await sheet.add(page, step);
      }
    } while (await page.evaluate(() => window.simulatedClass.next()));
    if (takesPictures) {
      await page.goto('about:blank');
      const folder = path.join(repositoryRoot, 'test-results', 'lessons');
      for (const [{ name, language, sheetColumns }, sheet] of sheets)
        await sheet.save(page, path.join(folder, `${id}-${name}-${language}`), sheetColumns);
    }
    expect(problems).toEqual([]);
  });

test('a lesson step that defines a headline shows it instead of the cluster’s status headline @full', async ({
  page,
}) => {
  await open(page, 'lesson=failure-detection');
  await page.waitForFunction(() => 'simulatedClass' in window);
  await expect(page.locator('.scene-title')).toHaveText('The nodes exchange heartbeats.');
});

// A room of up to twelve tabs displays every node. A larger one displays only the voters, except in gossip.
const largestDisplayedClasses = { 'best-effort': 11, 'failure-detection': 11, gossip: 40 };

for (const [id, tabCount] of Object.entries(largestDisplayedClasses))
  test(`${id} fits the projector in a class of ${tabCount} @full`, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width: 1280, height: 720 });
    await open(page, `lesson=${id}&tabs=${tabCount}`);
    await page.waitForFunction(() => 'simulatedClass' in window);
    do {
      await page.evaluate(() => window.simulatedClass.show('projector', 'en'));
      const step = await page.evaluate(() => window.simulatedClass.step);
      expect.soft(await findObscuredText(page), step).toEqual([]);
    } while (await page.evaluate(() => window.simulatedClass.next()));
  });
