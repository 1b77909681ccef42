import { describe, expect, test } from 'vitest';
import { waitForDeliveries } from './room-helpers.js';
import { createSimulatedRoom } from './simulated-room.js';

describe('SimulatedRoom', () => {
  test('connects five tabs, runs Raft and reads a written value at every tab', async () => {
    const sim = createSimulatedRoom(5, 1);
    await sim.waitFor(sim.host.quorate.start({ protocol: 'raft' }));
    await sim.waitFor(sim.tab(3).quorate.submit({ op: 'put', path: '/a', value: 'kimchi' }));
    for (const { quorate } of sim.tabs)
      expect(await sim.waitFor(quorate.submit({ op: 'get', path: '/a' }))).toMatchObject({
        value: 'kimchi',
      });
    sim.advanceUntil(() => new Set(sim.tabs.map(({ quorate }) => quorate.status().digest)).size === 1);
  });

  test('lets a watch-only page observe the run without becoming a node', async () => {
    const sim = createSimulatedRoom(3, 1, { names: ['Ada'] });
    const page = sim.openWatcher();
    await sim.waitFor(sim.host.quorate.start({ protocol: 'raft' }));
    sim.advanceUntil(() => page.quorate.status().leader !== null);
    expect(page.quorate.status().isMember).toBe(false);
    const tabs = sim.host.room.info().tabs.map(({ name, watching }) => [name, watching]);
    expect(tabs).toEqual([
      ['Ada', false],
      ['tab 2', false],
      ['tab 3', false],
      ['Watching', true],
    ]);
  });

  test('informs a returning tab that the room has ended, even if signaling was stopped', async () => {
    const sim = createSimulatedRoom(3, 1);
    const [host, late] = [sim.host, sim.tab(2)];
    late.close();
    await sim.waitFor(host.quorate.stopSignaling());
    sim.advanceUntil(() => host.room.info().server === 'offline');
    await sim.waitFor(host.quorate.endRoom());
    late.open();
    sim.advanceUntil(() => late.endReason === 'ended');
  });

  test('rejects pending and later requests when the room ends', async () => {
    const sim = createSimulatedRoom(3, 1);
    const { quorate } = sim.host;
    await sim.waitFor(quorate.start({ protocol: 'raft' }));
    await sim.waitFor(quorate.pause());
    const broadcast = () =>
      sim
        .tab(1)
        .quorate.broadcast('tea')
        .catch((error: unknown) => error);
    const waiting = broadcast();
    await sim.waitFor(quorate.endRoom());
    expect(await sim.waitFor(waiting)).toMatchObject({ code: 'stopped' });
    expect(await sim.waitFor(broadcast())).toMatchObject({ code: 'not-running' });
  });

  test('informs a tab of its removal even if it was reconnecting at the time', async () => {
    for (let waitMs = 1; waitMs <= 20; waitMs += 1) {
      const sim = createSimulatedRoom(5, waitMs, { maxFullMeshTabs: 3 });
      sim.advance(4_000);
      const late = sim.tab(4);
      late.close();
      sim.advance(1_000);
      late.open();
      sim.advance(waitMs);
      await sim.waitFor(sim.host.quorate.members.remove(late.id));
      sim.advanceUntil(() => late.endReason === 'removed');
    }
  });

  test('runs a broadcast protocol on more tabs than a consensus protocol allows as voters', async () => {
    const sim = createSimulatedRoom(10, 1);
    await sim.waitFor(sim.host.quorate.start({ protocol: 'gossip' }));
    expect(sim.host.quorate.status().voters).toHaveLength(9);
    await sim.waitFor(sim.tab(9).quorate.broadcast('hello'));
    waitForDeliveries(sim, sim.tabs, ['hello']);
  });

  test('reconnects the tabs to a host who opens a second page because the first is frozen', async () => {
    const sim = createSimulatedRoom(2, 1);
    const [host, other] = [sim.host, sim.tab(1)];
    await sim.waitFor(host.quorate.stopSignaling());
    sim.advanceUntil(() => other.room.info().server === 'offline');
    host.freeze();
    host.takeOverFrozenPage();
    sim.advanceUntil(() => host.mesh.links().get(other.id)?.state === 'direct', 120_000);
  });

  test('accepts a student’s action as soon as the student’s page shows the new permission', async () => {
    for (let seed = 1; seed <= 12; seed += 1) {
      const sim = createSimulatedRoom(3, seed);
      const [student, third] = [sim.tab(1), sim.tab(2)];
      const crashed = new Promise<void>((resolve, reject) => {
        const stopListening = student.room.onChange(() => {
          if (!student.room.canControl) return;
          stopListening();
          student.quorate.crash(third.id).then(resolve, reject);
        });
      });
      await sim.waitFor(sim.host.quorate.setStudentPermissions('everything'));
      await sim.waitFor(crashed);
    }
  });
});
