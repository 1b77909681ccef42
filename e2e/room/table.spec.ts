import { type BrowserContext, expect } from '@playwright/test';
import { startFirefox } from '../support/firefox.js';
import { reducedMotionOptions, test } from '../support/live.js';
import { canCreateNetworkNamespaces } from '../support/namespaces.js';
import { chooseBehaviour, getActionBar, getByzantineNodes, getLog } from '../support/screens/cluster-view.js';
import { waitForJoin } from '../support/tabs.js';
import { EmulatedWifi, wifiProfiles } from '../support/wifi.js';

const patiently = { timeout: 120_000, intervals: [250] };
test.describe.configure({ timeout: 600_000 });

/** What Playwright's pages and Puppeteer's have in common. */
type AnyPage = {
  goto(url: string): Promise<unknown>;
  evaluate<Result>(read: () => Result): Promise<Result>;
  close(): Promise<void>;
};

/** Returns a page's run and its own row in the table of nodes, or null while it is still joining. */
function readPage(page: AnyPage) {
  return page.evaluate(() => {
    const rows = [...document.querySelectorAll('tbody tr')];
    if (rows.length === 0) return null;
    const { tabs } = window.quorate.room();
    const { run, protocol, voters, incoming, learners, leader } = window.quorate.status();
    const nameOf = (node: string | null) => tabs.find(({ id }) => id === node)?.name;
    const self = window.quorate.nodeId();
    return {
      self,
      run,
      protocol,
      leader: nameOf(leader),
      voters: voters.map(nameOf).sort(),
      isVoter: voters.includes(self) && incoming.length + learners.length === 0,
      spares: tabs.filter(({ holder, presence }) => holder && presence === 'here').length,
      ownRow: rows.find((row) => row.querySelector('th')?.textContent === nameOf(self))?.textContent,
    };
  });
}

const expectPage = (page: AnyPage, expected: Record<string, unknown>) =>
  expect.poll(() => readPage(page), patiently).toMatchObject(expected);

/**
 * The founder commits a word before four friends join. Then the leader's tab closes and returns under PBFT, and a
 * friend becomes Byzantine.
 */
async function playScene(
  context: BrowserContext,
  url: string,
  openKim?: () => Promise<AnyPage>,
): Promise<void> {
  const ada = await context.newPage();
  await ada.goto(url);
  await ada.getByRole('button', { name: 'Start a cluster' }).click();
  await expectPage(ada, { spares: 3 });
  // At the usual speed, each arrival takes ten seconds.
  await ada.evaluate(() => window.quorate.speed.set(1 / 8));
  await getActionBar(ada).getByRole('button', { name: 'pizza' }).click();
  await expect(getLog(ada, 'Iris')).toHaveText(/pizza(;|$)/, patiently);
  const link = `${url}/?room=${await (await waitForJoin(ada)).code()}`;
  const run = (await readPage(ada))?.run;

  const pages = new Map<string, AnyPage>([['Ada', ada]]);
  const buttons = new Map([['Ada', ada]]);
  const openInChromium = async (name: string): Promise<AnyPage> => {
    const page = await context.newPage();
    buttons.set(name, page);
    return page;
  };
  const open = async (name: string): Promise<AnyPage> => {
    const page = name === 'Kim' && openKim ? await openKim() : await openInChromium(name);
    pages.set(name, page);
    await page.goto(`${link}&name=${name}`);
    return page;
  };
  for (const name of ['Jun', 'Kim', 'Lea', 'Minji'])
    await expectPage(await open(name), { run, isVoter: true, ownRow: expect.stringContaining('pizza') });
  const voters = [...pages.keys()];
  for (const page of pages.values()) await expectPage(page, { voters, spares: 0 });

  let leader: string | undefined;
  await expect.poll(async () => (leader = (await readPage(ada))?.leader), patiently).toBeDefined();
  const closing = pages.get(leader ?? '') ?? ada;
  const self = (await readPage(closing))?.self;
  await closing.close();
  const [, friend = ada] = [...buttons].find(([name]) => name !== leader) ?? [];
  await friend.getByLabel('Protocol: Raft').click();
  await friend.getByRole('button', { name: 'PBFT', exact: true }).click();
  await friend.getByRole('button', { name: 'Erase and start PBFT' }).click();
  await expectPage(friend, { protocol: 'pbft', voters, spares: 0 });

  const pbftRun = (await readPage(friend))?.run;
  const returned = await open(leader ?? '');
  await expectPage(returned, { self, run: pbftRun, isVoter: true });
  await getActionBar(friend).getByRole('button', { name: 'tea' }).click();
  await expectPage(returned, { run: pbftRun, ownRow: expect.stringContaining('tea') });
  await chooseBehaviour(friend, 'Lie');
  await expect(getByzantineNodes(friend)).toHaveCount(1, patiently);
}

test('friends who join after the first commit become voters, a closed tab keeps its vote, and a node becomes Byzantine @quick', ({
  context,
  server,
}) => playScene(context, server.url));

test('one of the friends can use Firefox @full', async ({ context, server }) => {
  const firefox = await startFirefox();
  try {
    await playScene(context, server.url, () => firefox.newPage());
  } finally {
    await firefox.close();
  }
});

// Network namespaces need root.
if (canCreateNetworkNamespaces())
  test('the friends can share a crowded Wi-Fi @full', async ({ launchOptions }) => {
    const wifi = await EmulatedWifi.create();
    const server = await wifi.startServer();
    const browser = await wifi.launchBrowser(launchOptions);
    try {
      wifi.profile = wifiProfiles.crowded;
      await playScene(await browser.newContext(reducedMotionOptions), server.url);
    } finally {
      await browser.close();
      await server.stop();
      await wifi.close();
    }
  });
