import { expect, test, vi } from 'vitest';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { RoomDocumentReplica } from '../document/shared-document.js';

test('a paused node that never receives a resume still reports the pause that follows it', async () => {
  const sim = createSimulatedRoom(3, 1, { isFast: true });
  const { quorate, room } = sim.host;
  room.trace.setScope('run');
  await sim.waitFor(quorate.start({ protocol: 'raft' }));
  await sim.waitFor(quorate.pause());
  sim.advance(2_000);
  const { traceCursor } = quorate.status();

  const ignoreVersions = vi.spyOn(RoomDocumentReplica.prototype, 'offer').mockReturnValue();
  try {
    await sim.waitFor(quorate.resume());
    sim.advance(100);
  } finally {
    ignoreVersions.mockRestore();
  }
  await sim.waitFor(quorate.pause());
  sim.advance(2_000);
  const reports = quorate.trace(traceCursor).filter((event) => 'paused' in event && event.paused);
  expect(new Set(reports.map(({ node }) => node)).size).toBe(3);
});
