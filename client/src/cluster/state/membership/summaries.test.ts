import type { Observation } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import type { NodeSummary } from '../../../api/types.js';
import { getLatestMessageCounts } from './summaries.js';

function summary(observation: Partial<Observation>, tally: NodeSummary['tally'] = []): NodeSummary {
  const seen: Observation = {
    role: 'follower',
    epoch: 2,
    leader: null,
    firstIndex: 1,
    lastIndex: 0,
    commitIndex: 0,
    appliedIndex: 0,
    logEpochs: [[1, 1]],
    detail: {},
    ...observation,
  };
  return { observation: seen, applied: null, decided: [], tally };
}

test('takes the tally of users’ messages from the most up-to-date node', () => {
  const old = summary({ commitIndex: 3 }, [['tea', 1]]);
  const newest = summary({ commitIndex: 7 }, [['bulgogi', 2]]);
  expect(getLatestMessageCounts({ a: old, b: newest })).toEqual({ reporter: 'b', tally: [['bulgogi', 2]] });
  expect(getLatestMessageCounts({ a: old, b: newest, c: newest }, (node) => node !== 'b')?.reporter).toBe(
    'c',
  );
  expect(getLatestMessageCounts({ a: old })).toEqual({ reporter: 'a', tally: [['tea', 1]] });
  expect(getLatestMessageCounts({})).toBeNull();
});
