import type { TraceEvent } from '@quorate/runtime/trace';
import { beforeEach, expect, test, vi } from 'vitest';
import { openPhones } from '../../../testing/live/phones.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { TraceRecording } from '../../cluster/state/view-state/recording.js';
import { countMissingEvents } from '../../cluster/state/view-state/trace-counts.js';
import { getPicture } from '../../workbench/picture/use-picture.js';

beforeEach(() => stubBrowser());

/** Leaves a cluster alone at full speed. `observe` returns the batches that a follower's page receives in some time. */
async function openIdleCluster(protocol: string) {
  const table = await openPhones(protocol, 1);
  await table.pass(6_000);
  const { cluster, viewStore } = table.student.stores;
  const observe = async (durationMs: number) => {
    const batches: (readonly TraceEvent[])[] = [];
    const unsubscribe = cluster.onTrace((events) => batches.push(events));
    batches.length = 0;
    await table.pass(durationMs);
    unsubscribe();
    return batches;
  };
  return { ...table, viewStore, observe };
}

const count = (events: readonly TraceEvent[], type: TraceEvent['type']): number =>
  events.filter((event) => event.type === type).length;

test.each(['raft', 'zab', 'multi-paxos'])(
  '%s: an idle node traces a sample of its heartbeats once a second, and none counts as missing',
  async (protocol) => {
    const { viewStore, observe, phones } = await openIdleCluster(protocol);
    const missing = countMissingEvents(viewStore.now.value.tallies);
    const batches = await observe(5_000);
    expect(batches.length).toBeLessThanOrEqual(5 * phones.length);
    expect(count(batches.flat(), 'sent')).toBe(0);
    expect(count(batches.flat(), 'delivered')).toBeGreaterThan(0);
    expect(count(batches.flat(), 'delivered')).toBeLessThan(70);
    expect(countMissingEvents(viewStore.now.value.tallies)).toEqual(missing);
    expect(viewStore.now.value.flights.size).toBe(0);
  },
);

test('an idle cluster keeps its heartbeat arrows, and its view is updated once a second and never rebuilt', async () => {
  const { viewStore, student, leader, pass } = await openIdleCluster('raft');
  const add = vi.spyOn(TraceRecording.prototype, 'add');
  const views = new Set();
  for (let turn = 0; turn < 100; turn++) {
    await pass(100);
    views.add(viewStore.now.value);
    const { arrows } = getPicture(student.stores).drawNodes();
    expect(arrows.map(({ from }) => from)).toEqual([leader.id, leader.id, leader.id]);
  }
  expect(views.size).toBeLessThanOrEqual(11);
  expect(add).toHaveReturnedWith(null);
  expect(add.mock.results.filter(({ value }) => value !== null)).toEqual([]);
  add.mockRestore();
});

test('an idle cluster reports a command and its messages without delay', async () => {
  const { other, observe } = await openIdleCluster('raft');
  other.stores.commands.sendMessage('tea');
  const events = (await observe(400)).flat();
  expect(events.filter((event) => event.type === 'sent' && event.info.entries > 0)).not.toEqual([]);
  expect(new Set(events.flatMap(({ type, node }) => (type === 'applied' ? node : []))).size).toBe(4);
});

test('a leader with a crashed follower becomes idle too', async () => {
  const { sim, quorate, other, pass, observe } = await openIdleCluster('raft');
  await sim.waitFor(quorate.crash(other.id));
  await pass(10_000);
  expect(count((await observe(2_000)).flat(), 'sent')).toBe(0);
});

test('every heartbeat is traced in slow motion', async () => {
  const { sim, quorate, pass, observe } = await openIdleCluster('raft');
  await sim.waitFor(quorate.speed.set(1 / 2));
  await pass(4_000);
  const events = (await observe(1_000)).flat();
  expect(count(events, 'sent')).toBeGreaterThan(40);
  expect(events.filter(({ isIdle }) => isIdle)).toEqual([]);
});
