import { type BrowserContext, expect } from '@playwright/test';
import { type ByzantineStrategy, byzantineStrategies } from '../../shared/runtime/src/faults/strategies.js';
import { broadcast, getDeliveredMessages } from '../support/broadcasts.js';
import { closeConnectionBetween, getDtlsFingerprints, recordConnections } from '../support/connections.js';
import { reducedMotionOptions, test } from '../support/live.js';
import {
  chooseBehaviour,
  chooseFromNodeMenu,
  getByzantineNodes,
  getHeadline,
  openNodeInspector,
  openPanel,
  showCluster,
  showRoom,
} from '../support/screens/cluster-view.js';
import {
  getHostTab,
  getItemOrThrow,
  getOtherTabs,
  openRoom,
  openTab,
  type Tab,
  waitForJoin,
  waitForStoresToAgree,
} from '../support/tabs.js';
import { fullOrSweep } from '../support/tags.js';

/**
 * PBFT options for these tests. The view timeout is longer than a request takes on a busy machine, so that a
 * Byzantine primary is not replaced by accident.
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
  await getHostTab(tabs).page.evaluate((how) => window.quorate.start(how), given);
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().running);
}

const stop = (): Promise<unknown> => getHostTab(tabs).page.evaluate(() => window.quorate.stop());

type Role = 'primary' | 'backup';

/**
 * Starts PBFT repeatedly until `node` has the given role after the first command. Retries are needed because,
 * on a busy machine, the view may change before any fault is injected.
 */
async function startAs(role: Role, node: string): Promise<void> {
  const others = voters.filter((id) => id !== node);
  const [first = '', ...rest] = others;
  await expect(async () => {
    if ((await getHostTab(tabs).status()).running) await stop();
    await start(role === 'primary' ? [node, ...others] : [first, node, ...rest]);
    await commit(tabs, 'before');
    expect((await tabOf(node).status()).role).toBe(role);
  }).toPass();
}

/** Makes these nodes Byzantine through the room host's API, without announcing it to the other tabs. */
const makeByzantine = (
  ...byzantineNodes: { readonly node: string; readonly strategy: ByzantineStrategy }[]
) =>
  getHostTab(tabs).page.evaluate(
    (given) =>
      window.quorate.faults.set(given.map((byzantineNode) => ({ kind: 'byzantine', ...byzantineNode }))),
    byzantineNodes,
  );

const tabOf = (id: string): Tab => getItemOrThrow(tabs, voters.indexOf(id));

/** Commits a command from each of these tabs and waits until their stores agree. */
async function commit(among: readonly Tab[], value: string): Promise<void> {
  for (const tab of among)
    expect(await tab.submit({ op: 'put', path: '/a', value }), value).toMatchObject({ ok: true });
  await waitForStoresToAgree(among);
}

/**
 * Submits commands until each of these tabs has verified conflicting signed messages from the Byzantine node.
 */
async function waitForProof(among: readonly Tab[], byzantineNode: string): Promise<void> {
  const proved = (tab: Tab): Promise<readonly string[]> =>
    tab.page.evaluate(() => window.quorate.safety()?.excluded ?? []);
  await expect(async () => {
    const known = await Promise.all(among.map(proved));
    if (known.some((byzantineNodes) => !byzantineNodes.includes(byzantineNode)))
      await commit(among, 'until it is detected');
    for (const tab of among) expect(await proved(tab)).toEqual([byzantineNode]);
  }).toPass();
}

/** Returns the Byzantine nodes that a tab's API reports. */
const byzantineNodesKnownTo = async (tab: Tab): Promise<unknown> =>
  (await tab.room()).byzantineNodes.map(({ node, strategy, revealed }) => [node, strategy, revealed]);

test('correct nodes still agree when the PBFT primary equivocates, and obtain evidence against it @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(reducedMotionOptions), server.url, ['ada', 'jun', 'minji', 'sora']);
  const [, jun = ''] = voters;
  await startAs('primary', jun);
  await makeByzantine({ node: jun, strategy: 'equivocating' }, { node: jun, strategy: 'forge-votes' });
  await commit(getOtherTabs(tabs, tabOf(jun)), 'under two strategies');
  await waitForProof(getOtherTabs(tabs, tabOf(jun)), jun);
  const secret = [
    [jun, 'equivocating', false],
    [jun, 'forge-votes', false],
  ];
  expect(await Promise.all(tabs.map(byzantineNodesKnownTo))).toEqual([secret, secret, [], []]);
  const visibleData = await getItemOrThrow(tabs, 2).page.evaluate(() =>
    JSON.stringify([window.quorate.trace(), window.quorate.room(), document.body.innerText]),
  );
  expect(visibleData).not.toContain('equivocating');
  for (const tab of tabs) {
    await expect(tab.page.locator('tr[data-look]')).not.toHaveCount(0);
    await expect(getByzantineNodes(tab.page)).toHaveCount(0);
    expect(await tab.page.locator('body').innerText()).not.toContain('Lie (equivocate)');
  }

  // The Byzantine tab and the host both remember the secret across a reload.
  await tabOf(jun).page.reload();
  await getHostTab(tabs).page.reload();
  for (const tab of [tabOf(jun), getHostTab(tabs)]) {
    await waitForJoin(tab.page);
    await expect.poll(() => byzantineNodesKnownTo(tab)).toEqual(secret);
  }

  await getHostTab(tabs).page.evaluate((node) => window.quorate.byzantine.remove(node, 'forge-votes'), jun);
  for (const tab of [tabOf(jun), getHostTab(tabs)])
    await expect.poll(() => byzantineNodesKnownTo(tab)).toEqual([[jun, 'equivocating', false]]);
  await getHostTab(tabs).page.evaluate((node) => window.quorate.reveal(node), jun);
  for (const tab of tabs)
    await expect.poll(() => byzantineNodesKnownTo(tab)).toEqual([[jun, 'equivocating', true]]);
  for (const tab of tabs) await expect(getByzantineNodes(tab.page)).toHaveCount(1);
  await getHostTab(tabs).page.evaluate((node) => window.quorate.byzantine.remove(node), jun);
  for (const tab of tabs) {
    await expect
      .poll(async () => (await tab.room()).byzantineNodes)
      .toMatchObject([{ node: jun, ended: true }]);
    await expect(getByzantineNodes(tab.page)).toHaveCount(0);
  }
  await commit(tabs, 'correct again');

  // The host has selected no protocol since the reload, so the lobby preselects the one that ran last.
  await getHostTab(tabs).page.evaluate(() => window.quorate.stop());
  await showRoom(getHostTab(tabs).page);
  await expect(getHostTab(tabs).page.getByRole('combobox', { name: 'Choose a protocol' })).toHaveValue(
    'pbft',
  );
});

test('reliable broadcast: an equivocating sender causes two payloads for one message ID, and every tab reports the violation @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(reducedMotionOptions), server.url, ['ada', 'jun', 'minji', 'sora']);
  // A slow node must not be suspected, or others would relay their version before every node has received its
  // own.
  const detectorOptions = { detector: { acceptablePauseMs: 3_000 } };
  await getHostTab(tabs).page.evaluate(
    (options) => window.quorate.start({ protocol: 'reliable', options }),
    detectorOptions,
  );
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().running);
  const [, jun = ''] = voters;
  await makeByzantine({ node: jun, strategy: 'equivocating' });
  await broadcast(tabOf(jun), 'meet at 5');
  for (const tab of tabs) await expect.poll(() => getDeliveredMessages(tab)).toHaveLength(1);
  const correct = await Promise.all(getOtherTabs(tabs, tabOf(jun)).map(getDeliveredMessages));
  expect(new Set(correct.flat())).toEqual(new Set(['meet at 4', 'meet at 5']));
  for (const { page } of tabs) {
    await page.waitForFunction(() =>
      window.quorate
        .safety()
        ?.invariants.some(({ invariant, verdict }) => invariant === 'integrity' && verdict === 'violated'),
    );
    await page.waitForFunction(
      (byzantineNode) =>
        window.quorate.evidence().some(({ kind, sender }) => kind === 'unsigned' && sender === byzantineNode),
      jun,
    );
  }
  const { page } = getHostTab(tabs);
  await openPanel(page, 'Safety');
  await expect(page.getByRole('region', { name: 'Safety' })).toContainText('Integrity (violated)');
  await page.getByRole('region', { name: 'Evidence' }).getByRole('button', { name: 'Show who' }).click();
  await expect(page.getByRole('dialog')).toContainText('the content of its broadcast 1');
});

test("with the host's permission, a student can make only their own node Byzantine @full", async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(reducedMotionOptions), server.url, ['ada', 'jun', 'minji', 'sora']);
  await start(voters);
  const [ada = '', jun = '', minji = ''] = voters;
  const set = (node: string, strategy: string): string =>
    `quorate.faults.set([{ kind: 'byzantine', node: '${node}', strategy: '${strategy}' }])`;
  const student = tabOf(jun);
  expect(await student.errorCodeOf(set(minji, 'silent'))).toBe('not-host');
  expect(await student.errorCodeOf(set(jun, 'boasting'))).toBe('bad-fault');
  expect(await student.errorCodeOf(set(jun, 'silent'))).toBe('ok');
  expect(await Promise.all(tabs.map(byzantineNodesKnownTo))).toEqual([[], [[jun, 'silent', false]], [], []]);
  expect(await student.errorCodeOf(`quorate.reveal('${jun}')`)).toBe('ok');
  await expect.poll(() => byzantineNodesKnownTo(tabOf(minji))).toEqual([[jun, 'silent', true]]);
  expect(await student.errorCodeOf(`quorate.byzantine.remove('${jun}')`)).toBe('ok');
  expect(await getHostTab(tabs).errorCodeOf(set('nobody', 'silent'))).toBe('unknown-node');
  await tabOf(minji).close();
  await expect.poll(async () => (await getHostTab(tabs).tabInfo(minji))?.presence).toBe('crashed');
  expect(await getHostTab(tabs).errorCodeOf(set(minji, 'silent'))).toBe('unreachable');
  expect(await getHostTab(tabs).errorCodeOf(`quorate.setStudentPermissions('nothing')`)).toBe('ok');
  await expect.poll(async () => (await student.room()).studentPermissions).toBe('nothing');
  expect(await student.errorCodeOf(set(jun, 'silent'))).toBe('not-allowed');
  expect(ada).not.toBe(jun);
});

test("a student can start and stop their own node's Byzantine behaviour in the UI @full", async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(reducedMotionOptions), server.url, ['ada', 'jun', 'minji', 'sora']);
  await startAs('backup', getItemOrThrow(voters, 1));
  const { page } = getItemOrThrow(tabs, 1);
  const host = getHostTab(tabs).page;
  await chooseBehaviour(page, 'Stay silent');
  await expect(getByzantineNodes(host)).toHaveText([/^jun/]);
  await page.getByRole('button', { name: 'tea', exact: true }).click();
  await expect(getHeadline(page)).toContainText(/^You stay silent, but .+ “tea” is committed/);
  await expect(getHeadline(host)).toContainText(/^jun stays silent, but .+ “tea” is committed/);
  await chooseBehaviour(page, 'Follow protocol');
  await expect(getByzantineNodes(host)).toHaveCount(0);
  // On a busy machine, a closing page may not get to send its goodbye.
  await page.goto('about:blank');
  await expect(getHeadline(host)).toContainText('jun has crashed.');
});

test('a secretly Byzantine node stays Byzantine when the primary is isolated from the UI @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(reducedMotionOptions), server.url, ['ada', 'jun', 'minji', 'sora']);
  await start(voters);
  const [, jun = ''] = voters;
  await makeByzantine({ node: jun, strategy: 'forge-votes' });
  const { page } = getHostTab(tabs);
  await showCluster(page);
  await chooseFromNodeMenu(page, 'ada', /^Cut/);
  await openNodeInspector(page, 'ada');
  await expect(page.locator('.active-faults li')).toHaveCount(1);
  expect(await getHostTab(tabs).errorCodeOf(`quorate.reveal('${jun}')`)).toBe('ok');
  for (const tab of tabs)
    await expect.poll(() => byzantineNodesKnownTo(tab)).toEqual([[jun, 'forge-votes', true]]);
});

test('a Byzantine node that withholds its messages keeps doing so after a restart @full', async ({
  browser,
  server,
}) => {
  await open(await browser.newContext(reducedMotionOptions), server.url, ['ada', 'jun', 'minji', 'sora']);
  await start(voters);
  const [, jun = ''] = voters;
  const byzantineNode = tabOf(jun);
  await makeByzantine({ node: jun, strategy: 'silent' });
  const watcher = await openTab(context, `${server.url}/?room=${await getHostTab(tabs).code()}&watch=1`);
  await watcher.page.waitForFunction(() => window.quorate.status().running);
  const { traceCursor } = await byzantineNode.status();
  expect(await getHostTab(tabs).errorCodeOf(`quorate.crash('${jun}')`)).toBe('ok');
  await expect.poll(async () => (await byzantineNode.status()).running).toBe(false);
  expect(await getHostTab(tabs).errorCodeOf(`quorate.restart('${jun}')`)).toBe('ok');
  await expect.poll(async () => (await byzantineNode.status()).running).toBe(true);
  await commit(getOtherTabs(tabs, byzantineNode), 'without it');
  /**
   * Counts the messages that the Byzantine node has received (`delivered`) or sent since it crashed,
   * according to its trace.
   */
  const count = (type: 'delivered' | 'sent'): Promise<number> =>
    byzantineNode.page.evaluate(
      ([wanted, node, since]) =>
        window.quorate
          .trace(since)
          .filter((event) => event.type === wanted && event.node === node && event.instance === 'server')
          .length,
      [type, jun, traceCursor] as const,
    );
  await expect.poll(() => count('delivered')).toBeGreaterThan(10);
  expect(await count('sent')).toBe(0);
  expect(await byzantineNodesKnownTo(watcher)).toEqual([]);
  await expect(getByzantineNodes(watcher.page)).toHaveCount(0);
  expect(await getHostTab(tabs).errorCodeOf(`quorate.clearFaults()`)).toBe('ok');
  await expect.poll(() => count('sent')).toBeGreaterThan(0);
  await commit(tabs, 'with it');
});

for (const role of ['primary', 'backup'] as const) {
  test(`correct nodes agree under every strategy of a Byzantine ${role} ${fullOrSweep(role === 'primary')}`, async ({
    browser,
    server,
  }) => {
    test.setTimeout(420_000);
    await open(await browser.newContext(reducedMotionOptions), server.url, ['ada', 'jun', 'minji', 'sora']);
    const [, byzantineNode = ''] = voters;
    const correct = getOtherTabs(tabs, tabOf(byzantineNode));
    for (const strategy of byzantineStrategies) {
      await test.step(strategy, async () => {
        await startAs(role, byzantineNode);
        await makeByzantine({ node: byzantineNode, strategy });
        for (let i = 0; i < 4; i += 1) await commit(correct, `${strategy} ${i}`);
        if (strategy === 'equivocating') await waitForProof(correct, byzantineNode);
        // A lone colluder follows the protocol, so no node can have evidence against it.
        if (strategy === 'colluding') {
          const evidenceOfThisRun = () =>
            window.quorate.evidence().filter(({ run }) => run === window.quorate.status().run);
          for (const tab of correct) expect(await tab.page.evaluate(evidenceOfThisRun)).toEqual([]);
        }
        await stop();
      });
    }
  });
}

const seven = ['ada', 'jun', 'minji', 'sora', 'theo', 'uma', 'vera'];

/**
 * Returns whether the two tabs have a new WebRTC connection, that is, one whose DTLS fingerprint is not in
 * `before`.
 */
async function isRelinked(one: Tab, other: Tab, before: readonly string[]): Promise<boolean> {
  const atOther = await getDtlsFingerprints(other.page, 'other');
  return (await getDtlsFingerprints(one.page, 'own')).some(
    (own) => !before.includes(own) && atOther.includes(own),
  );
}

test('five correct nodes out of seven keep agreeing with two Byzantine nodes while a link is lost and restored @full', async ({
  browser,
  server,
}) => {
  const recorded = await browser.newContext(reducedMotionOptions);
  await recordConnections(recorded);
  await open(recorded, server.url, seven);
  const [ada = '', jun = '', minji = '', sora = '', theo = '', uma = '', vera = ''] = voters;
  await startAs('primary', jun);
  await makeByzantine({ node: jun, strategy: 'equivocating' }, { node: minji, strategy: 'forge-votes' });
  const correct = [ada, sora, theo, uma, vera].map(tabOf);
  await waitForProof(correct, jun);
  const [one, other] = [tabOf(theo), tabOf(uma)];
  const before = await getDtlsFingerprints(one.page, 'own');
  await closeConnectionBetween(one.page, other.page);
  for (let i = 0; i < 3; i += 1) await commit(correct, `a link is lost ${i}`);
  await expect.poll(() => isRelinked(one, other, before)).toBe(true);
  await commit(correct, 'it is there again');
});
