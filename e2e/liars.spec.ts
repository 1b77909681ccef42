import { type BrowserContext, expect } from '@playwright/test';
import { type Strategy, strategies } from '../shared/src/faults/strategies.js';
import { cutBetween, fingerprints, recordConnections } from './support/connections.js';
import { quiet, test } from './support/live.js';
import { broadcast, delivered } from './support/sides.js';
import { openNode, openPanel } from './support/stage.js';
import { agreed, entered, host, nth, openRoom, openTab, type Tab, without } from './support/tabs.js';

/** A view lasts longer than busy cores take for a request: who lies as primary must still be it. */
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

/** Starts PBFT with all tabs, the first voter being the primary of view 0; nobody lies. */
async function start(order: readonly string[]): Promise<void> {
  const given = { protocol: 'pbft', voters: order, options };
  await host(tabs).page.evaluate((how) => window.quorate.start(how), given);
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().running);
}

const stop = (): Promise<unknown> => host(tabs).page.evaluate(() => window.quorate.stop());

type Role = 'primary' | 'backup';

/** Starts anew until this node has this role when a first command is through: on busy cores views may pass before anybody lies. */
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

/** The host makes these nodes lie, in secret. */
const lie = (...liars: { readonly node: string; readonly strategy: Strategy }[]) =>
  host(tabs).page.evaluate(
    (given) => window.quorate.faults.set(given.map((liar) => ({ kind: 'byzantine', ...liar }))),
    liars,
  );

const tabOf = (id: string): Tab => nth(tabs, voters.indexOf(id));

/** How many states of the store these tabs are in. */
async function statesOf(among: readonly Tab[]): Promise<number> {
  const statuses = await Promise.all(among.map((tab) => tab.status()));
  return new Set(statuses.map(({ appliedIndex, digest }) => `${appliedIndex} ${digest}`)).size;
}

/**
 * Each of these tabs has a command committed, and all come to the same store. A primary that has told one of them another order than
 * the rest leaves that one behind, until the next checkpoint of the rest: so commands go on meanwhile.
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

/** Commands of these tabs go on until each has checked that this node has signed what contradicts itself. */
async function provedTo(among: readonly Tab[], liar: string): Promise<void> {
  const proved = (tab: Tab): Promise<readonly string[]> =>
    tab.page.evaluate(() => window.quorate.safety()?.leftOut ?? []);
  await expect(async () => {
    const known = await Promise.all(among.map(proved));
    if (known.some((liars) => !liars.includes(liar))) await commit(among, 'until it comes out');
    for (const tab of among) expect(await proved(tab)).toEqual([liar]);
  }).toPass();
}

/** All of the room's liars that a tab knows of, as its API says. */
const knownTo = async (tab: Tab): Promise<unknown> =>
  (await tab.room()).liars.map(({ node, strategy, revealed }) => [node, strategy, revealed]);

test('the host makes the primary equivocate: the honest agree and prove it, and nobody else is told how it lies until it is revealed @full', async ({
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

  // It is a secret that its own tab and its host's remember.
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

  // The host's page has picked nothing since it was reloaded: it goes on with what the room ran.
  await host(tabs).page.evaluate(() => window.quorate.stop());
  await host(tabs).page.getByRole('button', { name: 'Room', exact: true }).click();
  await expect(host(tabs).page.getByRole('button', { name: /^PBFT/, pressed: true })).toBeVisible();
});

test('under reliable broadcast one who equivocates makes tabs deliver two contents under one name, and each tab says so @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(quiet), server.url, ['ada', 'jun', 'minji', 'sora']);
  // Who is slow on a busy machine must not be suspected: others would relay what they were told before all have been told.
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

test('whoever may not make others lie is told so, and a student makes its own node lie @full', async ({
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

test('a student chooses how to lie from a list, reveals it, tells the truth, and may choose again @full', async ({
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

test('a button that cuts the primary off lets a secret liar lie on: it still has something to reveal @full', async ({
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

test('a silent node stays silent over a crash of its lab, and a page that watches sees nothing of it @full', async ({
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
  /** How many events of this type the liar's server has had since it crashed. */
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

/** What a liar of this kind signs contradicts itself; of the others nothing can be proved. */
const isProvable = (strategy: Strategy): boolean =>
  ['equivocating', 'corrupt-digest', 'targeted', 'random'].includes(strategy);

for (const role of ['primary', 'backup'] as const) {
  test(`as ${role}, a liar of each kind in turn keeps nobody from agreeing @full`, async ({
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
        // A lone colluder follows the protocol, so nobody can have evidence against it.
        if (strategy === 'colluding')
          for (const tab of honest)
            expect(await tab.page.evaluate(() => window.quorate.evidence())).toEqual([]);
        await stop();
      });
    }
  });
}

const seven = ['ada', 'jun', 'minji', 'sora', 'theo', 'uma', 'vera'];

test('the primary’s tab is closed, another lies, and a replica that was away catches up @full', async ({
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

/** Whether these two are linked by another connection than those that were there before. */
async function isLinkedAnew(one: Tab, other: Tab, before: readonly string[]): Promise<boolean> {
  const atOther = await fingerprints(other.page, 'other');
  return (await fingerprints(one.page, 'own')).some((own) => !before.includes(own) && atOther.includes(own));
}

test('seven tabs with two liars go on while a link is lost and when it is there again, and the honest agree @full', async ({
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
