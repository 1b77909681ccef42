import { expect, test } from 'vitest';
import { virtualClass } from './virtual-class.js';

test('every tab follows the host’s replay until the host returns to the present or closes', async () => {
  const lesson = virtualClass(4, 7);
  const { tabs, host } = lesson;
  const wall = lesson.watch();
  const run = await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  const replayed = { run, from: 1, to: 1.5, forMs: 4_000 };
  const areTold = (isSo: boolean) => () =>
    [...tabs, wall].every((tab) => !tab.isOpen || (tab.room.info().replayed !== null) === isSo);

  host.room.walls.replay(replayed);
  lesson.until(areTold(true), 1_000);
  expect(wall.room.info().replayed).toMatchObject({ ...replayed, by: host.room.self });
  host.room.walls.replay(null);
  lesson.until(areTold(false), 1_000);
  host.room.walls.enlarge('code');
  lesson.until(() => wall.room.info().enlarged === 'code', 1_000);
  host.room.walls.enlarge(null);
  lesson.until(() => wall.room.info().enlarged === null, 1_000);

  host.room.walls.replay(replayed);
  lesson.until(areTold(true), 1_000);
  host.close();
  lesson.until(areTold(false));
  // The replay state does not survive a reload.
  host.open();
  lesson.until(() => wall.room.isUp(host.room.self));
  lesson.advance(5_000);
  expect(areTold(false)()).toBe(true);
});

test('a student’s replay is not shared with other tabs unless the student is a co-host', async () => {
  const lesson = virtualClass(4, 8);
  const [host, ada] = [lesson.host, lesson.tab(1)];
  const run = await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  await lesson.answer(host.quorate.permit('everything'));
  const replayed = { run, from: 1, to: 1.5, forMs: 4_000 };
  ada.room.walls.replay(replayed);
  lesson.advance(2_000);
  expect(lesson.tabs.map((tab) => tab.room.info().replayed)).toEqual([null, null, null, null]);
  await lesson.answer(host.quorate.members.appoint(ada.room.self));
  ada.room.walls.replay(replayed);
  lesson.until(() => host.room.info().replayed?.by === ada.room.self, 1_000);
});
