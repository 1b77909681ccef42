import { type BrowserContext, expect, type Locator, type Page } from '@playwright/test';
import type { ChosenValue } from '../../client/src/api/types.js';
import { reducedMotionOptions, test } from '../support/live.js';
import { openPanel, typeCommand } from '../support/screens/cluster-view.js';
import { getHostTab, getItemOrThrow, openRoom, setSpeedAndWait, type Tab } from '../support/tabs.js';

let context: BrowserContext;

test.beforeEach(async ({ browser }) => {
  context = await browser.newContext(reducedMotionOptions);
});

test.afterEach(() => context.close());

async function start(tabs: readonly Tab[]): Promise<void> {
  await getHostTab(tabs).page.evaluate(() => window.quorate.start({ protocol: 'paxos' }));
  for (const { page } of tabs) await page.waitForFunction(() => window.quorate.status().running);
  await setSpeedAndWait(tabs, 1);
}

function propose({ page }: Tab, value: string): Promise<ChosenValue> {
  return page.evaluate((given) => window.quorate.propose(given), value);
}

function getLearnedValues(page: Page): Locator {
  return page.getByRole('table', { name: 'Learned value' }).getByRole('cell');
}

test('concurrent proposers get the same chosen value, a restarted node learns it, and the screen shows it @full', async ({
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji', 'sora']);
  await start(tabs);
  const away = getItemOrThrow(tabs, 3);
  await away.page.evaluate(() => window.quorate.crash());
  const asking = tabs.slice(0, 3);
  const answers = await Promise.all(asking.map((tab, i) => propose(tab, `value ${i}`)));
  const [chosen] = answers;
  expect(new Set(answers.map((answer) => JSON.stringify(answer))).size).toBe(1);
  const ids = await Promise.all(asking.map((tab) => tab.id()));
  expect(chosen?.value).toBe(`value ${ids.indexOf(chosen?.by ?? '')}`);
  await away.page.evaluate(() => window.quorate.restart());
  await expect.poll(() => propose(away, 'too late').catch(String)).toEqual(chosen);
  expect(await away.errorCodeOf("quorate.submit({ op: 'get', path: '/x' })")).toBe('unsupported');
  expect(await away.errorCodeOf("quorate.broadcast('x')")).toBe('unsupported');

  const { page } = getHostTab(tabs);
  await openPanel(page, 'Store');
  await expect(getLearnedValues(page)).toHaveText(tabs.map(() => String(chosen?.value)));
  await typeCommand(page, 'something else');
  const answer = page.getByRole('heading', { level: 1 });
  await expect(answer).toContainText(`“${chosen?.value}” is chosen, not your “something else”.`);
  await openPanel(page, 'Safety');
  const safety = page.getByRole('region', { name: 'Safety' });
  await expect(safety.getByRole('status')).toHaveText(/All 3 invariants hold/);
});

test('an equivocating proposer gets two values chosen, and correct nodes detect the equivocation @full', async ({
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
  await start(tabs);
  const byzantineNode = getItemOrThrow(tabs, 1);
  const node = await byzantineNode.id();
  await getHostTab(tabs).page.evaluate(
    (of) => window.quorate.faults.set([{ kind: 'byzantine', node: of, strategy: 'equivocating' }]),
    node,
  );
  await propose(byzantineNode, 'meet at 4');
  const { page } = getHostTab(tabs);
  await openPanel(page, 'Safety');
  const broken = page.getByRole('region', { name: 'Safety' }).getByRole('listitem');
  await expect(broken.filter({ hasText: 'One value chosen (violated)' })).toBeVisible();
  await openPanel(page, 'Store');
  await expect.poll(async () => new Set(await getLearnedValues(page).allInnerTexts()).size).toBe(2);
  await expect.poll(() => page.evaluate(() => window.quorate.evidence().length)).toBeGreaterThan(0);
});
