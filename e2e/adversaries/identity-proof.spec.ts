import { expect, type Page } from '@playwright/test';
import { startFirefox } from '../support/firefox.js';
import { test } from '../support/live.js';
import { interceptSignaling } from '../support/malicious-server.js';
import { getHostTab, openRoom, openTab, type Tab, waitForFullMesh, waitForJoin } from '../support/tabs.js';
import { ManInTheMiddle } from './man-in-the-middle.js';

test('two tabs detect a man-in-the-middle attack by the server and connect through a third tab instead @full', async ({
  context,
  server,
}) => {
  const correct = await openRoom(context, server.url, ['ada', 'minji']);
  const ada = getHostTab(correct);
  const adaId = await ada.id();
  const middle = await ManInTheMiddle.open(context);
  const page = await context.newPage();
  await interceptSignaling(
    page,
    middle.between(() => adaId),
  );
  await page.goto(`${server.url}/?room=${await ada.code()}&name=jun`);
  const jun = await waitForJoin(page);
  const junId = await jun.id();
  for (const [tab, other] of [
    [ada, junId],
    [jun, adaId],
  ] as const) {
    await expect
      .poll(() => authFailuresOf(tab))
      .toMatchObject([{ node: other, problem: 'fingerprint-swapped', via: null }]);
    await expect(alertOf(tab.page)).toContainText('could have intercepted the link');
    await expect(alertOf(tab.page)).toContainText('the signaling server');
  }
  // The attacker did terminate both data channels, but could not forge the tabs' signatures.
  expect(await middle.countForwarded()).toBeGreaterThan(3);
  const tabs = [...correct, jun];
  await waitForFullMesh(tabs);
  expect(await Promise.all(correct.slice(1).map(authFailuresOf))).toEqual([[]]);
  await ada.page.getByRole('alert').getByRole('button').click();
  await expect(alertOf(ada.page)).toHaveCount(0);
});

test('both tabs report it when the signaling server connects one of them to the wrong peer', async ({
  context,
  server,
}) => {
  const page = await context.newPage();
  const ids = { eve: '', made: '' };
  await interceptSignaling(page, (message, to) => {
    const { name, nodeId } = message.body;
    if (message.event === 'memberJoined' && name === 'eve' && typeof nodeId === 'string') {
      ids.eve = nodeId;
      ids.made = nodeId.slice(0, -1) + (nodeId.endsWith('a') ? 'e' : 'a');
    }
    if (ids.eve === '') return message;
    const [from, by] = to === 'page' ? [ids.eve, ids.made] : [ids.made, ids.eve];
    return { event: message.event, body: JSON.parse(JSON.stringify(message.body).replaceAll(from, by)) };
  });
  await page.goto(`${server.url}/?host=1&name=ada`);
  const ada = await waitForJoin(page);
  const eve = await openTab(context, `${server.url}/?room=${await ada.code()}&name=eve`);
  // The expected value below is read only once, and the server may not have announced Eve yet.
  await expect.poll(() => ids.made).not.toBe('');
  await expect
    .poll(() => authFailuresOf(ada))
    .toMatchObject([{ node: ids.made, problem: 'identity-mismatch', via: null }]);
  await expect(alertOf(ada.page)).toContainText('has a different key');
  await expect
    .poll(() => authFailuresOf(eve))
    .toMatchObject([{ node: await ada.id(), problem: 'proof-refused', via: null }]);
  await expect(alertOf(eve.page)).toContainText('rejected this tab’s identity proof');
  expect((await ada.room()).tabs.map(({ name }) => name)).toEqual(['ada']);
});

test('tabs with and without WebCrypto authenticate each other @full', async ({ profile, server }) => {
  const context = await profile.context();
  const ada = await openTab(context, `${server.url}/?host=1&name=ada`);
  const query = `/?room=${await ada.code()}`;
  const jun = await openTab(context, `${server.plainUrl}${query}&name=jun`);
  const lea = await openTab(context, `${server.plainUrl}${query}&watch=1`);
  const hasSubtle = (tab: Tab) => tab.page.evaluate(() => 'subtle' in crypto);
  expect([await hasSubtle(ada), await hasSubtle(jun)]).toEqual([true, false]);
  await waitForFullMesh([ada, jun, lea]);
  for (const tab of [ada, jun, lea]) expect(await authFailuresOf(tab)).toEqual([]);
});

/**
 * An expression that counts the tabs that a page is linked to, including itself. It is 0 until the page has
 * joined its room.
 */
const linked = `(() => {
  try {
    return quorate.room().tabs.filter(({ link }) => link === 'self' || link === 'direct').length;
  } catch {
    return 0;
  }
})()`;

// Tagged @full because `npm test` can only rely on Chromium being installed.
test('Firefox tabs authenticate with Chromium tabs and with each other @full', async ({
  context,
  server,
}) => {
  const ada = await openTab(context, `${server.url}/?host=1&name=ada`);
  const browser = await startFirefox();
  try {
    const code = await ada.code();
    for (const [name, count] of [
      ['jun', 2],
      ['lea', 3],
    ] as const) {
      const page = await browser.newPage();
      await page.goto(`${server.url}/?room=${code}&name=${name}`);
      await expect.poll(() => page.evaluate(linked)).toBe(count);
      expect(await page.evaluate('quorate.room().authFailures')).toEqual([]);
    }
    expect(await authFailuresOf(ada)).toEqual([]);
  } finally {
    await browser.close();
  }
});

async function authFailuresOf(tab: Tab) {
  return (await tab.room()).authFailures;
}

function alertOf(page: Page) {
  return page.getByRole('alert');
}
