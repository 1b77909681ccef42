import type { NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';

/** Returns the commands that a node has executed, in log order. Replaying an entry after a restart does not count. */
export function listExecutedCommands(events: readonly TraceEvent[], node: NodeId): readonly string[] {
  const deliveries = events.flatMap((event) =>
    event.type === 'delivery' && event.node === node ? event : [],
  );
  return [...new Map(deliveries.map(({ sequence, preview }) => [sequence, preview])).values()];
}
