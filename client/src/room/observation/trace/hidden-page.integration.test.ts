import { describe, expect, test } from 'vitest';
import { readComparableSafety } from '../../../../testing/simulated-room/cluster-view.js';
import { startGroups } from '../../../../testing/simulated-room/groups.js';
import { tabsExcept, waitForLeader } from '../../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';

/** Counts the trace events that a tab has received from other nodes. */
const countRemoteEvents = (tab: VirtualTab): number =>
  tab.quorate.trace().filter(({ node }) => node !== tab.id).length;

describe('trace subscriptions of a hidden page', () => {
  test('a hidden page receives few trace events, and catches up when it is shown', async () => {
    const sim = createSimulatedRoom(5, 12);
    const { tabs, host } = sim;
    const [visible, hidden] = [sim.tab(3), sim.tab(4)];
    for (const { room } of [visible, hidden]) room.trace.setScope('run');
    hidden.setHidden(true);
    sim.advance(1_000);
    const voters = tabs.slice(0, 3);
    await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: voters.map(({ id }) => id) }));
    const first = waitForLeader(sim, voters);
    await sim.waitFor(host.quorate.submit({ op: 'put', path: '/a', value: 1 }));
    await sim.waitFor(host.quorate.crash(first.id));
    const second = waitForLeader(sim, tabsExcept(voters, first));
    // Run for longer than the timeout for missing events.
    for (let value = 0; value < 40; value += 1) {
      await sim.waitFor(host.quorate.submit({ op: 'put', path: '/a', value }));
      sim.advance(1_000);
    }
    expect(hidden.quorate.status().leader).toBe(second.id);
    expect(countRemoteEvents(hidden)).toBeLessThan(countRemoteEvents(visible) / 10);
    hidden.setHidden(false);
    // New events must not be mistaken for the end of the catch-up.
    for (let value = 0; value < 8; value += 1)
      await sim.waitFor(host.quorate.submit({ op: 'put', path: '/b', value }));
    const verdict = (tab: VirtualTab): string => JSON.stringify(readComparableSafety(tab));
    sim.advanceUntil(() => verdict(hidden) === verdict(visible));
    expect(hidden.quorate.safety()?.missing).toBe(0);
  });
});

test('a page temporarily receives the other nodes’ traces after a script calls trace()', async () => {
  const sim = createSimulatedRoom(3, 1);
  const { buffer } = sim.tab(2).room.trace;
  sim.tab(2).room.trace.setScope('own');
  const countTracedNodes = (): number => new Set(buffer.events().map(({ node }) => node)).size;
  await sim.waitFor(sim.host.quorate.start({ protocol: 'raft' }));
  sim.advance(5_000);
  expect(countTracedNodes()).toBe(1);
  sim.tab(2).quorate.trace();
  sim.advance(5_000);
  expect(countTracedNodes()).toBe(3);
  sim.tab(1).setHidden(true);
  sim.tab(1).quorate.trace();
  sim.advance(2_000);
  expect(sim.tab(1).quorate.trace().length).toBeGreaterThan(0);
  sim.advance(65_000);
  const before = buffer.totalCount;
  sim.advance(1_000);
  expect(new Set(buffer.events(before).map(({ node }) => node)).size).toBe(1);
});

test('a page receives only its own group’s traces', async () => {
  const sim = createSimulatedRoom(6, 1);
  const [one, other] = [sim.tabs.slice(0, 3), sim.tabs.slice(3)];
  const student = sim.tab(1);
  const { buffer } = student.room.trace;
  const tracedNodes = (): readonly string[] => [...new Set(buffer.events().map(({ node }) => node))].sort();
  await startGroups(sim, [one, other]);
  student.room.trace.setScope('run');
  sim.advance(5_000);
  // The safety panel makes the same call.
  student.quorate.safety();
  sim.advance(5_000);
  expect(tracedNodes()).toEqual(one.map(({ id }) => id).sort());
});

test('a late joiner learns how many messages a fault has affected, including those at non-voters', async () => {
  const sim = createSimulatedRoom(5, 1);
  const { host } = sim;
  const [client, late] = [sim.tab(3), sim.tab(4)];
  const voters = sim.tabs.slice(0, 3).map(({ id }) => id);
  await sim.waitFor(host.quorate.start({ protocol: 'raft', voters }));
  late.close();
  const fault = await sim.waitFor(
    host.quorate.faults.add({ kind: 'delay', from: '*', to: client.id, ms: 5 }),
  );
  for (let value = 0; value < 5; value += 1)
    await sim.waitFor(client.quorate.submit({ op: 'put', path: '/a', value }));
  // Pause so that the count no longer changes and no node sends an update.
  await sim.waitFor(host.quorate.pause());
  sim.advance(1_000);
  const countAffected = ({ room }: VirtualTab): number => room.trace.countAffectedMessages(fault);
  expect(countAffected(host)).toBeGreaterThan(0);
  late.open();
  sim.advance(10_000);
  expect(countAffected(late)).toBe(countAffected(host));
});

test('a page receives non-voters’ traces once a large room has become small', async () => {
  const sim = createSimulatedRoom(13, 1, { isFast: true });
  sim.advance(10_000);
  for (const tab of sim.tabs.slice(3)) tab.close();
  const { quorate, room, id } = sim.host;
  sim.advanceUntil(() => room.reachability.tabCount === 3);
  room.trace.setScope('run');
  await sim.waitFor(quorate.start({ protocol: 'raft', voters: [id] }));
  sim.advance(5_000);
  expect(new Set(room.trace.buffer.events().map(({ node }) => node)).size).toBe(3);
});
