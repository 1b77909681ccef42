import { expect, test } from 'vitest';
import type { QuestionInfo } from '../api/types.js';
import { virtualClass } from './virtual-class.js';
import type { VirtualTab } from './virtual-tab.js';

const asked = ({ quorate }: VirtualTab): QuestionInfo => {
  const { question } = quorate.room();
  if (question === null) throw new Error('there is no poll');
  return question;
};

const codeOf = (call: Promise<unknown>): Promise<unknown> =>
  call.then(
    () => null,
    (error: unknown) => (error instanceof Error && 'code' in error ? error.code : error),
  );

const lunch = { topic: 'own', about: ['What is for lunch?'], choices: ['kimbap', 'tea'] };

test('a poll reaches every tab, and only its owner sees the counts until the result is revealed', async () => {
  const lesson = virtualClass(5, 3);
  const { tabs, host } = lesson;
  const [, ada, jun, minji] = tabs as [VirtualTab, VirtualTab, VirtualTab, VirtualTab];
  const wall = lesson.watch();
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  await lesson.answer(host.quorate.questions.ask(lunch));
  lesson.until(() =>
    tabs.every(({ quorate }) => quorate.room().question !== null && quorate.status().paused),
  );

  await lesson.answer(ada.quorate.questions.answer(0));
  await lesson.answer(jun.quorate.questions.answer(0));
  lesson.until(() => wall.quorate.room().question?.answered === 2);
  expect(asked(wall)).toMatchObject({ asked: 4, phase: 'open', counts: null, own: null });
  expect(asked(ada)).toMatchObject({ own: 0, counts: null });
  expect(asked(host).counts).toEqual({ first: null, last: [2, 0] });

  await lesson.answer(host.quorate.questions.talk());
  lesson.until(() => asked(jun).phase === 'talk');
  await lesson.answer(jun.quorate.questions.answer(1));
  await lesson.answer(host.quorate.questions.close());
  lesson.until(() => tabs.every((tab) => asked(tab).phase === 'closed' && !tab.quorate.status().paused));
  expect(await lesson.answer(codeOf(minji.quorate.questions.answer(1)))).toBe('no-question');

  await lesson.answer(host.quorate.questions.tell(1));
  lesson.until(() => [...tabs, wall].every((tab) => asked(tab).phase === 'told'));
  expect(asked(wall)).toMatchObject({ right: 1, counts: { first: [2, 0], last: [1, 1] } });
  expect(asked(jun).own).toBe(1);

  await lesson.answer(host.quorate.questions.withdraw());
  lesson.until(() => tabs.every(({ quorate }) => quorate.room().question === null));
});

test('a tab that joins during a poll can answer immediately and is counted', async () => {
  const lesson = virtualClass(4, 9);
  const { host } = lesson;
  const late = lesson.tab(3);
  late.close();
  late.clearStorage();
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  await lesson.answer(host.quorate.questions.ask(lunch));
  lesson.until(() => asked(host).asked === 2);
  late.open();
  lesson.until(() => late.room.info().question?.phase === 'open', 5_000);
  await lesson.answer(late.quorate.questions.answer(1), 1_000);
  expect(asked(late).own).toBe(1);
  lesson.until(() => asked(host).answered === 1, 1_000);
  expect(asked(host)).toMatchObject({ asked: 3, counts: { last: [0, 1] } });
});

test('every tab shows the reason for a pause until the run resumes', async () => {
  const lesson = virtualClass(4, 6);
  const { tabs, host } = lesson;
  const wall = lesson.watch();
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  const read = (stoppedAt: string | null): void =>
    lesson.until(() => [...tabs, wall].every(({ quorate }) => quorate.status().stoppedAt === stoppedAt));
  await lesson.answer(host.quorate.pause(undefined, 'question'));
  read('question');
  const bad = 'lunch' as 'words';
  expect(await lesson.answer(codeOf(host.quorate.pause(undefined, bad)))).toBe('bad-options');
  await lesson.answer(host.quorate.resume());
  read(null);
});

test('poll answers survive a reload of both the host and the student', async () => {
  const lesson = virtualClass(3, 5);
  const { tabs, host } = lesson;
  const ada = lesson.tab(1);
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  await lesson.answer(host.quorate.questions.ask(lunch));
  lesson.until(() => ada.quorate.room().question !== null);
  await lesson.answer(ada.quorate.questions.answer(1));
  for (const tab of [host, ada]) {
    tab.close();
    tab.open();
    lesson.until(() => tab.room.lab?.alive === true && tab.quorate.status().running);
  }
  expect(asked(host).counts?.last).toEqual([0, 1]);
  expect(asked(ada).own).toBe(1);
  lesson.until(() => tabs.every((tab) => asked(tab).answered === 1));
});

test('during a poll, rejects crashes, resuming, invalid answers and host-only calls from students', async () => {
  const lesson = virtualClass(3, 6);
  const { host } = lesson;
  const ada = lesson.tab(1);
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  expect(await lesson.answer(codeOf(ada.quorate.questions.ask(lunch)))).toBe('not-host');
  expect(await lesson.answer(codeOf(ada.quorate.questions.answer(0)))).toBe('no-question');
  expect(await lesson.answer(codeOf(host.quorate.questions.ask({ ...lunch, choices: ['one'] })))).toBe(
    'bad-options',
  );
  await lesson.answer(host.quorate.questions.ask(lunch));
  lesson.until(() => ada.quorate.room().question !== null);
  expect(await lesson.answer(codeOf(ada.quorate.crash()))).toBe('question-stands');
  expect(await lesson.answer(codeOf(ada.quorate.questions.answer(2)))).toBe('bad-options');
  expect(await lesson.answer(codeOf(ada.quorate.questions.tell(0)))).toBe('not-allowed');
  // Resuming would reveal the answer to students who have not answered yet.
  expect(await lesson.answer(codeOf(host.quorate.resume()))).toBe('question-stands');
  await lesson.answer(host.quorate.questions.withdraw());
  lesson.until(() => ada.quorate.room().question === null);
  await lesson.answer(ada.quorate.crash());
});

test('a poll ends with its run and does not restrict students in the next run', async () => {
  const lesson = virtualClass(3, 7);
  const { host } = lesson;
  const ada = lesson.tab(1);
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  await lesson.answer(host.quorate.questions.ask(lunch));
  await lesson.answer(host.quorate.stop());
  expect(host.quorate.room().question).toBeNull();
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  lesson.until(() => ada.quorate.status().running);
  await lesson.answer(ada.quorate.crash());
});

/** Opens a poll and closes the host's tab. Returns once the student's tab has noticed. */
async function pollWithoutHost() {
  const lesson = virtualClass(3, 8);
  const { host } = lesson;
  const ada = lesson.tab(1);
  await lesson.answer(host.quorate.questions.ask(lunch));
  lesson.until(() => ada.quorate.room().question !== null);
  lesson.advance(1_000);
  host.close();
  lesson.until(() => !ada.room.links.isHere(host.id), 60_000);
  return { lesson, host, ada };
}

test('retries a poll answer until the host is back, and counts the latest choice', async () => {
  const { lesson, host, ada } = await pollWithoutHost();
  const calls = Promise.all([0, 1].map((choice) => codeOf(ada.quorate.questions.answer(choice))));
  lesson.advance(20_000);
  expect(asked(ada)).toMatchObject({ own: null, pending: 1 });
  host.open();
  expect(await lesson.answer(calls)).toEqual([null, null]);
  expect(asked(ada)).toMatchObject({ own: 1, pending: null });
  expect(asked(host).counts?.last).toEqual([0, 1]);
});

test('sends a pending poll answer after the student reloads', async () => {
  const { lesson, host, ada } = await pollWithoutHost();
  void codeOf(ada.quorate.questions.answer(1));
  lesson.advance(1_000);
  ada.close();
  ada.open();
  host.open();
  lesson.until(() => ada.room.info().question?.own === 1);
  expect(asked(host).counts?.last).toEqual([0, 1]);
});

test('sends a changed poll answer even if the first one was still in flight', async () => {
  const lesson = virtualClass(3, 8);
  const ada = lesson.tab(1);
  await lesson.answer(lesson.host.quorate.questions.ask(lunch));
  lesson.until(() => ada.quorate.room().question !== null);
  await lesson.answer(Promise.all([0, 1].map((choice) => ada.quorate.questions.answer(choice))));
  expect(asked(lesson.host).counts?.last).toEqual([0, 1]);
});

test('rejects a pending answer when the poll is withdrawn', async () => {
  const lesson = virtualClass(3, 8);
  const { host } = lesson;
  const [ada, jun] = [lesson.tab(1), lesson.tab(2)];
  await lesson.answer(host.quorate.members.appoint(jun.id));
  await lesson.answer(host.quorate.questions.ask(lunch));
  lesson.until(() => [ada, jun].every(({ quorate }) => quorate.room().question !== null));
  host.close();
  const call = codeOf(ada.quorate.questions.answer(0));
  lesson.advance(20_000);
  await lesson.answer(jun.quorate.questions.withdraw());
  expect(await lesson.answer(call)).toBe('no-question');
});
