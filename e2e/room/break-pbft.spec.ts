import { type BrowserContext, expect } from '@playwright/test';
import { getSolution, splitVotes as pick } from '../../client/testing/labs/solutions.js';
import { test } from '../support/live.js';
import { decideByHand, LabTabs, openLab } from '../support/screens/labs.js';
import { getItemOrThrow, openTab, type Tab } from '../support/tabs.js';

const names = ['Ada', 'Jun', 'Kim', 'Lea', 'Noor', 'Sam', 'Ana', 'Dev', 'Minji', 'Tom', 'Eve', 'Raj'];
const verdicts = [
  'A view change replaced the primary',
  'Committed in three phases',
  'Agreement held',
  'Agreement violated',
  'Two quorums share two replicas',
];

test.use({ viewport: { width: 390, height: 664 } });

const phones: BrowserContext[] = [];
test.afterEach(() => Promise.all(phones.splice(0).map((phone) => phone.close())));

async function playRounds(group: LabTabs, ...rounds: readonly number[]): Promise<void> {
  for (const round of rounds)
    expect(await group.playRound(getSolution('break-pbft', round))).toBe(verdicts[round - 1]);
}

test('a student secretly plays a Byzantine replica, and cannot violate agreement', async ({
  context,
  server,
}) => {
  test.slow();
  const { teacher, group } = await openLab(context, server.url, 'break-pbft', 4);
  await teacher.page.evaluate(() => window.quorate.groups.moveTo(3));
  for (const page of group.openPages) await expect(page.getByText('3/5')).toBeVisible();
  const verdict = await group.playRound(async () => {
    await group.decideByHand({ until: 'accuse', pick });
    for (const page of group.openPages) {
      await expect(page.locator('.panels, .timeline')).toHaveCount(0);
      await expect(page.locator('.cluster-scene')).not.toContainText('Byzantine');
      await expect(page).not.toHaveTitle(/Byzantine/);
    }
    await group.decideByHand();
  });
  expect(verdict).toBe('Agreement held');
});

test('three groups finish Break PBFT at their own pace while the teacher presses nothing @full', async ({
  browser,
  context,
  server,
}) => {
  test.slow();
  const host = await openTab(context, `${server.url}/?host=1&name=Teacher`);
  const teacher = host.page;
  await teacher.setViewportSize({ width: 1280, height: 720 });
  const link = `${server.url}/?room=${await host.code()}`;
  await teacher.getByRole('button', { name: 'Work in groups…' }).click();
  await teacher.getByLabel('Seating').selectOption('Assign automatically');
  await teacher.getByLabel('Group size').selectOption('Groups of 4');
  const join = async (name: string): Promise<Tab> => {
    const phone = await browser.newContext({ isMobile: true, hasTouch: true });
    phones.push(phone);
    return openTab(phone, `${link}&name=${name}`);
  };
  const students: Tab[] = [];
  for (const name of names) students.push(await join(name));
  await teacher.getByRole('radio', { name: /Break PBFT/ }).check();
  await teacher.getByRole('button', { name: 'Start: Break PBFT' }).click();

  const groups = [new LabTabs(), new LabTabs(), new LabTabs()] as const;
  const [fast, restarting, slow] = groups;
  const seat = async (tab: Tab): Promise<void> => {
    const place = await tab.page.getByText(/Group \d · Break/).innerText();
    await getItemOrThrow(groups, Number(/\d/.exec(place)) - 1).add(tab);
  };
  for (const student of students) await seat(student);
  expect(groups.map(({ openPages }) => openPages.length)).toEqual([4, 4, 4]);

  await test.step('the groups drift apart, and one restarts a round', async () => {
    const restartAndSolve = restarting.playRound(async (group) => {
      await group.untilGoal('commit');
      await group.chooseFromMenu('Restart round');
      await expect.poll(async () => (await group.untilGoal('commit')).attempt).toBe(2);
      await getSolution('break-pbft', 1)(group);
    });
    await Promise.all([playRounds(fast, 1, 2), restartAndSolve]);
    await expect(teacher.locator('.group-row')).toHaveCount(3);
    for (const [i, group] of groups.entries())
      await expect(group.pageOf().getByText(`${3 - i}/5`)).toBeVisible();
  });

  const latecomer = await join('Uma');
  await latecomer.page.getByRole('button', { name: /^Group 1/ }).click();
  await teacher.getByRole('button', { name: 'Confirm' }).click();
  await seat(latecomer);

  const finishAfterStarterLeaves = async (): Promise<void> => {
    await playRounds(slow, 1);
    await slow.playRound(async (group) => {
      const { players } = await group.untilGoal('propose');
      // `startRound` pressed Start on the first open page.
      await Promise.all([group.pageOf().close(), teacher.reload()]);
      await group.reopen(...players);
      await group.decideByHand();
    });
    await playRounds(slow, 3, 4, 5);
  };
  await Promise.all([
    playRounds(fast, 3, 4, 5),
    playRounds(restarting, 2, 3, 4, 5),
    finishAfterStarterLeaves(),
  ]);

  const pages = groups.flatMap(({ openPages }) => openPages);
  expect(pages).toHaveLength(13);
  for (const page of pages) await expect(page.getByRole('heading', { name: 'Lab finished' })).toBeVisible();
  await expect(teacher.locator('.group-row')).toContainText(['Finished', 'Finished', 'Finished']);
});

test('one phone chooses the messages of two replicas in the playground, and reads why agreement broke', async ({
  page,
  server,
}) => {
  await page.goto(`${server.url}/playground/?tabs=4&protocol=pbft`);
  const panel = page.getByRole('region', { name: 'Choose the messages' });
  const press = (name: string) => panel.getByRole('button', { name, exact: true }).click();
  await page.getByRole('region', { name: 'Actions' }).getByText('Byzantine', { exact: true }).click();
  await page.getByRole('button', { name: /^Choose my messages/ }).click();
  await page.evaluate(async () => {
    const { byzantine, speed, status } = window.quorate;
    await byzantine.play(status().voters[1] ?? '', { slot: null, choices: [], holdsAll: true });
    await speed.set(1 / 5);
  });
  await press('Submit pizza and tea');
  await panel.getByRole('group').last().getByRole('button', { name: 'tea' }).click();
  await press('Send');
  await expect(panel).toContainText('accepted tea');
  // The heading names the node unless it is the user's own, which is the primary.
  for (const heading of [/^PREPARE/, /^PRE-PREPARE.*COMMIT#1$/, /^PREPARE.*· #1$/]) {
    await expect(panel.locator('.turn-heading')).toHaveText(heading);
    await press('Send');
  }
  await expect(panel).toContainText('may share only 2 nodes, and 2 are Byzantine');
  await expect(page.getByText('Agreement violated').first()).toBeVisible();
});

test('a lone learner plays both colluders in a simulation @full', async ({ page, server }) => {
  await page.goto(`${server.url}/playground/?lab=break-pbft&round=4`);
  await page.locator('.step-choices button').first().click();
  await page.getByRole('button', { name: 'Start round' }).click();
  await decideByHand([page], { until: 'discuss', pick });
  await expect(page.getByText('Your node executed tea.')).toBeVisible();
  await decideByHand([page]);
  await expect(page.getByRole('heading', { name: 'Agreement violated' })).toBeVisible();
});

test('a PRE-PREPARE that is listed while Events is open offers Why?', async ({ page, server }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`${server.url}/playground/?tabs=4&protocol=pbft`);
  await page.getByRole('button', { name: 'Events', exact: true }).click();
  await page.getByRole('button', { name: 'pizza', exact: true }).click();
  await expect(page.getByRole('button', { name: /accepted the PRE-PREPARE of .*Why\?/ })).toBeVisible();
});
