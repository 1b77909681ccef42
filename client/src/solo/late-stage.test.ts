import { expect, test } from 'vitest';
import { leaderOf, without } from './testing/lesson.js';
import { shown, stageOf } from './testing/stage.js';
import { virtualClass } from './virtual-class.js';

test('a cluster view that is opened late, hidden and shown again matches one that was always open', async () => {
  const lesson = virtualClass(6, 3);
  const { tabs, host } = lesson;
  const [always, late] = [lesson.tab(3), lesson.tab(4)];
  for (const { room } of [always, late]) room.trace.look('run');
  const stage = stageOf(always);
  late.show(true);
  await lesson.answer(host.quorate.start({ protocol: 'raft', voters: tabs.slice(0, 3).map(({ id }) => id) }));
  const write = async (value: number): Promise<void> => {
    await lesson.answer(always.quorate.submit({ op: 'put', path: '/a', value }));
    lesson.advance(500);
  };
  const voters = tabs.slice(0, 3);
  const first = leaderOf(lesson, voters);
  for (let value = 0; value < 5; value += 1) await write(value);
  late.show(false);
  const lateStage = stageOf(late);
  lesson.advance(1_000);
  await lesson.answer(host.quorate.crash(first.id));
  late.show(true);
  leaderOf(lesson, without(voters, first));
  for (let value = 5; value < 9; value += 1) await write(value);
  late.show(false);
  // Reload the students' tabs and then the host's, before another tab opens its view for the first time.
  for (const reloaded of [...without(voters, host, first), host]) {
    reloaded.close();
    lesson.advance(1_000);
    reloaded.open();
    await write(9);
  }
  lesson.tab(5).room.trace.look('run');
  const lastStage = stageOf(lesson.tab(5));
  lesson.advance(1_000);
  await lesson.answer(host.quorate.pause());
  lesson.advance(3_000);
  for (const other of [lateStage, lastStage]) expect(shown(other())).toEqual(shown(stage()));
});
