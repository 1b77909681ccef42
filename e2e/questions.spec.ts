import { expect, type Page } from '@playwright/test';
import { test } from './support/live.js';
import { nth, openRoom, openTab } from './support/tabs.js';

/** Two people and the host, and in the full run a class of ten. */
const names =
  process.env['QUORATE_FULL'] === '1'
    ? ['kim', 'ada', 'jun', 'minji', 'tomas', 'lea', 'oto', 'sofia', 'hajun', 'nele']
    : ['kim', 'ada', 'jun'];
const phone = { width: 390, height: 844 };

/** With more to do than it can, a machine may have them vote anew: where two are left, in slow motion, that takes its time. */
const somebodyLeads = async (page: Page): Promise<void> =>
  expect(headingOf(page)).toHaveText(/^(?!Nobody).* leads\.$/, { timeout: 60_000 });
const headingOf = (page: Page) => page.getByRole('heading', { level: 1 });

/** A page that others cover draws once a second, and a click waits for two frames. */
async function press(page: Page, name: string | RegExp, exact = false): Promise<void> {
  await page.bringToFront();
  await page.getByRole('button', { name, exact }).click();
}

/** The moment after a leader's crash: somebody may ask for votes already. */
const crashed = / and nobody leads\.$| for votes\.$/;

test('the leader crashes, all stands still, the class says who leads next, and is told at the election', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, names);
  const [host, ...class_] = tabs;
  if (host === undefined) throw new Error('somebody has opened the room');
  const { code } = await host.room();
  for (const { page } of class_.slice(-5)) await page.setViewportSize(phone);
  const wall = await openTab(context, `${server.url}/?room=${code}&watch=1`);

  // For who is early: it tries every phone, and the last row.
  await press(host.page, 'Ask something…');
  await press(host.page, 'Which word is on the wall?');
  const word = await wall.page.locator('.on-the-wall').innerText();
  for (const each of class_) await press(each.page, word);
  await expect(wall.page.getByText(`${class_.length} / ${class_.length}`)).toBeVisible();
  await press(host.page, 'Close', true);
  await press(host.page, 'Done');

  const { page } = host;
  await press(page, 'Start Raft');
  await somebodyLeads(page);
  const led = (await headingOf(page).innerText()).replace(/ leads\.$/, '');

  await press(page, 'Crash the leader');
  await expect(headingOf(page)).toHaveText(`${led} has crashed, and nobody leads.`);
  await press(page, 'Ask the class: Who leads next?');

  await expect(headingOf(wall.page)).toHaveText('Who leads next?');
  for (const each of class_) {
    await expect(headingOf(each.page)).toHaveText('Who leads next?');
    await press(each.page, /^A/);
  }
  await expect(wall.page.getByText(`${class_.length} / ${class_.length}`)).toBeVisible();
  await press(page, 'Let them talk');
  const { page: first } = nth(class_, 0);
  await press(first, /^B/);
  await expect(first.getByRole('button', { name: /^B/ })).toHaveAttribute('aria-pressed', 'true');
  await press(page, 'Go on, and see');

  // Where two are left, both may ask in the same term, again and again: in slow motion that takes its time.
  await expect(headingOf(wall.page)).toHaveText(new RegExp(`^Who leads next\\? (?!${led}).+\\.$`), {
    timeout: 60_000,
  });
  const next = ((await headingOf(wall.page).innerText()).match(/\? (.*)\.$/) ?? [])[1] ?? '';
  for (const each of class_) await expect(each.page.getByRole('definition').first()).toHaveText(next);

  // The wall shows it again with the host.
  await press(page, 'Done');
  await press(page, 'Replay slowly');
  // After a long election its end alone is shown.
  await expect(headingOf(wall.page)).toHaveText(crashed);
  for (const each of class_)
    await expect(each.page.getByText('The wall shows what was before.')).toBeVisible();
  await press(page, 'Back to now', true);
  await somebodyLeads(wall.page);

  // And with a phone that is the remote.
  const remote = first;
  await press(page, 'Room', true);
  await press(page, `More for ${names[1]}`);
  await press(page, 'Make co-host');
  await press(page, 'Stage', true);
  await press(remote, 'Stage', true);
  // It hears a moment later that it may.
  await expect(async () => {
    await press(remote, `${led} crashed`, true);
    await expect(headingOf(wall.page)).toHaveText(crashed, { timeout: 1_000 });
  }).toPass();
  // A wall that is opened only now shows the same.
  await wall.page.reload();
  await expect(headingOf(wall.page)).toHaveText(crashed);
  await press(remote, 'Back to now', true);
  await somebodyLeads(wall.page);

  // For who comes late the host shows the code in large.
  await page.keyboard.press('q');
  await expect(wall.page.getByRole('dialog')).toContainText(code.replaceAll('-', ' '));
  await page.keyboard.press('q');
  await expect(wall.page.getByRole('dialog')).toBeHidden();

  // Who comes only now can go back to the crash.
  const late = await openTab(context, `${server.url}/?room=${code}&name=late`);
  await press(late.page, 'Stage', true);
  await somebodyLeads(late.page);
  // What was told before it came, it is told now, node by node.
  await expect(async () => {
    await press(late.page, `${led} crashed`, true);
    await expect(headingOf(late.page)).toHaveText(crashed, { timeout: 500 });
  }).toPass();
});
