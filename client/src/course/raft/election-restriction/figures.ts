import type { Figure } from '../../../figure/figure.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { logs } from '../../../figure/parts/logs.js';
import { network } from '../../../figure/parts/network.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import {
  clientId,
  describeAppends,
  describeClient,
  describeElection,
  describeLastCommand,
  describeNode,
  flagConflicts,
  markEntries,
} from '../figure-parts.js';

/** The two rivals are above each other, which leaves space for the long labels of their messages. */
const places = {
  leader: { x: 0.13, y: 0.1 },
  successor: { x: 0.87, y: 0.1 },
  behind: { x: 0.58, y: 0.9, card: { width: 152, rowCount: 2 } },
  client: { x: 0.08, y: 0.9 },
};

export function drawReplication(run: TracedRun): Figure {
  const [leader = ''] = run.voters;
  const appends = describeAppends(run, leader).filter(({ to }) => !run.isCut(leader, to));
  return drawCluster(run, run.isUp(leader) ? [...describeLastCommand(run, leader), ...appends] : []);
}

/** Draws the election of the node that is behind, and then the entries that it sends if it has won. */
export function drawElection(run: TracedRun): Figure {
  const [, successor = '', behind = ''] = run.voters;
  const election = describeElection(run, behind, { showsLastEntry: true });
  const votes = election.filter(({ to }) => to === behind);
  const appends = describeAppends(run, behind);
  if (appends.length > 0)
    return drawCluster(run, [...votes, ...describeLastCommand(run, behind), ...appends]);
  const isRefused = run.notes('vote-refused', successor).length > 0;
  return drawCluster(run, election, isRefused ? [successor, behind] : []);
}

export function drawRepair(run: TracedRun): Figure {
  const [, successor = ''] = run.voters;
  const appends = describeAppends(run, successor);
  return drawCluster(run, appends.length === 0 ? describeElection(run, successor) : appends);
}

/** Marks the last entry of each node in `compared`. */
function drawCluster(run: TracedRun, arrows: readonly Arrow[], compared: readonly string[] = []): Figure {
  const [leader = '', successor = '', behind = ''] = run.voters;
  const actors = [
    { ...describeNode(run, leader), ...places.leader },
    { ...describeNode(run, successor), ...places.successor },
    { ...describeNode(run, behind), ...places.behind },
    ...(arrows.some(({ from }) => from === clientId) ? [{ ...describeClient(), ...places.client }] : []),
  ];
  const cuts = run.isUp(leader) && run.isCut(leader, behind) ? [[leader, behind] as const] : [];
  const rows = markEntries(
    run,
    (node, index) => compared.includes(node) && index === run.observe(node)?.lastIndex,
  );
  return [
    network({ actors, arrows, cuts, isNumbered: true }),
    logs({ rows: flagConflicts(rows), columns: 2, hasHistory: true }),
  ];
}
