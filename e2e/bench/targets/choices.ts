import { chromium, type Page } from '@playwright/test';
import { chooseLastValue } from '../../support/screens/lesson-player.js';
import { browserOptions } from '../browser.js';
import { log } from '../report-parts.js';

const maxSteps = 7;

/** Makes a choice in every lesson's experiment. Returns the ms from each key press until its trial is drawn. */
export async function measureChoices(url: string): Promise<readonly number[]> {
  const browser = await chromium.launch(browserOptions());
  try {
    const page = await browser.newPage();
    const tookMs: number[] = [];
    for (const id of await listLessons(page, url)) {
      await openExperiment(page, `${url}/playground/?lesson=${id}`);
      const ms = await measureChoice(page);
      log(`${id}: ${Math.round(ms)} ms`);
      tookMs.push(ms);
    }
    return tookMs;
  } finally {
    await browser.close();
  }
}

async function listLessons(page: Page, url: string): Promise<ReadonlySet<string>> {
  await page.goto(`${url}/playground/`);
  await page.locator('.lesson-card').first().waitFor({ state: 'attached' });
  return new Set(
    await page.evaluate(() =>
      [...document.links].flatMap(({ search }) => new URLSearchParams(search).get('lesson') ?? []),
    ),
  );
}

/** Opens the step with the experiment, which is usually near the end. */
async function openExperiment(page: Page, lessonUrl: string): Promise<void> {
  for (let step = maxSteps; step > 0; step = (await page.locator('.lesson-progress .reached').count()) - 1) {
    await page.goto(`${lessonUrl}&step=${step}`);
    await page.locator('.scene[data-running="false"]').waitFor();
    if (await page.locator('.experiment').isVisible()) return;
  }
  throw new Error(`${lessonUrl} has no experiment.`);
}

async function measureChoice(page: Page): Promise<number> {
  await page.locator('.figure svg').waitFor();
  await page.evaluate(() => document.fonts.ready);
  // The promise is wrapped in an object, so that the key can be pressed before it is awaited.
  const watcher = await page.evaluateHandle(() => {
    const measure = async (): Promise<number> => {
      const { timeStamp } = await new Promise<Event>((resolve) => addEventListener('keydown', resolve));
      do await new Promise(requestAnimationFrame);
      while (document.querySelector('.scene[data-running="true"], .trial-list') === null);
      await new Promise((resolve) => setTimeout(resolve));
      return performance.now() - timeStamp;
    };
    return { drawn: measure() };
  });
  await chooseLastValue(page);
  return watcher.evaluate(({ drawn }) => drawn);
}
