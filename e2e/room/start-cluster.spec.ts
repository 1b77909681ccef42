import { expect, type Page } from '@playwright/test';
import { insecureHostname } from '../support/harness.js';
import { test } from '../support/live.js';
import {
  chooseBehaviour,
  chooseFromNodeMenu,
  getActionBar,
  getByzantineNodes,
  getLog,
  getNodeRows,
} from '../support/screens/cluster-view.js';
import { openTab, waitForJoin } from '../support/tabs.js';

const patiently = { timeout: 60_000 };

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function startCluster(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await press(page, 'Start a cluster');
  await expect(getNodeRows(page)).toHaveCount(4, patiently);
  // At the usual speed, an election takes ten seconds.
  await page.evaluate(() => window.quorate.speed.set(1 / 8));
}

async function commit(page: Page, value: string, node: string): Promise<void> {
  await getActionBar(page).getByRole('button', { name: value }).click();
  await expect(getLog(page, node)).toHaveText(new RegExp(`${value}(;|$)`), patiently);
}

async function switchToPbft(page: Page): Promise<void> {
  await page.getByLabel('Protocol: Raft').click();
  await press(page, 'PBFT');
  await expect(getNodeRows(page).filter({ hasText: 'backup' })).toHaveCount(3, patiently);
}

async function exploreAlone(page: Page, url: string): Promise<void> {
  await startCluster(page, url);
  await commit(page, 'pizza', 'Iris');
  const opening = page.context().waitForEvent('page');
  await chooseFromNodeMenu(page, 'Iris', 'Move to a tab');
  const tab = await opening;
  await expect(getLog(tab, 'Iris')).toContainText('pizza', patiently);
  await tab.close();
  await expect(getNodeRows(page).filter({ hasText: /^Iris/ })).toContainText(
    /crashed|not responding/,
    patiently,
  );
  await commit(page, 'tea', 'Kofi');
  await switchToPbft(page);
  await chooseBehaviour(page, 'Equivocate');
  await expect(getByzantineNodes(page)).toHaveCount(1);
}

test('a lone visitor starts a cluster, commits without a closed tab, and becomes Byzantine @quick', ({
  page,
  server,
}) => exploreAlone(page, server.url));

test('a lone visitor can do the same over plain HTTP @full', async ({ profile, server }) => {
  const url = Object.assign(new URL(server.url), { hostname: insecureHostname });
  await exploreAlone(await (await profile.context()).newPage(), url.href);
});

test('a friend replaces a spare, and changes the protocol, admits another and starts a lab without the founder', async ({
  page: ada,
  context,
  server,
}) => {
  await startCluster(ada, server.url);
  const link = `${server.url}/?room=${await (await waitForJoin(ada)).code()}`;
  const { page: jun } = await openTab(context, `${link}&name=Jun`);
  await expect(getNodeRows(ada).getByRole('rowheader')).toContainText(
    ['Ada', 'Jun', 'Iris', 'Kofi'],
    patiently,
  );
  await jun.waitForFunction(() => window.quorate.room().coHost);
  await ada.close();
  await expect(getNodeRows(jun).first()).toContainText(/crashed|not responding/, patiently);
  await switchToPbft(jun);
  await commit(jun, 'pizza', 'Iris');

  const { page: minji } = await openTab(context, `${link}&name=Minji`);
  await press(minji, 'I am new here');
  await press(minji, 'Start over with everyone');
  await expect(getNodeRows(jun).getByRole('rowheader')).toContainText(['Jun', 'Minji'], patiently);
  await press(minji, 'Labs');
  await press(minji, 'Start: Crash Raft');
  await jun.getByText('The term of the last entry').click();
  await expect(jun.getByText('Waiting for a prediction from Minji.')).toBeVisible();
  await jun.locator('.top-bar summary').click();
  await press(jun, 'End the activity…');
  await press(jun, 'End the activity');
  await expect(minji.getByLabel('Protocol: Raft')).toBeVisible(patiently);
});
