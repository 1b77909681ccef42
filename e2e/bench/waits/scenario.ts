import { type Browser, type BrowserContext, chromium, type Locator, type Page } from '@playwright/test';
import { getItemOrThrow, openTab } from '../../support/tabs.js';
import { browserOptions } from '../browser.js';
import { measureWait, timeoutMs, type Wait } from './stopwatch.js';

type Waits = AsyncGenerator<readonly [name: string, wait: Wait]>;

const lessonPhones = 4;
const lab = { groups: 3, size: 3 };

/** Takes a class of visible tabs through joining, a lesson and a lab, and yields each wait. */
export async function* measureWaits(url: string): Waits {
  const browser = await chromium.launch(browserOptions());
  try {
    const host = await openTab(await openDevice(browser), `${url}/?host=1&name=Prof`);
    const teacher = host.page;
    await teacher.setViewportSize({ width: 1366, height: 768 });
    const joinUrl = `${url}/?room=${await host.code()}`;
    const phones: Page[] = [];
    const fillRoom = async (count: number): Promise<void> => {
      while (phones.length < count)
        phones.push(
          (await openTab(await openDevice(browser), `${joinUrl}&name=Student${phones.length}`)).page,
        );
    };
    await fillRoom(lessonPhones - 1);
    const phone = await (await openDevice(browser)).newPage();
    await phone.goto(joinUrl);
    await phone.locator('#join-name').fill('Jun');
    const join = phone.locator('form:has(#join-name) [type=submit]');
    yield ['Join a room', await measureWait([join], [phone], { selector: 'main:not(.home)' }, teacher)];
    phones.push(phone);
    yield* measureLessonWaits(teacher, phones);
    await fillRoom(lab.groups * lab.size);
    yield* measureLabWaits(teacher, phones);
  } finally {
    await browser.close();
  }
}

/** Opens a window of its own. A still page behind another tab gets only one animation frame per second. */
async function openDevice(browser: Browser): Promise<BrowserContext> {
  const context = await browser.newContext({
    viewport: { width: 390, height: 664 },
    reducedMotion: 'reduce',
  });
  context.setDefaultTimeout(timeoutMs);
  return context;
}

async function* measureLessonWaits(teacher: Page, phones: readonly Page[]): Waits {
  const reach = (step: number, button: Locator): Promise<Wait> => {
    const scene = '.scene[aria-busy=false][data-running=false]';
    const selector = `body:has([aria-label^="Step ${step} of"]) ${scene}`;
    return measureWait([button], phones, { selector, picture: '.figure svg' }, teacher);
  };
  const getButton = (name: string | RegExp): Locator => teacher.getByRole('button', { name });
  const next = teacher.locator('.lesson-buttons > .button:last-child');
  await getButton('Teach a lesson…').click();
  yield ['Start a lesson', await reach(1, getButton(/election restriction/i))];
  yield ['Next, to a step without playback', await reach(2, next)];
  await teacher.getByLabel('Lesson menu').click();
  yield ['Repeat that step', await reach(2, getButton('Run this step again'))];
  await teacher.evaluate(() => window.quorate.polls.close());
  yield ['Next, to a step with playback', await reach(3, next)];
  await teacher.evaluate(async () => {
    await window.quorate.polls.withdraw();
    await window.quorate.setLesson(null);
    await window.quorate.stop();
  });
}

async function* measureLabWaits(teacher: Page, phones: readonly Page[]): Waits {
  const ids = await Promise.all(phones.map((page) => page.evaluate(() => window.quorate.nodeId())));
  await teacher.waitForFunction((count) => window.quorate.room().tabs.length > count, ids.length);
  await teacher.evaluate(
    async (groups) => {
      await window.quorate.groups.split(groups);
      await window.quorate.groups.start({ kind: 'lab', id: 'crash-raft' });
      await window.quorate.groups.moveTo(3);
    },
    Array.from({ length: lab.groups }, (_, group) => ids.filter((_id, i) => i % lab.groups === group)),
  );
  for (const page of phones) await page.locator('[data-round="3"] .step-choices button').first().click();
  const buttons = phones
    .slice(0, lab.groups)
    .map((page) => page.getByRole('button', { name: 'Start round', exact: true }));
  const goal = { selector: '.lab[data-phase=play] .nodes-picture' };
  yield [
    'Start a lab round in three groups',
    await measureWait(buttons, phones, goal, getItemOrThrow(phones, 0)),
  ];
}
