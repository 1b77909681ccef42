// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { logReplication } from './lesson.js';

testLesson('the leader is the first to append an entry, and the first to apply it', logReplication, (at) => {
  const { leader, follower, lagging } = at('log').facts;
  const voters = [leader, follower, lagging];
  const storing = (step: 'append' | 'predict') =>
    voters.filter((node) => at(step).observe(node)?.detail['durableIndex'] === 2);
  const applying = (step: 'predict' | 'applied' | 'conclusion') =>
    voters.filter((node) => at(step).observe(node)?.appliedIndex === 2);
  expect(at('log').labels.join()).not.toContain('tea');
  expect(storing('append')).toEqual([leader]);
  expect(voters.map((node) => at('append').observe(node)?.lastIndex)).toEqual([2, 1, 1]);
  expect(at('append').observe(leader)?.progress).toMatchObject({
    [follower]: { match: 1 },
    [lagging]: { match: 1 },
  });
  expect(at('append').labels).toEqual(
    expect.arrayContaining(['2. in own log', '3. AppendEntries', '(not sent yet)']),
  );
  expect(storing('predict')).toEqual([leader, follower]);
  expect(applying('predict')).toEqual([]);
  expect(applying('applied')).toEqual([leader]);
  expect(at('applied').labels).toEqual(
    expect.arrayContaining([
      '1. write tea',
      '2. in own log',
      '3. AppendEntries',
      '4. stored',
      '5. OK',
      '2 copies',
    ]),
  );
  expect(at('conclusion').labels).toContain('commit index 2');
  expect(applying('conclusion')).toEqual(voters);
  for (const node of [follower, lagging]) {
    const events = at('conclusion').events.filter((event) => event.node === node);
    const notified = events.findIndex(
      (event) =>
        event.type === 'delivered' &&
        event.info.kind === 'AppendEntries' &&
        event.info.summary['leaderCommit'] === 2,
    );
    expect(notified).toBeGreaterThanOrEqual(0);
    expect(events.findIndex((event) => event.type === 'applied' && event.last === 2)).toBeGreaterThan(
      notified,
    );
  }

  const digests = at('conclusion').events.flatMap((event) =>
    event.type === 'applied' && event.last === 2 ? event.digest : [],
  );
  expect(new Set(digests).size).toBe(1);
});

testExperiment(logReplication, ({ value, result, run, labels }) => {
  const [leader = '', ...survivors] = run.voters;
  expect(result.outcome).toBe({ oneDisk: 'lost', twoDisks: 'unconfirmed', replied: 'confirmed' }[value]);
  expect(run.getClientExchange(leader)).toHaveLength(value === 'replied' ? 2 : 1);
  expect(labels.filter((label) => label.endsWith('on disk'))).toEqual([
    'tea on disk',
    'soup on disk',
    'soup on disk',
  ]);
  for (const node of survivors)
    expect(run.log(node).cells.map(({ text }) => text)).toEqual(
      value === 'oneDisk' ? ['pizza', 'soup'] : ['pizza', 'tea', 'soup'],
    );
});
