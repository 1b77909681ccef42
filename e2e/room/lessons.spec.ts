import { expect, type Page } from '@playwright/test';
import { course } from '../../client/src/course/curriculum.js';
import { test } from '../support/live.js';
import { chooseFromTopBarMenu, endActivity, readDownload } from '../support/screens/controls.js';
import {
  advanceTo,
  chooseFromLessonMenu,
  getNextButton,
  pickLesson,
  requireLesson,
  stepTimeout,
  waitForStep,
} from '../support/screens/lessons.js';
import { openParticipant } from '../support/screens/lobby.js';
import { getHostTab, getItemOrThrow, getOtherTabs, openRoom, openTab } from '../support/tabs.js';
import { fullOrSweep } from '../support/tags.js';

/* Teaches the lessons on real tabs, with the teacher's buttons. */

const names = ['Prof', 'Ada', 'Jun', 'Minji', 'Lea', 'Oto', 'Sora', 'Kofi'];
const electionRestriction = requireLesson('election-restriction');

// The full suite teaches the first lesson of each unit here, and plays every lesson's script in a simulated room.
for (const entry of course)
  test(`${entry.id} runs to its conclusion on real tabs ${fullOrSweep(entry.number === 1)}`, async ({
    context,
    server,
  }) => {
    const { nodeCount, steps } = entry.lesson;
    // A table of four, in which most lessons leave one tab without a vote.
    const tabs = await openRoom(context, server.url, names.slice(0, Math.max(4, nodeCount)));
    const { page: teacher } = getHostTab(tabs);
    const stepCount = Object.keys(steps).length;
    await pickLesson(teacher, entry);
    await advanceTo(teacher, stepCount);
    // A script that fails on real tabs would continue in a simulation.
    expect((await getHostTab(tabs).room()).lesson).not.toMatchObject({ isSimulated: true });
    for (const { page } of tabs) {
      await expect(page.getByRole('img', { name: `Step ${stepCount} of ${stepCount}` })).toBeVisible();
      await expect(page.getByRole('alert')).toHaveCount(0);
      await expect(page.locator('.scene')).toHaveAttribute('aria-busy', 'false');
    }
  });

const getSimulatedLabel = (page: Page) => page.getByText(/^Simulated( in a new run)?$/);

test('a student closes the leader’s tab and the class predicts the result in a poll', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, names.slice(0, 7));
  for (const { page } of tabs.slice(1)) await page.setViewportSize({ width: 390, height: 664 });
  const { page: teacher } = getHostTab(tabs);
  await pickLesson(teacher, electionRestriction);
  await advanceTo(teacher, 1);
  const [leaderId = ''] = (await getHostTab(tabs).status()).voters;
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  const leader = getItemOrThrow(tabs, ids.indexOf(leaderId));
  await expect(leader.page.getByText(`${names[tabs.indexOf(leader)]}, close your tab now.`)).toBeVisible();
  await leader.close();
  await advanceTo(teacher, 2);

  const students = getOtherTabs(tabs.slice(1), leader);
  const [{ page: right }, { page: wrong }] = [getItemOrThrow(students, 0), getItemOrThrow(students, 1)];
  await right.getByRole('button', { name: /Only / }).last().click();
  await wrong.getByRole('button', { name: /Only / }).first().click();
  await expect(teacher.getByText(`2 of ${students.length} answered`)).toBeVisible();
  await expect(teacher.getByText('Opinions differ.')).toBeVisible();
  await expect(teacher.locator('.answer-count')).toHaveCount(0);
  await advanceTo(teacher, 3);
  await expect(teacher.locator('.answer-count')).toHaveText(['1', '0', '1', '0']);
  await expect(right.getByText('Correct.')).toBeVisible();
  await expect(wrong.getByText('A higher term is not enough.')).toBeVisible();
  await endActivity(teacher);
});

test('in election-restriction, a student closes their tab and another answers, while a projector shows the steps @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, names.slice(0, 3));
  const { page: teacher } = getHostTab(tabs);
  const [ada, { page: jun }] = [getItemOrThrow(tabs, 1), getItemOrThrow(tabs, 2)];
  const code = await ada.code();
  const { page: projector } = await openTab(context, `${server.url}/?room=${code}&watch=1`);
  await pickLesson(teacher, electionRestriction);
  await advanceTo(teacher, 1);
  await expect(projector.getByText(code.replaceAll('-', ' '))).toBeVisible();

  // The tabs join concurrently, so any student may have the leader.
  const [leaderId] = (await ada.status()).voters;
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  const leader = getItemOrThrow(tabs, ids.indexOf(leaderId ?? ''));
  const student = leader.page === jun ? ada.page : jun;
  const instruction = `${names[tabs.indexOf(leader)]}, close your tab now.`;
  for (const page of [projector, leader.page]) await expect(page.getByText(instruction)).toBeVisible();
  await leader.close();
  await advanceTo(teacher, 2);

  await student.getByRole('button', { name: /Only / }).first().click();
  await expect(projector.getByText('1 of 1 answered')).toBeVisible();
  await expect(teacher.getByText('Opinions differ.')).toHaveCount(0);
  await expect(teacher.locator('.answer-key, .right-answer, .answer-count')).toHaveCount(0);
  await teacher.getByRole('button', { name: 'Show the answer' }).click();
  await expect(teacher.locator('.answer-key dt').first()).toContainText('The answer: C. Only ');
  await expect(teacher.locator('.lesson-poll .distribution')).toBeInViewport({ ratio: 0.99 });
  await expect(teacher.locator('.right-answer .answer-count')).toHaveText('0');
  for (const page of [projector, student]) await expect(page.locator('.teacher-answers')).toHaveCount(0);
  await teacher.getByRole('button', { name: 'Discuss' }).click();
  await expect(student.getByText('Convince your neighbour.')).toBeVisible();
  await student.getByRole('button', { name: /Only / }).last().click();
  await student.waitForFunction(() => window.quorate.room().poll?.ownAnswer === 2);
  await advanceTo(teacher, 3);
  await expect(projector.locator('.answer-count')).toHaveText(['1 → 0', '0 → 0', '0 → 1', '0 → 0']);
  await student.reload();
  await expect(student.getByText('so the length decides')).toBeVisible();

  await teacher.reload();
  await expect(getNextButton(teacher)).toHaveText(/^Next/);
  const csv = await readDownload(teacher, () => chooseFromTopBarMenu(teacher, 'Save the class record'));
  expect(csv).toContain('"Only Node 2",true,0,1');
  expect(csv).not.toMatch(new RegExp(names.join('|')));

  await chooseFromLessonMenu(teacher, 'Run this step again');
  await expect(projector.getByText('This lesson needs 3 tabs. 1 more tab must join.')).toBeVisible();
  // The old run may contradict the text while a replay is pending.
  await expect(getSimulatedLabel(projector)).toBeVisible(stepTimeout);
  await teacher.getByRole('button', { name: 'Add 1 spare node' }).click();
  await expect(getNextButton(teacher)).toHaveText('Resume the lesson');
  await getNextButton(teacher).click();
  await expect(projector.getByText('some nodes now have different roles')).toBeVisible(stepTimeout);
  await expect(projector.locator('.answer-count')).toHaveCount(0);
  await endActivity(teacher);
  await expect(projector.getByRole('heading', { name: 'Scan to join' })).toBeVisible();
});

for (const isLeaderGone of [false, true])
  test(`after the teacher’s reload at a poll, the reveal agrees with ${isLeaderGone ? 'a new poll if the leader has gone' : 'that poll'} @full`, async ({
    context,
    server,
  }) => {
    const tabs = await openRoom(context, server.url, names.slice(0, 4));
    const host = getHostTab(tabs);
    const { page: teacher } = host;
    const { page: projector } = await openTab(context, `${server.url}/?room=${await host.code()}&watch=1`);
    const ids = await Promise.all(tabs.map((tab) => tab.id()));
    const findRole = async (role: string) => {
      const i = ids.indexOf(String((await host.room()).lesson?.scenes[3]?.facts[role]));
      return { tab: getItemOrThrow(tabs, i), name: getItemOrThrow(names, i) };
    };
    await pickLesson(teacher, requireLesson('leader-election'));
    await advanceTo(teacher, 4);
    const { tab: leader } = await findRole('leader');
    const { page: student } = (await findRole('late')).tab;
    const predictWinner = async (): Promise<string> => {
      const { name } = await findRole('early');
      await student.getByRole('button', { name: `Only ${name}` }).click();
      await expect(projector.getByText(/1 of \d answered/)).toBeVisible();
      return name;
    };
    let winner = await predictWinner();
    const { run } = await host.status();

    if (isLeaderGone) await leader.close();
    await teacher.reload();
    await getNextButton(teacher).filter({ hasText: 'Close the poll' }).click(stepTimeout);
    if (isLeaderGone) {
      await getNextButton(teacher).filter({ hasText: 'Run it and see' }).click();
      for (const page of [teacher, projector, student])
        await expect(page.getByText('Please answer again.')).toBeVisible(stepTimeout);
      winner = await predictWinner();
      await advanceTo(teacher, 5);
    } else {
      await expect(leader.page.getByText('close your tab now')).toBeVisible();
      await leader.close();
      await getNextButton(teacher).click();
    }

    await expect(projector.locator('.scene-title')).toContainText('times out and wins', stepTimeout);
    expect((await host.status()).run).not.toBe(run);
    expect((await host.room()).lesson?.isSimulated).toBe(false);
    await expect(projector.locator('.scene-title')).toContainText(`${winner} times out and wins`);
    await expect(projector.locator('.right-answer')).toContainText(`Only ${winner}`);
    await expect(projector.locator('.figure')).toContainText(`voted for ${winner}`);
    await expect(student.getByText('Correct.')).toBeVisible();
  });

test('a volunteer returns to answer, and every page follows Back and the teacher’s choice @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['Prof', 'Sora', 'Kofi']);
  const host = getHostTab(tabs);
  const { page: teacher } = host;
  const roomUrl = `${server.url}/?room=${await host.code()}`;
  const { page: projector } = await openTab(context, `${roomUrl}&watch=1`);
  const figure = projector.locator('.figure');
  await pickLesson(teacher, electionRestriction);
  await advanceTo(teacher, 1);
  const { run, voters } = await host.status();
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  const { page: volunteer } = getItemOrThrow(tabs, ids.indexOf(voters[0] ?? ''));
  const volunteerUrl = volunteer.url();
  await expect(figure).toContainText('AppendEntries');
  await volunteer.goto('about:blank');
  await advanceTo(teacher, 2);
  await expect(projector.getByText('join again now to answer')).toBeVisible();
  await volunteer.goto(volunteerUrl);
  await volunteer.getByRole('button', { name: /Only / }).last().click();
  await expect(projector.getByText('1 of 2 answered')).toBeVisible();
  await teacher.getByRole('button', { name: 'Show the answer' }).click();

  await teacher.keyboard.press('ArrowLeft');
  for (const page of [projector, volunteer]) {
    await expect(page.locator('.scene-title')).toContainText('Prof does not have it');
    await expect(page.locator('.figure')).toContainText('AppendEntries');
  }
  // Only the reloaded page has no snapshot of that step.
  await expect(getSimulatedLabel(volunteer)).toBeVisible();
  await expect(getSimulatedLabel(projector)).toBeHidden();
  await teacher.keyboard.press('ArrowRight');
  await expect(projector.getByText('1 of 2 answered')).toBeVisible();
  await expect(teacher.locator('.answer-key')).toHaveCount(0);
  await expect(figure).toContainText('RequestVote');

  await advanceTo(teacher, 5);
  await expect(volunteer.getByText('The teacher chooses.')).toBeVisible(stepTimeout);
  for (const page of [projector, volunteer]) await expect(page.locator('.takeaway')).toHaveCount(0);
  await teacher.getByRole('switch').click();
  for (const page of [teacher, projector, volunteer]) {
    await expect(page.locator('.scene-title.violated')).toContainText('Prof wins', stepTimeout);
    await expect(page.locator('.takeaway p')).toBeVisible();
    await expect(getSimulatedLabel(page)).toBeVisible();
  }
  await expect(volunteer.getByRole('switch')).toHaveCount(0);
  for (const page of [teacher, projector]) await expect(page.getByText('The teacher chooses.')).toBeHidden();
  await expect(figure).toContainText('soup');
  await teacher.keyboard.press('ArrowLeft');
  await expect(figure).not.toContainText('soup');
  expect((await host.status()).run).toBe(run);
});

test('a volunteer who reloads instead of closing the tab is not asked again, and Back shows their node running @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['Prof', 'Sora', 'Kofi']);
  const host = getHostTab(tabs);
  await pickLesson(host.page, electionRestriction);
  await advanceTo(host.page, 1);
  const { run, voters } = await host.status();
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  const { page: volunteer } = getItemOrThrow(tabs, ids.indexOf(voters[0] ?? ''));
  const figure = volunteer.locator('.figure');
  await expect(volunteer.getByText('close your tab now')).toBeVisible();
  await volunteer.reload();
  await expect(figure).toContainText('crashed');
  await expect(volunteer.locator('.scene')).toHaveAttribute('aria-busy', 'false');
  await expect(volunteer.getByText('close your tab now')).toBeHidden();
  await expect(getNextButton(host.page)).toHaveText(/^Next/);

  await advanceTo(host.page, 2);
  await host.page.keyboard.press('ArrowLeft');
  await expect(volunteer.getByText(/^Simulated( in a new run)?$/)).toBeVisible();
  await expect(figure).toContainText('AppendEntries');
  await expect(figure).not.toContainText('crashed');
  expect((await host.status()).run).toBe(run);
});

test('a class with too few tabs can take a lesson on a simulated cluster @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, names.slice(0, 2));
  const { page: teacher } = getHostTab(tabs);
  const { page: student } = getItemOrThrow(tabs, 1);
  await pickLesson(teacher, electionRestriction);
  await teacher.getByRole('button', { name: 'Simulate the cluster instead' }).click();
  await expect(student.getByText(/^Simulated( in a new run)?$/)).toBeVisible(stepTimeout);
  await advanceTo(teacher, 2);
  await expect(student.getByText('Who can become the next leader while Ada is down?')).toBeVisible();
  await student.getByRole('button', { name: /Only / }).last().click();
  await expect(teacher.getByText('1 of 1 answered')).toBeVisible();
  await advanceTo(teacher, 3);
  await expect(student.getByText('Correct.')).toBeVisible();

  await chooseFromLessonMenu(teacher, 'Run this step again');
  await expect(getNextButton(teacher)).toBeDisabled();
  await expect(teacher.locator('h2.scene-title')).toBeVisible();
  expect(await waitForStep(teacher)).toBe(3);
  await expect(student.getByText('Correct.')).toBeVisible();
  await chooseFromLessonMenu(teacher, 'Skip this step');
  await expect(student.getByLabel('Step 4 of')).toBeVisible(stepTimeout);
  await advanceTo(teacher, 5);
  const opened = context.waitForEvent('page', stepTimeout);
  await student.getByRole('link', { name: 'Try it in the playground' }).click(stepTimeout);
  await expect((await opened).locator('.nodes-picture')).toBeVisible(stepTimeout);
});

test('the host saves the results of a co-host’s polls @full', async ({ browser, context, server }) => {
  const host = getHostTab(await openRoom(context, server.url, ['Prof']));
  // Tabs of one browser context would share their stored results.
  const otherContext = await browser.newContext();
  const { page: assistant } = await openTab(
    otherContext,
    `${server.url}/?room=${await host.code()}&name=Ada`,
  );
  await openParticipant(host.page, 'Ada');
  await host.page.getByRole('button', { name: 'Make co-host' }).click();
  await assistant.waitForFunction(() => window.quorate.room().coHost);
  await assistant.evaluate(() =>
    window.quorate.polls.open({ topic: 'own', about: ['Lunch?'], choices: ['pizza', 'tea'] }),
  );
  await expect(host.page.getByText('Discard poll…')).toBeVisible();
  await assistant.getByRole('button', { name: 'Close and reveal' }).click();
  await host.page.getByRole('button', { name: 'Done' }).click();

  await pickLesson(assistant, electionRestriction);
  await assistant.getByRole('button', { name: 'Simulate the cluster instead' }).click();
  await expect(host.page.getByText(/^Simulated( in a new run)?$/)).toBeVisible(stepTimeout);
  await advanceTo(assistant, 2);
  await host.page.getByRole('button', { name: /Only / }).last().click(stepTimeout);
  await expect(assistant.getByText('1 of 1 answered')).toBeVisible();
  await advanceTo(assistant, 3);
  await expect(host.page.getByText('Correct.')).toBeVisible(stepTimeout);
  const csv = await readDownload(host.page, () => chooseFromTopBarMenu(host.page, 'Save the class record'));
  expect(csv).toContain('"Lunch?","pizza"');
  expect(csv).toContain('"Who can become the next leader while Node 1 is down?","Only Node 2",true,,1');
  await otherContext.close();
});

test('the teacher saves a lesson’s recording, and the answers to unfinished polls after the room has ended @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, names.slice(0, 5));
  const { page: teacher } = getHostTab(tabs);
  const { page: student } = getItemOrThrow(tabs, 1);
  await teacher.evaluate(() =>
    window.quorate.polls.open({ topic: 'own', about: ['Lunch?'], choices: ['pizza', 'tea'] }),
  );
  await student.getByRole('button', { name: 'tea' }).click();
  await expect(teacher.getByText('1 of 4 answered')).toBeVisible();
  await teacher.evaluate(() => window.quorate.polls.close());
  await teacher.getByText('Discard poll…').click();
  await expect(teacher.getByText('can be saved only in Prof’s browser')).toBeVisible();
  await teacher.getByRole('button', { name: 'Discard for everyone' }).click();

  const paxos = requireLesson('choosing-one-value');
  await pickLesson(teacher, paxos);
  await advanceTo(
    teacher,
    Object.values(paxos.lesson.steps).findIndex(({ answer }) => answer !== undefined) + 1,
  );
  await student.locator('.lesson-poll').getByRole('button').last().click();
  await expect(teacher.getByText('1 of 4 answered')).toBeVisible();
  const recording = await readDownload(teacher, () =>
    chooseFromTopBarMenu(teacher, 'Save this run', 'Save recording'),
  );
  for (const tab of tabs) expect(recording).toContain(`"node":"${await tab.id()}"`);
  await endActivity(teacher);

  await teacher.evaluate(() => window.quorate.endRoom());
  await teacher.goto(server.url);
  const csv = await readDownload(teacher, () =>
    teacher.getByRole('button', { name: 'Save the class record' }).click(),
  );
  expect(csv.split('\n').filter((row) => row.includes('",,,1,'))).toEqual([
    expect.stringContaining('"Lunch?","tea"'),
    expect.stringContaining(paxos.lesson.text.value.title),
  ]);
});

test('a lesson draws its nodes before it has reached its first step @full', async ({ context, server }) => {
  const voters = names.slice(0, 3);
  const { page } = getHostTab(await openRoom(context, server.url, voters));
  const hasDrawn = await page.evaluateHandle((expected) => {
    const result = { value: false };
    new MutationObserver(() => {
      const text = document.querySelector('.scene:has(> [role=status]) svg')?.textContent ?? '';
      result.value ||= expected.every((name) => text.includes(name));
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return result;
  }, voters);
  await pickLesson(page, electionRestriction);
  await advanceTo(page, 1);
  expect(await hasDrawn.jsonValue()).toEqual({ value: true });
});

test('a page recovers from a lesson that it cannot display @full', async ({ context, server }) => {
  const { page } = await openTab(context, `${server.url}/?host=1&name=Prof`);
  const publish = (id: string, step: string) =>
    page.evaluate((lesson) => window.quorate.setLesson(lesson), {
      id,
      status: 'waiting',
      scenes: [{ step, facts: {} }],
    } as const);
  await publish('from-a-later-version', 'missing');
  await expect(page.getByRole('alert')).toContainText('cannot display the current lesson');
  await page.keyboard.press('l');
  // A step without its facts can still be displayed.
  await publish(electionRestriction.id, 'missing');
  await expect(page.locator('.scene')).toBeVisible();
  await publish(electionRestriction.id, 'from-a-later-version');
  await expect(page.getByRole('alert')).toContainText('표시할 수 없습니다');
  await page.getByRole('button', { name: '활동 끝내기' }).click();
  await expect(page.getByRole('button', { name: '레슨으로 수업하기…' })).toBeVisible();
});
