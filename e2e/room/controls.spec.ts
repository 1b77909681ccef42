import { expect } from '@playwright/test';
import type { Fault, Json } from '../../client/src/api/types.js';
import { test } from '../support/live.js';
import { useSharedRoom } from '../support/shared-room.js';
import {
  clearFaultsAndWait,
  getHostTab,
  getItemOrThrow,
  getOtherTabs,
  openTab,
  setFaultsAndWait,
  setSpeedAndWait,
  startRaft,
  type Tab,
  waitForLeader,
  waitForStoresToAgree,
} from '../support/tabs.js';

const room = useSharedRoom(['ada', 'jun', 'minji']);
const { tabs } = room;

// All tests share one run. Each test clears its faults afterwards.
test.beforeAll(async () => {
  await startRaft(tabs);
  // Gives the stores something to agree on, whichever test runs first.
  await put(getHostTab(tabs), '/controls', 0);
});

test.afterEach(async () => {
  await clearFaultsAndWait(tabs);
  await setSpeedAndWait(tabs, 1);
  await waitForLeader(tabs);
});

/** Returns the cluster time at which the tab was paused, or null if it is not paused. */
function pausedAtMs(tab: Tab): Promise<number | null> {
  return tab.page.evaluate(() => {
    const self = window.quorate.nodeId();
    const last = window.quorate.trace().findLast((event) => event.type === 'speed' && event.node === self);
    return last?.type === 'speed' && last.paused ? last.atMs : null;
  });
}

const put = (tab: Tab, path: string, value: Json) => tab.submit({ op: 'put', path, value });

test('a tab crashes and restarts its own node without reloading, and the node recovers from its disk', async () => {
  const [first, tab] = [getHostTab(tabs), getItemOrThrow(tabs, 1)];
  await put(tab, '/crash', 1);
  await waitForStoresToAgree(tabs);
  const [id, { run }] = [await tab.id(), await tab.status()];
  await tab.page.evaluate(() => window.quorate.crash());
  expect(await tab.status()).toMatchObject({ running: false, role: null });
  expect(await tab.errorCodeOf(`quorate.submit({ op: 'get', path: '/crash' })`)).toBe('crashed');
  await expect.poll(async () => (await first.tabInfo(id))?.nodeState).toBe('crashed');
  await tab.page.evaluate(() => window.quorate.restart());
  await waitForLeader(tabs);
  await waitForStoresToAgree(tabs);
  expect(await tab.status()).toMatchObject({ run, running: true });
  const findLastStart = () =>
    tab.page.evaluate(() => {
      const self = window.quorate.nodeId();
      return window.quorate
        .trace()
        .findLast((event) => event.type === 'started' && event.node === self && event.instance === 'server');
    });
  await expect.poll(findLastStart).toMatchObject({ type: 'started', recovered: true });
  expect(await tab.submit({ op: 'get', path: '/crash' })).toMatchObject({ value: 1 });
});

test('the host crashes and restarts a leader in another tab, and a new leader is elected in between @full', async () => {
  let leader = await waitForLeader(tabs);
  if (leader === getHostTab(tabs)) {
    await leader.page.evaluate(() => window.quorate.crash());
    leader = await waitForLeader(getOtherTabs(tabs, leader));
    await getHostTab(tabs).page.evaluate(() => window.quorate.restart());
    await waitForLeader(tabs);
  }
  const id = await leader.id();
  await getHostTab(tabs).page.evaluate((node) => window.quorate.crash(node), id);
  await leader.page.waitForFunction(() => !window.quorate.status().running);
  const others = getOtherTabs(tabs, leader);
  expect(await (await waitForLeader(others)).id()).not.toBe(id);
  await put(getItemOrThrow(others, 0), '/b', 2);
  await getHostTab(tabs).page.evaluate((node) => window.quorate.restart(node), id);
  await waitForLeader(tabs);
  await waitForStoresToAgree(tabs);
});

test('clearFaults() restarts crashed nodes, removes all faults and resumes the run', async () => {
  const [first, other] = [getHostTab(tabs), getItemOrThrow(tabs, 2)];
  await first.page.evaluate((node) => window.quorate.crash(node), await other.id());
  await setFaultsAndWait(tabs, [{ kind: 'drop', from: '*', to: '*' }]);
  await first.page.evaluate(() => window.quorate.pause());
  await other.page.waitForFunction(() => !window.quorate.status().running);
  await first.page.waitForFunction(
    (id) => window.quorate.room().tabs.find((tab) => tab.id === id)?.nodeState === 'crashed',
    await other.id(),
  );
  await first.page.evaluate(() => window.quorate.clearFaults());
  await waitForLeader(tabs);
  expect(await put(other, '/d', 4)).toMatchObject({ ok: true });
  expect(await first.status()).toMatchObject({ paused: false, running: true });
  await waitForStoresToAgree(tabs);
});

test('pause() stops all clocks and messages, and resume() continues them', async ({ server }) => {
  const [first, second] = [getHostTab(tabs), getItemOrThrow(tabs, 1)];
  const { epoch } = await first.status();
  await first.page.evaluate(() => window.quorate.pause());
  for (const tab of tabs) await expect.poll(() => pausedAtMs(tab)).not.toBeNull();
  let answered = false;
  const pending = put(second, '/paused', 1).finally(() => {
    answered = true;
  });
  // The control plane is not paused: a guest can still join and receives each node's state.
  const guest = await openTab(room.context, `${server.url}/?room=${await first.code()}&watch=1`);
  const lastSpeedEvent = (id: string) =>
    guest.page.evaluate(
      (node) => window.quorate.trace().findLast((event) => event.type === 'speed' && event.node === node),
      id,
    );
  for (const tab of tabs) {
    const id = await tab.id();
    await expect.poll(() => lastSpeedEvent(id)).toMatchObject({ paused: true, atMs: await pausedAtMs(tab) });
  }
  expect(answered).toBe(false);
  await guest.close();
  await first.page.evaluate(() => window.quorate.resume());
  expect(await pending).toMatchObject({ ok: true });
  expect((await first.status()).epoch).toBe(epoch);
});

test('slow motion slows cluster time and adds a transit delay to every message', async () => {
  const first = getHostTab(tabs);
  await first.page.evaluate(() => window.quorate.speed.set(10));
  for (const tab of tabs) await tab.page.waitForFunction(() => window.quorate.status().speed === 0.1);
  const id = await first.id();
  /**
   * Returns the cluster time and wall time of the latest trace event that this node recorded while the
   * simulation speed was 0.1.
   */
  const clocks = () =>
    first.page.evaluate((node) => {
      const events = window.quorate.trace().filter((event) => event.node === node);
      // The page learns of the new speed before the node's trace reports it, so ignore earlier speed changes.
      const since = events.findLastIndex((event) => event.type === 'speed');
      const change = events[since];
      const isSlow = change?.type === 'speed' && change.speed === 0.1;
      const last = isSlow ? events.slice(since + 1).at(-1) : undefined;
      return last === undefined ? null : { atMs: last.atMs, wallMs: last.wallMs };
    }, id);
  await expect.poll(clocks).not.toBeNull();
  const from = await clocks();
  if (from === null) throw new Error('The node reported no event at the new speed.');
  await expect.poll(async () => (await clocks())?.atMs ?? 0).toBeGreaterThan(from.atMs + 200);
  const to = await clocks();
  const ratio = ((to?.wallMs ?? 0) - from.wallMs) / ((to?.atMs ?? 0) - from.atMs);
  expect(ratio).toBeGreaterThan(9);
  expect(ratio).toBeLessThan(11);
  const listWaits = () =>
    first.page.evaluate((node) => {
      const events = window.quorate.trace().filter((event) => event.node === node);
      const since = events.findLastIndex((event) => event.type === 'speed');
      return events
        .slice(since)
        .flatMap((event) => (event.type === 'arrived' ? [event.dueAtMs - event.atMs] : []));
    }, id);
  await expect.poll(listWaits).not.toEqual([]);
  const waits = await listWaits();
  // 25 ms of cluster time take one second at a speed of 1/40. Closer to real time, slightly less delay is
  // added.
  expect(Math.min(...waits)).toBeGreaterThan(20);
  expect(Math.max(...waits)).toBeLessThanOrEqual(25);
});

test("at one-tenth speed, a follower's election timeout lasts ten times as long in real time @full", async () => {
  const leader = await waitForLeader(tabs);
  const [others, id] = [getOtherTabs(tabs, leader), await leader.id()];
  const { epoch } = await leader.status();
  await setSpeedAndWait(tabs, 0.1);
  await setFaultsAndWait(tabs, [{ kind: 'cut', from: id, to: '*' }]);
  const next = await waitForLeader(others);
  expect((await next.status()).epoch).toBeGreaterThan(epoch);
  const waited = await next.page.evaluate((old) => {
    const self = window.quorate.nodeId();
    const own = window.quorate.trace().filter((event) => event.node === self && event.instance === 'server');
    const elected = own.findLast((event) => event.type === 'role' && event.role === 'leader');
    const lastReceived = own.findLast((event) => event.type === 'delivered' && event.from === old);
    return elected === undefined || lastReceived === undefined ? null : elected.atMs - lastReceived.atMs;
  }, id);
  expect(waited).toBeGreaterThan(600);
});

for (const kind of ['drop', 'delay', 'duplicate'] as const) {
  const tag = kind === 'drop' ? '' : ' @full';
  test(`the cluster keeps working with a ${kind} fault on the link from the leader to a follower${tag}`, async () => {
    const leader = await waitForLeader(tabs);
    const follower = getItemOrThrow(getOtherTabs(tabs, leader), 0);
    const [from, to] = [await leader.id(), await follower.id()];
    const fault: Fault =
      kind === 'delay'
        ? { kind, from, to, ms: 40 }
        : kind === 'drop'
          ? { kind, from, to, rate: 0.3 }
          : { kind, from, to };
    const [faultId] = await setFaultsAndWait(tabs, [fault]);
    const listAppliedKinds = (tab: Tab) =>
      tab.page.evaluate(
        (id) =>
          window.quorate
            .trace()
            .filter((event) => event.type === 'faultApplied' && event.fault === id)
            .map((event) => (event.type === 'faultApplied' ? event.by : '')),
        faultId,
      );
    await expect
      .poll(async () => {
        await put(leader, `/${kind}`, 1);
        return (await listAppliedKinds(getHostTab(tabs))).length;
      })
      .toBeGreaterThan(3);
    expect(new Set(await listAppliedKinds(getHostTab(tabs)))).toEqual(new Set([kind]));
    expect(await follower.submit({ op: 'get', path: `/${kind}` })).toMatchObject({ value: 1 });
    await getHostTab(tabs).page.evaluate(() => window.quorate.faults.clear());
    await waitForStoresToAgree(tabs);
  });
}

test('history() records an invocation and a completion for each operation, in the documented format', async () => {
  const tab = getItemOrThrow(tabs, 1);
  const before = await tab.page.evaluate(() => window.quorate.history().length);
  await put(tab, '/h', 1);
  await tab.submit({ op: 'get', path: '/h' });
  await tab.submit({ op: 'cas', path: '/h', from: 2, to: 3 });
  await tab.submit({ op: 'put', path: '/h', value: 5, ifVersion: 1 });
  await tab.submit({ op: 'list', path: '/h' });
  const lines = await tab.page.evaluate((from) => window.quorate.history().slice(from), before);
  const process = await tab.id();
  const first = lines[0]?.op ?? 0;
  const line = (op: number, type: string, f: string, value: Json, rest: object = {}) => ({
    op: first + op,
    process,
    type,
    f,
    key: '/h',
    value,
    timeMs: expect.any(Number),
    ...rest,
  });
  expect(lines).toEqual([
    line(0, 'invoke', 'put', 1),
    line(0, 'ok', 'put', 1),
    line(1, 'invoke', 'get', null),
    line(1, 'ok', 'get', 1),
    line(2, 'invoke', 'cas', [2, 3]),
    line(2, 'fail', 'cas', [2, 3]),
    line(3, 'invoke', 'put', 5, { ifVersion: 1 }),
    line(3, 'ok', 'put', 5, { ifVersion: 1 }),
    line(4, 'invoke', 'list', null),
    line(4, 'ok', 'list', []),
  ]);
  const times = lines.map(({ timeMs }) => timeMs);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
});

test('trace(offset) returns the events from that offset onwards', async () => {
  const tab = getItemOrThrow(tabs, 2);
  await put(tab, '/t', 1);
  const pieces = await tab.page.evaluate(() => {
    const all = window.quorate.trace();
    const first = all.slice(0, 10);
    return { all: all.length, first: first.length, rest: window.quorate.trace(10).length };
  });
  expect(pieces.first + pieces.rest).toBe(pieces.all);
  const listNodes = () =>
    tab.page.evaluate(() => [...new Set(window.quorate.trace().map((event) => event.node))].sort());
  await expect.poll(listNodes).toEqual((await Promise.all(tabs.map((each) => each.id()))).sort());
});

test('a spectator tab can observe the room and the running protocol without being a node', async ({
  server,
}) => {
  const code = await getHostTab(tabs).code();
  const watching = await openTab(room.context, `${server.url}/?room=${code}&watch=1`);
  await watching.page.waitForFunction(
    () =>
      window.quorate.room().tabs.filter((tab) => tab.link === 'direct').length === 3 &&
      window.quorate.trace().some((event) => event.type === 'state'),
  );
  expect(await watching.status()).toMatchObject({ running: true, role: null });
  expect(await watching.tabInfo(await watching.id())).toMatchObject({ watching: true, self: true });
  for (const call of [`quorate.submit({ op: 'get', path: '/a' })`, 'quorate.crash()', 'quorate.restart()'])
    expect(await watching.errorCodeOf(call)).toBe('watching');
  expect((await getHostTab(tabs).status()).voters).not.toContain(await watching.id());
  await watching.close();
});
