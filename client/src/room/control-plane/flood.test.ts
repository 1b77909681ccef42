import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { DocumentChange } from '../document/changes.js';
import { encodeControlMessage } from './messages.js';

/**
 * Starts a run with a malicious student, `eve`, who is not a voter. Calling `flood(count)` makes her tab send
 * the host that many requests to change the room's settings.
 */
async function startRoom() {
  const sim = createSimulatedRoom(4, 1, { isFast: true });
  const { host } = sim;
  const eve = sim.tab(3);
  const voters = sim.tabs.slice(0, 3).map(({ id }) => id);
  const run = await sim.waitFor(host.quorate.start({ protocol: 'raft', voters }));
  sim.advance(500);
  const flood = (change: DocumentChange, count: number): void => {
    for (let id = 1; id <= count; id += 1)
      eve.mesh.send(
        host.id,
        'control',
        encodeControlMessage({ type: 'command', id, command: { type: 'change', change } }),
      );
  };
  return { sim, host, eve, run, flood };
}

test('the host can remove a student who floods it with requests to change settings', async () => {
  const { sim, host, eve, flood } = await startRoom();
  await sim.waitFor(host.quorate.setStudentPermissions('everything'));
  const outcomes: string[] = [];
  flood({ kind: 'pace', pace: 0.5 }, 80);
  for (let ms = 0; ms < 40; ms += 1) {
    flood({ kind: 'pace', pace: 0.5 }, 10);
    sim.advance(1);
    if (ms >= 30)
      host.room.change({ kind: 'remove', node: eve.id }, (error) => outcomes.push(error?.code ?? 'ok'));
  }
  sim.advance(500);
  expect(outcomes).toHaveLength(10);
  expect(outcomes).not.toContain('busy');
  expect(host.room.document?.removed).toEqual([eve.id]);
});

test('the host rate-limits a student’s requests to change the settings of the student’s own node', async () => {
  const { sim, host, eve, run, flood } = await startRoom();
  const { version } = host.quorate.room();
  flood({ kind: 'endByzantine', run, node: eve.id, strategies: ['silent'] }, 200);
  sim.advance(500);
  expect(host.quorate.room().version - version).toBe(32);
});
