import * as v from 'valibot';

/**
 * Maximum value of a monotonic counter, such as a timestamp or version. It is far above any realistic value,
 * yet low enough that adding two counters gives a safe integer.
 */
export const maxCounter = 2 ** 48;

/**
 * Creates a schema for the safe integers from 0 to `max`. Most fields of a message are such integers, and one
 * predicate is faster than a pipe of four checks.
 */
export function createWholeNumberSchema(max = Number.MAX_SAFE_INTEGER): v.GenericSchema<number> {
  return v.custom<number>(
    (given) => typeof given === 'number' && Number.isSafeInteger(given) && given >= 0 && given <= max,
    `expected a whole number from 0 to ${max}`,
  );
}

/** Validates a counter received from a peer: an integer from 0 to `maxCounter`. */
export const CounterSchema = createWholeNumberSchema(maxCounter);

/**
 * Returns one more than the highest known value. It saturates at `maxCounter`, so that peers still accept the
 * result.
 */
export function nextCounterValue(...known: readonly number[]): number {
  return Math.min(maxCounter, Math.max(...known) + 1);
}

/**
 * The most by which a single message from a peer can advance a counter such as a term, ballot or view.
 * Correct nodes are never this far apart.
 */
export const maxCounterJump = 2 ** 32;

/**
 * The state with which `mayAdoptPeerCounter` limits how far a peer's messages can advance a counter, such as
 * a term.
 */
export type CounterJumpGuard = {
  /**
   * Number of messages rejected for advancing a counter too far. It is reset when a large advance is
   * accepted, and is not persisted.
   */
  rejectedJumps: number;
};

/**
 * Returns whether a node may advance a counter, such as its term, from `known` to a peer's value `received`.
 * This stops one malicious message from exhausting the counter.
 *
 * A value that is n times `maxCounterJump` ahead is accepted only on the nth attempt, so a node that really
 * is far behind still catches up.
 */
export function mayAdoptPeerCounter(guard: CounterJumpGuard, received: number, known: number): boolean {
  const jump = received - known;
  if (jump <= maxCounterJump) return true;
  const isAdmitted = jump <= maxCounterJump * (guard.rejectedJumps + 1);
  guard.rejectedJumps = isAdmitted ? 0 : guard.rejectedJumps + 1;
  return isAdmitted;
}
