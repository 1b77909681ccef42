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
test.use({ reducedMotion: 'reduce' });
test.describe.configure({ mode: 'parallel' });

const takesPictures = process.env['QUORATE_PICTURES'] === '1';

/**
 * The screens to check. The axe accessibility check is slow, so it runs in only one language per screen
 * (`axeIn`). It skips the projector view, which is not interactive.
 */
const screens = [
  { name: 'laptop', viewer: 'teacher', size: { width: 1366, height: 650 }, sheetColumns: 2, axeIn: 'en' },
  { name: 'phone', viewer: 'student', size: { width: 390, height: 664 }, sheetColumns: 7, axeIn: 'ko' },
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

/** Runs in the page. Reports misplaced parts, and page scrolling other than down an upright phone. */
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
    ...(scrollHeight > innerHeight && innerWidth > innerHeight
      ? [`the page is ${scrollHeight} px high`]
      : []),
    ...(document.querySelector('.figure text') === null ? ['the figure is empty'] : []),
    ...listOutside(':is(text, path)', '.figure'),
    ...listOutside(':is(p, table, button, .glossary-word)', '.lesson-step'),
    ...listOutside('> *', '.lesson-buttons'),
    ...listOutside(':is(p, li, button, tr)', '.projected-strip'),
  ];
}

/**
 * Runs in the page. Reports what a phone must show without scrolling but does not, and text that cannot be read
 * together with the headline and the figure.
 */
function findHiddenTeaching(): string[] {
  const isInView = (element: Element): boolean => {
    const { left, width, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) =>
      element.contains(document.elementFromPoint(left + width / 2, y)),
    );
  };
  const listHidden = (...selectors: string[]) =>
    selectors.filter((selector) => ![...document.querySelectorAll(selector)].every(isInView));
  const scene = ['.scene-title', '.scene > .figure'];
  const controls = '.step-question:enabled, .experiment-control';
  // Alone, a learner reads from the start of the text, and the control may continue below the screen.
  const isUnread =
    document.querySelector('.lesson-title-bar') !== null && document.querySelector('.trial-list li') === null;
  const first = document.querySelector(controls)
    ? [isUnread ? '.lesson-step > :is(.prediction-feedback, .step-body):first-child' : controls]
    : ['.prediction-feedback', '.step-body:first-child', '.lesson-buttons:not(:empty)'];
  const ending = document.querySelector('.takeaway[open]') && [
    '.experiment-control :is(button, input)',
    '.takeaway p',
  ];
  const problems = listHidden(...scene, ...(ending ?? first)).map((part) => `${part} is out of view`);
  if ((document.querySelector(controls)?.getBoundingClientRect().top ?? 0) > innerHeight - 20)
    problems.push('nothing shows that a control follows the text');
  const top = scrollY;
  for (const text of ['.prediction-feedback', '.step-body', '.step-question']) {
    document.querySelector(text)?.scrollIntoView({ block: 'nearest' });
    problems.push(...listHidden(...scene, text).map((part) => `${part} is out of view at ${text}`));
  }
  scrollTo({ top });
  return problems;
}

/** Runs in the page. Reports a laptop's controls that need scrolling, and text at the projector's edges. */
function findCrowdedOut(): string[] {
  const controls = document.querySelectorAll(
    '.experiment-control, .poll-progress, .lesson-buttons > .button',
  );
  const hidden = [...controls].filter((control) => {
    const limit = control.closest('.step-scroller')?.getBoundingClientRect().bottom ?? innerHeight;
    return control.getBoundingClientRect().bottom > limit + 1;
  });
  const atEdge = [...document.querySelectorAll('.projected-lesson :is(h2, p, strong)')].filter((text) => {
    const { top, right, bottom, left, width } = text.getBoundingClientRect();
    return width > 0 && Math.min(top, left, innerWidth - right, innerHeight - bottom) < innerHeight / 50;
  });
  return [
    ...hidden.map(({ textContent }) => `"${textContent}" is out of view`),
    ...atEdge.map(({ textContent }) => `"${textContent}" touches the edge`),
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
    const hidden = name === 'phone' ? await page.evaluate(findHiddenTeaching) : [];
    // A phone's text scrolls behind the pinned parts, which the remaining checks would report as an overlap.
    const unpinning = await page.addStyleTag({
      content: '.top-bar, .scene, .lesson-buttons { position: static !important }',
    });
    const box = await page.locator('.figure').evaluate((figure) => {
      const { x, y, width, height } = figure.getBoundingClientRect();
      return [x, y + scrollY, width, height].map(Math.round).join();
    });
    const firstBox = this.#figureBoxes.get(variant) ?? box;
    this.#figureBoxes.set(variant, firstBox);
    const problems = [
      ...(box === firstBox ? [] : [`the figure has moved from ${firstBox} to ${box}`]),
      ...(await page.getByRole('alert').allInnerTexts()),
      ...(await page.evaluate(findOverflow)),
      // Beside the figure, the text has a scrolling panel.
      ...(await findObscuredText(page)).filter((each) => !each.endsWith('step-scroller')),
      ...hidden,
      ...(variant.viewer === 'student' ? [] : await page.evaluate(findCrowdedOut)),
      ...(await findSmallText(page, name === 'projector')),
      ...(usesAxe && language === axeIn ? await findSeriousAxeViolations(page) : []),
    ];
    await unpinning.evaluate((style: Element) => style.remove());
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
  step: string,
  shown: readonly Variant[],
): Promise<void> {
  await page.locator('.scene[data-running="false"] .figure svg').waitFor();
  for (const variant of shown) {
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
      // This lesson has the longest result and the tallest experiment.
      const tag = id === 'why-3f-plus-1' && language === 'en' ? '' : '@full';
      test(`every step of ${id} keeps its figure in place and is legible alone ${tag}`, async ({ page }) => {
        await open(page, `solo=${id}`);
        // The full suite checks every lesson on a phone, and the first of each unit on the other screens too.
        const names =
          number === 1 || process.env['QUORATE_SWEEP_SEED'] ? ['laptop', 'phone', 'landscape'] : ['phone'];
        const shown = variants.filter((each) => each.language === language && names.includes(each.name));
        const report = new LayoutReport(page);
        for (const [i, [step, { answer }]] of Object.entries(lesson.steps).entries()) {
          if (i > 0) await skipToNextStep(page);
          if (step === experimentStep) await page.locator('.experiment').waitFor();
          await checkSoloStep(page, report, `${i + 1}-${step}`, shown);
          if (answer !== undefined) await page.keyboard.press('a');
          if (step !== experimentStep) continue;
          await chooseLastValue(page);
          await skipTrial(page);
          await checkSoloStep(page, report, `${i + 1}-trial`, shown);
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
