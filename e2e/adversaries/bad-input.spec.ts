import { type BrowserContext, expect, type Page } from '@playwright/test';
import { SimulatedTab } from '../bench/server-cluster/tab.js';
import { recordDataChannels } from '../support/hostile.js';
import { reducedMotionOptions, test } from '../support/live.js';
import { startServer } from '../support/server.js';
import {
  getHostTab,
  getItemOrThrow,
  openRoom,
  setFaultsAndWait,
  startRaft,
  Tab,
  waitForFullMesh,
  waitForJoin,
  waitForLeader,
  waitForStoresToAgree,
} from '../support/tabs.js';

test.describe('a page that has not joined a room', () => {
  test('rejects API calls with a `not-in-room` error', async ({ page, server }) => {
    await page.goto(server.url);
    await page.waitForFunction(() => 'quorate' in window);
    const tab = new Tab(page);
    for (const call of [
      'nodeId()',
      'room()',
      "submit({ op: 'get', path: '/a' })",
      "start({ protocol: 'raft' })",
    ])
      expect(await tab.errorCodeOf(`quorate.${call}`), call).toBe('not-in-room');
    expect(await tab.status()).toMatchObject({ protocol: null, running: false });
    expect(await page.evaluate(() => window.quorate.history())).toEqual([]);
  });

  test('shows an error for an unknown room code or an invalid name @full', async ({ page, server }) => {
    for (const [search, message] of [
      ['room=maple-otter-42&name=ada', 'There is no room with this code.'],
      ['room=nonsense&name=ada', 'There is no room with this code.'],
      ['room=maple-otter-42&watch=1', 'There is no room with this code.'],
      ['host=1&name=', 'That name can’t be used'],
      ['host=1&name=%20%20', 'That name can’t be used'],
      [`host=1&name=${'x'.repeat(33)}`, 'That name can’t be used'],
    ] as const) {
      await page.goto(`${server.url}/?${search}`);
      await expect(page.getByRole('alert'), search).toContainText(message);
      expect(await new Tab(page).errorCodeOf('quorate.room()')).toBe('not-in-room');
      await page.getByRole('link', { name: 'Home page' }).click();
      await expect(page.getByRole('form', { name: 'Join a room' })).toBeVisible();
    }
  });

  test('cannot join with an empty or overlong name, and does not appear in the room @full', async ({
    context,
    server,
  }) => {
    const first = getHostTab(await openRoom(context, server.url, ['ada']));
    const page = await context.newPage();
    for (const name of ['', 'x'.repeat(33)]) {
      await page.goto(`${server.url}/?${new URLSearchParams({ room: await first.code(), name })}`);
      await expect(page.getByRole('alert')).toContainText('That name can’t be used');
      expect((await first.room()).tabs).toHaveLength(1);
    }
  });

  test('cannot join a full room @full', async ({ page }) => {
    const maxMembers = 3;
    const server = await startServer(0, '--members', String(maxMembers));
    const host = new SimulatedTab(server.url);
    const members = Array.from({ length: maxMembers - 1 }, () => new SimulatedTab(server.url));
    try {
      const code = await host.open();
      for (const member of members) expect(await member.join(code)).toBe('ok');
      await page.goto(`${server.url}/?room=${code}&name=late`);
      await expect(page.getByRole('alert')).toContainText('The room is full.');
      members.pop()?.socket.disconnect();
      await page.reload();
      expect(await (await waitForJoin(page)).code()).toBe(code);
    } finally {
      for (const { socket } of [host, ...members]) socket.disconnect();
      await server.stop();
    }
  });
});

test.describe('invalid input in a room', () => {
  let context: BrowserContext;
  let tabs: Tab[];
  /** The guest's page. An init script records its data channels to the other tabs. */
  let guest: Page;

  // All tests share one room, because a rejected call must not change anything.
  test.beforeAll(async ({ browser, server }) => {
    context = await browser.newContext(reducedMotionOptions);
    tabs = await openRoom(context, server.url, ['ada', 'jun']);
    guest = await context.newPage();
    await guest.addInitScript(recordDataChannels);
    await guest.goto(`${server.url}/?room=${await getHostTab(tabs).code()}&name=eve`);
    tabs.push(await waitForJoin(guest));
    await waitForFullMesh(tabs);
  });
  test.afterAll(() => context.close());

  test('API calls that need a running protocol fail with a `not-running` error when none is running', async () => {
    for (const call of [
      "submit({ op: 'get', path: '/a' })",
      'stop()',
      'pause()',
      'resume()',
      "faults.set([{ kind: 'cut', from: '*', to: '*' }])",
      'faults.clear()',
    ])
      expect(await getHostTab(tabs).errorCodeOf(`quorate.${call}`), call).toBe('not-running');
  });

  test('start() rejects invalid arguments with a specific error code', async () => {
    const first = getHostTab(tabs);
    const [a, b] = await Promise.all(tabs.map((tab) => tab.id()));
    const cases = [
      [`{ protocol: 'nope' }`, 'unknown-protocol'],
      ['', 'unknown-protocol'],
      ['{}', 'unknown-protocol'],
      [`{ protocol: 'raft', voters: [] }`, 'bad-voters'],
      [`{ protocol: 'raft', voters: ['${a}', '${b}'] }`, 'bad-voters'],
      [`{ protocol: 'raft', voters: ['${a}', '${b}', '${b}'] }`, 'bad-voters'],
      [`{ protocol: 'raft', voters: ['${a}', '${b}', 'nobody'] }`, 'unknown-node'],
      [`{ protocol: 'raft', voters: '${a}' }`, 'bad-voters'],
      [`{ protocol: 'raft', voters: 3 }`, 'bad-voters'],
      [`{ protocol: 'raft', options: { nope: 1 } }`, 'bad-options'],
      [`{ protocol: 'raft', options: { heartbeatMs: 'often' } }`, 'bad-options'],
      [`{ protocol: 'raft', options: { heartbeatMs: 500 } }`, 'bad-options'],
      [`{ protocol: 'raft', options: 7 }`, 'bad-options'],
    ] as const;
    for (const [options, code] of cases)
      expect(await first.errorCodeOf(`quorate.start(${options})`), options).toBe(code);
    expect((await first.status()).run).toBeNull();
  });

  test.describe('during a run', () => {
    test.beforeAll(async () => {
      await startRaft(tabs);
      await getItemOrThrow(tabs, 1).submit({ op: 'put', path: '/a', value: 'kept' });
    });
    // After each rejected input, the cluster must still work and hold the same data.
    test.afterEach(async () => {
      expect(await getItemOrThrow(tabs, 1).submit({ op: 'get', path: '/a' })).toMatchObject({
        value: 'kept',
        version: 1,
      });
      await waitForLeader(tabs);
      await waitForStoresToAgree(tabs);
    });

    test('submit() rejects malformed commands without adding them to the history', async () => {
      const before = await getHostTab(tabs).page.evaluate(() => window.quorate.history().length);
      for (const command of [
        'undefined',
        'null',
        `'get'`,
        '{}',
        `{ op: 'nope', path: '/a' }`,
        `{ op: 'get' }`,
        `{ op: 'get', path: 'a' }`,
        `{ op: 'get', path: '' }`,
        `{ op: 'get', path: '/a//b' }`,
        `{ op: 'get', path: '/' + 'x'.repeat(65) }`,
        `{ op: 'get', path: '/x'.repeat(17) }`,
        `{ op: 'get', path: '/a', value: 1 }`,
        `{ op: 'put', path: '/a' }`,
        `{ op: 'put', path: '/a', value: undefined }`,
        `{ op: 'put', path: '/a', value: NaN }`,
        `{ op: 'put', path: '/a', value: () => 1 }`,
        `{ op: 'put', path: '/a', value: new Map() }`,
        `{ op: 'put', path: '/a', value: 'x'.repeat(17000) }`,
        `{ op: 'put', path: '/a', value: 1, ifVersion: -1 }`,
        `{ op: 'put', path: '/a', value: 1, ifVersion: 'new' }`,
        `{ op: 'put', path: '/', value: 1 }`,
        `{ op: 'cas', path: '/a', to: 1 }`,
        `{ op: 'delete', path: '/a', ifVersion: 0.5 }`,
      ])
        expect(await getHostTab(tabs).errorCodeOf(`quorate.submit(${command})`), command).toBe('bad-command');
      expect(await getHostTab(tabs).page.evaluate(() => window.quorate.history().length)).toBe(before);
    });

    test('the API rejects each invalid request with a specific error code', async () => {
      const cases = [
        [`start({ protocol: 'raft' })`, 'already-running'],
        [`faults.set('cut')`, 'bad-fault'],
        [`faults.set([{ kind: 'melt', from: '*', to: '*' }])`, 'bad-fault'],
        [`faults.set([{ kind: 'cut', from: '*', to: '*' }, { kind: 'cut' }])`, 'bad-fault'],
        [`faults.set(Array.from({ length: 129 }, () => ({ kind: 'cut', from: 'a', to: 'b' })))`, 'bad-fault'],
        [`byzantine.add('a', 'boasting')`, 'bad-fault'],
        [`byzantine.remove('a')`, 'unknown-node'],
        [`faults.add({ kind: 'drop', from: '*', to: '*', rate: 2 })`, 'bad-fault'],
        [`faults.add({ kind: 'delay', from: '*', to: '*', ms: -1 })`, 'bad-fault'],
        [`faults.remove('nope')`, 'bad-fault'],
        ['speed.set(0)', 'bad-speed'],
        ['speed.set(-1)', 'bad-speed'],
        ['speed.set(1 / 1001)', 'bad-speed'],
        ['speed.set(NaN)', 'bad-speed'],
        ['speed.set(Infinity)', 'bad-speed'],
        [`speed.set('fast')`, 'bad-speed'],
        ['speed.set()', 'bad-speed'],
        [`crash('nobody')`, 'unknown-node'],
        [`restart('nobody')`, 'unknown-node'],
        [`submitAt('nobody', { op: 'get', path: '/a' })`, 'unknown-node'],
        [`submitAt('nobody', { op: 'look' })`, 'bad-command'],
      ] as const;
      for (const [call, code] of cases)
        expect(await getHostTab(tabs).errorCodeOf(`quorate.${call}`), call).toBe(code);
      expect(await getHostTab(tabs).status()).toMatchObject({ speed: 1, paused: false });
    });

    test("a guest cannot control the run or other tabs' nodes", async () => {
      const other = await getItemOrThrow(tabs, 1).id();
      const [fault] = await setFaultsAndWait(tabs, [{ kind: 'delay', from: '*', to: '*', ms: 1 }]);
      for (const call of [
        `start({ protocol: 'raft' })`,
        'stop()',
        'pause()',
        'resume()',
        'clearFaults()',
        'speed.set(0.5)',
        `faults.set([{ kind: 'cut', from: '*', to: '*' }])`,
        `byzantine.add('${other}', 'silent')`,
        `faults.add({ kind: 'cut', from: '*', to: '*' })`,
        `faults.remove('${fault}')`,
        'faults.clear()',
        `crash('${other}')`,
        `restart('${other}')`,
        `submitAt('${other}', { op: 'get', path: '/a' })`,
      ])
        expect(await getItemOrThrow(tabs, 2).errorCodeOf(`quorate.${call}`), call).toBe('not-host');
      await setFaultsAndWait(tabs, []);
      expect(await getHostTab(tabs).status()).toMatchObject({ running: true, speed: 1, paused: false });
    });

    test('malformed data sent by one tab makes the receiver log a warning and does not disrupt the cluster', async () => {
      const id = await getItemOrThrow(tabs, 2).id();
      const { epoch } = await getHostTab(tabs).status();
      const warned = getHostTab(tabs).page.waitForEvent('console', {
        predicate: (message) => message.type() === 'warning' && message.text().includes(id),
      });
      const sent = await guest.evaluate(() => {
        const random = (bytes: number) => crypto.getRandomValues(new Uint8Array(bytes));
        const wrongVersion = new Uint8Array(64).fill(250);
        let count = 0;
        for (const channel of window.recordedChannels ?? []) {
          if (channel.readyState !== 'open') continue;
          for (const bytes of [random(1), random(200), wrongVersion, random(60_000)]) {
            channel.send(bytes);
            count += 1;
          }
          channel.send('text');
        }
        return count;
      });
      expect(sent).toBeGreaterThan(0);
      await warned;
      for (const tab of tabs.slice(0, 2)) {
        expect(await tab.submit({ op: 'put', path: '/garbage', value: 1 })).toMatchObject({ ok: true });
      }
      expect((await getHostTab(tabs).status()).epoch).toBeGreaterThanOrEqual(epoch);
    });
  });
});
