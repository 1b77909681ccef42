import { expect, it } from 'vitest';
import { newNodeView } from '../../cluster/state/view-state/reduce.js';
import { emptyViewState } from '../../cluster/state/view-state/state.js';
import type { NarratedRun } from '../protocol-view.js';
import { reliableView } from './view.js';

it('names only suspects that are nodes of the run, because a report can be forged', () => {
  const observation = { detail: { suspects: 'jun forged' } };
  const nodes = new Map<string, object>([
    ['ada', { ...newNodeView('ada', 0), nodeState: 'running', observation }],
    ['jun', newNodeView('jun', 0)],
  ]);
  const run = {
    state: { ...emptyViewState('run'), nodes },
    quorum: { voters: [] },
    name: (node: string) => node,
  };
  const headline = reliableView.describeRun(run as unknown as NarratedRun, {
    sinceMs: 0,
    returned: [],
    withholding: [],
    ownCommand: null,
  })?.text;
  expect(headline).toContain('jun');
  expect(headline).not.toContain('forged');
});
