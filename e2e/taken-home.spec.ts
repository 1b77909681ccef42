import { copyFile, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { startFirefox } from './support/firefox.js';
import { quiet, test } from './support/live.js';
import { root } from './support/root.js';
import { startSafari } from './support/safari.js';
import { host, openRoom, patient } from './support/tabs.js';

declare global {
  interface Window {
    /** What was acknowledged to this page: paths of entries, broadcasts, or the value that was chosen. */
    acknowledged: string[];
  }
}

const phone = { width: 390, height: 844 };

type Kind = 'log' | 'broadcast' | 'decision';
const protocols: readonly (readonly [name: string, kind: Kind])[] = [
  ['raft @full', 'log'],
  ['zab @full', 'log'],
  ['multi-paxos @full', 'log'],
  ['pbft @full', 'log'],
  ['paxos @full', 'decision'],
  ['reliable @full', 'broadcast'],
  ['gossip @full', 'broadcast'],
  ['best-effort @full', 'broadcast'],
];

/** Has a page say something without end; it keeps what was acknowledged. */
function say(page: Page, kind: Kind): Promise<void> {
  return page.evaluate((of) => {
    window.acknowledged = [];
    const self = window.quorate.nodeId().slice(0, 8);
    const one = async (name: string): Promise<string | null> => {
      if (of === 'decision') return String((await window.quorate.propose(name)).value);
      if (of === 'broadcast') return window.quorate.broadcast(name).then(() => name);
      const { ok } = await window.quorate.submit({ op: 'put', path: `/${name}`, value: name });
      return ok ? name : null;
    };
    const next = async (i: number): Promise<void> => {
      const said = await one(`${self}-${i}`);
      if (said !== null) window.acknowledged.push(said);
      // Broadcasts are acknowledged at once.
      if (of !== 'log') await new Promise((resolve) => setTimeout(resolve, 100));
      await next(i + 1);
    };
    for (const first of [0, 1_000_000]) next(first).catch(() => undefined);
  }, kind);
}

/** What each node has last told of itself, as this page knows it. */
function states(page: Page): Promise<string> {
  return page.evaluate(() => {
    const { nodes } = window.quorate.status();
    const told = Object.entries(nodes).map(([id, { observation, applied }]) => {
      const { role, reign, leader, lastIndex, commitIndex, appliedIndex } = observation;
      return [id, role, reign, leader, lastIndex, commitIndex, appliedIndex, applied].join(' ');
    });
    return told.sort().join('\n');
  });
}

/** Saves what the open dialog offers, under a name by which browsers know what it is. */
async function saved(page: Page): Promise<string> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'Save the file' }).click(),
  ]);
  const file = path.join(await mkdtemp(path.join(tmpdir(), 'quorate-home-')), 'home.html');
  await copyFile(await download.path(), file);
  return pathToFileURL(file).href;
}

async function openHome(context: BrowserContext, file: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(file);
  await page.waitForFunction(() => window.quorate?.status().paused);
  return page;
}

/** Those of what was acknowledged in class that can't be found at home. */
function missing(home: Page, kind: Kind, acknowledged: readonly string[]): Promise<string[]> {
  return home.evaluate(
    async ([of, said]) => {
      if (of === 'decision') {
        const { value } = await window.quorate.propose('from home');
        return said.filter((each) => each !== value);
      }
      if (of === 'log') {
        const answers = await Promise.all(
          said.map((name) => window.quorate.submit({ op: 'get', path: `/${name}` })),
        );
        return said.filter((_, i) => answers[i]?.ok !== true);
      }
      await window.quorate.broadcast('from home');
      const heard = (name: string): boolean =>
        window.quorate.trace().some((event) => event.type === 'delivery' && event.preview === name);
      while (!heard('from home')) await new Promise((resolve) => setTimeout(resolve, 100));
      return said.filter((name) => !heard(name));
    },
    [kind, acknowledged] as const,
  );
}

for (const [protocol, kind] of protocols)
  test(`a class that stands still under load is taken home, and goes on there without a network: ${protocol}`, async ({
    browser,
    server,
  }) => {
    const [name = ''] = protocol.split(' ');
    const context = await browser.newContext({ ...quiet, viewport: phone });
    const atHome = await browser.newContext({ ...quiet, viewport: phone, offline: true });
    const tabs = await openRoom(context, server.url, ['kim', 'ada', 'jun', 'minji', 'lea']);
    const { page } = host(tabs);
    await page.evaluate(
      ([started, options]) =>
        window.quorate.start({ protocol: started ?? '', options: JSON.parse(options ?? '') }),
      [name, name === 'raft' ? JSON.stringify(patient) : '{}'],
    );
    for (const tab of tabs) await say(tab.page, kind);
    for (const tab of tabs) await tab.page.waitForFunction(() => window.acknowledged.length > 3);
    await page.evaluate(() => window.quorate.pause());

    const taker = tabs[1]?.page ?? page;
    await expect(taker.getByText(/^At home you are \w+\. What was written stays\.$/)).toBeVisible();
    await taker.getByRole('button', { name: 'Take it home' }).click();
    const file = await saved(taker);
    const there = await states(taker);
    const told = await Promise.all(tabs.map((tab) => tab.page.evaluate(() => window.acknowledged)));
    const home = await openHome(atHome, file);
    await expect.poll(() => states(home)).toBe(there);
    await home.evaluate(() => window.quorate.resume());
    expect(await missing(home, kind, told.flat())).toEqual([]);
    const broken = await home.evaluate(() =>
      window.quorate.safety()?.rules.filter(({ verdict }) => verdict === 'broken'),
    );
    expect(broken ?? []).toEqual([]);
    await context.close();
    await atHome.close();
  });

test('who ends the room without a pause leaves every phone its file, which is saved with the laptop off @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, ['kim', 'ada', 'jun']);
  const [laptop, student] = [host(tabs).page, tabs[1]?.page ?? host(tabs).page];
  await laptop.evaluate((options) => window.quorate.start({ protocol: 'raft', options }), patient);
  await laptop.evaluate(() => window.quorate.submit({ op: 'put', path: '/lunch', value: 'pizza' }));
  await laptop.evaluate(() => window.quorate.endRoom());
  await student.bringToFront();
  await expect(student.getByText(/^At home you are (Otter|Badger|Heron)\.$/)).toBeVisible({
    timeout: 30_000,
  });
  await laptop.close();
  await context.setOffline(true);
  const home = await openHome(context, await saved(student));
  await home.evaluate(() => window.quorate.resume());
  expect(await missing(home, 'log', ['lunch'])).toEqual([]);
});

test('homework opens from a disk without a network in Firefox and in Safari’s engine, too @full', async ({
  browser,
}) => {
  const context = await browser.newContext({ ...quiet, viewport: phone, offline: true });
  const page = await context.newPage();
  await page.goto(`${pathToFileURL(path.join(root, 'client/dist/file/alone/index.html')).href}?free=3`);
  await page.getByRole('button', { name: /^Start Raft/ }).click();
  await page.waitForFunction(() => window.quorate.status().leader !== null);
  await page.evaluate(() => window.quorate.pause());
  await page.getByRole('button', { name: 'Take it home' }).first().click();
  await page.getByText('Set it as homework').first().click();
  await page.getByRole('button', { name: 'Set it as homework' }).click();
  await expect(page.getByText(/^Homework:/)).toBeVisible();
  const file = await saved(page);
  await context.close();

  const said = (): string | undefined => document.querySelector('.homework')?.textContent;
  const firefox = await startFirefox();
  try {
    const opened = await firefox.newPage();
    await opened.goto(file);
    await opened.waitForSelector('.homework');
    expect(await opened.evaluate(said)).toMatch(/leads/);
  } finally {
    await firefox.close();
  }
  const safari = await startSafari(phone.width, phone.height);
  try {
    await safari.goto(file);
    await expect.poll(() => safari.run(said), { timeout: 30_000 }).toMatch(/leads/);
  } finally {
    await safari.close();
  }
});

test('homework is set in class, failed and solved at home by its buttons, and read by the teacher @full', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext(quiet);
  const tabs = await openRoom(context, server.url, ['kim', 'ada', 'jun', 'minji', 'lea']);
  const { page } = host(tabs);
  await page.evaluate((options) => window.quorate.start({ protocol: 'raft', options }), patient);
  await page.evaluate(() => window.quorate.broadcast('tea'));
  const led = await page.waitForFunction(() => window.quorate.status().leader);
  const leader = String(await led.jsonValue());
  const sayThere = (word: string) =>
    page.evaluate(
      ([node = '', value = '']) => window.quorate.submitAt(node, { op: 'put', path: '/word', value }),
      [leader, word],
    );
  await sayThere('soup');
  // Its copies are under way for half a minute.
  await page.evaluate(() => window.quorate.pace.set(1 / 1000));
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().pace < 1);
  sayThere('pizza').catch(() => undefined);
  await page.bringToFront();
  await page.getByRole('region', { name: 'History' }).getByText('pizza').waitFor();
  await page.getByRole('button', { name: 'Pause' }).click();
  await page.getByRole('button', { name: 'Take it home' }).first().click();
  await page.getByText('Set it as homework').first().click();
  await page.getByLabel(/^Something to add/).fill('By Friday.');
  await page.getByRole('button', { name: 'Set it as homework' }).click();
  await expect(page.getByText('Homework: pizza is struck out')).toBeVisible();
  const file = await saved(page);
  await context.close();

  const permissions = ['clipboard-read', 'clipboard-write'];
  const atHome = await browser.newContext({ ...quiet, viewport: phone, offline: true, permissions });
  const home = await openHome(atHome, file);
  const press = (name: string | RegExp) => home.getByRole('button', { name }).first().click();
  await home.getByLabel('Your name').fill('Zoe');
  await home.getByRole('button', { name: 'Begin', exact: true }).click();
  await expect(home.getByText('Zoe’s class')).toBeVisible();
  await home.evaluate(() => window.quorate.pace.set(1 / 10));
  await press('Resume');
  await expect(home.getByText(/^A majority got pizza/)).toBeVisible({ timeout: 60_000 });
  await press('See what happened');
  await expect(home.getByRole('button', { name: 'Go on from here' })).toBeVisible();
  await Promise.all([home.waitForEvent('load'), press('Begin again')]);
  await home.waitForFunction(() => window.quorate?.status().leader);

  // As the hint says.
  await home.evaluate(() => window.quorate.pace.set(1 / 10));
  const { reign } = await home.evaluate(() => window.quorate.status());
  await home.getByText('Try something else').click();
  await press('Cut the leader off');
  await press(/^\w+, leader/);
  await press(/^Crash$/);
  await press('Close');
  await press('Resume');
  await home.waitForFunction(
    (before) =>
      Object.values(window.quorate.status().nodes).some(
        ({ observation }) => observation.role === 'leader' && observation.reign > before,
      ),
    reign ?? 0,
  );
  await press('Repair all');
  await expect(home.getByText('Solved.')).toBeVisible({ timeout: 60_000 });
  await home.getByLabel(/^Why/).fill('Nobody asked for it again.');
  await press('Copy');
  const line = await home.evaluate(() => navigator.clipboard.readText());

  await home.goto(file);
  await expect(home.getByText('Solved.')).toBeVisible();

  const teacher = await openHome(atHome, `${file}?name=`);
  await teacher.getByRole('button', { name: 'For teachers' }).click();
  await teacher.getByLabel(/^Paste/).fill(`${line}\n${line.replace('| Zoe |', '| Tom |')}`);
  await expect(teacher.getByRole('row', { name: /^Zoe/ })).toContainText(/Homeworksolved/, {
    timeout: 60_000,
  });
  await expect(teacher.getByRole('row', { name: /^Tom/ })).toContainText('another name');
  await atHome.close();
});
