import { expect, onTestFinished, test, vi } from 'vitest';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { QuorateError, type QuorateErrorCode } from '../../../api/error.js';
import type { DoneCallback } from '../../state/done-callback.js';
import { RemoteCommands } from '../remote-commands/remote-commands.js';

const refuseWith = (code: QuorateErrorCode) =>
  vi.fn((_to: string, _command: unknown, done: DoneCallback) => done(new QuorateError(code, 'Refused.')));

test('resends a poll answer after temporary failures, but not after a permanent refusal', async () => {
  const sim = createSimulatedRoom(2, 3);
  const { quorate } = sim.tab(1);
  await sim.waitFor(sim.host.quorate.polls.open({ topic: 'own', about: ['Lunch?'], choices: ['a', 'b'] }));
  sim.advanceUntil(() => quorate.room().poll !== null);
  const send = vi.spyOn(RemoteCommands.prototype, 'send').mockImplementation(refuseWith('room-full'));
  onTestFinished(() => send.mockRestore());
  for (const code of ['unreachable', 'busy', 'watching'] as const)
    send.mockImplementationOnce(refuseWith(code));
  await expect(sim.waitFor(quorate.polls.answer(0))).rejects.toMatchObject({ code: 'room-full' });
  expect(send).toHaveBeenCalledTimes(4);
  expect(quorate.room().poll?.pending).toBeNull();
});

test.each([
  ['unreachable', true],
  ['not-running', true],
  ['unknown-node', false],
  ['bad-fault', false],
] as const)('resends a withdrawal from collusion that failed with %s: %s', async (code, isResent) => {
  const sim = createSimulatedRoom(4, 3);
  await sim.waitFor(sim.host.quorate.start({ protocol: 'pbft' }));
  const { id, quorate, room } = sim.tab(1);
  sim.advanceUntil(() => quorate.status().run !== null);
  await sim.waitFor(quorate.byzantine.add(id, 'colluding'));
  const send = vi.spyOn(RemoteCommands.prototype, 'sendToNode').mockImplementation(refuseWith(code));
  onTestFinished(() => send.mockRestore());
  await sim.waitFor(quorate.byzantine.remove(id));
  room.byzantine.own.refreshCollusion();
  expect(send).toHaveBeenCalledTimes(isResent ? 2 : 1);
});
