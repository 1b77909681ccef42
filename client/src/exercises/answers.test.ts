import { quorateVersion } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { type Answer, readAnswers, writeAnswer } from './answers.js';

const answer: Answer = { exercise: 'lostWord', moves: [0, 1, 3, 2], name: 'Minji', why: 'Only she had it.' };

test('what is handed in is read from whatever was pasted around it', () => {
  const mail = `Dear Ms Kim,\r\n> ${writeAnswer(answer)}\r\nBye\n${writeAnswer(answer)}`;
  expect(readAnswers(mail)).toEqual({ answers: [answer], unread: [] });
  // Two of one name may both be there.
  const other = { ...answer, why: '새 리더의 로그가 기준이라서' };
  expect(readAnswers(`${writeAnswer(answer)}\n${writeAnswer(other)}`).answers).toEqual([answer, other]);
});

test('a mail program may break the line anywhere between words', () => {
  const broken = writeAnswer(answer).replaceAll(' ', '\n> ');
  expect(readAnswers(broken)).toEqual({ answers: [answer], unread: [] });
});

test('no name and no reason breaks the line', () => {
  const odd = { ...answer, name: ' a|b ', why: 'first\nsecond | third' };
  expect(readAnswers(writeAnswer(odd)).answers).toEqual([
    { ...answer, name: 'a b', why: 'first second third' },
  ]);
});

test('a line without its end takes nobody else’s, and a reason can hold no line of its own', () => {
  const other = { ...answer, name: 'Jun' };
  const cut = writeAnswer(answer).slice(0, -2);
  expect(readAnswers(`${cut}\nBye\n${writeAnswer(other)}`).answers).toEqual([answer, other]);
  const { answers, unread } = readAnswers(writeAnswer({ ...answer, why: writeAnswer(other) }));
  expect([answers.length, unread]).toEqual([1, []]);
});

test('whose line is no answer is named with the reason, and nobody can fill the page', () => {
  const mark = `quorate-${quorateVersion}`;
  for (const [bad = '', because, name = 'a'] of [
    [`${mark} constructor 0 | a | b |`, 'otherTask'],
    [`${mark} lostWord 9 | a | b |`, 'damaged'],
    [`${mark} lostWord 0..1 | a | b |`, 'damaged'],
    [`${mark} lostWord 0 | a`, 'damaged'],
    [`${mark} lostWord 0`, 'damaged', ''],
    [`${mark} lostWord ${'0.'.repeat(60)}0 | a | b |`, 'damaged'],
    ['quorate-1 lostWord 0 | a | b |', 'otherVersion'],
    ['quorate-9.9.9 lostWord 0 | a | b |', 'otherVersion'],
  ])
    expect(readAnswers(bad), bad).toMatchObject({ answers: [], unread: [{ name, because }] });
  const many = Array.from({ length: 2_000 }, (_, i) => writeAnswer({ ...answer, name: `${i}` }));
  const { answers, unread } = readAnswers(many.join('\n'));
  expect([answers.length, unread.length, unread[0]?.because]).toEqual([500, 500, 'tooMany']);
});
