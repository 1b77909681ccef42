import { expect } from '@playwright/test';
import type { Json } from '../../client/src/api/types.js';
import { broadcast, expectDelivered } from '../support/broadcasts.js';
import { test } from '../support/live.js';
import { useSharedRoom } from '../support/shared-room.js';
import {
  generousRaftTimeouts,
  generousZabTimeouts,
  getItemOrThrow,
  getOtherTabs,
  setFaultsAndWait,
  type Tab,
  waitForLeader,
  waitForStoresToAgree,
} from '../support/tabs.js';

/*
 * What a class does with Quorate, on real tabs: every protocol, closed tabs, a Byzantine node and groups.
 * The room has seven tabs, because PBFT needs 3f + 1 replicas to tolerate a Byzantine node and a crash together.
 */

const room = useSharedRoom(['Prof', 'Ada', 'Jun', 'Minji', 'Lea', 'Oto', 'Sora']);
const { tabs, ids } = room;

// The students use phones, whose screens also cost less to draw.
test.beforeAll(async () => {
  for (const { page } of tabs.slice(1)) await page.setViewportSize({ width: 390, height: 664 });
});

test.beforeEach(() => room.reset());

/** Starts a run whose voters are the first `count` students, and returns their tabs. */
async function startWithStudents(protocol: string, count: number, options: Json = {}): Promise<Tab[]> {
  await start(protocol, ids.slice(1, count + 1), options);
  return tabs.slice(1, count + 1);
}

async function start(protocol: string, voters: readonly string[], options: Json): Promise<void> {
  const given = JSON.stringify({ protocol, voters, options });
  await room.host.page.evaluate((text) => window.quorate.start(JSON.parse(text)), given);
  for (const tab of tabs) await expect.poll(() => tab.status()).toMatchObject({ protocol, running: true });
}

async function put(tab: Tab, value: string): Promise<void> {
  expect(await tab.submit({ op: 'put', path: '/lunch', value })).toMatchObject({ ok: true });
}

async function expectRead(tab: Tab, value: string): Promise<void> {
  expect(await tab.submit({ op: 'get', path: '/lunch' })).toMatchObject({ ok: true, value });
}

test('Raft elects a new leader when the leader’s tab closes, and that tab catches up when reopened @quick', async () => {
  const voters = await startWithStudents('raft', 5, generousRaftTimeouts);
  await put(room.host, 'pizza');
  const leader = await waitForLeader(voters);
  const [leaderId, { epoch }] = [await leader.id(), await leader.status()];
  await leader.close();

  const survivors = getOtherTabs(voters, leader);
  const successor = await waitForLeader(survivors);
  expect((await successor.status()).epoch).toBeGreaterThan(epoch);
  await expectRead(room.host, 'pizza');
  await put(successor, 'bulgogi');

  const reopened = await room.reopen(leader);
  expect(await reopened.id()).toBe(leaderId);
  await waitForStoresToAgree([...survivors, reopened]);
  await expectRead(reopened, 'bulgogi');
});

test('PBFT replaces a primary whose tab closes while a student’s node is Byzantine @quick', async () => {
  // The host is last, so it never becomes the primary. The long timeout keeps a busy machine from changing the view.
  await start('pbft', [...ids.slice(1), ...ids.slice(0, 1)], { viewTimeoutMs: 4_000, statusMs: 300 });
  await put(room.host, 'pizza');
  const primary = await waitForLeader(tabs);
  const student = getItemOrThrow(getOtherTabs(tabs, primary), 5);
  const correct = tabs.filter((tab) => tab !== primary && tab !== student);
  const [byzantineNode, { epoch }] = [await student.id(), await primary.status()];
  await student.page.locator('summary', { hasText: 'Byzantine' }).click();
  await student.page.getByRole('button', { name: /^Lie/ }).click();
  await expect(student.page.getByRole('heading', { name: /^You (stay silent|lie|forge)/ })).toBeVisible();
  await primary.close();

  await put(room.host, 'bulgogi');
  await waitForStoresToAgree(correct);
  for (const tab of correct) await expect.poll(async () => (await tab.status()).epoch).toBeGreaterThan(epoch);
  // The correct replicas prove that the student's node signed conflicting messages, and accuse no other node.
  const readSafety = () => room.host.page.evaluate(() => window.quorate.safety());
  await expect.poll(async () => (await readSafety())?.excluded).toEqual([byzantineNode]);
  expect((await readSafety())?.invariants.filter(({ verdict }) => verdict === 'violated')).toEqual([]);

  const reopened = await room.reopen(primary);
  await waitForStoresToAgree([...correct, reopened]);
  await expectRead(reopened, 'bulgogi');
});

test('gossip delivers a message to a tab that missed it, after the sender’s tab has closed @quick', async () => {
  await startWithStudents('gossip', 3);
  const [sender, isolated] = [getItemOrThrow(tabs, 1), getItemOrThrow(tabs, 6)];
  await broadcast(sender, 'hello');
  await expectDelivered(tabs, ['hello']);
  await setFaultsAndWait(tabs, [{ kind: 'cut', from: '*', to: await isolated.id() }]);
  await broadcast(sender, 'goodbye');
  await expectDelivered(getOtherTabs(tabs, isolated), ['hello', 'goodbye']);
  await sender.close();
  await expectDelivered([isolated], ['hello']);

  await room.host.page.evaluate(() => window.quorate.faults.clear());
  await expectDelivered(getOtherTabs(tabs, sender), ['hello', 'goodbye']);
});

for (const [protocol, options] of [
  ['best-effort', {}],
  ['reliable', { uniform: true, fifo: true }],
] as const)
  test(`${protocol} broadcast delivers each message exactly once in every tab, whichever tab sends it @quick`, async () => {
    const voter = getItemOrThrow(await startWithStudents(protocol, 3, options), 0);
    const id = await broadcast(voter, 'from a voter');
    expect(id).toEqual({ origin: await voter.id(), originIncarnation: 1, sequence: 1 });
    await broadcast(room.host, 'from a tab without a vote');
    await expectDelivered(tabs, ['from a voter', 'from a tab without a vote']);
    expect(await voter.errorCodeOf(`quorate.submit({ op: 'get', path: '/x' })`)).toBe('unsupported');
    for (const given of ['undefined', '() => 1', 'NaN'])
      expect(await voter.errorCodeOf(`quorate.broadcast(${given})`)).toBe('bad-command');
  });

test('Paxos chooses one of two concurrent proposals @quick', async () => {
  const voters = await startWithStudents('paxos', 3);
  const propose = (at: number, value: string) =>
    getItemOrThrow(voters, at).page.evaluate((given) => window.quorate.propose(given), value);
  const [chosen, other] = await Promise.all([propose(0, 'pizza'), propose(1, 'bulgogi')]);
  expect(['pizza', 'bulgogi']).toContain(chosen.value);
  expect([other, await propose(2, 'too late')]).toEqual([chosen, chosen]);
});

for (const [protocol, options] of [
  ['multi-paxos', generousRaftTimeouts],
  ['zab', generousZabTimeouts],
] as const)
  test(`${protocol} commits a write on every voter @quick`, async () => {
    const voters = await startWithStudents(protocol, 3, options);
    await put(getItemOrThrow(voters, 0), 'pizza');
    await waitForStoresToAgree(voters);
    await expectRead(getItemOrThrow(voters, 2), 'pizza');
  });

test('two groups keep separate stores, and one commits while the other is paused @quick', async () => {
  const [one, two] = [tabs.slice(1, 4), tabs.slice(4)];
  await room.host.page.evaluate(
    async ([groups, options]) => {
      await window.quorate.groups.split(groups);
      await window.quorate.groups.start({ kind: 'protocol', protocol: 'raft', options });
    },
    [[ids.slice(1, 4), ids.slice(4)], generousRaftTimeouts] as const,
  );
  const [leaderOne, leaderTwo] = await Promise.all([waitForLeader(one), waitForLeader(two)]);
  await Promise.all([put(leaderOne, 'pizza'), put(leaderTwo, 'bulgogi')]);
  for (const tab of one) await expectRead(tab, 'pizza');
  for (const tab of two) await expectRead(tab, 'bulgogi');

  await leaderOne.page.evaluate(() => window.quorate.pause());
  for (const tab of one) await expect.poll(() => tab.status()).toMatchObject({ paused: true });
  await put(leaderTwo, 'kimbap');
  await leaderOne.page.evaluate(() => window.quorate.resume());
  await expectRead(leaderOne, 'pizza');
});
