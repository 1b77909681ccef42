import { describe, expect, test } from 'vitest';
import { encodeSystem } from '../room/news/messages.js';
import { type TabRecord, tabsMax } from '../room/tabs/roster.js';
import { nth } from './testing/lesson.js';
import { virtualClass } from './virtual-class.js';
import type { VirtualTab } from './virtual-tab.js';

function record(id: string, change: Partial<TabRecord>): TabRecord {
  return {
    ...{ id, publicKey: null, name: 'Invented', browser: '', joinedMs: 0, stamp: 2 ** 47, links: [] },
    ...{ watching: false, hidden: false, left: false, answered: 0, replayed: null, enlarged: null },
    lab: 'idle',
    ...change,
  };
}

/** Sends records of tabs that do not exist, and claims to be linked to them. */
function invent(attacker: VirtualTab, to: VirtualTab, count: number, answered = 0): void {
  const ids = Array.from({ length: count }, (_, i) => {
    const letters = [...String(i).padStart(3, '0')].map((digit) => 'abcdefghjk'.charAt(Number(digit)));
    return `${attacker.id.slice(0, 1)}${letters.join('')}${attacker.id.slice(4)}`;
  });
  const own = record(attacker.id, { name: attacker.name, links: [to.id, ...ids] });
  for (const tabs of [[own], ids.map((id) => record(id, { answered }))])
    attacker.mesh.send(
      to.id,
      'control',
      encodeSystem({ type: 'news', document: null, tabs, wantsBack: false }),
    );
}

const idsAt = ({ quorate }: VirtualTab): string[] => quorate.room().tabs.map(({ id }) => id);

function classOfThree() {
  const lesson = virtualClass(3, 1, { isFast: true });
  lesson.advance(1_000);
  return { lesson, host: lesson.host, ada: lesson.tab(1), eve: lesson.tab(2) };
}

describe.each(['online', 'offline'] as const)('with the server %s', (server) => {
  test('the poll’s owner counts only answers that it has received, not those claimed by fake tab records', async () => {
    const { lesson, host, ada, eve } = classOfThree();
    await lesson.answer(host.quorate.questions.ask({ topic: 'own', about: ['Lunch?'], choices: ['a', 'b'] }));
    lesson.advance(1_000);
    await lesson.answer(ada.quorate.questions.answer(0));
    lesson.advance(1_000);
    host.room.setServer(server);
    invent(eve, host, 20, host.quorate.room().question?.serial);
    lesson.advance(100);
    expect(host.quorate.room().question?.answered).toBe(1);
  });
});

test('fake tab records disappear everywhere once their sender is removed, even at a tab that was closed', async () => {
  const { lesson, host, ada, eve } = classOfThree();
  invent(eve, host, 20);
  lesson.until(() => idsAt(ada).length === 23);
  ada.close();
  await lesson.answer(host.quorate.members.remove(eve.id));
  ada.open();
  lesson.advance(20_000);
  for (const tab of [host, ada]) expect(idsAt(tab)).toEqual([host.id, ada.id]);
});

test('a tab that has missed a removal cannot reintroduce fake tab records', async () => {
  const { lesson, host, ada, eve } = classOfThree();
  invent(eve, host, 20);
  lesson.advance(100);
  await lesson.answer(host.quorate.members.remove(eve.id));
  invent(ada, host, 20);
  lesson.advance(100);
  expect(idsAt(host)).toHaveLength(2);
});

test('a late joiner regains the record of a real closed tab after another tab is removed', async () => {
  const lesson = virtualClass(4, 1, { isFast: true });
  const [ada, eve, late] = [lesson.tab(1), lesson.tab(2), lesson.tab(3)];
  for (const tab of [ada, late]) tab.close();
  late.clearStorage();
  lesson.advance(15_000);
  late.open();
  lesson.advance(5_000);
  await lesson.answer(lesson.host.quorate.members.remove(eve.id));
  lesson.advance(15_000);
  expect(idsAt(late)).toContain(ada.id);
});

test('a roster full of fake tab records keeps real closed tabs and admits a new tab', () => {
  const { lesson, host, ada, eve } = classOfThree();
  ada.close();
  lesson.advance(15_000);
  invent(eve, host, tabsMax - 2);
  lesson.advance(200);
  expect(idsAt(host)).toHaveLength(tabsMax);
  expect(idsAt(host)).toContain(ada.id);
  const wall = lesson.watch();
  lesson.advance(1_000);
  expect(idsAt(host)).toEqual(expect.arrayContaining([ada.id, wall.id]));
});

test('a forged record of an unlinked tab is corrected through common neighbours', () => {
  const lesson = virtualClass(10, 9, { fullMeshMax: 4, isFast: true });
  lesson.advance(30_000);
  const seenBy = ({ quorate }: VirtualTab, { id }: VirtualTab) =>
    quorate.room().tabs.find((tab) => tab.id === id);
  const pairs = lesson.tabs.flatMap((target) => lesson.tabs.map((other) => ({ target, other })));
  const pair = pairs.find(({ target, other }) => seenBy(target, other)?.link === 'indirect');
  if (pair === undefined) expect.fail();
  const { target, other: victim } = pair;
  const neighbours = lesson.tabs.filter(({ id }) => seenBy(target, target)?.links?.includes(id));
  // Tabs that are linked to the victim do not accept the forged record, so they never pass it on as their own.
  for (const tab of neighbours) tab.mesh.want(victim.id, 'test');
  lesson.advance(2_000);
  const tabs = [record(victim.id, { name: 'Forged' })];
  nth(neighbours, 0).mesh.send(
    target.id,
    'control',
    encodeSystem({ type: 'news', document: null, tabs, wantsBack: false }),
  );
  lesson.until(() => seenBy(target, victim)?.name === 'Forged');
  lesson.advance(12_000);
  expect(seenBy(target, victim)?.name).toBe(victim.name);
});
