import { type NodeId, type SequenceNumberProgress, serverInstanceName } from '@quorate/protocols/core';
import { type ContestedSlot, type ManualPhase, manualPhases } from '@quorate/runtime/faults';
import type { TraceEvent } from '@quorate/runtime/trace';

/* Pure queries about a contested slot in view 0. Every list of replicas starts with the primary. */

/** The position of a request in `ContestedSlot.digests`. */
export type RequestIndex = 0 | 1;
export const requestIndexes: readonly RequestIndex[] = [0, 1];

export type SlotMessage = {
  readonly phase: ManualPhase;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly request: RequestIndex;
};

/** What happened at the slot, as far as a trace shows. A replica's own vote is a message to itself. */
export type SlotHistory = {
  readonly replicas: readonly NodeId[];
  readonly messages: readonly SlotMessage[];
  /** The request that each replica has executed at the slot, in the order of `replicas`. */
  readonly executed: readonly (RequestIndex | null)[];
  /** The replicas that may have executed a request before a reload erased their traces. */
  readonly unknown?: readonly NodeId[];
};

/** Returns the replicas that send messages in a phase. */
export function listSenders(replicas: readonly NodeId[], phase: ManualPhase): readonly NodeId[] {
  return { PrePrepare: replicas.slice(0, 1), Prepare: replicas.slice(1), Commit: replicas }[phase];
}

/** Returns the request named in a message, or null if there is no such message. */
export function findRequest(
  { messages }: SlotHistory,
  phase: ManualPhase,
  from: NodeId,
  to: NodeId,
): RequestIndex | null {
  return (
    messages.find((each) => each.phase === phase && each.from === from && each.to === to)?.request ?? null
  );
}

/** Reads a slot's history from the trace events of one run. */
export function readSlotHistory(
  events: readonly TraceEvent[],
  replicas: readonly NodeId[],
  slot: ContestedSlot,
): SlotHistory {
  const [primary = ''] = replicas;
  // The trace abbreviates digests.
  const identify = (digest: unknown) =>
    requestIndexes.find((i) => slot.digests[i].startsWith(String(digest)));
  const messages = new Map<string, SlotMessage>();
  const add = (phase: ManualPhase, from: NodeId, to: NodeId, digest: unknown): void => {
    const [key, request] = [`${phase} ${from} ${to}`, identify(digest)];
    if (request !== undefined && !messages.has(key)) messages.set(key, { phase, from, to, request });
  };
  for (const event of events) {
    if (event.type !== 'sent' && event.type !== 'delivered') continue;
    const { kind, epoch, summary } = event.info;
    const phase = manualPhases.find((each) => each === kind);
    if (phase === undefined || epoch !== slot.epoch || summary['sequence'] !== slot.sequence) continue;
    const [from, to] = event.type === 'sent' ? [event.node, event.to] : [event.from, event.node];
    // A backup can forward a PRE-PREPARE, but the primary has signed it.
    for (const receiver of [to, from])
      add(phase, phase === 'PrePrepare' ? primary : from, receiver, summary['digest']);
  }
  const executed = replicas.map((node) => {
    const progress = findSlotProgress(events, node, slot);
    // After a reload, the accepted PRE-PREPARE is on the replica's disk but not in its trace.
    if (progress?.epoch === slot.epoch && progress.isLearned !== true)
      add('PrePrepare', primary, node, progress.digest);
    return progress?.phase === 'executed' ? (identify(progress.digest) ?? null) : null;
  });
  return { replicas, messages: [...messages.values()], executed };
}

/** Returns a replica's latest report about the slot, or undefined if it has accepted no request for it. */
function findSlotProgress(
  events: readonly TraceEvent[],
  node: NodeId,
  { sequence }: ContestedSlot,
): SequenceNumberProgress | undefined {
  return events
    .flatMap((event) =>
      'observation' in event && event.node === node && event.instance === serverInstanceName
        ? (event.observation?.slots?.shown ?? [])
        : [],
    )
    .findLast((each) => each.sequence === sequence);
}

/** Returns whether two correct replicas have executed different requests. */
export function violatesAgreement({ replicas, executed }: SlotHistory, players: readonly NodeId[]): boolean {
  return requestIndexes.every((request) =>
    replicas.some((node, i) => !players.includes(node) && executed[i] === request),
  );
}
