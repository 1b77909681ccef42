import type { Figure } from '../../figure/figure.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import { logs } from '../../figure/parts/logs.js';
import { network, triangle } from '../../figure/parts/network.js';
import type { TracedRun } from '../../figure/traced-run.js';
import { describeAppends, describeElection, describeLogs, describeNode } from '../figure-parts.js';

export function drawReplication(run: TracedRun): Figure {
  const [leader = ''] = run.voters;
  return drawCluster(
    run,
    run.isUp(leader) ? describeAppends(run, leader).filter(({ to }) => !run.isCut(leader, to)) : [],
  );
}

/** Draws the election of the node that is behind, and then the entries that it sends if it has won. */
export function drawElection(run: TracedRun): Figure {
  const [, , behind = ''] = run.voters;
  const [election, appends] = [
    describeElection(run, behind, { showsLastEntry: true }),
    describeAppends(run, behind),
  ];
  return drawCluster(
    run,
    appends.length === 0 ? election : [...appends, ...election.filter(({ to }) => to === behind)],
  );
}

export function drawRepair(run: TracedRun): Figure {
  const [, successor = ''] = run.voters;
  const appends = describeAppends(run, successor);
  return drawCluster(run, appends.length === 0 ? describeElection(run, successor) : appends);
}

function drawCluster(run: TracedRun, arrows: readonly Arrow[]): Figure {
  const [leader = '', successor = '', behind = ''] = run.voters;
  const actors = [
    { ...describeNode(run, leader), ...triangle.top },
    { ...describeNode(run, successor), ...triangle.left },
    { ...describeNode(run, behind), ...triangle.right },
  ];
  const cuts = run.isUp(leader) && run.isCut(leader, behind) ? [[leader, behind] as const] : [];
  return [network({ actors, arrows, cuts }), logs({ rows: describeLogs(run), columns: 2, hasHistory: true })];
}
