import type { NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';

/** The events after which a node usually sends a message. */
const localCauses: ReadonlySet<TraceEvent['type']> = new Set(['timerFired', 'persisted', 'delivery']);

/**
 * Returns a list with the node that has reached no other node for the longest logical time although it had cause
 * to, or an empty list. A message counts as having arrived if a cut link or one of `holds` has stopped it.
 */
export function findQuietestNode(
  events: readonly TraceEvent[],
  nodes: readonly NodeId[],
  holds: readonly string[],
): readonly NodeId[] {
  const cut = new Set(
    events.flatMap((event) => (event.type === 'lost' && event.reason === 'cut' ? event.message : [])),
  );
  const arrived = new Set(
    events.flatMap((event) => (event.type === 'arrived' || event.type === 'delivered' ? event.message : [])),
  );
  const isOutput = (event: TraceEvent): boolean =>
    event.type === 'sent'
      ? event.to !== event.node && (arrived.has(event.message) || cut.has(event.message))
      : event.type === 'breakpoint' && holds.includes(event.breakpoint);
  const isCause = (event: TraceEvent, node: NodeId): boolean =>
    event.type === 'sent'
      ? event.to === node && !cut.has(event.message)
      : event.node === node && localCauses.has(event.type);
  const quiet = nodes.flatMap((node) => {
    const since = events.findLast((event) => event.node === node && isOutput(event))?.clock ?? -1;
    const causes = events.filter((event) => event.clock > since && isCause(event, node));
    return causes.length === 0 ? [] : { node, since };
  });
  const [quietest] = quiet.sort((a, b) => a.since - b.since);
  return quietest === undefined ? [] : [quietest.node];
}
