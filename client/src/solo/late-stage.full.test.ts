import { expect, test } from 'vitest';
import type { ViewState } from '../views/model/state.js';
import { shown, stageOf } from './testing/stage.js';
import { virtualClass } from './virtual-class.js';

/** Returns the text of each committed command, in log order. */
function textsOf({ story }: ViewState): readonly string[] {
  return [...story.decided.values()].sort((a, b) => a.index - b.index).map(({ text }) => text);
}

test('a view opened late in a long run shows the same commands, nodes and safety result from under half the events', async () => {
  const lesson = virtualClass(5, 3);
  const { host, tabs } = lesson;
  const [always, late] = [lesson.tab(3), lesson.tab(4)];
  always.room.trace.look('run');
  const stage = stageOf(always);
  await lesson.answer(host.quorate.start({ protocol: 'raft', voters: tabs.slice(0, 3).map(({ id }) => id) }));
  for (let value = 0; value < 600; value += 1) {
    await lesson.answer(always.quorate.submit({ op: 'put', path: '/a', value }));
    lesson.advance(100);
  }
  late.room.trace.look('run');
  const lateStage = stageOf(late);
  await lesson.answer(host.quorate.pause());
  lesson.advance(3_000);
  const known = (view: ViewState) => [shown(view).nodes, view.stores, textsOf(view)];
  expect(known(lateStage())).toEqual(known(stage()));
  expect(late.quorate.safety()).toEqual(always.quorate.safety());
  expect(late.quorate.safety()?.missing).toBe(0);
  expect(late.room.trace.telemetry.seen).toBeLessThan(always.room.trace.telemetry.seen / 2);
});
