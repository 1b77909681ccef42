import { expect, it } from 'vitest';
import { formatStatement } from './statement.js';

it('prints lists and stages, and wraps Korean and code by their width', () => {
  const statement = [
    { title: 'Rules', items: ['Call `node.send(to, m)` once.', '모든 노드가 값을 정확히 한 번 전달'] },
  ];
  const stages = [{ id: 'a', title: 'A', goal: 'Start.', statement: ['Only here.'] }];
  expect(formatStatement({ title: 'Ping', summary: 'Reply.', statement, stages }, 24).split('\n')).toEqual([
    'Ping: Reply.',
    '',
    'Rules:',
    '  - Call',
    '    `node.send(to, m)`',
    '    once.',
    '  - 모든 노드가 값을',
    '    정확히 한 번 전달',
    '',
    '== A (--stage a) ==',
    '',
    'Start.',
    '',
    'Only here.',
  ]);
});
