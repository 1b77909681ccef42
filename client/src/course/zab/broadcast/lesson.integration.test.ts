// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { zabBroadcast } from './lesson.js';

testLesson('a ZAB leader pipelines proposals and commits them with a quorum', zabBroadcast, (at) => {
  const { leader, fast, slow } = at('predict').facts;
  const getIndexes = (step: 'predict' | 'quorum' | 'fifo') =>
    [leader, fast, slow].map((node) =>
      [at(step).observe(node)?.lastIndex, at(step).observe(node)?.commitIndex].join('/'),
    );
  expect(at('write').labels).toContain(at('write').observe(leader)?.detail['lastZxid']);
  expect(getIndexes('predict')).toEqual(['3/1', '3/1', '1/1']);
  expect(at('predict').labels).not.toContain('OK');
  expect(getIndexes('quorum')).toEqual(['3/3', '3/3', '1/1']);
  expect(at('quorum').labels).toEqual(
    expect.arrayContaining([
      'PROPOSAL tea',
      'delayed',
      'tea, soup',
      'ACK soup',
      '2 ACKs',
      'COMMIT soup',
      'OK',
    ]),
  );

  expect(getIndexes('fifo')).toEqual(['3/3', '3/3', '3/1']);
  const received = at('conclusion').events.flatMap((event) =>
    event.type === 'delivered' && event.node === slow
      ? `${event.info.kind} ${event.info.summary['index']}`
      : [],
  );
  expect(received.slice(-4)).toEqual(['Propose 2', 'Propose 3', 'Commit 2', 'Commit 3']);
  const digests = at('conclusion').events.flatMap((event) =>
    event.type === 'applied' && event.last === 3 ? event.digest : [],
  );
  expect(digests).toEqual(Array(3).fill(digests[0]));
  expect(at('conclusion').labels.filter((label) => label === 'dinner')).toHaveLength(3);
});

testExperiment(zabBroadcast, ({ value, result, run, labels }) => {
  const isCommitted = value <= 2;
  expect(result).toMatchObject({ isCommitted, copies: 5 - value });
  expect(run.messages('ClientResponses').some(({ answer }) => answer === 'yes')).toBe(isCommitted);
  expect(labels.includes('OK')).toBe(isCommitted);
  expect(labels).toContain(['5 ACKs', '4 ACKs', '3 ACKs', '2 ACKs, needs 3', '1 ACK, needs 3'][value]);
});
