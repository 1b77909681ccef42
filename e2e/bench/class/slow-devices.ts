import { setTimeout as sleep } from 'node:timers/promises';
import type { Page, Viewport } from 'puppeteer-core';
import { openPageInRoom } from '../../support/background.js';
import {
  answerPollFromAllStudents,
  type Classroom,
  teachLesson,
  waitOptions,
  withClassroom,
} from './classroom.js';

/** The number of tabs in the room. It is small, because they compete with the measured tab for CPU cores. */
const tabs = 6;
const cpuSlowdown = 4;
const thinkTimeMs = 1_000;

async function openSlowDevice(
  { browser, joinUrl }: Classroom,
  query: string,
  viewport: Viewport,
): Promise<Page> {
  const page = await openPageInRoom(
    { newPage: () => browser.newPage({ type: 'window' }) },
    `${joinUrl}&${query}`,
  );
  await page.setViewport(viewport);
  await page.emulateCPUThrottling(cpuSlowdown);
  return page;
}

/** Taps each choice of a lesson's poll on a throttled phone. Returns the ms from each tap until it is drawn as chosen. */
export function measureTaps(url: string): Promise<readonly number[]> {
  return withClassroom(url, tabs, async (classroom) => {
    const phone = await openSlowDevice(classroom, 'name=Minji', { width: 390, height: 664 });
    const tookMs: number[] = [];
    await teachLesson(classroom, async () => {
      await phone.waitForSelector('.step-choices button', waitOptions);
      for (const choice of await phone.$$('.step-choices button')) {
        await sleep(thinkTimeMs);
        const watcher = await choice.evaluateHandle(watchTap);
        await choice.click();
        tookMs.push(await watcher.evaluate(({ drawn }) => drawn));
      }
    });
    return tookMs;
  });
}

/**
 * Runs in the page. Measures the ms from the button's next click until it is drawn as pressed. The promise is
 * wrapped in an object, so that the caller can click before awaiting it.
 */
function watchTap(button: Element): { readonly drawn: Promise<number> } {
  const measure = async (): Promise<number> => {
    const { timeStamp } = await new Promise<Event>((resolve) => button.addEventListener('click', resolve));
    do await new Promise(requestAnimationFrame);
    while (button.ariaPressed !== 'true');
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now() - timeStamp;
  };
  return { drawn: measure() };
}

/** Returns the mean frames per second of a throttled projector, during a lesson whose teacher never pauses. */
export function measureProjectorFrameRate(url: string): Promise<number> {
  return withClassroom(url, tabs, async (classroom) => {
    const projector = await openSlowDevice(classroom, 'watch=1', { width: 1280, height: 720 });
    const frames = await projector.evaluateHandle(() => {
      const times: number[] = [];
      const count = (nowMs: number): void => {
        if (times.length > 0 || document.querySelector('.scene:has(h2) .figure svg') !== null)
          times.push(nowMs);
        requestAnimationFrame(count);
      };
      requestAnimationFrame(count);
      return times;
    });
    await teachLesson(classroom, () => answerPollFromAllStudents(classroom));
    const times = await frames.jsonValue();
    return (1_000 * (times.length - 1)) / (Math.max(...times) - Math.min(...times));
  });
}
