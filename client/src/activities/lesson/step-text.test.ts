import { afterEach, expect, it } from 'vitest';
import { findLesson } from '../../course/curriculum.js';
import { enableRedaction } from '../../ui/redaction/redact.js';
import { lessonLanguage } from '../../ui/text/example-values.js';
import { markUpNodeName, parseSentenceMarkup } from '../../ui/text/sentence.js';
import { fillTemplate, getStepText, markUpExampleValues } from './step-text.js';

afterEach(() => enableRedaction(() => undefined));

it('redacts the words that the host has hidden', () => {
  const { lesson } = findLesson('election-restriction') ?? expect.unreachable();
  const scene = { step: 'conclusion', facts: { successor: 'a', behind: 'b', tea: 'durian' } };
  const getHeadline = () => getStepText(lesson, scene, () => undefined).headline;
  expect(getHeadline()).toContain('durian');
  enableRedaction(() => ['durian']);
  expect(getHeadline()).not.toContain('durian');
});

it('describes an experiment with the lesson’s example values, whatever this page’s language', () => {
  const { lesson } = findLesson('election-restriction') ?? expect.unreachable();
  const scene = { step: 'explore', facts: { behind: 'b', tea: '녹차' } };
  expect(getStepText(lesson, scene, () => undefined).body).toContain('녹차');
});

it('adapts a Korean particle to the fact before it, and leaves other endings alone', () => {
  expect(fillTemplate('{a}가 {b}을 {a}와의 {b}이므로', { a: '하준', b: '민지' })).toBe(
    '하준이 민지를 하준과의 민지이므로',
  );
});

it('expands neither unknown placeholders nor those in a student’s name', () => {
  expect(fillTemplate('{constructor} {a} {b}', { a: '{b}', b: ['x', 'y'] })).toBe(
    '{constructor} {b} x and y',
  );
});

it.each([
  ['en', `${markUpNodeName('tea')} has pizza, instead of a team’s red soup.`, ['pizza', 'soup']],
  ['ko', '피자가 녹차로 바뀝니다.', ['피자', '녹차']],
] as const)('marks up the example values in a text, and no name or other word (%s)', (code, text, values) => {
  lessonLanguage.value = code;
  const quoted = parseSentenceMarkup(markUpExampleValues(text)).filter(({ kind }) => kind === 'quote');
  lessonLanguage.value = undefined;
  expect(quoted.map((piece) => piece.text)).toEqual(values);
});

it('limits the length of a text that repeats a large fact', () => {
  expect(fillTemplate('{a}'.repeat(2_500), { a: 'x'.repeat(8_000) })).toHaveLength(2_000);
});
