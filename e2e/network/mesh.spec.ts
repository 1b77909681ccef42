import { type BrowserContext, expect, test } from '@playwright/test';
import { type HarnessServer, serveHarness } from '../support/harness.js';
import { MeshTab } from './mesh-tab.js';

let server: HarnessServer;

test.beforeAll(async () => {
  server = await serveHarness('mesh');
});

test.afterAll(() => server.close());

async function openMesh(context: BrowserContext, ids: readonly string[]): Promise<readonly MeshTab[]> {
  const tabs = await Promise.all(ids.map((id) => MeshTab.open(context, server.url, id)));
  await Promise.all(tabs.map((tab) => tab.call('connect', ids)));
  for (const tab of tabs) await expectLinks(tab, ids);
  return tabs;
}

const expectLinks = (tab: MeshTab, ids: readonly string[]): Promise<void> =>
  expect.poll(() => tab.connectedPeers()).toEqual(ids.filter((id) => id !== tab.id));

async function openPair(context: BrowserContext): Promise<readonly [MeshTab, MeshTab]> {
  const [first, second] = await openMesh(context, ['a', 'b']);
  if (first === undefined || second === undefined) throw new Error('Expected two tabs.');
  return [first, second];
}

const frames = async (tab: MeshTab) =>
  (await tab.entries('frame')).map(({ lane, name, bytes, whole }) => ({ lane, name, bytes, whole }));

test('five tabs that request links to each other form a full mesh and measure round-trip times', async ({
  context,
}) => {
  const tabs = await openMesh(context, ['a', 'b', 'c', 'd', 'e']);
  for (const tab of tabs) {
    await expect
      .poll(async () => (await tab.call('links')).every(({ roundTripMs }) => roundTripMs !== null))
      .toBe(true);
    expect(await tab.entries('violation')).toEqual([]);
    expect((await tab.entries('up')).length).toBe(4);
  }
});

test('a link opens when either side requests it and closes when it is released', async ({ context }) => {
  const tabs = await Promise.all(['a', 'b', 'c'].map((id) => MeshTab.open(context, server.url, id)));
  const [a, b, c] = tabs;
  if (a === undefined || b === undefined || c === undefined) throw new Error('three tabs');
  await b.call('connect', ['a', 'c']);
  await expectLinks(b, ['a', 'c']);
  await expectLinks(a, ['b']);
  await b.call('release', 'a');
  await expectLinks(b, ['c']);
  await expect.poll(() => a.entries('down')).toMatchObject([{ peer: 'b', reason: 'released' }]);
  await expect.poll(() => b.entries('down')).toMatchObject([{ peer: 'a', reason: 'released' }]);
});

test('frames of all sizes arrive intact and in order at every priority level of a link', async ({
  context,
}) => {
  const [a, b] = await openPair(context);
  const sizes = [1, 16 * 1024, 1024 * 1024, 0, 4 * 1024 * 1024, 16 * 1024 - 4, 100];
  for (const lane of ['control', 'protocol', 'bulk'] as const) {
    const before = (await frames(b)).length;
    for (const [index, bytes] of sizes.entries()) {
      expect(['sent', 'queued']).toContain(await a.call('send', 'b', lane, index + 1, bytes));
    }
    const expected = sizes.map((bytes, index) => ({
      lane,
      name: bytes === 0 ? 0 : index + 1,
      bytes,
      whole: true,
    }));
    await expect.poll(async () => (await frames(b)).slice(before)).toEqual(expected);
  }
  expect(await a.call('send', 'b', 'bulk', 1, 4 * 1024 * 1024 + 1)).toBe('too-large');
  expect(await a.call('send', 'nobody', 'bulk', 1, 1)).toBe('no-link');
});

test('a high-priority protocol frame overtakes low-priority bulk frames that were sent earlier', async ({
  context,
}) => {
  const [a, b] = await openPair(context);
  await a.page.evaluate(() => {
    const { send } = Reflect.get(globalThis, 'harness');
    for (let name = 1; name <= 8; name += 1) send('b', 'bulk', name, 1024 * 1024);
    send('b', 'protocol', 99, 10);
    send('b', 'control', 98, 10);
  });
  await expect.poll(async () => (await frames(b)).length).toBe(10);
  const received = await frames(b);
  expect(received.every(({ whole }) => whole)).toBe(true);
  const lanes = received.map(({ lane }) => lane);
  expect(lanes.lastIndexOf('protocol')).toBeLessThan(lanes.indexOf('bulk') + 2);
  expect(lanes.indexOf('control')).toBeLessThan(lanes.indexOf('protocol'));
});

test("sending returns `overflow` when the link's send queue is full @full", async ({ context }) => {
  const [a, b] = await openPair(context);
  const outcomes: readonly string[] = await a.page.evaluate(() =>
    Array.from({ length: 24 }, (_, name) =>
      Reflect.get(globalThis, 'harness').send('b', 'bulk', name, 1024 * 1024),
    ),
  );
  const taken = outcomes.filter((outcome) => outcome !== 'overflow').length;
  expect(taken).toBe(16);
  await expect.poll(async () => (await frames(b)).filter(({ whole }) => whole).length).toBe(taken);
});

test('peers immediately report a closed tab as crashed', async ({ context }) => {
  const [a, b, c] = await openMesh(context, ['a', 'b', 'c']);
  await b?.page.close({ runBeforeUnload: true });
  // ICE alone would take more than five seconds to detect this.
  for (const tab of [a, c]) {
    await expect
      .poll(async () => tab?.entries('down'), { timeout: 3_000 })
      .toMatchObject([{ peer: 'b', reason: 'crashed' }]);
  }
});

test('peers report a tab that sends a goodbye message as having left, and the tab can reconnect later', async ({
  context,
}) => {
  const [a, b] = await openPair(context);
  await b.call('goodbye');
  await expect.poll(() => a.entries('down')).toMatchObject([{ peer: 'b', reason: 'left' }]);
  await b.call('connect', ['a']);
  await expectLinks(a, ['b']);
});

test('a reloaded tab is reported as crashed and reconnects as soon as it requests links', async ({
  context,
}) => {
  const ids = ['a', 'b', 'c'];
  const tabs = await openMesh(context, ids);
  // Reload once as the initiator of a link and once as the responder.
  for (const again of [tabs[0], tabs[2]]) {
    await again?.page.reload();
    await again?.call('connect', ids);
    for (const tab of tabs) await expectLinks(tab, ids);
  }
  const reasons = (await tabs[1]?.entries('down'))?.map(({ peer, reason }) => ({ peer, reason }));
  expect(reasons).toEqual([
    { peer: 'a', reason: 'crashed' },
    { peer: 'c', reason: 'crashed' },
  ]);
});

test("a suspended tab's link becomes silent without closing, and recovers when the tab resumes @full", async ({
  context,
}) => {
  const [a, b] = await openPair(context);
  const debug = await context.newCDPSession(b.page);
  await debug.send('Debugger.enable');
  await debug.send('Debugger.pause');
  await expect.poll(async () => (await a.call('links')).map(({ state }) => state)).toEqual(['silent']);
  await debug.send('Debugger.disable');
  await expectLinks(a, ['b']);
  await expectLinks(b, ['a']);
  expect([await a.entries('down'), await b.entries('down')]).toEqual([[], []]);
});

test('malformed messages are dropped and reported to both sides, and the link stays open', async ({
  context,
}) => {
  const [a, b] = await openPair(context);
  await a.call('sendRaw', 'text');
  await a.call('sendRaw', [9, 0, 0, 0, 0]);
  await a.call('sendRaw', [1, 0xff, 0, 1, 0]);
  // Each message was sent on both channels.
  const codes = ['malformed', 'malformed', 'not-binary', 'not-binary', 'wrong-version', 'wrong-version'];
  await expect.poll(async () => (await b.entries('violation')).map(({ code }) => code).sort()).toEqual(codes);
  await expect
    .poll(async () => (await a.entries('violation-reported')).map(({ code }) => code).sort())
    .toEqual(codes);
  await a.call('send', 'b', 'protocol', 5, 20_000);
  await expect.poll(() => frames(b)).toEqual([{ lane: 'protocol', name: 5, bytes: 20_000, whole: true }]);
  expect(await b.entries('down')).toEqual([]);
});

test('repeated protocol violations close the link @full', async ({ context }) => {
  const [a, b] = await openPair(context);
  for (let count = 0; count < 5; count += 1) await a.call('sendRaw', [9, 9, 9, 9, 9]);
  await expect.poll(() => a.entries('down')).toMatchObject([{ peer: 'b', reason: 'lost' }]);
  await expect.poll(() => b.entries('down')).toMatchObject([{ peer: 'a', reason: 'lost' }]);
  // The link is still requested, so it is reopened.
  await expectLinks(b, ['a']);
});
