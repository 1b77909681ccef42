import { expect, type Page } from '@playwright/test';
import { test } from '../support/live.js';

const patiently = { timeout: 90_000 };
test.describe.configure({ timeout: 600_000 });

// Playwright disables the pop-up blocker by default.
test.use({
  launchOptions: [
    async ({ launchOptions }, use) =>
      use({ ...launchOptions, ignoreDefaultArgs: ['--disable-popup-blocking'] }),
    { scope: 'worker' },
  ],
});

const getCard = (page: Page) => page.getByRole('region', { name: 'Try next' });
const getNarration = (page: Page) => page.getByRole('region', { name: 'Narration' });

/** Waits for an instruction, and presses the card's button. */
async function follow(page: Page, instruction: string | RegExp): Promise<void> {
  await expect(getCard(page)).toContainText(instruction, patiently);
  await getCard(page)
    .getByRole('button', { name: /^Try next: / })
    .click();
}

/** Takes the three actions from the first screen to a closed leader. */
async function closeLeader(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await page.getByRole('button', { name: 'Start a cluster' }).click();
  await follow(page, 'Submit “pizza”.');
  const [tab] = await Promise.all([
    page.context().waitForEvent('page', patiently),
    follow(page, 'a real tab of its own'),
  ]);
  await expect(getCard(tab)).toContainText('You lead, so close this tab.', patiently);
  await expect(getNarration(tab)).toContainText(/transfer|handed/, patiently);
  await tab.close();
  await expect(getNarration(page)).toContainText(/(crashed|closed).*the new leader/, patiently);
  await expect(getCard(page)).toContainText('Will the old leader lead again?', patiently);
  await expect(getCard(page)).toContainText('The others still have “pizza”.', patiently);
}

test('a lone visitor closes a real leader’s tab with the third action, and a reload keeps the progress', async ({
  page,
  server,
}) => {
  await closeLeader(page, server.url);
  await page.reload();
  await expect(getCard(page)).toContainText(/Will the old leader lead again|Invite your friends/, patiently);
});

for (const width of [720, 1000])
  test(`a visitor can do the same in a window of ${width} px @full`, async ({ page, server }) => {
    await page.setViewportSize({ width, height: 900 });
    await closeLeader(page, server.url);
  });

test('the suggestions alone lead from Start a cluster to two colluding replicas @full', async ({
  page,
  server,
}) => {
  await closeLeader(page, server.url);
  await follow(page, /Restart \w+\./);
  await follow(page, 'Invite your friends.');
  await page.keyboard.press('Escape');
  await follow(page, /Crash \w+ and \w+\./);
  await follow(page, 'Submit “tea”.');
  await follow(page, /Restart \w+ and \w+\./);
  await follow(page, 'off from the rest');
  await follow(page, 'Heal the network.');
  await follow(page, /Make .* lie about “soup”/);
  await expect(getNarration(page)).toContainText(
    'different values, and Raft tolerates only crashes',
    patiently,
  );
  await follow(page, 'Switch to PBFT.');
  await follow(page, /Make .* lie about “pizza”/);
  await follow(page, /Make .* lie about “tea”/);
  await follow(page, /Make (?!your)\w+( and \w+)? collude\./);
  await follow(page, 'Make your node collude.');
  await expect(getNarration(page)).toContainText(/violated.*(tea.*soup|soup.*tea)/, patiently);
  await expect(getCard(page)).toContainText('Can your own lie break PBFT?', patiently);
});

test('on a phone, the card keeps its place, and can be skipped, hidden and shown again, under a top bar that fits', async ({
  page,
  server,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(server.url);
  await page.getByRole('button', { name: 'Start a cluster' }).click();
  const card = getCard(page);
  await expect(card).toContainText('Submit “pizza”.', patiently);
  const place = await card.boundingBox();
  await card.getByLabel('Skip or hide').click();
  await card.getByRole('button', { name: 'Skip this experiment' }).click();
  await expect(card).toContainText('a real tab of its own', patiently);
  await expect(card).not.toContainText('must store');
  expect(await card.boundingBox()).toEqual(place);
  await card.getByLabel('Skip or hide').click();
  await card.getByRole('button', { name: 'Hide suggestions' }).click();
  await expect(card).toBeHidden();
  await page.locator('.top-bar summary').last().click();
  await page.getByRole('button', { name: 'Show suggestions' }).click();
  await expect(card).toContainText('a real tab of its own');

  await page.locator('.protocol-name summary').click();
  await page.getByRole('button', { name: /^Best-effort broadcast/ }).click();
  const name = page.locator('.protocol-name summary > .clip');
  await expect(name).toHaveText('Best-effort broadcast', patiently);
  expect(await name.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
  for (const button of await page.locator('.top-bar .button:visible').all())
    expect((await button.boundingBox())?.height).toBeGreaterThanOrEqual(44);
});
