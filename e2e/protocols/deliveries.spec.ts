import { expect, type Page } from '@playwright/test';
import { test } from '../support/live.js';
import { getHeadline, getLog, getNodeRows, showRoom, typeCommand } from '../support/screens/cluster-view.js';
import { selectProtocol, setVoter } from '../support/screens/lobby.js';
import { useSharedRoom } from '../support/shared-room.js';
import { getHostTab, getItemOrThrow, setFaultsAndWait, setSpeedAndWait } from '../support/tabs.js';

const room = useSharedRoom(['ada', 'jun', 'minji', 'sora']);
const { tabs } = room;

test.beforeEach(() => room.reset());

/** Selects a protocol in the host's lobby and starts it with all four tabs. */
async function startFromLobby(name: string): Promise<Page> {
  const { page } = getHostTab(tabs);
  await showRoom(page);
  await selectProtocol(page, name);
  for (const tab of (await getHostTab(tabs).room()).tabs) await setVoter(page, tab.name, true);
  await page.getByRole('button', { name: `Start ${name}` }).click();
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().running);
  await setSpeedAndWait(tabs, 1);
  return page;
}

/** Returns the messages that the cluster view lists as delivered by the named node, in order. */
async function readLog(page: Page, name: string): Promise<string[]> {
  return (await getLog(page, name).innerText())
    .split('; ')
    .filter((entry) => entry !== '' && !entry.includes('no-op'));
}

for (const [protocol, outcome, label] of [
  ['Best-effort broadcast', /^sora has crashed\. “pizza” never reached \w+ and \w+\.$/, 'lacks pizza'],
  ['Reliable broadcast', /^sora has crashed, but \w+ relayed “pizza” to \w+ and \w+\.$/, 'pizza via '],
] as const)
  test(`${protocol}: the screen shows the outcome of closing the sender’s tab after its first copy`, async () => {
    const page = await startFromLobby(protocol);
    const sender = getItemOrThrow(tabs, 3).page;
    await sender.evaluate(() => window.quorate.broadcast('tea'));
    await expect(getHeadline(page)).toHaveText('All delivered sora’s “tea”.');
    // At this speed the copies leave a minute apart, so a busy machine cannot miss the interval.
    await setSpeedAndWait(tabs, 1 / 1_000);
    await sender.evaluate(() => window.quorate.broadcast('pizza'));
    await page.waitForFunction(() =>
      window.quorate
        .trace()
        .some(
          (event) =>
            event.type === 'arrived' &&
            event.run === window.quorate.status().run &&
            event.info.kind === 'Broadcast' &&
            event.info.summary['sequence'] === 2,
        ),
    );
    await sender.close();
    await page.evaluate(() => window.quorate.speed.set(1 / 40));
    await expect(getHeadline(page)).toHaveText(outcome);
    await expect(getNodeRows(page).filter({ hasText: label })).toHaveCount(2);
  });

test('best-effort broadcast: a node with a delayed link delivers two messages in a different order @full', async () => {
  const page = await startFromLobby('Best-effort broadcast');
  const [first, second, listener] = [
    getItemOrThrow(tabs, 1),
    getItemOrThrow(tabs, 2),
    getItemOrThrow(tabs, 3),
  ];
  const [from, to] = [await first.id(), await listener.id()];
  await setFaultsAndWait(tabs, [{ kind: 'delay', from, to, ms: 8_000 }]);
  await first.page.evaluate(() => window.quorate.broadcast('one'));
  for (const name of ['ada', 'jun', 'minji']) await expect.poll(() => readLog(page, name)).toEqual(['one']);
  await second.page.evaluate(() => window.quorate.broadcast('two'));
  await expect.poll(() => readLog(page, 'sora')).toEqual(['two', 'one']);
  for (const name of ['ada', 'jun', 'minji'])
    await expect.poll(() => readLog(page, name)).toEqual(['one', 'two']);
});

test('broadcasts through Raft appear in the same order on every node, without duplicates after a restart @full', async () => {
  const page = await startFromLobby('Raft');
  await expect.poll(() => page.evaluate(() => window.quorate.status().leader)).not.toBeNull();
  await typeCommand(page, 'good morning');
  await Promise.all(
    tabs.slice(1).map((tab, i) => tab.page.evaluate((text) => window.quorate.broadcast(text), `word ${i}`)),
  );
  await expect.poll(async () => (await readLog(page, 'ada')).length).toBe(4);
  await expect(getLog(page, 'ada')).not.toContainText('uncommitted');
  const order = await readLog(page, 'ada');
  expect(order.join()).toContain('good morning');
  for (const name of ['jun', 'minji', 'sora']) await expect.poll(() => readLog(page, name)).toEqual(order);
  const back = getItemOrThrow(tabs, 2);
  await back.page.evaluate(() => window.quorate.crash());
  await back.page.evaluate(() => window.quorate.restart());
  await back.page.waitForFunction(() => window.quorate.status().commitIndex > 0);
  await expect.poll(() => readLog(page, 'minji')).toEqual(order);
});
