import { expect, test } from 'vitest';
import { virtualClass } from '../solo/virtual-class.js';
import { RoomSignals } from './room-signals.js';

test('reflects the room’s state in signals and throttles status updates', async () => {
  const lesson = virtualClass(3, 1);
  const { room, quorate } = lesson.tab(1);
  const signals = new RoomSignals(quorate);
  expect(signals.room.value).toBeNull();
  signals.look('run');
  signals.follow(room);
  expect(signals.room.value?.tabs).toHaveLength(3);

  const { host } = lesson;
  const run = await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  lesson.until(() => signals.status.value.leader !== null);
  expect(signals.status.value).toMatchObject({ run, protocol: 'raft', running: true });

  const fault = { kind: 'cut', from: host.id, to: room.self } as const;
  const id = await lesson.answer(host.quorate.faults.add(fault));
  lesson.until(() => (signals.faults.value[0]?.touched ?? 0) > 0);
  expect(signals.faults.value).toEqual([expect.objectContaining({ id })]);
  await lesson.answer(host.quorate.faults.clear());
  lesson.until(() => signals.faults.value.length === 0);

  let told = 0;
  let drawn = 0;
  const endTrace = signals.onTrace(() => {
    told += 1;
  });
  const endStatus = signals.status.subscribe(() => {
    drawn += 1;
  });
  lesson.advance(2_000);
  endTrace();
  endStatus();
  expect(told).toBeGreaterThan(20);
  // One update per 250 ms for the trace, one per 200 ms for the room, and one on subscription.
  expect(drawn).toBeLessThanOrEqual(8 + 10 + 3);
  const before = told;
  lesson.advance(1_000);
  expect(told).toBe(before);

  host.room.flash(1);
  lesson.until(() => signals.flashed.value?.node === host.id);
  // The highlight expires, so a cluster view opened later does not show it.
  lesson.until(() => signals.flashed.value === null);
});

test('stops updating while the page is hidden and catches up when it becomes visible', async () => {
  const lesson = virtualClass(3, 1);
  const tab = lesson.tab(1);
  const signals = new RoomSignals(tab.quorate);
  signals.follow(tab.room);
  signals.look('run');
  const told: number[] = [];
  signals.onTrace((events) => told.push(events.length));
  tab.show(true);
  await lesson.answer(lesson.host.quorate.start({ protocol: 'raft' }));
  lesson.until(() => tab.quorate.status().leader !== null);
  expect(signals.status.value.leader).toBeNull();
  expect(told).toEqual([]);
  tab.show(false);
  lesson.until(() => told.length > 0);
  expect(signals.status.value).toMatchObject({ protocol: 'raft', leader: tab.quorate.status().leader });
});
