import { beforeEach, expect, test, vi } from 'vitest';
import { SimulatedConnection } from '../../../testing/dev/simulated-connection.js';
import { PhoneRoom } from '../../../testing/lab-fuzzer/phone-room.js';
import { openPhones } from '../../../testing/live/phones.js';
import { createTabStores } from '../../../testing/live/stores.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { raftActivity } from '../../../testing/simulated-room/groups.js';
import { stripMarkup } from '../../ui/text/sentence.js';
import { performAction } from '../actions/action.js';
import { adoptStrategy } from '../byzantine/actions.js';
import { chooseHeadline } from '../headline/choose-headline.js';
import type { Stores } from '../stores/index.js';
import { getReplayRange, isStored, listOutcomes } from './outcomes.js';

beforeEach(() => stubBrowser());

const readOutcomes = (stores: Stores) => listOutcomes(stores).map(({ text }) => stripMarkup(text));

test('lists each of several commits, and replays one from before its request to its commit', async () => {
  const { student, other, pass } = await openPhones('raft', 1 / 4);
  const { stores } = student;
  for (const [sender, value] of [
    [student, 'pizza'],
    [other, 'tea'],
  ] as const) {
    sender.stores.commands.sendMessage(value);
    await pass(3_000);
  }
  expect(readOutcomes(stores).slice(-2)).toEqual([
    'Your “pizza” is committed.',
    `${stores.roster.nameOf(other.id)}’s “tea” is committed.`,
  ]);
  const pizza = listOutcomes(stores).at(-2) ?? expect.fail('there is no outcome');
  expect(isStored(stores, pizza)).toBe(true);
  const { fromMs, toMs } = getReplayRange(stores, pizza);
  const readHeadlineAt = (clusterMs: number): string => {
    stores.viewStore.past.show(clusterMs);
    return stripMarkup(chooseHeadline(stores)?.text ?? '');
  };
  expect(readHeadlineAt(fromMs)).not.toContain('pizza');
  expect(readHeadlineAt(toMs)).toBe('Your “pizza” is committed.');
  expect(isStored(stores, { ...pizza, atMs: -1e9 })).toBe(false);
});

test('counts the earlier commands of a long series', async () => {
  const { student, pass } = await openPhones('raft', 1 / 4);
  for (const value of 'abcdefgh') {
    student.stores.commands.sendMessage(value);
    await pass(1_500);
  }
  expect(readOutcomes(student.stores).slice(-6)).toEqual([
    'The cluster decided on 3 commands.',
    ...[...'defgh'].map((value) => `Your “${value}” is committed.`),
  ]);
});

test('replays what followed a crash', async () => {
  const { sim, quorate, leader, student, pass } = await openPhones('raft', 1 / 4);
  await sim.waitFor(quorate.crash(leader.id));
  await pass(8_000);
  const [crash, election] = listOutcomes(student.stores).slice(-2);
  expect(election?.text).toMatch(/became the leader of term \d+\.$/);
  const { fromMs, toMs } = getReplayRange(student.stores, crash ?? expect.fail('there is no outcome'));
  expect(fromMs).toBeLessThan(crash?.atMs ?? 0);
  expect(toMs).toBeGreaterThanOrEqual(election?.atMs ?? Number.NaN);
});

test('lists the joins, a closed tab, a lie and its violation, but no replaced spare', async () => {
  const room = new PhoneRoom(4, 1, 30, { isStudyGroup: true, latecomerCount: 3 });
  const { groups, speed } = room.host.quorate;
  await room.waitFor(speed.set(1 / 10));
  await room.waitFor(groups.split(9, { includesHost: true }));
  await room.waitFor(groups.start(raftActivity));
  const pass = async (durationMs: number): Promise<void> => {
    for (let ms = 0; ms < durationMs; ms += 100) {
      await room.advanceWithPromises(100);
      await vi.advanceTimersByTimeAsync(100);
    }
  };
  const openPage = async (name: string): Promise<Stores> => {
    const tab = room.tabs.find((each) => each.name === name) ?? expect.fail(`there is no ${name}`);
    tab.open();
    await pass(500);
    const connection = new SimulatedConnection(0);
    connection.attach(room, tab);
    const stores = createTabStores(connection);
    await pass(8_000);
    return stores;
  };
  await pass(8_000);
  const bo = await openPage('Bo');
  const pages = [bo, await openPage('Cy'), await openPage('Di')];
  room.host.close();
  await pass(10_000);
  const ada = await openPage('Ada');
  const leader = pages.find(({ cluster, roster }) => roster.self?.id === cluster.status.value.leader);
  const byzantine = leader?.roster.self;
  if (leader === undefined || byzantine === undefined) expect.fail('there is no leader');
  performAction(adoptStrategy(byzantine.id, 'equivocating'), leader);
  await pass(1_000);
  bo.commands.sendMessage('soup');
  await pass(5_000);

  const readStory = (stores: Stores) =>
    readOutcomes(stores).filter((text) => !text.includes('the leader of'));
  const joins = ['Bo', 'Cy', 'Di'].map((name) => `${name} joined as a voter.`);
  const attack = [
    `${byzantine.name} started lying.`,
    'Some nodes received “soup”, but others got something else.',
    'Agreement violated.',
  ];
  expect(readStory(bo)).toEqual([...joins, 'Ada crashed.', 'Ada restarted.', ...attack]);
  expect(readStory(ada)).toEqual([...joins, 'Ada crashed and restarted.', ...attack]);

  const violation = listOutcomes(bo).at(-1) ?? expect.fail('there is no outcome');
  const { fromMs, toMs } = getReplayRange(bo, violation);
  const isViolatedAt = (clusterMs: number): boolean => {
    bo.viewStore.past.show(clusterMs);
    return chooseHeadline(bo)?.text.startsWith('Agreement violated') === true;
  };
  expect([fromMs, toMs].map(isViolatedAt)).toEqual([false, true]);
}, 180_000);

test('does not call a command committed if a lying leader has replaced it with an earlier one', async () => {
  const { leader, student, pass } = await openPhones('raft', 1 / 4);
  student.stores.commands.sendMessage('pizza');
  await pass(1_500);
  performAction(adoptStrategy(leader.id, 'equivocating'), leader.stores);
  await pass(500);
  student.stores.commands.sendMessage('soup');
  await pass(2_500);
  expect(readOutcomes(student.stores).slice(-4)).toEqual([
    'Your “pizza” is committed.',
    `${student.stores.roster.nameOf(leader.id)} started lying.`,
    'Some nodes received “soup”, but others got something else.',
    'Agreement violated.',
  ]);
});
