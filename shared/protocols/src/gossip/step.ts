import { type NodeId, nextInt, type RandomState, type StepContext } from '../core/index.js';
import type { GossipMessage } from './messages.js';
import type { FanOutNodeState, GossipState, OverlayNodeState } from './state.js';

export type GossipStepContext<State extends GossipState = GossipState> = StepContext<State, GossipMessage> & {
  /**
   * The neighbours that HyParView has added or removed while handling the current event, in order. Plumtree
   * updates its broadcast tree from this list afterwards.
   */
  readonly changes: NeighbourChange[];
};
export type NeighbourChange = { readonly node: NodeId; readonly up: boolean };
export type OverlayStepContext = GossipStepContext<OverlayNodeState>;
export type FanOutStepContext = GossipStepContext<FanOutNodeState>;

export const gossipTimerNames = {
  keepalive: 'keepalive',
  repair: 'repair',
  shuffle: 'shuffle',
  lazyPush: 'lazy-push',
  missing: 'missing',
  antiEntropy: 'anti-entropy',
  gaps: 'gaps',
} as const;

export function send(step: GossipStepContext, to: NodeId, message: GossipMessage): void {
  step.effects.push({ type: 'send', to, message });
}

export function setTimer(step: GossipStepContext, timer: string, afterMs: number): void {
  step.effects.push({ type: 'setTimer', timer, afterMs });
}

/**
 * Returns a random interval within 25% of `everyMs`, so that nodes that started together do not stay
 * synchronised.
 */
export function addJitter(random: RandomState, everyMs: number): number {
  return nextInt(random, Math.ceil(everyMs * 0.75), Math.ceil(everyMs * 1.25));
}

/** Removes the first occurrence of `item` from the list. Returns whether there was one. */
export function removeFirstOccurrence<T>(list: T[], item: T): boolean {
  const at = list.indexOf(item);
  if (at < 0) return false;
  list.splice(at, 1);
  return true;
}

/** Returns up to `count` random items, sampled without replacement. */
export function sampleWithoutReplacement<T>(random: RandomState, items: readonly T[], count: number): T[] {
  const left = [...items];
  const sampled: T[] = [];
  while (sampled.length < count && left.length > 0) {
    sampled.push(...left.splice(nextInt(random, 0, left.length - 1), 1));
  }
  return sampled;
}

/** Returns a random item, or null if the list is empty. */
export function pickRandomOrNull<T>(random: RandomState, items: readonly T[]): T | null {
  return items.length === 0 ? null : (items[nextInt(random, 0, items.length - 1)] ?? null);
}
