// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { findSlot, listExecutedCommands, listViolatedInvariants } from '../queries.js';
import { byzantinePrimary } from './lesson.js';

testLesson(
  'only one of two conflicting requests prepares, and the next view executes it',
  byzantinePrimary,
  (at) => {
    const { matching, deceived } = at('prepared').facts;
    const backups = [...matching, deceived];
    const listAccepted = (node: string) =>
      at('predict').events.flatMap((event) =>
        event.type === 'proposed' && event.node === node ? event.entries.map(([, command]) => command) : [],
      );
    expect(backups.map(listAccepted)).toEqual([['pizza'], ['pizza'], ['tea']]);
    expect(at('requests').labels).toContain('#1 ?');
    expect(at('predict').labels).not.toContain('#1 ?');

    const slotsAt = (step: 'predict' | 'prepared') =>
      backups.map((node) => findSlot(at(step).observe(node), 1));
    expect(slotsAt('predict').map((slot) => slot?.phase)).toEqual(Array(3).fill('pre-prepared'));
    expect(slotsAt('prepared')).toMatchObject([
      { phase: 'prepared', prepares: 3, commits: 2 },
      { phase: 'prepared', prepares: 3, commits: 2 },
      { phase: 'pre-prepared', prepares: 2 },
    ]);
    expect(at('prepared').labels).toEqual(
      expect.arrayContaining(['Byzantine', 'pizza', 'tea', 'prepared', 'no quorum']),
    );
    expect(at('prepared').labels).toContainEqual(expect.stringMatching(/’s 2 = pre-prepare \+ own prepare$/));
    expect(
      at('viewChange')
        .notes('view-change')
        .find(({ node }) => node === deceived)?.data,
    ).toMatchObject({ reason: 'others-left' });

    const { facts, events, observe } = at('conclusion');
    for (const node of backups) {
      expect(listExecutedCommands(at('viewChange').events, node)).toEqual([]);
      expect(observe(node)).toMatchObject({ epoch: 1, leader: facts.successor });
      expect(listExecutedCommands(events, node)).toEqual(['pizza']);
    }
  },
);

testExperiment(byzantinePrimary, ({ value, result, run, safety }) => {
  const backups = run.voters.slice(1);
  const accepted = backups.map((node) => run.eventsOf('proposed', node)[0]?.entries[0]?.[1] ?? 'nothing');
  expect(accepted.join(', ')).toBe(byzantinePrimary.text.value.experiment([]).formatValue(value));
  const executed = accepted.filter((_, i) => run.observe(backups[i] ?? '')?.slots?.executed === 1);
  expect(executed.join()).toBe(
    { same: 'pizza,pizza,pizza', oneTea: 'pizza,pizza', twoTeas: 'tea,tea', oneEach: '' }[value],
  );
  expect(result).toEqual({ isViolation: false, executed });
  expect(listViolatedInvariants(safety)).toEqual([]);
});
