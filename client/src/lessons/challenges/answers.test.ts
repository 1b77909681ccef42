import { quorateVersion } from '@quorate/shared/core';
import { describe, expect, test } from 'vitest';
import {
  type ChallengeAnswer,
  formatStudentAnswer,
  maxStudentAnswers,
  normaliseStudentName,
  type ParsedStudentAnswer,
  parseStudentAnswers,
  toStudentNameKey,
} from './answers.js';

const answer: ChallengeAnswer = {
  challenge: 'lostEntry',
  moves: [0, 1, 3, 2],
  name: 'Minji',
  why: 'Only she had it.',
};
const mark = `quorate-${quorateVersion}`;
const read = (pasted: string) => parseStudentAnswers(pasted).lines;

/**
 * Returns the parts of a parsed answer that affect its grade: the challenge, moves and student name, or the
 * parse problem.
 */
const graded = (line: ParsedStudentAnswer) =>
  'problem' in line
    ? line.problem
    : [line.challenge, line.moves, toStudentNameKey(line.name), line.isRenamed];

test('parsing pasted text returns each distinct student answer once and ignores the surrounding text', () => {
  const mail = `Dear Ms Kim,\r\n> ${formatStudentAnswer(answer)}\r\nMinji | CS | Seoul\n${formatStudentAnswer(answer)}`;
  expect(parseStudentAnswers(mail)).toEqual({ lines: [answer], omitted: 0 });
  const other = { ...answer, why: '새 리더의 로그가 기준이라서' };
  expect(read(`${formatStudentAnswer(answer)}\n${formatStudentAnswer(other)}`)).toEqual([answer, other]);
});

test('a student cannot inject an extra field or a second answer through their name or explanation', () => {
  const odd = { ...answer, name: ' a|b｜c ', why: 'first\nsecond | third' };
  expect(read(formatStudentAnswer(odd))).toEqual([{ ...answer, name: 'a b c', why: 'first second third' }]);
  for (const why of [formatStudentAnswer(answer), 'Quorate – 1', 'quorate-quorate-1', 'quorate|-1'])
    expect(read(formatStudentAnswer({ ...answer, why })).map(graded)).toEqual([graded(answer)]);
});

describe.each(['김민지', "Anne-Marie O'Brien", 'Tomás  Ruiz'])(
  'the line of text that a student submits as an answer, with the student name %s',
  (name) => {
    const line = formatStudentAnswer({ ...answer, name });
    const expected = graded({ ...answer, name });
    const other = { ...answer, name: 'Jun' };

    test.each<[string, string]>([
      ['decomposed', line.normalize('NFD')],
      ['given smart punctuation', line.replaceAll("'", '’').replaceAll('-', '–')],
      ['capitalised', line.replace('q', 'Q')],
      ['stripped of spaces', line.replaceAll(' ', '')],
      ['given other spaces', line.replaceAll(' ', '\u00a0 \u200b').replaceAll('.', '. ')],
      ['given full-width bars', line.replaceAll('|', '｜')],
      ['escaped for Markdown', line.replace(/[|.-]/g, '\\$&')],
      ['prefixed by a messenger', `[민지] [오후 3:01] ${line}`],
      ['put in quotes', `“${line}”`],
    ])('is still parsed after its text is %s', (_how, damaged) => {
      expect(read(damaged).map(graded)).toEqual([expected]);
    });

    test.each(['\n', '\r\n> > '])(
      'is still parsed when the line break %j is inserted at any position',
      (wrap) => {
        for (let at = 1; at < line.length; at += 1)
          expect(read(line.slice(0, at) + wrap + line.slice(at)).map(graded), `at ${at}`).toEqual([expected]);
      },
    );

    test('does not affect the next answer when its end is cut off', () => {
      for (let at = 'quorate-0'.length; at < line.length; at += 1) {
        const lines = read(`${line.slice(0, at)}\nBye\n${formatStudentAnswer(other)}`).map(graded);
        const hasName = line.slice(0, at).split('|').length > 2;
        expect(lines, `at ${at}`).toEqual([hasName ? expected : 'damaged', graded(other)]);
      }
    });

    test('is reported as damaged when its start is cut off', () => {
      for (let at = 1; at < line.indexOf(' |'); at += 1) {
        const lines = read(`${formatStudentAnswer(other)}\n${line.slice(at)}`);
        expect(lines.map(graded), `at ${at}`).toEqual([graded(other), 'damaged']);
        expect(toStudentNameKey(lines[1]?.name ?? '')).toBe(toStudentNameKey(name));
      }
    });
  },
);

test.each([
  [`${mark} constructor 0/0000 | a | b |`, 'damaged'],
  [`${mark} lostEntry 9/0000 | a | b |`, 'damaged'],
  [`${mark} lostEntry 0..1/0000 | a | b |`, 'damaged'],
  [`${mark} lostEntry ${'0.'.repeat(60)}0/0000 | a | b |`, 'damaged'],
  [`${mark} lostEntry 0 | a | b |`, 'damaged'],
  [`${mark} home-1x2y-3z AQAAAXZ9 | a | b |`, 'homework'],
  ['quorate-home-1 AQAAAXZ9 | a | b |', 'homework'],
  ['quorate-1 lostEntry 0 | a | b |', 'otherVersion'],
  ['quorate-9.9.9 lostEntry 0 | a | b |', 'otherVersion'],
  ['quorate-1.0.0 lostEntry 0 | a | b |', 'otherVersion'],
  [`${mark}1 lostEntry 0 | a | b |`, 'otherVersion'],
])('reports that the pasted answer %s cannot be graded, with the reason `%s`', (line, problem) => {
  expect(read(line)).toEqual([{ problem, name: 'a', excerpt: line.slice(0, 80) }]);
});

test('finds valid answers that follow thousands of junk lines', () => {
  const scraps = Array.from({ length: 5_000 }, (_, i) => `quorate-1 ${i}`);
  const { lines, omitted } = parseStudentAnswers(
    [...scraps, `${mark} lostEntry 0.1 | Jun`, formatStudentAnswer(answer)].join('\n'),
  );
  expect(lines.slice(-2)).toMatchObject([{ problem: 'damaged', name: 'Jun' }, answer]);
  expect([lines.length, lines.length + omitted]).toEqual([maxStudentAnswers, scraps.length + 2]);
});

test('does not truncate a student’s name inside an emoji', () => {
  expect(normaliseStudentName(`${'a'.repeat(59)}😀`)).toBe('a'.repeat(59));
});
