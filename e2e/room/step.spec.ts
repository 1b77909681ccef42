import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { openNodeInspector, showCluster } from '../support/screens/cluster-view.js';
import { chooseFromTopBarMenu } from '../support/screens/controls.js';
import { useSharedRoom } from '../support/shared-room.js';
import {
  clearFaultsAndWait,
  generousRaftTimeouts,
  getHostTab,
  getItemOrThrow,
  getOtherTabs,
  startRaft,
  type Tab,
  waitForLeader,
  waitForStoresToAgree,
} from '../support/tabs.js';

const { tabs } = useSharedRoom(['ada', 'jun', 'minji']);
let leader: Tab;

// All tests share one run. Each test clears its faults afterwards.
test.beforeAll(async () => {
  await startRaft(tabs, { ...generousRaftTimeouts, preVote: true });
  // Gives the stores something to agree on, whichever test runs first.
  await getHostTab(tabs).submit({ op: 'put', path: '/step', value: 0 });
});

test.beforeEach(async () => {
  leader = await waitForLeader(tabs);
  await getHostTab(tabs).page.evaluate(() => window.quorate.pause());
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().paused);
});

test.afterEach(async () => {
  await clearFaultsAndWait(tabs);
  await waitForLeader(tabs);
  await waitForStoresToAgree(tabs);
});

/** Returns the undelivered messages of a kind at a node, in arrival order, according to the host's trace. */
function pendingMessages(node: string, kind: string): Promise<string[]> {
  return getHostTab(tabs).page.evaluate(
    ([id, wanted]) => {
      const events = window.quorate.trace().filter((event) => event.node === id);
      const gone = new Set(events.flatMap((event) => (event.type === 'delivered' ? [event.message] : [])));
      return events.flatMap((event) =>
        event.type === 'arrived' && event.info.kind === wanted && !gone.has(event.message)
          ? [event.message]
          : [],
      );
    },
    [node, kind],
  );
}

const step = (next: unknown) =>
  getHostTab(tabs).page.evaluate((text) => window.quorate.step(JSON.parse(text)), JSON.stringify(next));
const codeOfStep = (tab: Tab, next: unknown) => tab.errorCodeOf(`quorate.step(${JSON.stringify(next)})`);

test('step() fires exactly one timer or delivers exactly one message @full', async () => {
  const [candidate, other] = getOtherTabs(tabs, leader);
  if (candidate === undefined || other === undefined) throw new Error('Expected three tabs.');
  const [node, at] = [await candidate.id(), await other.id()];
  await step({ node, fire: 'election' });
  await candidate.page.waitForFunction(() => window.quorate.status().role === 'pre-candidate');
  for (const asked of [at, await leader.id()])
    await expect.poll(() => pendingMessages(asked, 'RequestPreVote')).toHaveLength(1);
  const [message] = await pendingMessages(at, 'RequestPreVote');
  await step({ node: at, deliver: message });
  await expect.poll(() => pendingMessages(at, 'RequestPreVote')).toEqual([]);
  // The response is now pending too, and the leader has not received anything.
  await expect.poll(() => pendingMessages(node, 'RequestPreVoteResponse')).toHaveLength(1);
  expect(await pendingMessages(await leader.id(), 'RequestPreVote')).toHaveLength(1);
  expect((await leader.status()).role).toBe('leader');
  expect(await codeOfStep(getHostTab(tabs), { node: at, deliver: message })).toBe('not-pending');
});

test('step() can run until the next commit and then pause, without losing any command @full', async () => {
  const student = getItemOrThrow(tabs, 1);
  const { commitIndex } = await leader.status();
  const commands = [1, 2, 3].map((value) => student.submit({ op: 'put', path: '/step', value }));
  await step({ until: 'commit' });
  await leader.page.waitForFunction((index) => window.quorate.status().commitIndex > index, commitIndex);
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().paused);
  await getHostTab(tabs).page.evaluate(() => window.quorate.resume());
  for (const command of commands) expect(await command).toMatchObject({ ok: true });
});

test('step() rejects calls from guests, calls while the cluster is running, and events that are not pending @full', async () => {
  const [first, student] = [getHostTab(tabs), getItemOrThrow(tabs, 1)];
  const node = await student.id();
  expect(await codeOfStep(student, { until: 'vote' })).toBe('not-host');
  expect(await codeOfStep(first, { until: 'lunch' })).toBe('bad-step');
  expect(await codeOfStep(first, { node, fire: 'lunch' })).toBe('not-pending');
  expect(await codeOfStep(first, { node: 'nobody', fire: 'election' })).toBe('unknown-node');
  await first.page.evaluate(() => window.quorate.resume());
  expect(await codeOfStep(first, { node, fire: 'election' })).toBe('not-paused');
});

test('clicking a pending timer in the cluster view fires it @full', async () => {
  const { page } = getHostTab(tabs);
  const [candidate] = getOtherTabs(tabs, leader);
  if (candidate === undefined) throw new Error('Expected three tabs.');
  await showCluster(page);
  await openNodeInspector(page, (await candidate.tabInfo(await candidate.id()))?.name ?? '');
  await page.getByTitle('Fire the election timeout now').click();
  await candidate.page.waitForFunction(() => window.quorate.status().role === 'pre-candidate');
  // No command is pending, so the run continues until it is paused by hand.
  await chooseFromTopBarMenu(page, 'Pause when', /commit/);
  await expect.poll(() => getHostTab(tabs).status()).toMatchObject({ paused: false, until: 'commit' });
  await page.getByRole('button', { name: /^Pause/ }).click();
  const menu = await chooseFromTopBarMenu(page, 'Pause when');
  await expect(menu.getByRole('button', { pressed: true })).toHaveCount(0);
});
