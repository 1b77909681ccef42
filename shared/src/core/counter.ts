import * as v from 'valibot';

/**
 * Maximum value of a monotonic counter, such as a clock, timestamp or version. No correct node comes near it:
 * as a Unix time in ms, it is the year 10889. Twice this value is still a safe integer, so a peer's value
 * cannot make arithmetic inexact.
 */
export const maxCounter = 2 ** 48;

/** Validates a counter received from a peer: an integer from 0 to `maxCounter`. */
export const CounterSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(maxCounter));

/**
 * Returns one more than the highest known value. It saturates at `maxCounter`, so that peers still accept the
 * result.
 */
export function nextCounterValue(...known: readonly number[]): number {
  return Math.min(maxCounter, Math.max(...known) + 1);
}

/**
 * The most that a single message can add to a term, ballot, epoch, view, round or incarnation. Correct nodes
 * never drift this far apart.
 */
export const maxCounterJump = 2 ** 32;

/**
 * The state with which `admitCounterJump` limits how far a peer's messages can advance a counter, such as a
 * term.
 */
export type CounterJumpGuard = {
  /**
   * Number of messages rejected for advancing a counter too far, since the last large advance that was
   * accepted. Not persisted.
   */
  rejectedJumps: number;
};

/**
 * Returns whether a node whose counter (such as its term) is `known` may adopt a peer's value, `received`. A
 * value that is n times `maxCounterJump` ahead is accepted only on the nth message. One message therefore
 * cannot exhaust the counter, and a node that is far behind still catches up, because its peers retransmit.
 */
export function admitCounterJump(guard: CounterJumpGuard, received: number, known: number): boolean {
  const jump = received - known;
  if (jump <= maxCounterJump) return true;
  const isAdmitted = jump <= maxCounterJump * (guard.rejectedJumps + 1);
  guard.rejectedJumps = isAdmitted ? 0 : guard.rejectedJumps + 1;
  return isAdmitted;
}
