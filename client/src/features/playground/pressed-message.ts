import { requireControl } from '../../cluster/cluster.js';
import type { Point } from '../../model/layout/geometry.js';
import type { DrawnMessage } from '../../screens/draw/message-markers.js';
import type { PlaygroundState } from './context.js';

/** The hit radius around a message, about half a fingertip. */
const hitRadiusPx = 24;
/** The smaller hit radius for a message that overlaps a node, because the node is clickable too. */
const markerRadiusPx = 10;

/** Returns the nearest message within the hit radius of a point, or null if there is none. */
export function findMessageAtPoint(
  drawn: readonly DrawnMessage[],
  point: Point,
  isOnNode: boolean,
): DrawnMessage | null {
  const distanceTo = ({ at }: DrawnMessage): number => Math.hypot(at.x - point.x, at.y - point.y);
  const near = drawn.filter((each) => distanceTo(each) <= (isOnNode ? markerRadiusPx : hitRadiusPx));
  // Among overlapping messages pick the oldest, because it must be delivered first.
  return near.sort((a, b) => distanceTo(a) - distanceTo(b) || a.flight.sentMs - b.flight.sentMs)[0] ?? null;
}

/**
 * Drops or delivers an in-flight message in the playground. If the user is viewing an earlier time, it first
 * branches the simulation at that time.
 */
export async function dropOrDeliverMessage(
  playground: PlaygroundState,
  { flight }: DrawnMessage,
  how: 'lose' | 'deliver',
): Promise<void> {
  const { cluster, viewStore } = playground.stores;
  const past = viewStore.past.shown.peek();
  if (past !== null) await cluster.rewind?.branchAt(past.localMs);
  const { cluster: shown, commands } = playground.stores;
  const { id, to: node, info } = flight;
  const next = how === 'lose' ? { node, lose: id } : { node, deliver: id };
  commands.act(() => requireControl(shown).step({ ...next, kind: info.kind }));
}
