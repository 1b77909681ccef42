// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { listExecutedCommands } from '../set-up.js';
import { recoveryAndDuplicates } from './lesson.js';

testLesson('a node recovers its log, and duplicates take effect once', recoveryAndDuplicates, (at) => {
  const { leader, follower } = at('recovered').facts;
  expect(at('disk').labels).toContain('in memory: 1 pizza');
  expect(at('missed').labels).toEqual(expect.arrayContaining(['crash: memory lost', 'executes #2']));
  const sinceRestart = at('recovered')
    .events.slice(at('missed').events.length)
    .filter(({ node }) => node === follower);
  const states = sinceRestart.flatMap((event) => (event.type === 'state' ? event.observation : []));
  expect(states.find(({ role }) => role === 'follower')).toMatchObject({
    epoch: 1,
    lastIndex: 1,
    detail: { votedFor: leader },
    commitIndex: 0,
    appliedIndex: 0,
  });
  const received = sinceRestart.flatMap((event) =>
    event.type === 'delivered' && event.info.entries > 0 ? event.message : [],
  );
  expect(received.filter((message) => message === received[0])).toHaveLength(2);
  expect(at('recovered').labels).toContain('already stored');

  expect(at('predict').observe(follower)?.lastIndex).toBe(2);
  expect(at('skipped').observe(follower)).toMatchObject({ lastIndex: 3, appliedIndex: 3 });
  expect(at('skipped').labels).toEqual(
    expect.arrayContaining(['OK (never sent)', '#2 already executed', 'skipped', '2 pizzas']),
  );
  expect(at('conclusion').labels).toEqual(
    expect.arrayContaining(['executes #1', 'executes #2', '#2 already executed']),
  );
  for (const node of [leader, follower])
    expect(listExecutedCommands(at('conclusion').events, node)).toHaveLength(2);
});

testExperiment(recoveryAndDuplicates, ({ value, result, run, labels }) => {
  const isOff = value === 'off';
  expect(result.isViolation).toBe(isOff);
  expect(run.eventsOf('delivery', run.voters[2]).map(({ sequence }) => sequence)).toEqual(
    isOff ? [1, 2, 3] : [1, 2],
  );
  expect(labels).toContain(isOff ? 'executes #2 again' : 'skipped');
});
