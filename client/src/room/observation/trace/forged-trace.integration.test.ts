import { encodeValue } from '@quorate/protocols/encoding';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { ControlPlane } from '../../transport/control-plane/control-plane.js';
import { controlPlaneVersion } from '../../transport/control-plane/messages.js';
import { readTraceMessage } from './trace-messages.js';

test('a trace that a forwarder has blocked with a forged chunk resumes once the forwarder is removed', async () => {
  onTestFinished(() => void vi.restoreAllMocks());
  const sim = createSimulatedRoom(10, 1, { maxFullMeshTabs: 3, isFast: true });
  const { host } = sim;
  sim.advance(20_000);
  const ada = sim.tabs.slice(1).find(({ mesh }) => !mesh.links().has(host.id)) ?? expect.fail();
  const received = vi.spyOn(ada.room.trace, 'receive').mock.calls;
  const refuse = vi.spyOn(ControlPlane.prototype, 'refuse');
  ada.room.trace.setScope('run');
  await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: [host.id] }));
  const listEvents = () => ada.room.trace.buffer.events().filter(({ node }) => node === host.id);
  const countNewEvents = async (): Promise<number> => {
    sim.advance(7_000);
    const { length } = listEvents();
    await sim.waitFor(host.quorate.broadcast('pizza'));
    sim.advance(3_000);
    return listEvents().length - length;
  };
  expect(await countNewEvents()).toBeGreaterThan(0);
  const [eve] =
    received.findLast(([, frame]) => {
      const message = readTraceMessage(frame);
      return 'chunks' in message && message.chunks.some(({ node }) => node === host.id);
    }) ?? expect.fail();
  const forwarder = sim.tabs.find(({ id }) => id === eve) ?? expect.fail();
  const send = forwarder.mesh.send.bind(forwarder.mesh);
  const chunks = [[host.id, 2 ** 47, 1, 0, Uint8Array.of(1, 2, 3), null]];
  const forged = Uint8Array.of(0, ...encodeValue([controlPlaneVersion, { type: 'chunks', chunks }]));
  vi.spyOn(forwarder.mesh, 'send').mockImplementation((to, lane, frame) =>
    send(to, lane, lane === 'bulk' && to === ada.id ? forged : frame),
  );
  expect(await countNewEvents()).toBe(0);
  expect(refuse).not.toHaveBeenCalledWith(host.id, expect.anything());

  await sim.waitFor(host.quorate.members.remove(eve));
  expect(await countNewEvents()).toBeGreaterThan(0);
  expect(new Set(listEvents().map((event) => JSON.stringify(event))).size).toBe(listEvents().length);
});
