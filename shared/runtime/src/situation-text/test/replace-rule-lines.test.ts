import { expect, it } from 'vitest';
import type { Situation } from '../../situation/index.js';
import { readSituation } from '../read.js';
import { replaceRuleLines } from '../replace-rule-lines.js';

function replace(text: string, changes: Pick<Situation, 'disabledRules' | 'quorumSizes'>): string {
  const { quorumSizes: _, ...situation } = readSituation(text).situation ?? expect.fail(text);
  return replaceRuleLines(text, { ...situation, ...changes });
}

it('adds, replaces and removes only the lines of the rules', () => {
  const typed = 'Ada: [1, 1]\nJun:  1 2\nLea: 1';
  const changed = replace(typed, { disabledRules: ['save-vote'], quorumSizes: { quorumSize: 1 } });
  expect(changed).toBe(`rules off: save-vote\nquorum: 1\n${typed}`);
  expect(replace(changed, { disabledRules: [], quorumSizes: { quorumSize: 3 } })).toBe(`quorum: 3\n${typed}`);
  expect(replace(`${typed}\nwithout: save the vote\n정족수: 3`, { disabledRules: [] })).toBe(typed);
});

it('removes a line that sets the quorums of both phases', () => {
  const text = replace('protocol: paxos\nq1 = 1, q2 = 3\nA:\nB:\nC:', { disabledRules: [] });
  expect(readSituation(text).situation).toMatchObject({ protocol: 'paxos', disabledRules: [] });
  expect(text).not.toContain('q1');
});
