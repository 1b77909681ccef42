import { type Browser, type BrowserContext, expect } from '@playwright/test';
import { quiet, test } from './support/live.js';
import { openPanel } from './support/stage.js';
import { host, leaderOf, nth, openRoom, patient, type Tab, without } from './support/tabs.js';

let context: BrowserContext;
let tabs: Tab[];

/** Timeouts that hold on a busy machine, so that the leader is still the leader when it turns Byzantine. */
const options = { raft: patient, pbft: { viewTimeoutMs: 10_000 } } as const;

async function start(protocol: 'raft' | 'pbft', names: readonly string[], browser: Browser, url: string) {
  context = await browser.newContext(quiet);
  tabs = await openRoom(context, url, [...names]);
  const given = { protocol, options: options[protocol] };
  await host(tabs).page.evaluate((how) => window.quorate.start(how), given);
  for (const { page } of tabs) await page.waitForFunction(() => window.quorate.status().running);
  await host(tabs).page.evaluate(() => window.quorate.pace.set(1));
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
      const { rules, missing } = window.quorate.safety() ?? { rules: [], missing: 1 };
      const told = rules.filter(({ verdict }) => verdict === 'holds');
      return missing === 0 && told.length === 5;
    });
  }
  const { page } = host(tabs);
  await openPanel(page, 'Safety');
  const panel = page.getByRole('region', { name: 'Safety' });
  await expect(panel.getByRole('status')).toHaveText(/All 5 rules hold/);
  await expect(panel.getByRole('listitem')).toHaveCount(5);
});

/**
 * Submits a few concurrent writes from each tab and ignores their results, because a cluster with a Byzantine
 * node may never respond.
 */
async function ask(among: readonly Tab[]): Promise<void> {
  for (const { page } of among)
    await page.evaluate(() => {
      for (let i = 0; i < 3; i++)
        window.quorate.submit({ op: 'put', path: '/x', value: Math.random() }).catch(() => undefined);
    });
}

/** Submits commands until each of these tabs shows `finding` in its Safety panel. */
async function showsEverywhere(among: readonly Tab[], finding: RegExp): Promise<void> {
  for (const { page } of among) await openPanel(page, 'Safety');
  await expect(async () => {
    await ask(among);
    for (const { page } of among)
      await expect(
        page.getByRole('region', { name: 'Safety' }).getByRole('listitem').filter({ hasText: finding }),
      ).toBeVisible({ timeout: 1_000 });
  }).toPass();
}

const lie = (liars: readonly string[], strategy: 'colluding' | 'equivocating') =>
  host(tabs).page.evaluate(
    (given) => window.quorate.faults.set(given.map((liar) => ({ kind: 'byzantine', ...liar }))),
    liars.map((node) => ({ node, strategy })),
  );

test('when two of four PBFT replicas collude, each correct tab shows the violation, its location and evidence against both @full', async ({
  browser,
  server,
}) => {
  await start('pbft', ['ada', 'jun', 'minji', 'sora'], browser, server.url);
  const primary = await (await leaderOf(tabs)).id();
  const { voters } = await host(tabs).status();
  const liars = voters.slice(0, 2);
  expect(liars).toContain(primary);
  await lie(liars, 'colluding');
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  const honest = tabs.filter((_, i) => !liars.includes(nth(ids, i)));
  await showsEverywhere(honest, /Agreement is broken: 2 of 4 are known to lie; PBFT survives 1/);
  const { page } = nth(honest, 0);
  const safety = await page.evaluate(() => window.quorate.safety());
  expect([...(safety?.leftOut ?? [])].sort()).toEqual([...liars].sort());
  // Diverging slots are marked in the text colour. Red would suggest that the deceived nodes are at fault.
  const apart = page.getByRole('region', { name: 'Sequence numbers' }).locator('.slot.apart').first();
  const ink = await page.evaluate(() => getComputedStyle(document.body).color);
  await expect(apart).toHaveCSS('border-top-color', ink);
  // The violation is visible even if the panel is closed.
  await expect(page.getByRole('button', { name: /rules? broken$/ })).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Show who' }).click({ trial: true });
  const show = page.getByRole('region', { name: 'Safety' }).getByRole('button', { name: /^Show at/ });
  await expect(show.last()).toBeInViewport({ ratio: 1 });
  await show.first().click();
  await expect(page.getByRole('button', { name: 'Back to now' }).first()).toBeVisible();
});

test('an equivocating Raft leader violates state machine safety, and followers show the cause only once it is revealed @full', async ({
  browser,
  server,
}) => {
  await start('raft', ['ada', 'jun', 'minji'], browser, server.url);
  const leader = await leaderOf(tabs);
  const liar = await leader.id();
  await lie([liar], 'equivocating');
  const followers = without(tabs, leader);
  await showsEverywhere(
    followers,
    /State machine safety is broken: a node lied to others, or .+ reports are false/,
  );
  await host(tabs).page.evaluate((node) => window.quorate.reveal(node), liar);
  await showsEverywhere(
    followers,
    /State machine safety is broken: 1 of 3 is known to lie; Raft survives none/,
  );
});
