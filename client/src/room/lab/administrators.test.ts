import { expect, test } from 'vitest';
import { virtualClass } from '../../solo/virtual-class.js';

test("ignores a student node's direct reconfiguration request until students have full permissions", async () => {
  const lesson = virtualClass(3, 1);
  const { host, tabs } = lesson;
  const student = lesson.tab(1);
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  lesson.until(() => tabs.every(({ quorate }) => quorate.status().leader !== null));
  let isDone = false;
  const takeOver = (): void =>
    student.room.lab?.control(
      host.room.run?.id ?? '',
      { kind: 'reconfigure', voters: [host.id] },
      (outcome) => {
        isDone = outcome !== 'crashed' && outcome.ok;
      },
    );
  takeOver();
  lesson.advance(10_000);
  expect(isDone).toBe(false);
  expect(host.quorate.status().voters).toHaveLength(3);
  await lesson.answer(host.quorate.permit('everything'));
  lesson.until(() => isDone && host.quorate.status().voters.join() === host.id);
});
