import { readFileSync } from 'node:fs';
import path from 'node:path';
import { type BrowserContext, type BrowserContextOptions, expect, type Page } from '@playwright/test';
import { test as base, reducedMotionOptions } from '../support/live.js';
import { pageErrors } from '../support/page-errors.js';
import { repositoryRoot } from '../support/root.js';
import { chooseFromTopBarMenu, readDownload } from '../support/screens/controls.js';
import { getCodeEditor, pasteCode } from '../support/screens/editor.js';
import { openParticipant } from '../support/screens/lobby.js';
import { startServer } from '../support/server.js';
import { readStorage, type StoredItem } from '../support/storage.js';
import { openTab, type Tab, waitForJoin } from '../support/tabs.js';

const dayMs = 24 * 3_600_000;
const names = /Quillon|Xanthe|Yevgeny|Zephyr/;
const patiently = { timeout: 60_000 };
/** A phone keeps its disks in IndexedDB, and a laptop in OPFS. */
const phone = {
  userAgent: 'Mozilla/5.0 (Linux; Android 14) Chrome/130.0 Mobile',
  viewport: { width: 390, height: 664 },
};
/** Stands for the key of any class record. */
const recordKey = 'quorate.class-record';

const test = base.extend<{ newDevice: (options?: BrowserContextOptions) => Promise<BrowserContext> }>({
  newDevice: async ({ browser }, use) => {
    const devices: BrowserContext[] = [];
    await use(async (options) => {
      const device = await browser.newContext({ ...reducedMotionOptions, ...options });
      pageErrors.watch(device);
      devices.push(device);
      return device;
    });
    for (const device of devices) await device.close();
  },
});

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function open(device: BrowserContext, url: string, daysLater = 0): Promise<Page> {
  const page = await device.newPage();
  if (daysLater !== 0) await page.clock.setSystemTime(Date.now() + daysLater * dayMs);
  await page.goto(url);
  return page;
}

async function join(device: BrowserContext, origin: string, code: string, name: string): Promise<Tab> {
  const page = await open(device, `${origin}/?room=${code}`);
  await page.locator('#join-name').fill(name);
  await page.keyboard.press('Enter');
  return waitForJoin(page);
}

/** Opens a class in which Xanthe has answered a poll, and whose record has her name. */
async function openClass(lectern: BrowserContext, device: BrowserContext, origin: string) {
  const teacher = await openTab(lectern, `${origin}/?host=1&name=Quillon`);
  const code = await teacher.code();
  const student = await join(device, origin, code, 'Xanthe');
  await teacher.page.evaluate(async () => {
    await window.quorate.recordParticipation(true);
    await window.quorate.polls.open({ topic: 'own', about: ['Lunch?'], choices: ['fig', 'kiwi'] });
  });
  await student.page.getByRole('button', { name: 'kiwi' }).click();
  await expect.poll(() => readRecords(teacher.page)).toMatch(/"last":\[0,1\].*"Xanthe","polls":1/);
  await teacher.page.evaluate(() => window.quorate.polls.close());
  return { teacher, student, code };
}

function readRecords(page: Page): Promise<string> {
  return page.evaluate(
    (prefix) =>
      Object.entries(localStorage)
        .filter(([key]) => key.startsWith(prefix))
        .join(),
    recordKey,
  );
}

/** Waits until exactly these places contain `pattern`, in their names or their contents. */
async function expectOnlyIn(
  device: BrowserContext,
  origin: string,
  pattern: RegExp,
  places: readonly string[],
) {
  await expect(async () => {
    const found = (await readStorage(device, origin)).filter(({ name, text }) => pattern.test(name + text));
    expect(found.map(({ name }) => (name.startsWith(recordKey) ? recordKey : name)).sort()).toEqual(places);
  }).toPass(patiently);
}

/** Waits until a browser has no key, room or disk, and has names only in these places. */
async function expectErased(device: BrowserContext, origin: string, placesWithNames: readonly string[] = []) {
  await expectOnlyIn(device, origin, /^quorate(?:-disk|\.watcher|\.alias|[\w/-]+\[)/, []);
  await expectOnlyIn(device, origin, names, placesWithNames);
}

async function expectEnded(page: Page): Promise<void> {
  await expect(page.getByRole('heading', { name: 'This room has ended' })).toBeVisible(patiently);
  await expect(page).not.toHaveURL(names);
}

async function confirmForgetting(page: Page): Promise<void> {
  const loaded = page.waitForEvent('load');
  await press(page, 'Forget this class');
  await loaded;
}

/** Returns the places in one section of the privacy page. */
function listDocumented(heading: string) {
  const page = readFileSync(path.join(repositoryRoot, 'docs/privacy.md'), 'utf8');
  const section = page.split(/^#+ /m).find((each) => each.startsWith(heading)) ?? '';
  return [...section.matchAll(/^\| (\w+) \| (`.*?) \|/gm)].flatMap(([, storage, cell = '']) =>
    cell.split(', ').map((quoted) => {
      const name = quoted.slice(1, -1);
      const pattern = new RegExp(`^${name.replaceAll('.', '\\.').replaceAll(/\b[A-Z]+\b/g, '.+')}$`);
      return { name, matches: (item: StoredItem) => item.storage === storage && pattern.test(item.name) };
    }),
  );
}

test('a class stores what the privacy page lists, and its end erases all names but those in the record', async ({
  newDevice,
  server: { url },
}) => {
  test.slow();
  const [lectern, mobile, laptop] = [await newDevice(), await newDevice(phone), await newDevice()];
  const devices = [lectern, mobile, laptop];
  const editor = await open(laptop, `${url}/editor/`);
  await pasteCode(editor, '// my draft');
  await expect(getCodeEditor(editor)).toContainText('my draft');
  await editor.close();
  const { teacher, student, code } = await openClass(lectern, mobile, url);
  const projector = await openTab(lectern, `${url}/?watch=1&room=${code}`);
  const friend = await join(laptop, url, code, 'Yevgeny');
  await (await openParticipant(teacher.page, 'Quillon')).getByRole('textbox').fill('Dr Zephyr');
  await teacher.page.keyboard.press('Enter');
  await expect.poll(async () => (await teacher.room()).tabs.length).toBe(4);
  await teacher.page.evaluate(async () => {
    await window.quorate.groups.split(2);
    await window.quorate.groups.start({ kind: 'lab', id: 'crash-raft' });
  });
  for (const { page } of [student, friend]) await page.locator('.step-choices button').first().click();
  await press(student.page, 'Start round');
  await expect(student.page.locator('.logs-picture')).toContainText('pizza', patiently);
  await expect.poll(async () => (await student.room()).tabs.some(({ holder }) => holder)).toBe(true);
  await expect.poll(() => readRecords(teacher.page)).toMatch(/"seats":\[\{.*"group":1,"first"/);

  const stored: StoredItem[] = [];
  const readAll = async (): Promise<void> => {
    for (const device of devices)
      await expect(async () => stored.push(...(await readStorage(device, url)))).toPass();
  };
  // A watch-only page stores its key only while it is closed.
  const address = projector.page.url();
  await projector.page.goto(`${url}/config.json`);
  await readAll();
  await projector.page.goto(address);
  await waitForJoin(projector.page);
  await teacher.page.evaluate(() => window.quorate.endRoom());
  for (const { page } of [teacher, projector, student, friend]) await expectEnded(page);
  await expectErased(lectern, url, [recordKey]);
  for (const device of [mobile, laptop]) await expectErased(device, url);
  expect(await readRecords(teacher.page)).not.toMatch(/"node"|"picture":"/);
  await readAll();

  const ofClass = listDocumented('A class');
  const listed = [...ofClass, ...listDocumented('Settings')];
  const unlisted = stored.filter((item) => !listed.some(({ matches }) => matches(item)));
  expect(unlisted.map(({ name }) => name)).toEqual([]);
  const unused = ofClass.filter(({ matches }) => !stored.some(matches)).map(({ name }) => name);
  // Only version 2.2 wrote the first, only a free cluster the second, and this class has no plan.
  expect(unused.sort()).toEqual(['quorate.class-records', 'quorate.consent.CODE', 'quorate.planPosition']);

  // A page saves when it is hidden or closed.
  await student.page.reload();
  await expectEnded(student.page);
  for (const tab of [student, friend, projector]) await tab.close();
  for (const device of [mobile, laptop]) await expectErased(device, url);
  const csv = await readDownload(teacher.page, () => press(teacher.page, 'Save the class record'));
  expect(csv).toMatch(/"Xanthe".*"Yevgeny".*"kiwi".*"prediction"/s);
  await press(teacher.page, 'Forget this class…');
  await confirmForgetting(teacher.page);
  await expectOnlyIn(lectern, url, new RegExp(`${code}|${names.source}`), []);
});

test('a phone that missed the end erases the room, although the server has restarted and the teacher is on the home page @full', async ({
  newDevice,
}) => {
  let server = await startServer();
  const { url, port } = server;
  try {
    const [lectern, mobile] = [await newDevice(), await newDevice(phone)];
    const { teacher, student } = await openClass(lectern, mobile, url);
    const address = student.page.url();
    await student.close();
    await teacher.page.evaluate(() => window.quorate.endRoom());
    await expectErased(lectern, url, [recordKey]);
    await teacher.close();
    await server.stop();
    server = await startServer(port);
    const returned = await openTab(mobile, address);
    await open(lectern, url);
    await expectEnded(returned.page);
    await expectErased(mobile, url);
  } finally {
    await server.stop();
  }
});

test('a phone learns of the end from the server when no other tab is open @full', async ({
  newDevice,
  server: { url },
}) => {
  const [lectern, mobile] = [await newDevice(), await newDevice(phone)];
  const { teacher, student } = await openClass(lectern, mobile, url);
  const address = student.page.url();
  await student.close();
  await teacher.page.evaluate(() => window.quorate.endRoom());
  await expectErased(lectern, url, [recordKey]);
  await teacher.close();
  await expectEnded(await open(mobile, address));
  await expectErased(mobile, url);
});

test('an unused room expires after 30 days on any page, and an unsaved record keeps its names until 180', async ({
  newDevice,
  server: { url },
}) => {
  const [lectern, mobile] = [await newDevice(), await newDevice(phone)];
  const { teacher, student, code } = await openClass(lectern, mobile, url);
  for (const tab of [teacher, student]) await tab.close();
  // The buttons appear after the sweep. A clock that was reset for a while must not matter.
  for (const days of [-3_000, 29.9]) {
    const home = await open(lectern, url, days);
    await expect(home.getByRole('button', { name: `Quillon in ${code}` })).toBeVisible();
    await home.close();
  }
  await open(mobile, `${url}/editor/`, 30.1);
  await expectErased(mobile, url);
  await open(lectern, `${url}/playground/`, 30.1);
  await expectErased(lectern, url, [recordKey]);
  const reminded = await open(lectern, url, 31);
  await expect(reminded.getByText(/only in this browser. Save the attendance before/)).toBeVisible();
  await reminded.close();
  await open(lectern, `${url}/check/`, 180);
  await expectErased(lectern, url);
  const home = await open(lectern, url, 180);
  const csv = await readDownload(home, () => press(home, 'Save the class record'));
  expect(csv).toMatch(/"participation",,1,1.*"kiwi",,,1/s);
});

test('a room that is open in another tab does not expire, and a student whose copy has expired can return @full', async ({
  newDevice,
  server: { url },
}) => {
  const [lectern, mobile] = [await newDevice(), await newDevice(phone)];
  const { teacher, student, code } = await openClass(lectern, mobile, url);
  const [address, formerId] = [student.page.url(), await student.id()];
  await student.close();
  const home = await open(lectern, url, 31);
  await expect(home.getByRole('button', { name: `Quillon in ${code}` })).toBeVisible();
  const returned = await waitForJoin(await open(mobile, address, 31));
  const id = await returned.id();
  expect(id).not.toBe(formerId);
  await expect.poll(() => teacher.tabInfo(id)).toMatchObject({ presence: 'here' });
  await expectOnlyIn(mobile, url, new RegExp(`^quorate-disk-${formerId}`), []);
});

test('Forget this class on the home page closes the teacher’s tab and the projector, and ends the room', async ({
  newDevice,
  server: { url },
}) => {
  const [lectern, mobile] = [await newDevice(), await newDevice(phone)];
  const other = await openTab(lectern, `${url}/?host=1&name=Other`);
  const otherCode = await other.code();
  const { teacher, student, code } = await openClass(lectern, mobile, url);
  const projector = await openTab(lectern, `${url}/?watch=1&room=${code}`);
  const home = await open(lectern, url);
  await press(home, 'Forget a class…');
  await home.getByRole('dialog').getByRole('combobox').selectOption(code);
  await expect(home.getByRole('dialog')).toContainText(/class record is erased too.*ends for everyone/);
  await confirmForgetting(home);
  for (const { page } of [teacher, projector]) await expect(page).toHaveURL(`${url}/`);
  await expectOnlyIn(lectern, url, new RegExp(`${code}|${names.source}`), []);
  await expectEnded(student.page);
  await expectErased(mobile, url);
  await other.page.reload();
  expect(await (await waitForJoin(other.page)).room()).toMatchObject({ code: otherCode, host: true });
});

test('a removed student’s browser erases the class’s names at once, and the rest when it learns of the end', async ({
  newDevice,
  server: { url },
}) => {
  const [lectern, mobile] = [await newDevice(), await newDevice(phone)];
  const { teacher, student } = await openClass(lectern, mobile, url);
  await expectOnlyIn(mobile, url, /Quillon/, ['quorate-rooms/rooms']);
  await teacher.page.evaluate((id) => window.quorate.members.remove(id), await student.id());
  const removed = student.page.getByRole('heading', { name: 'This tab was removed' });
  await expect(removed).toBeVisible();
  await expectOnlyIn(mobile, url, /Quillon/, []);
  await student.page.reload();
  await expect(removed).toBeVisible();
  await teacher.page.evaluate(() => window.quorate.endRoom());
  await expectEnded(teacher.page);
  await student.page.reload();
  await expectEnded(student.page);
  await expectErased(mobile, url);
});

test('a class continues when another application on its origin clears localStorage', async ({
  newDevice,
  server: { url },
}) => {
  const [lectern, mobile] = [await newDevice(), await newDevice(phone)];
  const { teacher, student, code } = await openClass(lectern, mobile, url);
  await (await open(lectern, `${url}/healthz`)).evaluate('localStorage.clear()');
  await expectOnlyIn(lectern, url, /^quorate\.room-/, [`quorate.room-use.${code}`]);
  await teacher.page.evaluate(() => window.quorate.members.lock());
  await expect.poll(async () => (await student.room()).locked).toBe(true);
});

test('a student forgets a class that continues, and the next page completes an interrupted erasure', async ({
  newDevice,
  server: { url },
}) => {
  const [lectern, mobile] = [await newDevice(), await newDevice(phone)];
  const { teacher, student, code } = await openClass(lectern, mobile, url);
  const id = await student.id();
  await chooseFromTopBarMenu(student.page, 'Forget this class…');
  await confirmForgetting(student.page);
  await expectErased(mobile, url);
  await expect.poll(() => teacher.tabInfo(id)).toMatchObject({ presence: 'left' });

  await teacher.close();
  const home = await open(lectern, url);
  await press(home, 'Forget this class…');
  await home.evaluate('IDBDatabase.prototype.transaction = () => { throw new Error("interrupted"); }');
  await press(home, 'Forget this class');
  await expect(home.getByRole('alert')).toContainText('Not everything could be erased');
  await home.close();
  await open(lectern, `${url}/playground/`);
  await expectErased(lectern, url);
  await expectOnlyIn(lectern, url, new RegExp(code), []);
});
