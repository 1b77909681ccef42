import {
  type NodeId,
  type Observation,
  type SequenceNumberProgress,
  serverInstanceName,
} from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { SafetyReport } from '../../api/types.js';
import type { Stage } from '../stage/stage.js';

/** Returns a replica's progress at a sequence number, or undefined if it has accepted no PRE-PREPARE for it. */
export function findSlot(
  replica: Observation | undefined,
  sequence: number,
): SequenceNumberProgress | undefined {
  return replica?.slots?.shown.find((slot) => slot.sequence === sequence);
}

/** Splits the backups into those that accepted the same batch as the primary, and those that did not. */
export function splitByBatch(
  stage: Stage,
  primary: NodeId,
  backups: readonly NodeId[],
  sequence: number,
): { readonly matching: readonly NodeId[]; readonly conflicting: readonly NodeId[] } {
  const digestAt = (node: NodeId) => findSlot(stage.observe(node), sequence)?.digest;
  return {
    matching: backups.filter((node) => digestAt(node) === digestAt(primary)),
    conflicting: backups.filter((node) => digestAt(node) !== digestAt(primary)),
  };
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
