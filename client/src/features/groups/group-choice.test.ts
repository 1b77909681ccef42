import { beforeEach, expect, test } from 'vitest';
import { fakeTabInfo } from '../../../testing/api/tab.js';
import type { TabInfo } from '../../api/types.js';
import { findGroupPlanProblem, groupChoice } from './group-choice.js';

const tabs = (...ids: string[]): TabInfo[] => ids.map((id) => fakeTabInfo(id));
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
    observers: ['g'],
  });
});

test('regroups the tabs as they join and leave, unless the host has assigned the groups by hand', () => {
  groupChoice.choose(3);
  expect(groupChoice.plan(tabs('b', 'c', 'd', 'e', 'f', 'g'))?.groups[0]).toEqual(['b', 'c', 'd']);
  const plan = groupChoice.plan(seven);
  if (plan === null) throw new Error('Expected a plan after choosing a group size.');
  groupChoice.move(plan, 'a', 1);
  expect(groupChoice.isManual).toBe(true);
  expect(groupChoice.plan(tabs('a', 'b', 'd', 'e', 'f', 'g', 'h'))).toEqual({
    groups: [['b'], ['d', 'e', 'f', 'a']],
    observers: ['g', 'h'],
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
  expect(groupChoice.plan(tabs('a', 'b', 'c', 'd'))).toEqual({ groups: [['a', 'b', 'c']], observers: ['d'] });
});

test('reports the first group that cannot start, with the reason', () => {
  const ten = Array.from({ length: 10 }, (_, i) => `t${i}`);
  expect(findGroupPlanProblem({ groups: [], observers: ['a'] }, 'raft')).toEqual({ why: 'none', group: 0 });
  expect(findGroupPlanProblem({ groups: [['a'], ['b', 'c'], ten], observers: [] }, 'raft')).toEqual({
    why: 'few',
    group: 2,
  });
  expect(findGroupPlanProblem({ groups: [['a'], ten], observers: [] }, 'raft')).toEqual({
    why: 'many',
    group: 2,
  });
  const three = { groups: [['a'], ['b', 'c', 'd']], observers: [] };
  for (const protocol of ['raft', 'pbft']) expect(findGroupPlanProblem(three, protocol)).toBeNull();
});
