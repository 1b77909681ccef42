import { afterEach, expect, it } from 'vitest';
import { findLesson } from '../../course/curriculum.js';
import { enableRedaction } from '../../ui/redaction/redact.js';
import { getStepText } from './step-text.js';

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
