import { maxMessageLatencyMs } from '@quorate/shared/simulator';
import type { TraceEvent } from '@quorate/shared/trace';
import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../simulated-room/simulated-room.js';
import { Simulation } from './simulation.js';

test('the trace buffer keeps the messages sent just before a pause, however long the pause lasts', async () => {
  const simulation = new Simulation(createSimulatedRoom(3, 1));
  simulation.recordTrace();
  const { quorate, sim } = simulation;
  await Promise.all([
    quorate.start({ protocol: 'raft' }).then(() => quorate.pace.set(1)),
    simulation.advance(12_000),
  ]);
  const pausedMs = sim.host.room.page.wallMs();
  await simulation.pauseNow();
  await simulation.advance(10_000);
  const sent = quorate.trace().filter(({ type }) => type === 'sent');
  const kept = simulation.trace.all.filter(({ type }) => type === 'sent');
  expect(kept).toEqual(
    expect.arrayContaining(sent.filter(({ wallMs }) => wallMs > pausedMs - maxMessageLatencyMs)),
  );
  expect(kept.length).toBeGreaterThan(0);
  expect(kept.length).toBeLessThan(sent.length / 2);
});

test('the trace buffer records the delivery of messages that were in flight when slow motion ended', async () => {
  const simulation = new Simulation(createSimulatedRoom(3, 1));
  simulation.recordTrace();
  const { quorate } = simulation;
  const ids = (events: readonly TraceEvent[], type: 'arrived' | 'delivered') =>
    events.flatMap((event) => (event.type === type ? [event.message] : []));
  const waiting = (events: readonly TraceEvent[]) =>
    ids(events, 'arrived').filter((id) => !ids(events, 'delivered').includes(id));
  await Promise.all([quorate.start({ protocol: 'raft' }), simulation.advance(2_000)]);
  await Promise.all([quorate.pace.set(1 / 20), simulation.advance(500)]);
  while (waiting(quorate.trace()).length === 0) await simulation.advance(50);
  await Promise.all([quorate.pace.set(1), quorate.broadcast('tea'), simulation.advance(8_000)]);
  expect(waiting(simulation.trace.all)).toEqual([]);
  const copies = (events: readonly TraceEvent[]) =>
    events.filter((event) => event.type === 'delivered' && event.info.entries > 0).length;
  expect(copies(simulation.trace.all)).toBe(copies(quorate.trace()));
});
