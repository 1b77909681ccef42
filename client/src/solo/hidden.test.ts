import { describe, expect, test } from 'vitest';
import { leaderOf, without } from './testing/lesson.js';
import { virtualClass } from './virtual-class.js';
import type { VirtualTab } from './virtual-tab.js';

/** Counts the trace events that a tab has received from other nodes. */
const told = (tab: VirtualTab): number => tab.quorate.trace().filter(({ node }) => node !== tab.id).length;

describe('trace subscriptions of a hidden page', () => {
  test('a hidden page tracks the leader with few events, and catches up on the full trace when shown', async () => {
    const lesson = virtualClass(5, 12);
    const { tabs, host } = lesson;
    const [seen, hidden] = [lesson.tab(3), lesson.tab(4)];
    for (const { room } of [seen, hidden]) room.trace.look('run');
    hidden.show(true);
    lesson.advance(1_000);
    const voters = tabs.slice(0, 3);
    await lesson.answer(host.quorate.start({ protocol: 'raft', voters: voters.map(({ id }) => id) }));
    const first = leaderOf(lesson, voters);
    await lesson.answer(host.quorate.submit({ op: 'put', path: '/a', value: 1 }));
    await lesson.answer(host.quorate.crash(first.id));
    const second = leaderOf(lesson, without(voters, first));
    // Run for longer than the timeout for missing events.
    for (let value = 0; value < 40; value += 1) {
      await lesson.answer(host.quorate.submit({ op: 'put', path: '/a', value }));
      lesson.advance(1_000);
    }
    expect(hidden.quorate.status().leader).toBe(second.id);
    expect(told(hidden)).toBeLessThan(told(seen) / 10);
    hidden.show(false);
    // New events must not be mistaken for the end of the catch-up.
    for (let value = 0; value < 8; value += 1)
      await lesson.answer(host.quorate.submit({ op: 'put', path: '/b', value }));
    const verdict = ({ quorate }: VirtualTab): string => JSON.stringify(quorate.safety());
    lesson.until(() => verdict(hidden) === verdict(seen));
    expect(hidden.quorate.safety()?.missing).toBe(0);
  });
});

test('a page receives only its own node’s trace, except for a while after a script calls trace()', async () => {
  const lesson = virtualClass(3, 1);
  const { telemetry } = lesson.tab(2).room.trace;
  lesson.tab(2).room.trace.look('own');
  const tellers = (): number => new Set(telemetry.events().map(({ node }) => node)).size;
  await lesson.answer(lesson.host.quorate.start({ protocol: 'raft' }));
  lesson.advance(5_000);
  expect(tellers()).toBe(1);
  lesson.tab(2).quorate.trace();
  lesson.advance(5_000);
  expect(tellers()).toBe(3);
  lesson.tab(1).show(true);
  lesson.tab(1).quorate.trace();
  lesson.advance(2_000);
  expect(lesson.tab(1).quorate.trace().length).toBeGreaterThan(0);
  lesson.advance(65_000);
  const before = telemetry.seen;
  lesson.advance(1_000);
  expect(new Set(telemetry.events(before).map(({ node }) => node)).size).toBe(1);
});

test('a page receives only the displayed group’s traces, and catches up after switching groups', async () => {
  const lesson = virtualClass(6, 1);
  const ids = lesson.tabs.map(({ id }) => id);
  const [one, other] = [ids.slice(0, 3), ids.slice(3)];
  const student = lesson.tab(1);
  const { telemetry } = student.room.trace;
  const heard = (): readonly string[] => [...new Set(telemetry.events().map(({ node }) => node))].sort();
  const runs = await lesson.answer(lesson.host.quorate.groups.split([one, other]));
  student.room.trace.look('run');
  lesson.advance(5_000);
  // The safety panel makes the same call.
  student.quorate.safety(runs[0]);
  lesson.advance(5_000);
  expect(heard()).toEqual([...one].sort());
  student.quorate.groups.show(runs[1]);
  lesson.advance(5_000);
  expect(heard()).toEqual([...ids].sort());
});

test('a late joiner learns how many messages a fault has affected, including those at non-voters', async () => {
  const lesson = virtualClass(5, 1);
  const { host } = lesson;
  const [client, late] = [lesson.tab(3), lesson.tab(4)];
  const voters = lesson.tabs.slice(0, 3).map(({ id }) => id);
  await lesson.answer(host.quorate.start({ protocol: 'raft', voters }));
  late.close();
  const fault = await lesson.answer(
    host.quorate.faults.add({ kind: 'delay', from: '*', to: client.id, ms: 5 }),
  );
  for (let value = 0; value < 5; value += 1)
    await lesson.answer(client.quorate.submit({ op: 'put', path: '/a', value }));
  // Pause so that the count no longer changes and no node sends an update.
  await lesson.answer(host.quorate.pause());
  lesson.advance(1_000);
  const touched = ({ room }: VirtualTab): number => room.trace.faultCounts.of(fault);
  expect(touched(host)).toBeGreaterThan(0);
  late.open();
  lesson.advance(10_000);
  expect(touched(late)).toBe(touched(host));
});
