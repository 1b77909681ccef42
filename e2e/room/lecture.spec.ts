import { expect, type Locator, type Page } from '@playwright/test';
import { test } from '../support/live.js';
import { getByzantineNodes, getNode, showRoom } from '../support/screens/cluster-view.js';
import { readDownload } from '../support/screens/controls.js';
import { getNextButton, stepTimeout, waitForStep } from '../support/screens/lessons.js';
import { getItemOrThrow, openTab, waitForJoin } from '../support/tabs.js';

/** As narrow as a window of 1280×720, and as low as one of 1366×650. */
const smallestLaptop = { width: 1280, height: 650 };

function getButton(page: Page, name: string | RegExp): Locator {
  return page.getByRole('button', { name, exact: true });
}

test('a lesson, a lab and the record take at most 20 clicks, all in view, and each activity starts clean @full', async ({
  context,
  page: teacher,
  server,
}) => {
  test.slow();
  let clicks = 0;
  const click = async (target: Locator | string | RegExp): Promise<void> => {
    const control =
      typeof target === 'string' || target instanceof RegExp ? getButton(teacher, target) : target;
    await teacher.bringToFront();
    await expect(control).toBeInViewport({ ratio: 0.99 });
    await control.click();
    clicks += 1;
  };
  await teacher.setViewportSize(smallestLaptop);
  await teacher.goto(server.url);
  await click('Host a class');
  const host = await waitForJoin(teacher);
  const [projector] = await Promise.all([context.waitForEvent('page'), click('Projector ↗')]);
  const phones: Page[] = [];
  for (const name of ['Ada', 'Jun', 'Minji']) {
    const { page } = await openTab(context, `${server.url}/?room=${await host.code()}&name=${name}`);
    await page.setViewportSize({ width: 390, height: 664 });
    phones.push(page);
  }
  const ada = getItemOrThrow(phones, 0);
  await expect(teacher.locator('.participant summary', { hasText: /Ada|Jun|Minji/ })).toHaveCount(3);

  const advance = async (): Promise<void> => {
    const { version } = await host.room();
    await click(getNextButton(teacher));
    await expect.poll(async () => (await host.room()).version).toBeGreaterThan(version);
  };
  const countCrashed = async () =>
    (await host.room()).tabs.filter(({ nodeState }) => nodeState === 'crashed').length;
  const end = async ({ interruptsGroup = false } = {}): Promise<void> => {
    await click('End the activity');
    if (interruptsGroup)
      await click(teacher.getByRole('dialog').getByRole('button', { name: 'End the activity' }));
    for (const name of ['Work in groups…', 'Teach a lesson…', /^Start /])
      await expect(getButton(teacher, name)).toBeInViewport({ ratio: 0.99 });
    await expect(projector.getByRole('heading', { name: 'Scan to join' })).toBeVisible();
    for (const page of phones) await expect(page.getByText(/^Waiting for .* to start/)).toBeVisible();
    await expect.poll(countCrashed).toBe(0);
    expect(await host.room()).toMatchObject({ lesson: null, poll: null, byzantineNodes: [] });
    expect(await host.status()).toMatchObject({ run: null, paused: false });
  };

  await test.step('a lesson with a poll', async () => {
    await click('Teach a lesson…');
    await click(/^Leader election/);
    while ((await waitForStep(teacher)) < 4) await advance();
    await expect(projector.locator('.scene-title')).toContainText('heartbeats');
    await expect(projector.getByText('who becomes the leader?')).toBeVisible();
    // Stray presses and their undoing are not part of the lecture.
    await getButton(teacher, 'Close the poll').dblclick();
    await expect(getButton(teacher, 'Continue without 3 answers')).toBeEnabled();
    expect((await host.room()).poll?.phase).toBe('open');
    await getButton(teacher, 'Continue without 3 answers').click();
    await expect(projector.getByText(/close your tab now/)).toBeVisible();
    await expect(projector.getByText('who becomes the leader?')).toBeVisible();
    await getButton(teacher, 'Ask again').click();
    await ada.locator('.step-choices button').first().click();
    for (const page of [teacher, projector])
      await expect(page.getByText('1 of 3 answered')).toBeInViewport({ ratio: 0.99 });
    await expect(teacher.locator('.answer-count')).toHaveCount(0);
    await getButton(teacher, 'Show the votes').click();
    await expect(teacher.locator('.answer-count')).toHaveText(['1', '0', '0', '0']);
    for (const page of [projector, ada]) await expect(page.locator('.answer-count')).toHaveCount(0);
    await expect(teacher.locator('.right-answer')).toHaveCount(0);
    await getButton(teacher, 'Show the answer').click();
    for (const part of ['.lesson-poll .distribution', '.right-answer', '.answer-key > [data-correct="true"]'])
      await expect(teacher.locator(part)).toBeInViewport({ ratio: 0.99 });
    await click('Discuss');
    await expect(projector.getByText('Convince your neighbour.')).toBeVisible();
    while ((await waitForStep(teacher)) < 7) await advance();
    // The optional experiment: the second click comes before the first has been signed.
    const toggles = teacher.locator('.experiment-targets button');
    await expect(toggles).toHaveCount(3);
    await toggles.evaluateAll(async (buttons: HTMLElement[]) => {
      buttons[0]?.click();
      await Promise.resolve();
      buttons[1]?.click();
    });
    await expect(projector.locator('.trial-list')).toContainText('no leader', stepTimeout);
    await end();
  });

  await test.step('a lab with a call for help, and the record', async () => {
    await click('Work in groups…');
    for (const page of phones) await getButton(page, /^Group 1/).click();
    await click('Start: Crash Raft');
    // The call for help comes from the round by hand.
    await expect(ada.locator('.lab')).toBeVisible(stepTimeout);
    await teacher.evaluate(() => window.quorate.groups.moveTo(2));
    for (const page of phones) await expect(page.locator('.lab')).toHaveAttribute('data-round', '2');
    await ada.locator('.step-choices button').first().click();
    await expect(teacher.locator('.group-row')).toContainText('1 of 3 answered');
    await expect(teacher.locator('.group-node.is-down')).toHaveCount(0);
    for (const page of phones.slice(1)) await page.locator('.step-choices button').first().click();
    await getButton(ada, 'Start round').click();
    await expect(teacher.locator('.group-row')).toContainText(/Step 1 of \d+/, stepTimeout);
    await getButton(ada, 'Call the teacher').click();
    await expect(teacher).toHaveTitle(/^1 needs help · /);
    await click('Group 1');
    await expect(teacher.locator('.hand-answers')).toContainText('Grant my vote', stepTimeout);
    for (const choice of ['Refuse', 'Grant my vote']) await getButton(ada, choice).click();
    await expect(teacher.locator('.hand-answers')).toContainText('Rule that Ada broke');
    await expect(ada.locator('.hand-answers')).toHaveCount(0);
    await expect(teacher.getByText('Continue without waiting').first()).toBeInViewport();
    await click('Clear the call');
    await expect(teacher).not.toHaveTitle(/help/);
    await end({ interruptsGroup: true });
    const record = await readDownload(teacher, () => click('Save the class record'));
    expect(record).toMatch(/Leader election.*Crash Raft/s);
    expect(clicks).toBeLessThanOrEqual(20);
  });

  await test.step('a free PBFT cluster with a Byzantine tab', async () => {
    await teacher.getByLabel('Choose a protocol').selectOption('PBFT');
    await click('Start PBFT');
    await click(getNode(teacher, 'Jun'));
    await click(teacher.getByRole('dialog').getByRole('button', { name: 'Byzantine' }));
    await click(/^Lie /);
    await expect(getByzantineNodes(ada)).toHaveCount(1, stepTimeout);
    const { speed } = await host.status();
    await teacher.evaluate(() => window.quorate.speed.set(1));
    await getButton(ada, 'Crash').click();
    await expect.poll(countCrashed).toBe(1);
    await click('Pause');
    // A student's choice of screen must not outlast the activity.
    await showRoom(ada);
    await end();
    await click('Start PBFT');
    for (const page of phones) await expect(page.locator('.cluster-view')).toBeVisible();
    await expect(getByzantineNodes(ada)).toHaveCount(0);
    expect(await host.status()).toMatchObject({ speed, paused: false });
  });
});
