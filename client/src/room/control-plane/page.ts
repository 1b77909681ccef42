import type { Scheduler } from '../../mesh/index.js';

/** The number of distinct incarnations for page loads of one tab that start in the same millisecond. */
const incarnationsPerMs = 64;

/** What the gossip overlay needs from its page: a scheduler, a random seed and an incarnation number. */
export type OverlayPage = {
  readonly scheduler: Scheduler;
  /** The seed for the overlay's random choices. */
  readonly seed: number;
  /**
   * Distinguishes the page loads of one tab. It increases unless the clock goes back, and even then it
   * differs, which is all that broadcast ids require.
   */
  readonly incarnation: number;
};

/** Creates the seed and incarnation number for a page that is starting now. */
export function createOverlayPage(scheduler: Scheduler, random: () => number): OverlayPage {
  const incarnation = scheduler.dateMs() * incarnationsPerMs + Math.floor(random() * incarnationsPerMs);
  return { scheduler, seed: Math.floor(random() * 2 ** 32), incarnation };
}
