import { expect, it } from 'vitest';
import { newNodeView } from '../../cluster/state/view-state/reduce.js';
import { emptyViewState } from '../../cluster/state/view-state/state.js';
import type { NarratedRun } from '../protocol-view.js';
import { reliableView } from './view.js';

it('names only suspects that are nodes of the run, because a report can be forged', () => {
  const observation = { detail: { suspects: 'jun forged' } };
  const nodes = new Map([
    ['ada', newNodeView('ada', 0)],
    ['jun', newNodeView('jun', 0)],
  ]);
  const empty = emptyViewState('run');
  const members = new Map([['ada', { isUp: true, role: 'member', observation }]]);
  const run = {
    state: { ...empty, nodes, narration: { ...empty.narration, members } },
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
