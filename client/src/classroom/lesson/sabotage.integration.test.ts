import { expect, test, vi } from 'vitest';
import { pranks } from '../../../testing/lesson-fuzzer/unruly-room.js';
import { followRoom, teachLesson } from '../../../testing/lessons/teach-lesson.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { Stage } from '../../activities/stage/stage.js';
import { LiveCluster } from '../../cluster/live-cluster.js';
import { untilNonePending } from '../../course/broadcast/set-up.js';
import { findLesson } from '../../course/curriculum.js';

const requireLesson = (id: string) => findLesson(id) ?? expect.fail(`there is no lesson ${id}`);

test.each([
  ['leader-election', 3],
  ['three-phases', 3],
])('%s replaces a voter that the teacher has removed', async (id, voter) => {
  const sim = createSimulatedRoom(7, 1, { isFast: true });
  const { quorate } = sim.host;
  const { session, next } = await teachLesson(sim, requireLesson(id));
  const eve = sim.tab(voter);
  await sim.waitFor(quorate.members.remove(eve.id));
  sim.advance(500);
  expect(session.disturbedNodes).toEqual([eve.id]);
  const startMs = sim.clock.now();
  await next();
  expect(sim.clock.now() - startMs).toBeLessThan(20_000);
  expect(quorate.status().voters).not.toContain(eve.id);
  expect(quorate.room().lesson).toMatchObject({ status: 'waiting', isSimulated: false });
});

test('a spectator that claims to have crashed and never replies does not delay a new run', async () => {
  const sim = createSimulatedRoom(2, 1, { isFast: true });
  const { id, quorate, room } = sim.host;
  const eve = sim.tab(1);
  pranks.crash(eve);
  sim.advanceUntil(() => room.getAvailability(eve.id) === 'crashed');
  vi.spyOn(eve.mesh, 'send').mockReturnValue('sent');
  await sim.waitFor(quorate.start({ protocol: 'raft', voters: [id] }), 2_000);
  expect(quorate.status().running).toBe(true);
});

test('spectators that take turns at being pending cannot prolong a broadcast lesson’s wait', async () => {
  const sim = createSimulatedRoom(3, 1, { isFast: true });
  await sim.waitFor(sim.host.quorate.start({ protocol: 'best-effort', voters: [sim.host.id] }));
  sim.advance(1_000);
  const { room, clock } = followRoom(sim.host);
  const stage = new Stage(new LiveCluster(room), clock);
  const listPending = () => [sim.tab(1 + (Math.floor(sim.clock.now() / 1_000) % 2)).id];
  const startMs = sim.clock.now();
  await sim.waitFor(untilNonePending(stage, listPending), 10_000);
  expect(sim.clock.now() - startMs).toBeGreaterThan(4_000);
});
