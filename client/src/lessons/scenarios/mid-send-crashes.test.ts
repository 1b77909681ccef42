import { expect, onTestFinished, test, vi } from 'vitest';
import { createSimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import { crashMidBroadcast } from './mid-send-crashes.js';

test('stopping a run cancels a pending mid-broadcast crash, so the sender does not crash in the next run', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const lesson = createSimulatedRoom(3, 1);
  const { quorate } = lesson.host;
  await lesson.waitFor(quorate.start({ protocol: 'best-effort' }));
  const others = lesson.tabs.slice(1).map(({ id }) => id);
  const outcome = crashMidBroadcast(quorate, others, 'hello').catch((error: unknown) => error);
  // Runs the cluster until the script waits for its next poll of the trace.
  while (vi.getTimerCount() === 0) await lesson.waitFor(Promise.resolve(lesson.advance(10)));
  await lesson.waitFor(quorate.stop());

  await lesson.waitFor(quorate.start({ protocol: 'best-effort' }));
  await lesson.waitFor(quorate.broadcast('again'));
  lesson.advance(2_000);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(quorate.status().running).toBe(true);
  expect(await lesson.waitFor(outcome)).toBeUndefined();
});
