import path from 'node:path';
import process from 'node:process';
import { expect, type Page, test } from '@playwright/test';
import { experimentStep } from '../../client/src/activities/lesson/lesson.js';
import { course } from '../../client/src/course/curriculum.js';
import { languageCodes } from '../../client/src/ui/text/language.js';
import type { SimulatedClass } from '../../client/testing/dev/simulated-class.js';
import { repositoryRoot } from '../support/root.js';
import { ContactSheet } from '../support/screens/contact-sheet.js';
import { findObscuredText, findSeriousAxeViolations, findSmallText } from '../support/screens/legibility.js';
import { chooseLastValue, skipToNextStep, skipTrial } from '../support/screens/lesson-player.js';
import { useSimulatedRoom } from '../support/simulated-room.js';
import { fullOrSweep } from '../support/tags.js';

/*
 * Teaches each lesson once in a simulated class and takes it alone, and checks every step on every screen in every
 * language. With QUORATE_PICTURES=1, it also writes contact sheets to test-results/lessons.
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
  // On a shorter phone, a lesson scrolls as a whole.
  { name: 'phone', viewer: 'student', size: { width: 390, height: 844 }, sheetColumns: 7, axeIn: 'ko' },
  { name: 'landscape', viewer: 'student', size: { width: 844, height: 390 }, sheetColumns: 3, axeIn: null },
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

/** Runs in the page. Reports page scrolling, and any part of the figure or the buttons that is out of place. */
function findOverflow(): string[] {
  const { scrollWidth, scrollHeight } = document.documentElement;
  const listOutside = (selector: string, container: string): string[] =>
    [...document.querySelectorAll(`${container} ${selector}`)].flatMap((element) => {
      const inner = element.getBoundingClientRect();
      const outer = element.closest(container)?.getBoundingClientRect() ?? inner;
      const excess = [
        outer.left - inner.left,
        outer.top - inner.top,
        inner.right - outer.right,
        inner.bottom - outer.bottom,
      ];
      const name = element.textContent || element.localName;
      return inner.width > 0 && Math.max(...excess) > 5 ? `"${name}" is outside ${container}` : [];
    });
  return [
    ...(scrollWidth > innerWidth ? [`the page is ${scrollWidth} px wide`] : []),
    ...(scrollHeight > innerHeight ? [`the page is ${scrollHeight} px high`] : []),
    ...(document.querySelector('.figure text') === null ? ['the figure is empty'] : []),
    ...listOutside(':is(text, path)', '.figure'),
    ...listOutside(':is(p, table, button, .glossary-word)', '.lesson-step'),
    ...listOutside('> *', '.lesson-buttons'),
    ...listOutside(':is(p, li, button, tr)', '.projected-strip'),
  ];
}

/** The problems and the pictures of one pass through a lesson. */
class LayoutReport {
  readonly #page: Page;
  readonly #problems: string[] = [];
  readonly #sheets = new Map<Variant, ContactSheet>();
  readonly #figureBoxes = new Map<Variant, string>();

  constructor(page: Page) {
    this.#page = page;
  }

  /** Checks the displayed step. Small text also reveals a figure whose box is below the minimum size. */
  async check(variant: Variant, step: string, usesAxe: boolean): Promise<void> {
    const page = this.#page;
    const { name, language, axeIn } = variant;
    const box = JSON.stringify(await page.locator('.figure').boundingBox());
    const firstBox = this.#figureBoxes.get(variant) ?? box;
    this.#figureBoxes.set(variant, firstBox);
    // The step's text may scroll, provided that a button over its last line says so.
    const mayScroll = await page.locator('.step-more').isVisible();
    const problems = [
      ...(box === firstBox ? [] : [`the figure has moved from ${firstBox} to ${box}`]),
      ...(await page.getByRole('alert').allInnerTexts()),
      ...(await page.evaluate(findOverflow)),
      ...(await findObscuredText(page)).filter((each) => !(mayScroll && /step-scroller|↓/.test(each))),
      ...(await findSmallText(page, name === 'projector')),
      ...(usesAxe && language === axeIn ? await findSeriousAxeViolations(page) : []),
    ];
    this.#problems.push(...problems.map((problem) => `${step}, ${name}, ${language}: ${problem}`));
    if (!takesPictures) return;
    const sheet = this.#sheets.get(variant) ?? new ContactSheet();
    this.#sheets.set(variant, sheet);
    await sheet.add(page, step);
  }

  /** Saves the contact sheets, and returns the problems. */
  async finish(prefix: string): Promise<readonly string[]> {
    await this.#page.goto('about:blank');
    const folder = path.join(repositoryRoot, 'test-results', 'lessons');
    for (const [{ name, language, sheetColumns }, sheet] of this.#sheets)
      await sheet.save(this.#page, path.join(folder, `${prefix}-${name}-${language}`), sheetColumns);
    return this.#problems;
  }
}

async function checkSoloStep(
  page: Page,
  report: LayoutReport,
  language: string,
  step: string,
): Promise<void> {
  await page.locator('.scene[data-running="false"] svg').waitFor();
  for (const variant of variants.filter((each) => each.language === language && each.name !== 'projector')) {
    await page.setViewportSize(variant.size);
    await page.evaluate(async () => {
      await document.fonts.ready;
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    });
    await report.check(variant, step, false);
  }
}

for (const { id, number, lesson } of course) {
  test(`every step of ${id} keeps its figure in place and is legible in class ${fullOrSweep(number === 1)}`, async ({
    page,
  }) => {
    test.slow();
    await open(page, `lesson=${id}`);
    await page.waitForFunction(() => 'simulatedClass' in window);
    const report = new LayoutReport(page);
    // A step with an experiment, or with both a question and a task, is checked twice.
    let presses = 0;
    do {
      const step = `${++presses}-${await page.evaluate(() => window.simulatedClass.step)}`;
      for (const variant of variants) {
        const { size, viewer, language } = variant;
        await page.setViewportSize(size);
        await page.evaluate((shown) => window.simulatedClass.show(...shown), [viewer, language] as const);
        await report.check(variant, step, number === 1);
      }
    } while (await page.evaluate(() => window.simulatedClass.next()));
    expect(await report.finish(id)).toEqual([]);
  });

  for (const language of languageCodes)
    test.describe(language, () => {
      test.use({ locale: language });
      test(`every step of ${id} keeps its figure in place and is legible alone ${fullOrSweep(number === 1)}`, async ({
        page,
      }) => {
        await open(page, `solo=${id}`);
        const report = new LayoutReport(page);
        for (const [i, [step, { answer }]] of Object.entries(lesson.steps).entries()) {
          if (i > 0) await skipToNextStep(page);
          if (step === experimentStep) await page.locator('.experiment').waitFor();
          await checkSoloStep(page, report, language, `${i + 1}-${step}`);
          if (answer !== undefined) await page.keyboard.press('a');
          if (step !== experimentStep) continue;
          await chooseLastValue(page);
          await skipTrial(page);
          await checkSoloStep(page, report, language, `${i + 1}-trial`);
        }
        expect(await report.finish(`${id}-solo`)).toEqual([]);
      });
    });
}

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
