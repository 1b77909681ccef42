import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';

test("a server accepts a student's membership change only if students have full permissions", async () => {
  const lesson = createSimulatedRoom(3, 1);
  const { host, tabs } = lesson;
  const student = lesson.tab(1);
  await lesson.waitFor(host.quorate.start({ protocol: 'raft' }));
  lesson.advanceUntil(() => tabs.every(({ quorate }) => quorate.status().leader !== null));
  let isDone = false;
  const takeOver = (): void =>
    student.room.nodeHandle?.control(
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
  await lesson.waitFor(host.quorate.setStudentPermissions('everything'));
  lesson.advanceUntil(() => isDone && host.quorate.status().voters.join() === host.id);
});
