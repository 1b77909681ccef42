import { expect, it } from 'vitest';
import { traceRun } from '../../../testing/lessons/check-figure.js';
import { LessonSession } from '../../activities/lesson/lesson-session.js';
import { findLesson } from '../curriculum.js';
import { drawRivalRequests } from './figure-parts.js';

it('labels pending requests in the language of the tab that submitted them', async () => {
  const session = new LessonSession(findLesson('byzantine-primary') ?? expect.fail('no lesson'));
  await session.replayTo({ step: 1, choices: {} });
  const [panel] = drawRivalRequests(
    traceRun(session.cluster, undefined, { facts: { pizza: '피자', tea: '녹차' } }),
  );
  const drawn = JSON.stringify(panel.draw({ x: 0, y: 0, width: 600, height: 400 }));
  expect(drawn).toContain('녹차');
  expect(drawn).not.toMatch(/"(pizza|tea)"/);
});
