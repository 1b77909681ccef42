import { beforeEach, expect, test } from 'vitest';
import { tab } from '../../api/testing/tab.js';
import type { TabInfo } from '../../api/types.js';
import { groupChoice, planProblem } from './group-choice.js';

const tabs = (...ids: string[]): TabInfo[] => ids.map((id) => tab(id));
const seven = tabs('a', 'b', 'c', 'd', 'e', 'f', 'g');

beforeEach(() => groupChoice.choose(null));

test('plans a single cluster until a group size is chosen', () => {
  expect(groupChoice.plan(seven)).toBeNull();
  groupChoice.choose(3);
  expect(groupChoice.plan(seven)).toEqual({
    groups: [
      ['a', 'b', 'c'],
      ['d', 'e', 'f'],
    ],
    rest: ['g'],
  });
});

test('updates a suggested plan as tabs come and go, but keeps the assignments of a manual plan', () => {
  groupChoice.choose(3);
  expect(groupChoice.plan(tabs('b', 'c', 'd', 'e', 'f', 'g'))?.groups[0]).toEqual(['b', 'c', 'd']);
  const plan = groupChoice.plan(seven);
  if (plan === null) throw new Error('Expected a plan after choosing a group size.');
  groupChoice.move(plan, 'a', 1);
  expect(groupChoice.isByHand).toBe(true);
  expect(groupChoice.plan(tabs('a', 'b', 'd', 'e', 'f', 'g', 'h'))).toEqual({
    groups: [['b'], ['d', 'e', 'f', 'a']],
    rest: ['g', 'h'],
  });
  groupChoice.suggest();
  expect(groupChoice.plan(seven)).toEqual(plan);
});

test('appends a new group at the end and removes a group that becomes empty', () => {
  const move = (node: string, group: number | null): void => {
    const plan = groupChoice.plan(tabs('a', 'b', 'c', 'd'));
    if (plan !== null) groupChoice.move(plan, node, group);
  };
  groupChoice.choose(3);
  move('d', 1);
  expect(groupChoice.plan(tabs('a', 'b', 'c', 'd'))?.groups).toEqual([['a', 'b', 'c'], ['d']]);
  move('d', null);
  expect(groupChoice.plan(tabs('a', 'b', 'c', 'd'))).toEqual({ groups: [['a', 'b', 'c']], rest: ['d'] });
});

test('reports the first group that cannot start, with the reason', () => {
  const ten = Array.from({ length: 10 }, (_, i) => `t${i}`);
  expect(planProblem({ groups: [], rest: ['a'] }, 'raft')).toEqual({ why: 'none', group: 0 });
  expect(planProblem({ groups: [['a'], ['b', 'c'], ten], rest: [] }, 'raft')).toEqual({
    why: 'few',
    group: 2,
  });
  expect(planProblem({ groups: [['a'], ten], rest: [] }, 'raft')).toEqual({ why: 'many', group: 2 });
  const three = { groups: [['a'], ['b', 'c', 'd']], rest: [] };
  for (const protocol of ['raft', 'pbft']) expect(planProblem(three, protocol)).toBeNull();
});
