import type { Stage } from '../../stage/stage.js';
import type { LabMove } from '../lab.js';
import { isIsolated } from './cluster.js';

/** Returns the moves of the nodes that are up. A label names its node unless that is the tab's own. */
export function offerMoves(stage: Stage, moves: readonly LabMove[]): readonly LabMove[] {
  const { nodes, hasSharedClock } = stage.cluster;
  return moves.flatMap((move) => {
    const tab = nodes.peek().find(({ id }) => id === move.node);
    if (tab === undefined || !stage.isUp(tab.id)) return [];
    return tab.self && !hasSharedClock ? move : { ...move, label: `${tab.name}: ${move.label}` };
  });
}

/** Offers moves of which any one will do, at nodes that have links. A learner who is alone gets only the first. */
export function offerAlternatives(stage: Stage, moves: readonly LabMove[]): readonly LabMove[] {
  const offered = offerMoves(stage, moves).filter(({ node }) => !isIsolated(stage, node));
  return stage.cluster.hasSharedClock ? offered.slice(0, 1) : offered;
}
