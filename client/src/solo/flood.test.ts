import { expect, test } from 'vitest';
import type { Change } from '../room/document/changes.js';
import { encodeSystem } from '../room/news/messages.js';
import { virtualClass } from './virtual-class.js';

/**
 * Starts a run in which the student `eve` is not a voter. The returned `flood` sends the host `count` change
 * requests from her tab.
 */
async function startClass() {
  const lesson = virtualClass(4, 1, { isFast: true });
  const { host } = lesson;
  const eve = lesson.tab(3);
  const voters = lesson.tabs.slice(0, 3).map(({ id }) => id);
  const run = await lesson.answer(host.quorate.start({ protocol: 'raft', voters }));
  lesson.advance(500);
  const flood = (change: Change, count: number): void => {
    for (let id = 1; id <= count; id += 1)
      eve.mesh.send(
        host.id,
        'control',
        encodeSystem({ type: 'order', id, order: { type: 'change', change } }),
      );
  };
  return { lesson, host, eve, run, flood };
}

test('the host can remove a student who floods it with changes', async () => {
  const { lesson, host, eve, flood } = await startClass();
  await lesson.answer(host.quorate.permit('everything'));
  const outcomes: string[] = [];
  flood({ kind: 'pace', pace: 0.5 }, 80);
  for (let ms = 0; ms < 40; ms += 1) {
    flood({ kind: 'pace', pace: 0.5 }, 10);
    lesson.advance(1);
    if (ms >= 30)
      host.room.change({ kind: 'remove', node: eve.id }, (error) => outcomes.push(error?.code ?? 'ok'));
  }
  lesson.advance(500);
  expect(outcomes).toHaveLength(10);
  expect(outcomes).not.toContain('busy');
  expect(host.room.document?.removed).toEqual([eve.id]);
});

test('the host signs only a few of the changes that a student requests for their own node', async () => {
  const { lesson, host, eve, run, flood } = await startClass();
  const { version } = host.quorate.room();
  flood({ kind: 'recant', run, node: eve.id, strategies: ['silent'] }, 200);
  lesson.advance(500);
  expect(host.quorate.room().version - version).toBe(32);
});
