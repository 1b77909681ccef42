import type { Observation, SequenceNumberPhase, SequenceNumberProgress } from '@quorate/protocols/core';
import type { TraceRules } from '../../cluster/state/trace-rules.js';

/**
 * The PBFT phases that appear in the event log, in order. `committed` is omitted, because execution follows
 * it directly.
 */
const loggedPhases: readonly SequenceNumberPhase[] = ['pre-prepared', 'prepared', 'executed'];

export type PbftPhaseChange = {
  readonly phase: SequenceNumberPhase;
  readonly slot: SequenceNumberProgress;
  readonly quorum: number;
};

/**
 * Compares two states of a PBFT replica and returns the sequence number that has reached a new phase. Returns
 * null if none has, or if several have, which would flood the event log.
 */
export function detectPbftPhaseChange(
  before: Observation | null,
  after: Observation,
): PbftPhaseChange | null {
  const { slots } = after;
  // A node's first observation has nothing to compare with.
  if (before?.slots === undefined || slots === undefined) return null;
  const was = new Map(before.slots.shown.map((slot) => [slot.sequence, slot] as const));
  const { executed } = before.slots;
  const further = slots.shown.filter((slot) => {
    const known = was.get(slot.sequence);
    if (known === undefined) return slot.sequence > executed && rank(slot) >= 0;
    return rank(slot) > (known.epoch === slot.epoch ? rank(known) : -1) && known.phase !== 'executed';
  });
  const [slot] = further;
  if (slot === undefined || further.length > 1) return null;
  const phase = loggedPhases[rank(slot)];
  return phase === undefined ? null : { phase, slot, quorum: slots.quorum };
}

/** Returns the index of the last logged phase that a slot has reached, or -1 if there is none. */
function rank({ phase, isLearned }: SequenceNumberProgress): number {
  // A learned batch skips the earlier phases.
  if (isLearned && phase !== 'executed') return -1;
  if (phase === 'committed') return loggedPhases.indexOf('prepared');
  return loggedPhases.indexOf(phase);
}

/** Returns the event log item for the sequence number that has reached a new phase, or null if there is none. */
export const logPhaseChange: NonNullable<TraceRules['logStateChange']> = (before, after) => {
  const change = detectPbftPhaseChange(before, after);
  if (change === null) return null;
  const { sequence, digest, epoch, isNull, isLearned } = change.slot;
  // Abbreviate the digest in the same way as the table's cells do.
  const data = { sequence, digest: isNull ? 'null' : digest.slice(0, 4), quorum: change.quorum };
  return { epoch, code: isLearned ? 'slot:learned' : `slot:${change.phase}`, data };
};
