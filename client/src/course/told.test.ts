import type { TraceEvent } from '@quorate/shared/trace';
import { expect, test } from 'vitest';
import { virtualClass } from '../solo/virtual-class.js';
import { Play } from './play.js';
import { underWayMs } from './told.js';

test('at normal speed, keeps only the messages from just before a pause, however long the pause lasts', async () => {
  const play = new Play(virtualClass(3, 1));
  play.listen();
  const { quorate, lesson } = play;
  await Promise.all([quorate.start({ protocol: 'raft' }).then(() => quorate.pace.set(1)), play.pass(12_000)]);
  const pausedMs = lesson.host.room.page.wallMs();
  await play.standStill();
  await play.pass(10_000);
  const sent = quorate.trace().filter(({ type }) => type === 'sent');
  const kept = play.told.all.filter(({ type }) => type === 'sent');
  expect(kept).toEqual(expect.arrayContaining(sent.filter(({ wallMs }) => wallMs > pausedMs - underWayMs)));
  expect(kept.length).toBeGreaterThan(0);
  expect(kept.length).toBeLessThan(sent.length / 2);
});

test('keeps deliveries of messages sent in slow motion, and of messages with entries, after a switch to normal speed', async () => {
  const play = new Play(virtualClass(3, 1));
  play.listen();
  const { quorate } = play;
  const ids = (events: readonly TraceEvent[], type: 'arrived' | 'delivered') =>
    events.flatMap((event) => (event.type === type ? [event.message] : []));
  const waiting = (events: readonly TraceEvent[]) =>
    ids(events, 'arrived').filter((id) => !ids(events, 'delivered').includes(id));
  await Promise.all([quorate.start({ protocol: 'raft' }), play.pass(2_000)]);
  await Promise.all([quorate.pace.set(1 / 20), play.pass(500)]);
  while (waiting(quorate.trace()).length === 0) await play.pass(50);
  await Promise.all([quorate.pace.set(1), quorate.broadcast('tea'), play.pass(8_000)]);
  expect(waiting(play.told.all)).toEqual([]);
  const copies = (events: readonly TraceEvent[]) =>
    events.filter((event) => event.type === 'delivered' && event.info.entries > 0).length;
  expect(copies(play.told.all)).toBe(copies(quorate.trace()));
});
