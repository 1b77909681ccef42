import { nextInt, seedRandom } from '@quorate/protocols/core';
import { maxBreakpoints } from '@quorate/runtime';
import { expect, test } from 'vitest';
import { createRunEntry } from '../../../../testing/room/fixtures.js';
import {
  createSimulatedRoom,
  type SimulatedRoom,
} from '../../../../testing/simulated-room/simulated-room.js';
import { requireProtocol } from '../../../api/validation.js';
import { changeRoomDocument } from '../../api/async-commands.js';
import type { DocumentChange } from '../../state/changes/changes.js';
import type { BreakpointEntry, RunEntry } from '../../state/document/document.js';

/** Opens a room in which students have full permissions. `request` sends a change from Eve, and may be refused. */
async function openRoom() {
  const sim = createSimulatedRoom(5, 1, { isFast: true });
  await sim.waitFor(sim.host.quorate.setStudentPermissions('everything'));
  sim.advance(100);
  const eve = sim.tab(4);
  const request = (change: DocumentChange) =>
    sim.waitFor(Promise.allSettled([changeRoomDocument(eve.room, change)]));
  return { sim, eve, request, voters: sim.tabs.slice(0, 4).map(({ id }) => id) };
}

/** Locks the room, removes Eve and restarts the run. Checks that each change reaches the class at once. */
async function expectRecovery(sim: SimulatedRoom): Promise<void> {
  const { quorate, room } = sim.host;
  const students = sim.tabs.slice(1, 4);
  const expectArrival = (): void => {
    sim.advance(200);
    for (const tab of students) expect(tab.room.document?.version).toBe(room.document?.version);
  };
  await sim.waitFor(quorate.members.lock());
  await sim.waitFor(quorate.members.remove(sim.tab(4).id));
  expectArrival();
  if (quorate.status().running) await sim.waitFor(quorate.stop());
  await sim.waitFor(quorate.start({ protocol: 'raft' }));
  expectArrival();
  for (const tab of students) await sim.waitFor(tab.quorate.broadcast('pizza'));
}

/** Returns the largest possible breakpoints, filled with text that does not compress. */
function createPadding(seed: number): BreakpointEntry[] {
  const rng = seedRandom(seed, 'padding');
  const text = () => String.fromCharCode(...Array.from({ length: 64 }, () => nextInt(rng, 0x4e00, 0x9fff)));
  const nodes = () => Array.from({ length: 16 }, text);
  return Array.from({ length: maxBreakpoints }, () => ({
    id: text(),
    hitBy: null,
    breakpoint: { action: 'hold', nodes: nodes(), on: { event: 'send', to: nodes(), exceptTo: nodes() } },
  }));
}

test('padded runs neither delay a removal nor stay in the room document', async () => {
  const { sim, request, voters } = await openRoom();
  const options = requireProtocol('raft').parseOptions({});
  for (let i = 0; i < 2; i++) {
    const run = createRunEntry(`raft-${i}`, voters, { options });
    await request({ kind: 'start', run, replaces: true });
    for (const entry of createPadding(i))
      await request({ kind: 'breakpoints', run: run.id, remove: [], add: [entry] });
    expect(sim.host.room.run?.breakpoints).not.toEqual([]);
  }
  await expectRecovery(sim);
  expect(JSON.stringify(sim.host.room.document).length).toBeLessThan(5_000);
});

test('a subscriber that throws does not block later changes of the room document', async () => {
  const { sim } = await openRoom();
  for (const [i, { room }] of [sim.host, sim.tab(1)].entries()) {
    const speed = 1 / (i + 2);
    const unsubscribe = room.onChange(() => {
      if (room.document?.speed !== speed) return;
      unsubscribe();
      throw new Error('a screen has failed');
    });
    expect(() => {
      sim.host.room.change({ kind: 'speed', speed }, () => undefined);
      sim.advance(200);
    }).toThrow('a screen has failed');
  }
  await expectRecovery(sim);
});

test.each(['raft', 'pbft'])('the host refuses to sign a malformed run of %s', async (protocol) => {
  const { sim, eve, request, voters } = await openRoom();
  const options = requireProtocol(protocol).parseOptions({});
  const flaws: Partial<RunEntry>[] = [
    { options: null },
    { options: { durian: 1 } },
    { voters: [...voters, ...voters] },
    { servers: [eve.id] },
  ];
  const outcomes = [];
  for (const [i, flaw] of flaws.entries()) {
    const run = createRunEntry(`run-${i}`, voters, { protocol, options, ...flaw });
    outcomes.push(...(await request({ kind: 'start', run, replaces: true })));
    sim.advance(500);
  }
  await expectRecovery(sim);
  expect(outcomes.map(({ status }) => status)).toEqual(flaws.map(() => 'rejected'));
});

test('a student cannot keep classmates from returning by turning signaling off', async () => {
  const { sim, request } = await openRoom();
  await request({ kind: 'signalingEnabled', wanted: false });
  await expectRecovery(sim);
  const ada = sim.tab(1);
  ada.close();
  sim.advance(1_000);
  ada.open();
  sim.advance(5_000);
  expect(sim.host.room.isUp(ada.id)).toBe(true);
});

test.each([
  ['restores the teacher’s speed if the student set the current one', 4, 0.5],
  ['keeps a speed that another student has set since', 1, 0.25],
])('a removal %s', async (_, last, speed) => {
  const { sim, request } = await openRoom();
  await sim.waitFor(sim.host.quorate.speed.set(0.5));
  await request({ kind: 'speed', speed: 0.001 });
  await sim.waitFor(sim.tab(last).quorate.speed.set(0.25));
  await expectRecovery(sim);
  expect(sim.host.quorate.status().speed).toBe(speed);
});
