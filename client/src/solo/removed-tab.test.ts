import { queueEntryPrefix, queuePaths, storeLimits } from '@quorate/shared/store';
import { expect, test } from 'vitest';
import { tallyIn } from '../views/model/summaries.js';
import { type VirtualClass, virtualClass } from './virtual-class.js';

/** Starts a run in which the first `count` tabs vote, and one more does not. */
async function start(protocol: string, count: number): Promise<VirtualClass> {
  const lesson = virtualClass(count + 1, 1);
  const voters = lesson.tabs.slice(0, count).map(({ id }) => id);
  await lesson.answer(lesson.host.quorate.start({ protocol, voters }));
  return lesson;
}

test('a removed tab’s broadcast is excluded from the tally until the tab is readmitted', async () => {
  const lesson = await start('raft', 3);
  const { quorate } = lesson.host;
  const eve = lesson.tab(3);
  const tally = () => Object.fromEntries(tallyIn(quorate.status().nodes)?.tally ?? []);
  await lesson.answer(quorate.broadcast('pizza'));
  await lesson.answer(eve.quorate.broadcast('broccoli'));
  lesson.advance(1_000);
  expect(tally()).toEqual({ pizza: 1, broccoli: 1 });
  await lesson.answer(quorate.members.remove(eve.id));
  lesson.advance(1_000);
  expect(tally()).toEqual({ pizza: 1 });
  await lesson.answer(quorate.members.readmit(eve.id));
  lesson.advance(1_000);
  expect(tally()).toEqual({ pizza: 1, broccoli: 1 });
});

test('the reports of a removed voter are discarded', async () => {
  const lesson = await start('raft', 3);
  const { quorate } = lesson.host;
  const { id } = lesson.tab(2);
  lesson.until(() => id in quorate.status().nodes);
  await lesson.answer(quorate.members.remove(id));
  lesson.advance(1_000);
  expect(quorate.status().nodes).not.toHaveProperty(id);
});

test.each([
  ['raft', 3],
  ['pbft', 4],
])(
  '%s: a removed tab loses its queue places and locks, however long its session timeout',
  async (protocol, count) => {
    const lesson = await start(protocol, count);
    const { quorate } = lesson.host;
    const eve = lesson.tab(count);
    const queues = [...Object.values(queuePaths), '/lock'];
    const entry = { value: 'Eve', ephemeral: true, sequential: true, sessionMs: storeLimits.sessionMs.max };
    for (const queue of queues)
      await lesson.answer(eve.quorate.submit({ op: 'create', path: queueEntryPrefix(queue), ...entry }));
    await lesson.answer(quorate.members.remove(eve.id));
    lesson.advance(2_000);
    for (const path of queues)
      expect(await lesson.answer(quorate.submit({ op: 'list', path }))).toMatchObject({ paths: [] });
  },
);

test('the poll answers of a removed tab stop counting, before and after the result is revealed', async () => {
  const lesson = virtualClass(4, 1);
  const { quorate } = lesson.host;
  const [ada, eve, mal] = [lesson.tab(1), lesson.tab(2), lesson.tab(3)];
  await lesson.answer(
    quorate.questions.ask({ topic: 'own', about: ['Lunch?'], choices: ['pizza', 'broccoli'] }),
  );
  lesson.advance(1_000);
  for (const tab of [ada, eve, mal]) await lesson.answer(tab.quorate.questions.answer(tab === ada ? 0 : 1));
  await lesson.answer(quorate.questions.talk());
  await lesson.answer(quorate.members.remove(eve.id));
  expect(quorate.room().question?.counts).toEqual({ first: [1, 1], last: [1, 1] });
  await lesson.answer(quorate.questions.tell(0));
  await lesson.answer(quorate.members.remove(mal.id));
  lesson.advance(1_000);
  expect(ada.quorate.room().question).toMatchObject({ right: 0, counts: { first: [1, 0], last: [1, 0] } });
});
