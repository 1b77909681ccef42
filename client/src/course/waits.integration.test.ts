import { assert } from '@quorate/protocols/core';
import { expect, it } from 'vitest';
import { startRoomLab } from '../../testing/labs/room-lab.js';
import { followRoom, teachLesson } from '../../testing/lessons/teach-lesson.js';
import { createSimulatedRoom } from '../../testing/simulated-room/simulated-room.js';
import { findLesson } from './curriculum.js';

/* Computation takes no virtual time and a message takes about 2 ms, so a long wait here is caused by a timer. */

const readingMs = 2_000;

it('shows a step without playback promptly on a student’s page', async () => {
  const sim = createSimulatedRoom(6, 1, { isFast: true });
  const entry = findLesson('election-restriction');
  assert(entry !== undefined, 'the lesson is missing');
  let shown = { state: '', atMs: 0 };
  followRoom(sim.tab(5)).room.info.subscribe((info) => {
    const state = `${info?.lesson?.status} ${info?.lesson?.scenes.length}`;
    if (state !== shown.state) shown = { state, atMs: sim.clock.now() };
  });
  const expectStep = async <Result>(step: number, withinMs: number, press: () => Promise<Result>) => {
    const startMs = sim.clock.now();
    const result = await press();
    sim.advance(readingMs);
    expect(shown.state).toBe(`waiting ${step}`);
    expect(shown.atMs - startMs).toBeLessThan(withinMs);
    return result;
  };
  const { next, session } = await expectStep(1, 600, () => teachLesson(sim, entry));
  await expectStep(2, 100, next);
  session.end();
  await expectStep(2, 700, () => teachLesson(sim, entry, sim.host, { step: 2 }));
});

it.each([
  ['get-the-message-through', 1, 200],
  ['break-pbft', 1, 200],
  // Raft's first election takes three message delays in slow motion, or five with PreVote.
  ['crash-raft', 3, 1_000],
  ['get-the-message-through', 5, 1_500],
  // This round also commits its first command in slow motion.
  ['crash-raft', 1, 3_500],
])('sets up %s, round %i, within %i ms', async (id, round, withinMs) => {
  const sim = createSimulatedRoom(5, 1, { isFast: true });
  await sim.waitFor(sim.host.quorate.groups.split(4));
  const [group] = await startRoomLab(sim, id);
  assert(group !== undefined, 'there is no group');
  await sim.waitFor(group.driverOf().open(round));
  await sim.waitFor(group.sleep(readingMs));
  const startMs = sim.clock.now();
  await sim.waitFor(group.driverOf().start());
  while (group.progress.phase !== 'play' && sim.clock.now() - startMs < withinMs)
    await sim.waitFor(group.sleep(10));
  expect(sim.clock.now() - startMs).toBeLessThan(withinMs);
});
