import type { NodeId } from '@quorate/shared/core';
import { islandsOf, type Scene } from '../../story/index.js';
import { nextTimer } from '../model/looks.js';
import { quorumOf } from '../quorum.js';
import type { Screen } from '../screen.js';
import { knownLies } from './known-lies.js';

/** Collects the live state of the displayed run that polls depend on. Reads signals. */
export function sceneOf(screen: Screen): Scene {
  const view = screen.store.now.value;
  const nowMs = screen.store.labNowMs();
  const patience = new Map<NodeId, number>();
  for (const [id, node] of view.nodes) {
    const timer = nextTimer(node, screen.profile.arcTimer);
    // Only in log-based protocols do the timers predict the next leader.
    if (timer !== null && screen.kind === 'log') patience.set(id, Math.max(0, timer.dueMs - nowMs));
  }
  const underWay = new Set([...view.flights.values()].map(({ from }) => from));
  const { story } = view;
  const quorum = quorumOf(screen);
  const sides = {
    nodes: screen.nodes.value,
    clients: [],
    isUp: (node: NodeId) => story.members.get(node)?.isUp === true,
    faults: screen.faults.value.map(({ fault }) => fault),
  };
  const slow = new Set(
    sides.faults.flatMap((fault) => (fault.kind === 'clock' && fault.rate < 1 ? fault.node : [])),
  );
  const islands = islandsOf(sides, quorum);
  const isStuck = islands.length > 0 && islands.every(({ decides }) => !decides);
  const { protocol } = screen.app.status.value;
  return { story, protocol, quorum, patience, underWay, slow, isStuck, lies: knownLies(screen) };
}
