import { type BrowserContext, expect } from '@playwright/test';
import { type Strategy, strategies } from '../shared/src/faults/strategies.js';
import { cutBetween, fingerprints, recordConnections } from './support/connections.js';
import { quiet, test } from './support/live.js';
import { broadcast, delivered } from './support/sides.js';
import { openNode, openPanel } from './support/stage.js';
import { agreed, entered, host, nth, openRoom, openTab, type Tab, without } from './support/tabs.js';

/**
 * The view timeout is longer than a request takes on a busy machine, so that a Byzantine primary is not
 * replaced by accident.
 */
const options = { checkpointInterval: 4, window: 16, viewTimeoutMs: 4_000, statusMs: 300 };

let context: BrowserContext;
let tabs: Tab[];
let voters: string[];

async function open(given: BrowserContext, url: string, names: readonly string[]): Promise<void> {
  context = given;
  tabs = await openRoom(context, url, names);
  voters = await Promise.all(tabs.map((tab) => tab.id()));
}

test.afterEach(() => context.close());

/** Starts PBFT with all tabs as correct nodes. The first voter is the primary of view 0. */
async function start(order: readonly string[]): Promise<void> {
  const given = { protocol: 'pbft', voters: order, options };
  await host(tabs).page.evaluate((how) => window.quorate.start(how), given);
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().running);
}

const stop = (): Promise<unknown> => host(tabs).page.evaluate(() => window.quorate.stop());

type Role = 'primary' | 'backup';

/**
 * Restarts the run until `node` has the given role after a first command. On a busy machine, views may change
 * before any fault is injected.
 */
async function startAs(role: Role, node: string): Promise<void> {
  const others = voters.filter((id) => id !== node);
  const [first = '', ...rest] = others;
  await expect(async () => {
    if ((await host(tabs).status()).running) await stop();
    await start(role === 'primary' ? [node, ...others] : [first, node, ...rest]);
    await commit(tabs, 'before');
    expect((await tabOf(node).status()).role).toBe(role);
  }).toPass();
}

/** Makes these nodes secretly Byzantine, through the host's API. */
const lie = (...liars: { readonly node: string; readonly strategy: Strategy }[]) =>
  host(tabs).page.evaluate(
    (given) => window.quorate.faults.set(given.map((liar) => ({ kind: 'byzantine', ...liar }))),
    liars,
  );

const tabOf = (id: string): Tab => nth(tabs, voters.indexOf(id));

/** Counts the distinct store states among these tabs. */
async function statesOf(among: readonly Tab[]): Promise<number> {
  const statuses = await Promise.all(among.map((tab) => tab.status()));
  return new Set(statuses.map(({ appliedIndex, digest }) => `${appliedIndex} ${digest}`)).size;
}

/**
 * Commits a command from each of these tabs and waits until their stores agree. An equivocating primary can
 * leave one replica behind until the next checkpoint, so more commands are submitted while waiting.
 */
async function commit(among: readonly Tab[], value: string): Promise<void> {
  const put = async (tab: Tab): Promise<void> => {
    expect(await tab.submit({ op: 'put', path: '/a', value }), value).toMatchObject({ ok: true });
  };
  for (const tab of among) await put(tab);
  await expect(async () => {
    if ((await statesOf(among)) > 1) await put(nth(among, 0));
    await expect.poll(() => statesOf(among), { timeout: 1_500 }).toBe(1);
  }).toPass({ timeout: 30_000 });
}

/**
 * Submits commands until each of these tabs has verified conflicting signed messages from the Byzantine node.
 */
async function provedTo(among: readonly Tab[], liar: string): Promise<void> {
  const proved = (tab: Tab): Promise<readonly string[]> =>
    tab.page.evaluate(() => window.quorate.safety()?.leftOut ?? []);
  await expect(async () => {
    const known = await Promise.all(among.map(proved));
    if (known.some((liars) => !liars.includes(liar))) await commit(among, 'until it comes out');
    for (const tab of among) expect(await proved(tab)).toEqual([liar]);
  }).toPass();
}

/** Returns the Byzantine nodes that a tab's API reports. */
const knownTo = async (tab: Tab): Promise<unknown> =>
  (await tab.room()).liars.map(({ node, strategy, revealed }) => [node, strategy, revealed]);

test('with an equivocating primary, correct nodes agree and obtain evidence, and the strategy stays secret until revealed @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(quiet), server.url, ['ada', 'jun', 'minji', 'sora']);
  const [, jun = ''] = voters;
  await startAs('primary', jun);
  await lie({ node: jun, strategy: 'equivocating' }, { node: jun, strategy: 'replay' });
  await commit(without(tabs, tabOf(jun)), 'under two lies');
  await provedTo(without(tabs, tabOf(jun)), jun);
  const secret = [
    [jun, 'equivocating', false],
    [jun, 'replay', false],
  ];
  expect(await Promise.all(tabs.map(knownTo))).toEqual([secret, secret, [], []]);
  const heard = await nth(tabs, 2).page.evaluate(() =>
    JSON.stringify([window.quorate.trace(), window.quorate.room(), document.body.innerText]),
  );
  expect(heard).not.toContain('equivocating');
  for (const tab of tabs) {
    await expect(tab.page.locator('.ring .disc')).not.toHaveCount(0);
    await expect(tab.page.locator('.lying, .lie-ring')).toHaveCount(0);
    expect(await tab.page.locator('body').innerText()).not.toContain('Two stories');
  }

  // The Byzantine tab and the host both remember the secret across a reload.
  await tabOf(jun).page.reload();
  await host(tabs).page.reload();
  for (const tab of [tabOf(jun), host(tabs)]) {
    await entered(tab.page);
    await expect.poll(() => knownTo(tab)).toEqual(secret);
  }

  await host(tabs).page.evaluate((node) => window.quorate.lies.remove(node, 'replay'), jun);
  for (const tab of [tabOf(jun), host(tabs)])
    await expect.poll(() => knownTo(tab)).toEqual([[jun, 'equivocating', false]]);
  await host(tabs).page.evaluate((node) => window.quorate.reveal(node), jun);
  for (const tab of tabs) await expect.poll(() => knownTo(tab)).toEqual([[jun, 'equivocating', true]]);
  for (const tab of tabs) await expect(tab.page.locator('.ring .disc.lying')).toHaveCount(1);
  await host(tabs).page.evaluate((node) => window.quorate.lies.remove(node), jun);
  for (const tab of tabs) {
    await expect.poll(async () => (await tab.room()).liars).toMatchObject([{ node: jun, ended: true }]);
    await expect(tab.page.locator('.ring .disc.lying')).toHaveCount(0);
  }
  await commit(tabs, 'the truth');

  // The host has selected no protocol since the reload, so the lobby preselects the one that ran last.
  await host(tabs).page.evaluate(() => window.quorate.stop());
  await host(tabs).page.getByRole('button', { name: 'Room', exact: true }).click();
  await expect(host(tabs).page.getByRole('button', { name: /^PBFT/, pressed: true })).toBeVisible();
});

test('reliable broadcast: an equivocating sender causes two payloads for one message ID, and every tab reports the violation @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(quiet), server.url, ['ada', 'jun', 'minji', 'sora']);
  // A slow node must not be suspected, or others would relay their version before every node has received its
  // own.
  const patience = { detector: { acceptablePauseMs: 3_000 } };
  await host(tabs).page.evaluate(
    (options) => window.quorate.start({ protocol: 'reliable', options }),
    patience,
  );
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().running);
  const [, jun = ''] = voters;
  await lie({ node: jun, strategy: 'equivocating' });
  await broadcast(tabOf(jun), 'meet at 5');
  for (const tab of tabs) await expect.poll(() => delivered(tab)).toHaveLength(1);
  const honest = await Promise.all(without(tabs, tabOf(jun)).map(delivered));
  expect(new Set(honest.flat())).toEqual(new Set(['meet at 4', 'meet at 5']));
  for (const { page } of tabs) {
    await page.waitForFunction(() =>
      window.quorate
        .safety()
        ?.rules.some(({ rule, verdict }) => rule === 'integrity' && verdict === 'broken'),
    );
    await page.waitForFunction(
      (liar) => window.quorate.evidence().some(({ kind, sender }) => kind === 'unsigned' && sender === liar),
      jun,
    );
  }
  const { page } = host(tabs);
  await openPanel(page, 'Safety');
  await expect(page.getByRole('region', { name: 'Safety' })).toContainText('Integrity is broken');
  await page.getByRole('region', { name: 'Evidence' }).getByRole('button', { name: 'Show who' }).click();
  await expect(page.getByRole('dialog')).toContainText('the content of its broadcast 1');
});

test('a student can make their own node Byzantine while permitted, but no other node @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(quiet), server.url, ['ada', 'jun', 'minji', 'sora']);
  await start(voters);
  const [ada = '', jun = '', minji = ''] = voters;
  const set = (node: string, strategy: string): string =>
    `quorate.faults.set([{ kind: 'byzantine', node: '${node}', strategy: '${strategy}' }])`;
  const student = tabOf(jun);
  expect(await student.codeOf(set(minji, 'silent'))).toBe('not-host');
  expect(await student.codeOf(set(jun, 'boasting'))).toBe('bad-fault');
  expect(await student.codeOf(set(jun, 'silent'))).toBe('ok');
  expect(await Promise.all(tabs.map(knownTo))).toEqual([[], [[jun, 'silent', false]], [], []]);
  expect(await student.codeOf(`quorate.reveal('${jun}')`)).toBe('ok');
  await expect.poll(() => knownTo(tabOf(minji))).toEqual([[jun, 'silent', true]]);
  expect(await student.codeOf(`quorate.lies.remove('${jun}')`)).toBe('ok');
  expect(await host(tabs).codeOf(set('nobody', 'silent'))).toBe('unknown-node');
  await tabOf(minji).close();
  await expect.poll(async () => (await host(tabs).seen(minji))?.presence).toBe('crashed');
  expect(await host(tabs).codeOf(set(minji, 'silent'))).toBe('unreachable');
  expect(await host(tabs).codeOf(`quorate.permit('nothing')`)).toBe('ok');
  await expect.poll(async () => (await student.room()).students).toBe('nothing');
  expect(await student.codeOf(set(jun, 'silent'))).toBe('not-allowed');
  expect(ada).not.toBe(jun);
});

test('a student selects Byzantine strategies, reveals them, stops them and can select again @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(quiet), server.url, ['ada', 'jun', 'minji', 'sora']);
  await start(voters);
  const { page } = nth(tabs, 1);
  await page.getByRole('button', { name: 'My node' }).click();
  await page.getByRole('button', { name: 'Lie…' }).click();
  const way = page.getByRole('checkbox', { name: /^Two stories/ });
  await way.check();
  await page.getByRole('checkbox', { name: /^Silent/ }).check();
  await expect(page.getByText('It lies now: Two stories, Silent. That is a secret.')).toBeVisible();
  await page.getByRole('button', { name: 'Reveal' }).click();
  await expect(page.getByText('Everybody sees it.')).toBeVisible();
  await page.getByRole('button', { name: 'Tell the truth' }).click();
  const disc = host(tabs).page.getByRole('button', {
    name: /^jun, lied before · .*lied: Two stories, Silent/,
  });
  await expect(disc).toBeVisible();
  await expect(way).not.toBeChecked();
  await way.check();
  await expect(page.getByText('It lies now: Two stories. That is a secret.')).toBeVisible();
  await expect(disc).toBeVisible();
});

test('isolating the primary from the UI leaves a secret Byzantine node active, so it can still be revealed @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(quiet), server.url, ['ada', 'jun', 'minji', 'sora']);
  await start(voters);
  const [, jun = ''] = voters;
  await lie({ node: jun, strategy: 'replay' });
  const { page } = host(tabs);
  await page.getByRole('button', { name: 'Stage', exact: true }).click();
  await page.getByText('Try something else').click();
  await page.getByRole('button', { name: 'Cut the primary off' }).click();
  await openNode(page, 'ada');
  await expect(page.locator('.active-faults li')).toHaveCount(1);
  expect(await host(tabs).codeOf(`quorate.reveal('${jun}')`)).toBe('ok');
  for (const tab of tabs) await expect.poll(() => knownTo(tab)).toEqual([[jun, 'replay', true]]);
});

test('a silent Byzantine node stays silent after a restart, and a spectator tab cannot see that it is Byzantine @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(quiet), server.url, ['ada', 'jun', 'minji', 'sora']);
  await start(voters);
  const [, jun = ''] = voters;
  const liar = tabOf(jun);
  await lie({ node: jun, strategy: 'silent' });
  const watcher = await openTab(context, `${server.url}/?room=${await host(tabs).code()}&watch=1`);
  await watcher.page.waitForFunction(() => window.quorate.status().running);
  const { traced } = await liar.status();
  expect(await host(tabs).codeOf(`quorate.crash('${jun}')`)).toBe('ok');
  await expect.poll(async () => (await liar.status()).running).toBe(false);
  expect(await host(tabs).codeOf(`quorate.restart('${jun}')`)).toBe('ok');
  await expect.poll(async () => (await liar.status()).running).toBe(true);
  await commit(without(tabs, liar), 'without it');
  /** Counts the events of this type at the Byzantine node's server since it crashed. */
  const count = (type: 'delivered' | 'sent'): Promise<number> =>
    liar.page.evaluate(
      ([wanted, node, since]) =>
        window.quorate
          .trace(since)
          .filter((event) => event.type === wanted && event.node === node && event.instance === 'server')
          .length,
      [type, jun, traced] as const,
    );
  await expect.poll(() => count('delivered')).toBeGreaterThan(10);
  expect(await count('sent')).toBe(0);
  expect(await knownTo(watcher)).toEqual([]);
  await expect(watcher.page.locator('.lying, .lie-ring, .lies')).toHaveCount(0);
  expect(await host(tabs).codeOf(`quorate.calm()`)).toBe('ok');
  await expect.poll(() => count('sent')).toBeGreaterThan(0);
  await commit(tabs, 'with it');
});

/** Returns whether the strategy signs conflicting messages. The other strategies leave no evidence. */
const isProvable = (strategy: Strategy): boolean =>
  ['equivocating', 'corrupt-digest', 'targeted', 'random'].includes(strategy);

for (const role of ['primary', 'backup'] as const) {
  test(`correct nodes agree under every strategy of a Byzantine ${role} @full`, async ({
    browser,
    server,
  }) => {
    test.setTimeout(420_000);
    await open(await browser.newContext(quiet), server.url, ['ada', 'jun', 'minji', 'sora']);
    const [, liar = ''] = voters;
    const honest = without(tabs, tabOf(liar));
    for (const strategy of strategies) {
      await test.step(strategy, async () => {
        await startAs(role, liar);
        await lie({ node: liar, strategy });
        for (let i = 0; i < 4; i += 1) await commit(honest, `${strategy} ${i}`);
        if (isProvable(strategy)) await provedTo(honest, liar);
        // A lone colluder follows the protocol, so no node can have evidence against it.
        if (strategy === 'colluding')
          for (const tab of honest)
            expect(await tab.page.evaluate(() => window.quorate.evidence())).toEqual([]);
        await stop();
      });
    }
  });
}

const seven = ['ada', 'jun', 'minji', 'sora', 'theo', 'uma', 'vera'];

test('with the primary closed and another node Byzantine, the cluster commits and the reopened replica catches up @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(quiet), server.url, seven);
  const [ada = '', jun = '', minji = '', sora = '', theo = '', uma = '', vera = ''] = voters;
  await startAs('primary', jun);
  await lie({ node: minji, strategy: 'lie-in-view-change' });
  const url = tabOf(jun).page.url();
  await tabOf(jun).close();
  const honest = [ada, sora, theo, uma, vera].map(tabOf);
  await commit(honest, 'in the next view');
  expect((await host(tabs).status()).reign).toBeGreaterThan(0);
  tabs[voters.indexOf(jun)] = await openTab(context, url);
  await agreed([...honest, tabOf(jun)]);
});

/** Returns whether the two tabs share a connection whose fingerprint is not in `before`. */
async function isLinkedAnew(one: Tab, other: Tab, before: readonly string[]): Promise<boolean> {
  const atOther = await fingerprints(other.page, 'other');
  return (await fingerprints(one.page, 'own')).some((own) => !before.includes(own) && atOther.includes(own));
}

test('five correct nodes out of seven keep agreeing with two Byzantine nodes while a link is lost and restored @full', async ({
  browser,
  server,
}) => {
  const recorded = await browser.newContext(quiet);
  await recordConnections(recorded);
  await open(recorded, server.url, seven);
  const [ada = '', jun = '', minji = '', sora = '', theo = '', uma = '', vera = ''] = voters;
  await startAs('primary', jun);
  await lie({ node: jun, strategy: 'equivocating' }, { node: minji, strategy: 'lie-to-clients' });
  const honest = [ada, sora, theo, uma, vera].map(tabOf);
  await provedTo(honest, jun);
  const [one, other] = [tabOf(theo), tabOf(uma)];
  const before = await fingerprints(one.page, 'own');
  await cutBetween(one.page, other.page);
  for (let i = 0; i < 3; i += 1) await commit(honest, `a link is lost ${i}`);
  await expect.poll(() => isLinkedAnew(one, other, before)).toBe(true);
  await commit(honest, 'it is there again');
});
