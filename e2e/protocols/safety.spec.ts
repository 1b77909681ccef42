import { type Browser, type BrowserContext, expect } from '@playwright/test';
import { reducedMotionOptions, test } from '../support/live.js';
import { openPanel } from '../support/screens/cluster-view.js';
import {
  generousRaftTimeouts,
  getHostTab,
  getItemOrThrow,
  getOtherTabs,
  openRoom,
  setSpeedAndWait,
  type Tab,
  waitForLeader,
} from '../support/tabs.js';

let context: BrowserContext;
let tabs: Tab[];

/**
 * Protocol timeouts that are long enough for a busy machine, so that the leader does not change before the
 * test makes it Byzantine.
 */
const options = { raft: generousRaftTimeouts, pbft: { viewTimeoutMs: 10_000 } } as const;

async function start(protocol: 'raft' | 'pbft', names: readonly string[], browser: Browser, url: string) {
  context = await browser.newContext(reducedMotionOptions);
  tabs = await openRoom(context, url, [...names]);
  const given = { protocol, options: options[protocol] };
  await getHostTab(tabs).page.evaluate((how) => window.quorate.start(how), given);
  for (const { page } of tabs) await page.waitForFunction(() => window.quorate.status().running);
  await setSpeedAndWait(tabs, 1);
}

test.afterEach(() => context.close());

test('without Byzantine nodes, every tab reports that all Raft invariants hold @full', async ({
  browser,
  server,
}) => {
  await start('raft', ['ada', 'jun', 'minji'], browser, server.url);
  for (const [i, { page }] of tabs.entries())
    await page.evaluate((n) => window.quorate.submit({ op: 'put', path: `/x${n}`, value: n }), i);
  for (const { page } of tabs) {
    await page.waitForFunction(() => {
      const { invariants, missing } = window.quorate.safety() ?? { invariants: [], missing: 1 };
      const holding = invariants.filter(({ verdict }) => verdict === 'holds');
      return missing === 0 && holding.length === 8;
    });
  }
  const { page } = getHostTab(tabs);
  await openPanel(page, 'Safety');
  const panel = page.getByRole('region', { name: 'Safety' });
  await expect(panel.getByRole('status')).toHaveText(/All 8 invariants hold/);
  await expect(panel.getByRole('listitem')).toHaveCount(8);
  await expect(panel.getByRole('list').first().getByRole('listitem')).toHaveCount(5);
});

test('a textbook log has only commands after a reload, and a disabled rule is announced @full', async ({
  browser,
  server,
}) => {
  context = await browser.newContext(reducedMotionOptions);
  tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
  const { page: host } = getHostTab(tabs);
  const given = { ...options.raft, unsafeDisabledRules: ['joint-consensus'] };
  await host.evaluate((options) => window.quorate.start({ protocol: 'raft', options }), given);
  await host.evaluate(() => window.quorate.speed.set(1));
  const leader = await waitForLeader(tabs);
  const { page } = getItemOrThrow(
    tabs.filter((tab) => tab !== leader && tab.page !== host),
    0,
  );
  for (const index of [1, 2]) {
    await page.reload();
    await page.waitForFunction(() => window.quorate?.status().role === 'follower');
    const result = await page.evaluate(() => window.quorate.submit({ op: 'put', path: '/x', value: 1 }));
    expect(result).toMatchObject({ version: index });
    await expect.poll(async () => (await leader.status()).commitIndex).toBe(index);
  }
  await openPanel(host, 'Safety');
  await expect(host.getByRole('note').filter({ hasText: 'Unsafe: “Joint consensus” is off.' })).toBeVisible();
});

/**
 * Submits a few concurrent writes from each tab and ignores their results, because a cluster with a Byzantine
 * node may never respond.
 */
async function submitWrites(among: readonly Tab[]): Promise<void> {
  for (const { page } of among)
    await page.evaluate(() => {
      for (let i = 0; i < 3; i++)
        window.quorate.submit({ op: 'put', path: '/x', value: Math.random() }).catch(() => undefined);
    });
}

/** Submits commands until each of these tabs shows `finding` in its Safety panel. */
async function expectFindingEverywhere(among: readonly Tab[], finding: RegExp): Promise<void> {
  for (const { page } of among) await openPanel(page, 'Safety');
  await expect(async () => {
    await submitWrites(among);
    for (const { page } of among)
      await expect(
        page.getByRole('region', { name: 'Safety' }).getByRole('listitem').filter({ hasText: finding }),
      ).toBeVisible({ timeout: 1_000 });
  }).toPass();
}

const makeByzantine = (byzantineNodes: readonly string[], strategy: 'colluding' | 'equivocating') =>
  getHostTab(tabs).page.evaluate(
    (given) =>
      window.quorate.faults.set(given.map((byzantineNode) => ({ kind: 'byzantine', ...byzantineNode }))),
    byzantineNodes.map((node) => ({ node, strategy })),
  );

test('when two of four PBFT replicas collude, each correct tab shows the safety violation with evidence @full', async ({
  browser,
  server,
}) => {
  await start('pbft', ['ada', 'jun', 'minji', 'sora'], browser, server.url);
  const primary = await (await waitForLeader(tabs)).id();
  const { voters } = await getHostTab(tabs).status();
  const byzantineNodes = voters.slice(0, 2);
  expect(byzantineNodes).toContain(primary);
  await makeByzantine(byzantineNodes, 'colluding');
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  const correct = tabs.filter((_, i) => !byzantineNodes.includes(getItemOrThrow(ids, i)));
  await expectFindingEverywhere(
    correct,
    /Agreement \(violated\): 2 of 4 nodes are known to be Byzantine; PBFT tolerates f = 1/,
  );
  const { page } = getItemOrThrow(correct, 0);
  const safety = await page.evaluate(() => window.quorate.safety());
  expect([...(safety?.excluded ?? [])].sort()).toEqual([...byzantineNodes].sort());
  await openPanel(page, 'Messages');
  // The violation is visible while another panel is selected.
  await expect(page.getByRole('heading', { name: 'Agreement violated' })).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Details' }).click();
  await page.getByRole('button', { name: 'Show who' }).click({ trial: true });
  const show = page.getByRole('region', { name: 'Safety' }).getByRole('button', { name: /^Show on/ });
  await expect(show.last()).toBeInViewport({ ratio: 1 });
  await show.first().click();
  await expect(page.getByRole('button', { name: 'Back to now' }).first()).toBeVisible();
});

test('an equivocating Raft leader causes a violation of state machine safety, which the followers show @full', async ({
  browser,
  server,
}) => {
  await start('raft', ['ada', 'jun', 'minji'], browser, server.url);
  const leader = await waitForLeader(tabs);
  const byzantineNode = await leader.id();
  await makeByzantine([byzantineNode], 'equivocating');
  const followers = getOtherTabs(tabs, leader);
  await expectFindingEverywhere(
    followers,
    /State Machine Safety \(violated\): either a Byzantine node misled the others, or .+ reports are false/,
  );
  await getHostTab(tabs).page.evaluate((node) => window.quorate.reveal(node), byzantineNode);
  await expectFindingEverywhere(
    followers,
    /State Machine Safety \(violated\): 1 of 3 nodes is known to be Byzantine; Raft tolerates none/,
  );
});
