import { encodeValue } from '@quorate/protocols/encoding';
import { deflate, traceCompressionDictionary } from '@quorate/runtime/wire';
import { expect, test, vi } from 'vitest';
import { createProbe, readProbe } from '../../../../testing/room/fixtures.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { changeRoomDocument } from '../../api/async-commands.js';
import type { DocumentChange } from '../../state/changes/changes.js';
import { controlPlaneVersion, encodeControlMessage } from './messages.js';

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
  flood({ kind: 'speed', speed: 0.5 }, 80);
  for (let ms = 0; ms < 40; ms += 1) {
    flood({ kind: 'speed', speed: 0.5 }, 10);
    sim.advance(1);
    if (ms >= 30)
      host.room.change({ kind: 'remove', nodes: [eve.id], admitted: [] }, (error) =>
        outcomes.push(error?.code ?? 'ok'),
      );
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

test('a request that would make the room document invalid does not block later changes', async () => {
  const { sim, host, eve, flood } = await startRoom();
  // The change bypasses the schema, as one that is valid by itself but overflows a field would.
  const invalid = { kind: 'speed', speed: 2 } as const;
  await expect(sim.waitFor(changeRoomDocument(host.room, invalid))).rejects.toMatchObject({
    code: 'internal',
  });
  flood(invalid, 1);
  sim.advance(500);
  await sim.waitFor(host.quorate.members.remove(eve.id));
  expect(host.room.document?.removed).toEqual([eve.id]);
});

test('broadcasts are rate-limited by their size after decompression', async () => {
  const { sim, host, eve } = await startRoom();
  const { calls } = vi.spyOn(host.room.trace, 'receiveSummary').mock;
  const padded = { ...createProbe(1), padding: new Uint8Array(1_000_000) };
  const payload = deflate(encodeValue([controlPlaneVersion, padded]), traceCompressionDictionary);
  for (let i = 0; i < 20; i++)
    eve.mesh.send(host.id, 'control', encodeControlMessage({ type: 'broadcast', payload }));
  sim.advance(500);
  expect(calls.flatMap(([, summary]) => readProbe(summary))).toHaveLength(8);
});
