import { expect, test, vi } from 'vitest';
import { LabWorker } from '../node/worker/lab-worker.js';
import { agreed, leaderOf } from './testing/lesson.js';
import { type VirtualClass, virtualClass } from './virtual-class.js';

/** Delays commands from pages to their workers. Returns a function that delivers them. */
function holdWorkerCommands(): () => void {
  const { receive } = LabWorker.prototype;
  const held: (() => void)[] = [];
  const spy = vi.spyOn(LabWorker.prototype, 'receive').mockImplementation(function (
    this: LabWorker,
    message,
  ) {
    if (message.type === 'frame') receive.call(this, message);
    else held.push(() => receive.call(this, message));
  });
  return () => {
    spy.mockRestore();
    for (const deliver of held) deliver();
  };
}

const put = { op: 'put', path: '/a', value: 1 } as const;

/** Starts Raft and checks that every node runs and applies a command. */
async function expectWorkingRun(lesson: VirtualClass): Promise<void> {
  const { host, tabs } = lesson;
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  leaderOf(lesson, tabs);
  expect(await lesson.answer(host.quorate.submit({ op: 'get', path: '/a' }))).toMatchObject({ value: null });
  for (const { quorate } of tabs)
    expect(await lesson.answer(quorate.submit(put))).toMatchObject({ ok: true });
  agreed(lesson, tabs);
}

test('a new run inherits no faults, crashes, pause, Byzantine behaviour, poll, request or data', async () => {
  const lesson = virtualClass(4, 1);
  const { host, tabs } = lesson;
  const { quorate } = host;
  await lesson.answer(quorate.start({ protocol: 'pbft' }));
  await lesson.answer(quorate.submit(put));
  await lesson.answer(quorate.lies.add(lesson.tab(1).id, 'silent'));
  await lesson.answer(quorate.crash(lesson.tab(2).id));
  await lesson.answer(quorate.faults.add({ kind: 'cut', from: '*', to: '*' }));
  await lesson.answer(quorate.faults.add({ kind: 'clock', node: lesson.tab(3).id, rate: 0.1 }));
  await lesson.answer(quorate.step({ until: 'commit' }));
  const pending = quorate.submit(put).catch((error: unknown) => error);
  await lesson.answer(quorate.questions.ask({ topic: 'own', about: ['Lunch?'], choices: ['a', 'b'] }));
  await lesson.answer(quorate.stop());
  expect(await lesson.answer(pending)).toMatchObject({ code: 'stopped' });

  await expectWorkingRun(lesson);
  for (const tab of tabs) {
    expect(tab.quorate.status()).toMatchObject({ paused: false, until: null, stoppedAt: null });
    expect(tab.quorate.room()).toMatchObject({ question: null, liars: [] });
    expect(tab.room.run?.faults).toEqual([]);
  }
});

test('starting a run first restarts crashed nodes, including non-voters', async () => {
  const lesson = virtualClass(4, 2);
  const { host, tabs } = lesson;
  const voters = tabs.slice(0, 3).map(({ id }) => id);
  await lesson.answer(host.quorate.start({ protocol: 'reliable', voters }));
  for (const { id } of tabs) await lesson.answer(host.quorate.crash(id));
  await lesson.answer(host.quorate.stop());
  await lesson.answer(host.quorate.start({ protocol: 'reliable', voters }));
  expect(tabs.map(({ room }) => room.lab?.alive)).toEqual([true, true, true, true]);
  expect(host.quorate.room().tabs.filter(({ lab }) => lab === 'crashed')).toEqual([]);
});

test('an unresponsive crashed non-voter does not prevent a run from starting', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  const lesson = virtualClass(4, 2);
  const { host, tabs } = lesson;
  await lesson.answer(host.quorate.crash(lesson.tab(3).id));
  lesson.tab(3).freeze();
  await lesson.answer(host.quorate.start({ protocol: 'raft', voters: tabs.slice(0, 3).map(({ id }) => id) }));
  expect(host.quorate.status().running).toBe(true);
  warn.mockRestore();
});

test('a node that pauses at a step condition just as the run stops is not paused in the next run', async () => {
  const lesson = virtualClass(3, 3);
  const { host } = lesson;
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  await lesson.answer(host.quorate.step({ until: 'stand' }));
  lesson.advance(20);
  // The election timeout fires before the workers process the stop.
  const release = holdWorkerCommands();
  await lesson.answer(host.quorate.stop());
  lesson.advance(1_000);
  release();
  await expectWorkingRun(lesson);
});

test('the run pauses at a step condition even if the first report of it is lost', async () => {
  const lesson = virtualClass(3, 4);
  const { host, tabs } = lesson;
  const voter = lesson.tab(1);
  await lesson.answer(host.quorate.start({ protocol: 'raft', voters: [voter.id] }));
  leaderOf(lesson, [voter]);
  await lesson.answer(host.quorate.step({ until: 'commit' }));
  lesson.until(() => voter.quorate.status().until === 'commit');
  const send = vi.spyOn(voter.mesh, 'send').mockReturnValue('overflow');
  const pending = voter.quorate.submit(put);
  lesson.advance(500);
  send.mockRestore();
  lesson.until(() => tabs.every(({ quorate }) => quorate.status().stoppedAt === 'commit'));
  await lesson.answer(host.quorate.resume());
  expect(await lesson.answer(pending)).toMatchObject({ ok: true });
});

test.each(['request', 'reply'])(
  'a remote command completes when a full link refuses its %s',
  async (lost) => {
    const lesson = virtualClass(3, 5);
    const { host } = lesson;
    const other = lesson.tab(1);
    await lesson.answer(host.quorate.start({ protocol: 'raft' }));
    leaderOf(lesson, lesson.tabs);
    const { mesh } = lost === 'request' ? host : other;
    const send = mesh.send.bind(mesh);
    const full = vi
      .spyOn(mesh, 'send')
      .mockImplementation((peer, lane, frame) => (lane === 'control' ? 'overflow' : send(peer, lane, frame)));
    const outcome = host.quorate.submitAt(other.id, put).then(
      () => 'ok',
      (error: unknown) => error,
    );
    for (let step = 0; step < 10; step += 1) {
      await Promise.resolve();
      lesson.advance(50);
    }
    full.mockRestore();
    expect(await lesson.answer(outcome)).toEqual(
      lost === 'request' ? expect.objectContaining({ code: 'busy' }) : 'ok',
    );
  },
);
