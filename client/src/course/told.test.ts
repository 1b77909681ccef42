import { expect, test } from 'vitest';
import { virtualClass } from '../solo/virtual-class.js';
import { Play } from './play.js';
import { underWayMs } from './told.js';

test('of real time only the messages before a pause are kept, however long that lasts', async () => {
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
