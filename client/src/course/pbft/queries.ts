import {
  type NodeId,
  type Observation,
  type SequenceNumberProgress,
  serverInstanceName,
} from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { SafetyReport } from '../../api/types.js';

/** Returns a replica's progress at a sequence number, or undefined if it has accepted no PRE-PREPARE for it. */
export function findSlot(
  replica: Observation | undefined,
  sequence: number,
): SequenceNumberProgress | undefined {
  return replica?.slots?.shown.find((slot) => slot.sequence === sequence);
}

/** Returns the digest of a client's pending request at a replica. The run needs the option `traceRequests`. */
export function findQueuedDigest(
  events: readonly TraceEvent[],
  replica: NodeId,
  client: NodeId,
): string | undefined {
  const notes = events.flatMap((event) =>
    event.type === 'note' && event.code === 'request-queued' && event.node === replica ? [event.data] : [],
  );
  return notes.find((data) => data['client'] === client)?.['digest']?.toString();
}

/** Returns the commands that a node has executed, in order. */
export function listExecutedCommands(events: readonly TraceEvent[], node: NodeId): readonly string[] {
  return events.flatMap((event) =>
    event.type === 'delivery' && event.instance === serverInstanceName && event.node === node
      ? event.preview
      : [],
  );
}

/** Returns the names of the violated invariants. */
export function listViolatedInvariants(safety: SafetyReport | null): readonly string[] {
  return (
    safety?.invariants.flatMap(({ invariant, verdict }) => (verdict === 'violated' ? invariant : [])) ?? []
  );
}
