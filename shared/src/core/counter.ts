import * as v from 'valibot';

/**
 * The highest that a number which only rises may be: a clock, a stamp, a version. No honest node comes near it (in ms since
 * 1970 it is the year 10889), and one more, or twice as much, is still exact: what a peer claims can't break sums.
 */
export const counterMax = 2 ** 48;

/** A counter as a peer tells it: whole, from 0 to `counterMax`. */
export const CounterSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(counterMax));

/** The next value of a counter of one's own; it stands still at the end, so that others go on taking it. */
export function nextCounter(...beyond: readonly number[]): number {
  return Math.min(counterMax, Math.max(...beyond) + 1);
}

/** The most that a single message can add to a term, ballot, epoch, view, round or incarnation. Honest nodes never drift this far apart. */
export const jumpMax = 2 ** 32;

/** The part of a Process's state that `admitJump` uses. */
export type JumpGuard = {
  /** Number of jumps rejected since the last one that was admitted. Not persisted. */
  rejectedJumps: number;
};

/**
 * Returns whether a node whose counter is `known` may act on a peer's value, `received`. A jump of n times `jumpMax` takes n messages. One
 * message therefore cannot exhaust the counter, and a node that is far behind still catches up, because its peers retransmit.
 */
export function admitJump(guard: JumpGuard, received: number, known: number): boolean {
  const jump = received - known;
  if (jump <= jumpMax) return true;
  const isAdmitted = jump <= jumpMax * (guard.rejectedJumps + 1);
  guard.rejectedJumps = isAdmitted ? 0 : guard.rejectedJumps + 1;
  return isAdmitted;
}
