import { describe, expect, test } from 'vitest';
import { createTabRecord } from '../../../testing/room/fixtures.js';
import { getTabByIndex } from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { encodeControlMessage } from '../control-plane/messages.js';
import { maxTabs, type TabRecord } from './roster.js';

function record(id: string, change: Partial<TabRecord>): TabRecord {
  return createTabRecord(id, { name: 'Invented', joinedMs: 0, stamp: 2 ** 47, ...change });
}

/** Makes `attacker` announce `count` tabs that do not exist, and claim to be connected to them. */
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
      encodeControlMessage({ type: 'sync', document: null, tabs, wantsReply: false }),
    );
}

const idsAt = ({ quorate }: VirtualTab): string[] => quorate.room().tabs.map(({ id }) => id);

function roomOfThree() {
  const sim = createSimulatedRoom(3, 1, { isFast: true });
  sim.advance(1_000);
  return { sim, host: sim.host, ada: sim.tab(1), eve: sim.tab(2) };
}

describe.each(['online', 'offline'] as const)('fake tabs while the signaling server is %s', (server) => {
  test('a poll does not count answers that are attributed to fake tabs', async () => {
    const { sim, host, ada, eve } = roomOfThree();
    await sim.waitFor(host.quorate.polls.open({ topic: 'own', about: ['Lunch?'], choices: ['a', 'b'] }));
    sim.advance(1_000);
    await sim.waitFor(ada.quorate.polls.answer(0));
    sim.advance(1_000);
    host.room.setServer(server);
    invent(eve, host, 20, host.quorate.room().poll?.serial);
    sim.advance(100);
    expect(host.quorate.room().poll?.answered).toBe(1);
  });
});

test('fake tabs disappear from every member list once the tab that announced them is removed', async () => {
  const { sim, host, ada, eve } = roomOfThree();
  invent(eve, host, 20);
  sim.advanceUntil(() => idsAt(ada).length === 23);
  ada.close();
  await sim.waitFor(host.quorate.members.remove(eve.id));
  ada.open();
  sim.advance(20_000);
  for (const tab of [host, ada]) expect(idsAt(tab)).toEqual([host.id, ada.id]);
});

test('a tab that has missed the attacker’s removal cannot reintroduce the attacker’s fake tabs', async () => {
  const { sim, host, ada, eve } = roomOfThree();
  invent(eve, host, 20);
  sim.advance(100);
  await sim.waitFor(host.quorate.members.remove(eve.id));
  invent(ada, host, 20);
  sim.advance(100);
  expect(idsAt(host)).toHaveLength(2);
});

test('a late joiner still lists a real but closed tab after the host removes another tab', async () => {
  const sim = createSimulatedRoom(4, 1, { isFast: true });
  const [ada, eve, late] = [sim.tab(1), sim.tab(2), sim.tab(3)];
  for (const tab of [ada, late]) tab.close();
  late.clearStorage();
  sim.advance(15_000);
  late.open();
  sim.advance(5_000);
  await sim.waitFor(sim.host.quorate.members.remove(eve.id));
  sim.advance(15_000);
  expect(idsAt(late)).toContain(ada.id);
});

test('a member list full of fake tabs still admits a real tab', () => {
  const { sim, host, ada, eve } = roomOfThree();
  ada.close();
  sim.advance(15_000);
  invent(eve, host, maxTabs - 2);
  sim.advance(200);
  expect(idsAt(host)).toHaveLength(maxTabs);
  expect(idsAt(host)).toContain(ada.id);
  const projector = sim.openWatcher();
  sim.advance(1_000);
  expect(idsAt(host)).toEqual(expect.arrayContaining([ada.id, projector.id]));
});

test('a forged member list entry for an indirectly connected tab is corrected by shared neighbours', () => {
  const sim = createSimulatedRoom(10, 9, { maxFullMeshTabs: 4, isFast: true });
  sim.advance(30_000);
  const seenBy = ({ quorate }: VirtualTab, { id }: VirtualTab) =>
    quorate.room().tabs.find((tab) => tab.id === id);
  const pairs = sim.tabs.flatMap((target) => sim.tabs.map((other) => ({ target, other })));
  const pair = pairs.find(({ target, other }) => seenBy(target, other)?.link === 'indirect');
  if (pair === undefined) expect.fail();
  const { target, other: victim } = pair;
  const neighbours = sim.tabs.filter(({ id }) => seenBy(target, target)?.links?.includes(id));
  // Tabs that are linked to the victim do not accept the forged record, so they never pass it on as their own.
  for (const tab of neighbours) tab.mesh.want(victim.id, 'test');
  sim.advance(2_000);
  const tabs = [record(victim.id, { name: 'Forged' })];
  getTabByIndex(neighbours, 0).mesh.send(
    target.id,
    'control',
    encodeControlMessage({ type: 'sync', document: null, tabs, wantsReply: false }),
  );
  sim.advanceUntil(() => seenBy(target, victim)?.name === 'Forged');
  sim.advance(12_000);
  expect(seenBy(target, victim)?.name).toBe(victim.name);
});

test('a tab can join after another has announced many fake tabs with long lists of links', () => {
  const { sim, host, ada, eve } = roomOfThree();
  ada.close();
  ada.clearStorage();
  const links = Array.from({ length: maxTabs }, (_, i) => `${i}`.padEnd(64, 'a'));
  const indirectLinks = links.map((to) => ({ to, by: 'relayed' as const }));
  for (const id of links.slice(0, 130)) {
    const tabs = [record(id, { links, indirectLinks })];
    eve.mesh.send(
      host.id,
      'control',
      encodeControlMessage({ type: 'sync', document: null, tabs, wantsReply: false }),
    );
    sim.advance(5);
  }
  eve.close();
  expect(idsAt(host)).toHaveLength(133);
  ada.open();
  sim.advance(5_000);
  expect(ada.room.document?.host).toBe(host.id);
});
