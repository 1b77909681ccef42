import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../testing/simulated-room/simulated-room.js';
import { sendNodeCommand } from './api/async-commands.js';
import { RoomSignals } from './room-signals.js';

test('exposes the room’s state as reactive signals that heartbeats do not update', async () => {
  const sim = createSimulatedRoom(3, 1);
  const { room, quorate } = sim.tab(1);
  const signals = new RoomSignals(quorate);
  expect(signals.info.value).toBeNull();
  signals.setTraceScope('run');
  signals.follow(room);
  expect(signals.info.value?.tabs).toHaveLength(3);

  const { host } = sim;
  const run = await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  sim.advanceUntil(() => signals.status.value.leader !== null);
  expect(signals.status.value).toMatchObject({ run, protocol: 'raft', running: true });

  const fault = { kind: 'cut', from: host.id, to: room.self } as const;
  const id = await sim.waitFor(host.quorate.faults.add(fault));
  sim.advanceUntil(() => (signals.faults.value[0]?.affectedCount ?? 0) > 0);
  expect(signals.faults.value).toEqual([expect.objectContaining({ id })]);
  await sim.waitFor(host.quorate.faults.clear());
  sim.advanceUntil(() => signals.faults.value.length === 0);

  sim.advance(10_000);
  let traceBatches = 0;
  let statusUpdates = 0;
  const endTrace = signals.onTrace(() => {
    traceBatches += 1;
  });
  const endStatus = signals.status.subscribe(() => {
    statusUpdates += 1;
  });
  sim.advance(10_000);
  endTrace();
  endStatus();
  expect(traceBatches).toBeGreaterThan(20);
  // Subscribing reports the current value.
  expect(statusUpdates).toBe(1);
  const before = traceBatches;
  sim.advance(1_000);
  expect(traceBatches).toBe(before);
});

test('shows each change of the run in the document without waiting for the next refresh', async () => {
  const sim = createSimulatedRoom(3, 1);
  const { room, quorate } = sim.host;
  const signals = new RoomSignals(quorate);
  signals.follow(room);
  const run = await sim.waitFor(quorate.start({ protocol: 'raft' }));
  sim.advance(2_000);
  for (const node of [sim.tab(1).id, sim.tab(2).id]) {
    await sim.waitFor(quorate.byzantine.add(node, 'silent'));
    await sim.waitFor(sendNodeCommand(room, node, { kind: 'reveal', run }));
    sim.advanceUntil(() => room.info().byzantineNodes.some((each) => each.node === node && each.revealed));
    expect(signals.info.value?.byzantineNodes).toContainEqual(
      expect.objectContaining({ node, revealed: true }),
    );
  }
});

test('stops updating the reactive signals while the page is hidden, and catches up when it becomes visible', async () => {
  const sim = createSimulatedRoom(3, 1);
  const tab = sim.tab(1);
  const signals = new RoomSignals(tab.quorate);
  signals.follow(tab.room);
  signals.setTraceScope('run');
  const traceBatches: number[] = [];
  signals.onTrace((events) => traceBatches.push(events.length));
  tab.setHidden(true);
  await sim.waitFor(sim.host.quorate.start({ protocol: 'raft' }));
  sim.advanceUntil(() => tab.quorate.status().leader !== null);
  expect(signals.status.value.leader).toBeNull();
  expect(traceBatches).toEqual([]);
  tab.setHidden(false);
  sim.advanceUntil(() => traceBatches.length > 0);
  expect(signals.status.value).toMatchObject({ protocol: 'raft', leader: tab.quorate.status().leader });
});

test('a page that displays the safety report stops decoding traces when it is hidden', async () => {
  const sim = createSimulatedRoom(3, 1);
  const { room, quorate } = sim.host;
  const signals = new RoomSignals(quorate);
  signals.setTraceScope('run');
  signals.follow(room);
  signals.status.subscribe(() => void quorate.safety());
  await sim.waitFor(quorate.start({ protocol: 'raft' }));
  sim.advance(1_000);
  // A status update is pending after a batch of events.
  const { buffer } = room.trace;
  const before = buffer.totalCount;
  sim.advanceUntil(() => buffer.totalCount > before);
  sim.host.setHidden(true);
  const decoded = buffer.totalCount;
  sim.advance(2_000);
  expect(buffer.totalCount).toBe(decoded);
});
