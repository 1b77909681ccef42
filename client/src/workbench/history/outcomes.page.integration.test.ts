import { beforeEach, expect, test } from 'vitest';
import { openPhones } from '../../../testing/live/phones.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { stripMarkup } from '../../ui/text/sentence.js';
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
