import { expect, it } from 'vitest';
import { pranks } from '../../../testing/lesson-fuzzer/unruly-room.js';
import { teachLesson } from '../../../testing/lessons/teach-lesson.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { findLesson } from '../../course/curriculum.js';
import { isLastStep, resolveClassLesson } from './class-lesson.js';

it.each([
  ['reliable-broadcast', 2],
  ['log-replication', 1],
  ['log-replication', 2],
  ['three-phases', 2],
  ['choosing-one-value', 1],
  ['choosing-one-value', 4],
])('%s continues without voter %i and the command from its modified tab', async (id, voter) => {
  const sim = createSimulatedRoom(7, 1, { isFast: true });
  const { quorate } = sim.host;
  const read = () => resolveClassLesson(quorate.room()) ?? expect.fail('there is no lesson');
  const { next } = await teachLesson(sim, findLesson(id) ?? expect.fail(`there is no lesson ${id}`));
  const prankster = sim.tab(voter);
  while (!isLastStep(read())) {
    pranks.submit(prankster);
    sim.advance(500);
    await next();
  }
  expect([read().isSimulated, read().excluded]).toEqual([false, [prankster.id]]);
  const events = quorate
    .trace()
    .filter(({ run, node }) => run === quorate.status().run && node !== prankster.id);
  expect(JSON.stringify(events)).not.toContain('durian');
});
