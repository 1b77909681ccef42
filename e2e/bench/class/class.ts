import type { Page } from 'puppeteer-core';
import { getItemOrThrow } from '../../support/tabs.js';
import { answerPollFromAllStudents, teachLesson, waitOptions, withClassroom } from './classroom.js';

const voterCount = 5;

async function measureMs(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

/** Measures a whole lesson on real tabs, and its poll, which all students answer at once. */
export function measureLesson(
  url: string,
  tabs: number,
): Promise<{ readonly lessonMs: number; readonly pollMs: number }> {
  return withClassroom(url, tabs, async (classroom) => {
    let pollMs = 0;
    const lessonMs = await measureMs(() =>
      teachLesson(classroom, async () => {
        pollMs = await measureMs(() => answerPollFromAllStudents(classroom));
      }),
    );
    return { lessonMs, pollMs };
  });
}

/**
 * Measures how long Raft takes to handle commands at 1/20 speed: first one from a single client, and then one
 * from every tab at once.
 */
export function measureSubmissions(
  url: string,
  tabs: number,
): Promise<{ readonly aloneMs: number; readonly allMs: number }> {
  return withClassroom(url, tabs, async ({ teacher, students }) => {
    const pages = [teacher, ...students];
    const voters = await Promise.all(
      students.slice(0, voterCount).map((page) => page.evaluate(() => window.quorate.nodeId())),
    );
    await teacher.evaluate(async (ids) => {
      await window.quorate.speed.set(1 / 20);
      await window.quorate.start({ protocol: 'raft', voters: ids });
    }, voters);
    for (const page of pages)
      await page.waitForFunction(() => window.quorate.status().leader !== null, waitOptions);
    const submit = (page: Page) => page.evaluate(() => window.quorate.broadcast('pizza'));
    // The first command also waits for the start of the run, which would flatter the ratio.
    await submit(teacher);
    const aloneMs = await measureMs(() => submit(getItemOrThrow(pages, tabs - 1)));
    return { aloneMs, allMs: await measureMs(() => Promise.all(pages.map(submit))) };
  });
}
