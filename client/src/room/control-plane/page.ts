import type { Scheduler } from '../../net/index.js';

/**
 * The range of the random number that is combined with a page's start time to form its incarnation number. It
 * distinguishes page loads that start in the same millisecond.
 */
const incarnationsPerMs = 64;

/** What the gossip overlay needs from its page: a scheduler, a random seed and an incarnation number. */
export type GossipOverlayEnvironment = {
  readonly scheduler: Scheduler;
  /** The seed for the overlay's random choices. */
  readonly seed: number;
  /**
   * A number that distinguishes the page loads of one tab, so that their broadcast ids do not collide. It is
   * derived from the wall clock and need only be unique, not increasing.
   */
  readonly incarnation: number;
};

/** Creates the seed and incarnation number for a page that is starting now. */
export function createGossipOverlayEnvironment(
  scheduler: Scheduler,
  random: () => number,
): GossipOverlayEnvironment {
  const incarnation = scheduler.dateMs() * incarnationsPerMs + Math.floor(random() * incarnationsPerMs);
  return { scheduler, seed: Math.floor(random() * 2 ** 32), incarnation };
}
