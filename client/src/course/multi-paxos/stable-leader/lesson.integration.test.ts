// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { stableLeader } from './lesson.js';

testLesson('a stable leader needs one round trip per command', stableLeader, (at) => {
  const { leader } = at('predict').facts;
  expect(at('predict').observe(leader)).toMatchObject({ role: 'leading', commitIndex: 1 });
  expect(at('predict').labels).toContain('Prepare 1');

  const { events, observe, labels } = at('skipped');
  const requests = events
    .slice(at('predict').events.length)
    .flatMap((event) => (event.type === 'sent' && event.to !== leader ? event.info.kind : []))
    .filter((kind) => kind === 'Prepare' || kind === 'Accept');
  expect(requests).toEqual(Array(4).fill('Accept'));
  expect(observe(leader)?.commitIndex).toBe(3);
  expect(labels.filter((label) => label.startsWith('phase'))).toEqual([
    'phase 1',
    'phase 2',
    'phase 2',
    'phase 2',
  ]);
  expect(labels).toContain('Prepare 1, slots ≥ 1');
});

testExperiment(stableLeader, ({ value, result, run, labels }) => {
  expect(run.notes('ballot-won')).toHaveLength(1 + value);
  expect(run.voters.map((node) => run.observe(node)?.commitIndex)).toEqual([3, 3, 3]);
  expect(result.roundTrips).toBe(4 + value);
  expect(labels).toContain(`round trips: ${4 + value}`);
  expect(labels.filter((label) => label.startsWith('phase'))).toHaveLength(result.roundTrips);
});
