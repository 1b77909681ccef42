// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { getSuspects } from '../../../protocols/reliable/view.js';
import { failureDetection } from './lesson.js';

testLesson(
  'a slow node is suspected like a crashed one, until its messages arrive',
  failureDetection,
  (at) => {
    const { crashed, slow, late, observer } = at('predict').facts;
    const suspectsAt = (step: 'predict' | 'mistaken' | 'conclusion') =>
      getSuspects(at(step).observe(observer)).toSorted();
    expect(suspectsAt('predict')).toEqual([]);
    expect(suspectsAt('mistaken')).toEqual([crashed, slow].toSorted());
    expect(at('mistaken').observe(slow)).toBeDefined();
    expect(at('mistaken').labels).toEqual(
      expect.arrayContaining(['suspected', 'falsely suspected', 'trusted', '+300 ms']),
    );
    expect(suspectsAt('conclusion')).toEqual([crashed]);
    expect(
      at('conclusion')
        .notes('node-suspected')
        .filter(({ data }) => data['node'] === late),
    ).toEqual([]);
  },
);

testExperiment(failureDetection, ({ value, result, run, labels }) => {
  const [crashed, , , observer] = run.voters;
  const suspicions = run.notes('node-suspected', observer);
  // Each silence is a delay plus the 25 ms between a ping and a reply.
  const mistakes = [125, 325].filter((silenceMs) => silenceMs > value).length;
  expect(suspicions.filter(({ data }) => data['node'] !== crashed)).toHaveLength(mistakes);
  expect(result).toMatchObject({ mistakes, isViolation: mistakes > 0 });
  // The delayed heartbeats have arrived by the end of a trial.
  expect(labels).not.toContain('falsely suspected');

  const detection = suspicions.find(({ data }) => data['node'] === crashed) ?? expect.fail('not detected');
  const last = run
    .messages('Ping', 'Ack')
    .findLast(({ from, to, fate }) => from === crashed && to === observer && fate === 'delivered');
  expect(run.getTimeMs(detection) - Number(last?.tracked?.endMs)).toBeCloseTo(value, -1);
  expect(Math.abs(result.detectionMs - value)).toBeLessThan(25);
});
