import { expect, test } from 'vitest';
import { tallyIn } from '../views/model/summaries.js';
import { virtualClass } from './virtual-class.js';

const words = { about: 'What is for lunch?', ready: ['kimbap', 'pizza'], typing: false };

test('only the host can set the preset messages, and an empty list is rejected', async () => {
  const lesson = virtualClass(3, 1);
  const { host, tabs } = lesson;
  await lesson.answer(host.quorate.setWords(words));
  lesson.until(() => tabs.every(({ room }) => room.info().words?.ready.join() === 'kimbap,pizza'));
  const refused = async (asked: Promise<void>): Promise<unknown> =>
    lesson.answer(asked.then(null, (error: unknown) => error));
  expect(await refused(lesson.tab(2).quorate.setWords(words))).toMatchObject({ code: 'not-host' });
  const nothing = { ...words, ready: [] };
  expect(await refused(host.quorate.setWords(nothing))).toMatchObject({
    code: 'bad-options',
    message: expect.stringContaining('ready is empty') as string,
  });
});

test('a non-voter sees the tally of each tab’s latest message and the state of every voter', async () => {
  const lesson = virtualClass(5, 1);
  const { host, tabs } = lesson;
  const voters = tabs.slice(0, 3).map(({ id }) => id);
  await lesson.answer(host.quorate.start({ protocol: 'raft', voters }));
  const say = (i: number, word: string) => lesson.answer(lesson.tab(i).quorate.broadcast(word));
  for (const [i, word] of [
    [1, 'pizza'],
    [3, 'kimbap'],
    [4, 'pizza'],
    [1, 'kimbap'],
  ] as const)
    await say(i, word);
  const { quorate } = lesson.tab(4);
  lesson.until(() => tallyIn(quorate.status().nodes)?.tally[0]?.[1] === 2);
  expect(tallyIn(quorate.status().nodes)?.tally).toEqual([
    ['kimbap', 2],
    ['pizza', 1],
  ]);
  lesson.until(() => voters.every((id) => quorate.status().nodes[id]?.observation.leader));
});

test('a hidden word stays hidden for all tabs, across late joins and a host reload, until it is shown again', async () => {
  const lesson = virtualClass(3, 1);
  const { host, tabs } = lesson;
  const isHidden = (word: string) => tabs.every(({ room }) => room.info().hiddenWords.includes(word));
  await lesson.answer(host.quorate.hideWord('pizza'));
  lesson.until(() => isHidden('pizza'));
  const late = lesson.watch();
  lesson.until(() => late.room.info().hiddenWords.includes('pizza'));
  host.close();
  host.open();
  lesson.advance(1_000);
  expect(isHidden('pizza')).toBe(true);
  await lesson.answer(host.quorate.showWord('pizza'));
  lesson.until(() => late.room.info().hiddenWords.length === 0);
});

test('treats a hidden word with line breaks as one entry, and rejects punctuation-only words', async () => {
  const lesson = virtualClass(2, 1);
  const { quorate } = lesson.host;
  await lesson.answer(quorate.hideWord('a\n\nthe'));
  lesson.until(() => lesson.tab(1).room.info().hiddenWords.join('|') === 'a\n\nthe');
  for (const sign of ['=', '…', '\u2069']) {
    const refused = await lesson.answer(quorate.hideWord(sign).then(null, (error: unknown) => error));
    expect(refused).toMatchObject({ code: 'bad-options' });
  }
});
