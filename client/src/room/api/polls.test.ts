import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import type { PollInfo } from '../../api/types.js';

const currentPoll = ({ quorate }: VirtualTab): PollInfo => {
  const { poll } = quorate.room();
  if (poll === null) throw new Error('there is no poll');
  return poll;
};

const errorCodeOf = (call: Promise<unknown>): Promise<unknown> =>
  call.then(
    () => null,
    (error: unknown) => (error instanceof Error && 'code' in error ? error.code : error),
  );

const lunch = { topic: 'own', about: ['What is for lunch?'], choices: ['kimbap', 'tea'] };

test('only the tab that opened a poll sees the answer counts before the result is revealed', async () => {
  const sim = createSimulatedRoom(5, 3);
  const { tabs, host } = sim;
  const [, ada, jun, minji] = tabs as [VirtualTab, VirtualTab, VirtualTab, VirtualTab];
  const projector = sim.openWatcher();
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  await sim.waitFor(host.quorate.polls.open(lunch));
  sim.advanceUntil(() =>
    tabs.every(({ quorate }) => quorate.room().poll !== null && quorate.status().paused),
  );

  await sim.waitFor(ada.quorate.polls.answer(0));
  await sim.waitFor(jun.quorate.polls.answer(0));
  sim.advanceUntil(() => projector.quorate.room().poll?.answered === 2);
  expect(currentPoll(projector)).toMatchObject({
    participants: 4,
    phase: 'open',
    counts: null,
    ownAnswer: null,
  });
  expect(currentPoll(ada)).toMatchObject({ ownAnswer: 0, counts: null });
  expect(currentPoll(host).counts).toEqual({ first: null, last: [2, 0] });

  await sim.waitFor(host.quorate.polls.discuss());
  sim.advanceUntil(() => currentPoll(jun).phase === 'discuss');
  await sim.waitFor(jun.quorate.polls.answer(1));
  await sim.waitFor(host.quorate.polls.close());
  sim.advanceUntil(() =>
    tabs.every((tab) => currentPoll(tab).phase === 'closed' && !tab.quorate.status().paused),
  );
  expect(await sim.waitFor(errorCodeOf(minji.quorate.polls.answer(1)))).toBe('no-poll');

  await sim.waitFor(host.quorate.polls.reveal(1));
  sim.advanceUntil(() => [...tabs, projector].every((tab) => currentPoll(tab).phase === 'revealed'));
  expect(currentPoll(projector)).toMatchObject({ correctChoice: 1, counts: { first: [2, 0], last: [1, 1] } });
  expect(currentPoll(jun).ownAnswer).toBe(1);

  await sim.waitFor(host.quorate.polls.withdraw());
  sim.advanceUntil(() => tabs.every(({ quorate }) => quorate.room().poll === null));
});

test('a tab that joins during a poll can answer immediately and is counted', async () => {
  const sim = createSimulatedRoom(4, 9);
  const { host } = sim;
  const late = sim.tab(3);
  late.close();
  late.clearStorage();
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  await sim.waitFor(host.quorate.polls.open(lunch));
  sim.advanceUntil(() => currentPoll(host).participants === 2);
  late.open();
  sim.advanceUntil(() => late.room.info().poll?.phase === 'open', 5_000);
  await sim.waitFor(late.quorate.polls.answer(1), 1_000);
  expect(currentPoll(late).ownAnswer).toBe(1);
  sim.advanceUntil(() => currentPoll(host).answered === 1, 1_000);
  expect(currentPoll(host)).toMatchObject({ participants: 3, counts: { last: [0, 1] } });
});

test('a poll neither waits for a spare node nor accepts its answer', async () => {
  const sim = createSimulatedRoom(2, 9, { hasSpares: true });
  const { host } = sim;
  await sim.waitFor(host.quorate.provideSpares(1));
  const spare = host.spares.get(0) ?? expect.fail('there is no spare');
  await sim.waitFor(host.quorate.polls.open(lunch));
  sim.advanceUntil(() => spare.room.info().poll?.phase === 'open');
  await expect(sim.waitFor(spare.quorate.polls.answer(1))).rejects.toMatchObject({ code: 'not-allowed' });
  expect(currentPoll(host)).toMatchObject({ participants: 1, answered: 0 });
});

test('a student who answers and then leaves is still counted', async () => {
  const sim = createSimulatedRoom(4, 9);
  const [ada, jun] = [sim.tab(1), sim.tab(2)];
  const screens = [sim.host, sim.openWatcher()];
  await sim.waitFor(sim.host.quorate.polls.open(lunch));
  sim.advanceUntil(() => ada.quorate.room().poll !== null);
  await sim.waitFor(ada.quorate.polls.answer(1));
  sim.advanceUntil(() => screens.every(({ room }) => room.info().poll?.answered === 1));
  for (const tab of [ada, jun]) {
    tab.close();
    sim.advanceUntil(() => screens.every(({ room }) => !room.reachability.isPresent(tab.id)), 60_000);
  }
  for (const tab of screens) expect(currentPoll(tab)).toMatchObject({ participants: 2, answered: 1 });
});

test('a run that was already paused stays paused after a poll', async () => {
  const sim = createSimulatedRoom(3, 9);
  const { quorate } = sim.host;
  await sim.waitFor(quorate.start({ protocol: 'raft' }));
  await sim.waitFor(quorate.pause());
  await sim.waitFor(quorate.polls.open(lunch));
  await sim.waitFor(quorate.polls.reveal(null));
  expect(quorate.status().paused).toBe(true);
});

test('poll answers survive a reload of both the host and the student', async () => {
  const sim = createSimulatedRoom(3, 5);
  const { tabs, host } = sim;
  const ada = sim.tab(1);
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  await sim.waitFor(host.quorate.polls.open(lunch));
  sim.advanceUntil(() => ada.quorate.room().poll !== null);
  await sim.waitFor(ada.quorate.polls.answer(1));
  for (const tab of [host, ada]) {
    tab.close();
    tab.open();
    sim.advanceUntil(() => tab.room.nodeHandle?.alive === true && tab.quorate.status().running);
  }
  expect(currentPoll(host).counts?.last).toEqual([0, 1]);
  expect(currentPoll(ada).ownAnswer).toBe(1);
  sim.advanceUntil(() => tabs.every((tab) => currentPoll(tab).answered === 1));
});

test('rejects actions that are not allowed during a poll, such as crashing a node or resuming the run', async () => {
  const sim = createSimulatedRoom(3, 6);
  const { host } = sim;
  const ada = sim.tab(1);
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  expect(await sim.waitFor(errorCodeOf(ada.quorate.polls.open(lunch)))).toBe('not-host');
  expect(await sim.waitFor(errorCodeOf(ada.quorate.polls.answer(0)))).toBe('no-poll');
  expect(await sim.waitFor(errorCodeOf(host.quorate.polls.open({ ...lunch, choices: ['one'] })))).toBe(
    'bad-options',
  );
  await sim.waitFor(host.quorate.polls.open(lunch));
  sim.advanceUntil(() => ada.quorate.room().poll !== null);
  expect(await sim.waitFor(errorCodeOf(ada.quorate.crash()))).toBe('poll-open');
  expect(await sim.waitFor(errorCodeOf(ada.quorate.polls.answer(2)))).toBe('bad-options');
  expect(await sim.waitFor(errorCodeOf(ada.quorate.polls.reveal(0)))).toBe('not-allowed');
  // Resuming would reveal the answer to students who have not answered yet.
  expect(await sim.waitFor(errorCodeOf(host.quorate.resume()))).toBe('poll-open');
  await sim.waitFor(host.quorate.polls.withdraw());
  sim.advanceUntil(() => ada.quorate.room().poll === null);
  await sim.waitFor(ada.quorate.crash());
});

test('a poll ends with its run and does not restrict students in the next run', async () => {
  const sim = createSimulatedRoom(3, 7);
  const { host } = sim;
  const ada = sim.tab(1);
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  await sim.waitFor(host.quorate.polls.open(lunch));
  await sim.waitFor(host.quorate.stop());
  expect(host.quorate.room().poll).toBeNull();
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  sim.advanceUntil(() => ada.quorate.status().running);
  await sim.waitFor(ada.quorate.crash());
});

/** Opens a poll and closes the host's tab. Returns once the student's tab has noticed. */
async function pollWithoutHost() {
  const sim = createSimulatedRoom(3, 8);
  const { host } = sim;
  const ada = sim.tab(1);
  await sim.waitFor(host.quorate.polls.open(lunch));
  sim.advanceUntil(() => ada.quorate.room().poll !== null);
  sim.advance(1_000);
  host.close();
  sim.advanceUntil(() => !ada.room.reachability.isPresent(host.id), 60_000);
  return { sim, host, ada };
}

test('retries a poll answer until the host is back, and counts the latest choice', async () => {
  const { sim, host, ada } = await pollWithoutHost();
  const calls = Promise.all([0, 1].map((choice) => errorCodeOf(ada.quorate.polls.answer(choice))));
  sim.advance(20_000);
  expect(currentPoll(ada)).toMatchObject({ ownAnswer: null, pending: 1 });
  host.open();
  expect(await sim.waitFor(calls)).toEqual([null, null]);
  expect(currentPoll(ada)).toMatchObject({ ownAnswer: 1, pending: null });
  expect(currentPoll(host).counts?.last).toEqual([0, 1]);
});

test('sends a pending poll answer after the student reloads', async () => {
  const { sim, host, ada } = await pollWithoutHost();
  void errorCodeOf(ada.quorate.polls.answer(1));
  sim.advance(1_000);
  ada.close();
  ada.open();
  host.open();
  sim.advanceUntil(() => ada.room.info().poll?.ownAnswer === 1);
  expect(currentPoll(host).counts?.last).toEqual([0, 1]);
});

test('sends a changed poll answer even if the first one was still in flight', async () => {
  const sim = createSimulatedRoom(3, 8);
  const ada = sim.tab(1);
  await sim.waitFor(sim.host.quorate.polls.open(lunch));
  sim.advanceUntil(() => ada.quorate.room().poll !== null);
  await sim.waitFor(Promise.all([0, 1].map((choice) => ada.quorate.polls.answer(choice))));
  expect(currentPoll(sim.host).counts?.last).toEqual([0, 1]);
});

test('rejects a pending answer when the poll is withdrawn', async () => {
  const sim = createSimulatedRoom(3, 8);
  const { host } = sim;
  const [ada, jun] = [sim.tab(1), sim.tab(2)];
  await sim.waitFor(host.quorate.members.appoint(jun.id));
  await sim.waitFor(host.quorate.polls.open(lunch));
  sim.advanceUntil(() => [ada, jun].every(({ quorate }) => quorate.room().poll !== null));
  host.close();
  const call = errorCodeOf(ada.quorate.polls.answer(0));
  sim.advance(20_000);
  await sim.waitFor(jun.quorate.polls.withdraw());
  expect(await sim.waitFor(call)).toBe('no-poll');
});

test('rejects an answer or a correct choice that is not the index of a choice', async () => {
  const sim = createSimulatedRoom(2, 3);
  const { polls } = sim.host.quorate;
  await sim.waitFor(polls.open(lunch));
  sim.advanceUntil(() => sim.tab(1).quorate.room().poll !== null);
  // Scripts can pass a value of any type.
  for (const choice of ['length', 'map', '0', [1], -1, 0.5, 2] as number[]) {
    expect(await sim.waitFor(errorCodeOf(sim.tab(1).quorate.polls.answer(choice)))).toBe('bad-options');
    expect(await sim.waitFor(errorCodeOf(polls.reveal(choice)))).toBe('bad-options');
  }
});

test('publishes the replies to the choices with the result, and rejects one that is too long', async () => {
  const sim = createSimulatedRoom(2, 3);
  const { polls } = sim.host.quorate;
  await sim.waitFor(polls.open(lunch));
  expect(await sim.waitFor(errorCodeOf(polls.reveal(0, ['a'.repeat(1_501)])))).toBe('bad-options');
  await sim.waitFor(polls.reveal(0, ['Yes.', '']));
  sim.advanceUntil(() => sim.tab(1).quorate.room().poll?.phase === 'revealed');
  expect(sim.tab(1).quorate.room().poll?.replies).toEqual(['Yes.', '']);
});
