import { beforeEach, expect, test } from 'vitest';
import { openPhones } from '../../../testing/live/phones.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { foldConfigurations } from '../../figure/parts/cluster-logs.js';
import { performAction } from '../actions/action.js';
import { adoptStrategy } from '../byzantine/actions.js';
import { getPicture } from './use-picture.js';

beforeEach(() => stubBrowser());

test.each(['pbft', 'raft', 'zab', 'multi-paxos', 'best-effort', 'reliable'])(
  '%s: the logs mark a violation, and the cards show the same two values',
  async (protocol) => {
    const { leader, student, other, pass } = await openPhones(protocol, 1 / 4);
    leader.stores.commands.sendMessage('pizza');
    await pass(1_500);
    const isPbft = protocol === 'pbft';
    for (const { id, stores } of isPbft ? [leader, student] : [leader])
      performAction(adoptStrategy(id, isPbft ? 'colluding' : 'equivocating'), stores);
    await pass(500);
    leader.stores.commands.sendMessage('tea');
    await pass(2_500);
    const { rows, actors } = getPicture(other.stores);
    const marked = rows.map(({ getCell }) => [1, 2].filter((index) => getCell(index).isConflicting));
    expect(marked).toEqual([[2], [2], [2], [2]]);
    const values = rows.map(({ getCell }) => getCell(2).value);
    expect(new Set(values).size).toBe(2);
    expect(actors.map(({ value }) => value)).toEqual(values);
    expect(actors.find(({ id }) => id === leader.id)?.role?.text).toMatch(
      isPbft ? 'colludes, primary' : /^lies/,
    );
  },
);

test('a configuration entry names the node that it removes or adds', async () => {
  const { sim, quorate, leader, student, other, pass } = await openPhones('raft', 1);
  const { voters } = quorate.status();
  for (const next of [voters.filter((id) => id !== student.id), voters]) {
    await sim.waitFor(quorate.reconfigure(next));
    leader.stores.commands.sendMessage('tea');
    await pass(1_000);
  }
  const own = foldConfigurations(getPicture(other.stores).rows).rows.find(({ isSelf }) => isSelf);
  const texts = Array.from({ length: own?.length ?? 0 }, (_, i) => own?.getCell(i + 1).text);
  const name = other.stores.roster.nameOf(student.id);
  expect(texts.filter((text) => text?.includes(name))).toEqual([`− ${name}`, `+ ${name}`]);
});

test('the logs show the matchIndex and nextIndex of a Raft leader until it crashes', async () => {
  const { sim, quorate, leader, student, other, pass } = await openPhones('raft', 1 / 4);
  const readProgress = (id: string) => {
    const { members, rows } = getPicture(other.stores);
    return rows[members.findIndex((member) => member.id === id)]?.progress;
  };
  leader.stores.commands.sendMessage('pizza');
  await pass(1_500);
  const match = readProgress(other.id)?.match ?? 0;
  expect(getPicture(other.stores).rows.map(({ length }) => length)).toEqual([match, match, match, match]);
  await sim.waitFor(quorate.crash(student.id));
  leader.stores.commands.sendMessage('tea');
  await pass(1_500);
  expect(readProgress(other.id)).toEqual({ match: match + 1, next: match + 2 });
  expect(readProgress(student.id)?.match).toBe(match);
  expect(readProgress(leader.id)).toBeUndefined();
  await sim.waitFor(quorate.crash(leader.id));
  await pass(1_500);
  expect(readProgress(other.id)).toBeUndefined();
});
