import { encodeValue } from '@quorate/protocols/encoding';
import { deflate, traceCompressionDictionary } from '@quorate/runtime/wire';
import { describe, expect, test } from 'vitest';
import {
  fillStore,
  lunch,
  repeat,
  startRoom,
  waitForReports,
} from '../../../../testing/simulated-room/floods.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';
import {
  type ControlMessage,
  controlPlaneVersion,
  encodeControlMessage,
} from '../../transport/control-plane/messages.js';

function send(from: VirtualTab, to: VirtualTab, message: ControlMessage): void {
  from.mesh.send(to.id, 'control', encodeControlMessage(message));
}

describe('a student who fills the store from the console', () => {
  test.each(['raft', 'multi-paxos', 'zab', 'pbft'])(
    'cannot keep the class from writing under %s',
    async (protocol) => {
      const { sim, host, ada, eve } = await startRoom(protocol);
      expect(await sim.waitFor(fillStore(eve))).toMatchObject({ reason: 'quota-exceeded' });
      expect(await sim.waitFor(ada.quorate.submit(lunch))).toMatchObject({ ok: true });
      await sim.waitFor(ada.quorate.broadcast('hello'));
      expect(waitForReports(sim)).toMatchObject([{ member: eve.id, quota: 'store' }]);
      expect(ada.quorate.room().quotaReports).toEqual([]);
      await sim.waitFor(host.quorate.members.remove(eve.id));
      expect(host.quorate.room().quotaReports).toEqual([]);
    },
  );
});

describe('a modified tab', () => {
  test('cannot present an accusation as certain, or displace a true report', async () => {
    const { sim, host, ada, eve } = await startRoom();
    const overrun = { member: ada.id, quota: 'messages', isCertain: true } as const;
    const accuse = (id: number) =>
      send(eve, host, { type: 'command', id, command: { type: 'overrun', overrun } });
    accuse(1);
    const accusation = { ...overrun, isCertain: false, reporters: [eve.id] };
    expect(waitForReports(sim)).toEqual([accusation]);
    repeat(sim, 600, 1, accuse);
    expect(waitForReports(sim)).toMatchObject([
      { member: eve.id, quota: 'controls', isCertain: true },
      accusation,
    ]);
    await sim.waitFor(host.quorate.members.remove(eve.id));
    expect(host.quorate.room().quotaReports).toEqual([]);
  });

  test('is charged for the decompressed size of its broadcasts', async () => {
    const { sim, host, eve } = await startRoom();
    const message = { type: 'requestSummaries', padding: new Uint8Array(1_000_000) };
    const payload = deflate(encodeValue([controlPlaneVersion, message]), traceCompressionDictionary);
    repeat(sim, 12, 1, () => send(eve, host, { type: 'broadcast', payload }));
    expect(waitForReports(sim)).toMatchObject([{ member: eve.id, quota: 'messages', isCertain: true }]);
  });

  test.each(['control', 'protocol', 'bulk'] as const)(
    'is limited when it floods a classmate’s %s lane',
    async (lane) => {
      const { sim, host, ada, eve } = await startRoom();
      repeat(sim, 50, 2, () => eve.mesh.send(ada.id, lane, new Uint8Array(250_000)));
      expect(await sim.waitFor(host.quorate.submit(lunch))).toMatchObject({ ok: true });
      expect(waitForReports(sim)).toMatchObject([{ member: eve.id, reporters: [ada.id] }]);
    },
  );
});
