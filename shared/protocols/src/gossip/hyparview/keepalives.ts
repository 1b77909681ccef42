import type { NodeId } from '../../core/index.js';
import { gossipTimerNames, type OverlayStepContext, send, setTimer } from '../step.js';
import { removeFromActiveView } from './views.js';

export function setKeepaliveTimer(step: OverlayStepContext): void {
  setTimer(step, gossipTimerNames.keepalive, step.state.options.keepaliveMs);
}

/** Resets a neighbour's silence counter. Any received message counts as a keepalive. */
export function markNeighbourAlive({ state }: OverlayStepContext, from: NodeId): void {
  const neighbour = state.membership.active.find(({ node }) => node === from);
  if (neighbour !== undefined) neighbour.silentRounds = 0;
}

/**
 * Sends a keepalive to each neighbour and removes those that have been silent too long. Returns whether any
 * was removed.
 *
 * Silence is measured in keepalive rounds rather than elapsed time, so that a node that was itself paused
 * does not suspect all its neighbours when it resumes.
 */
export function onKeepaliveTimeout(step: OverlayStepContext): boolean {
  const { membership, options } = step.state;
  for (const neighbour of membership.active) neighbour.silentRounds += 1;
  const silent = membership.active.filter(
    ({ silentRounds }) => silentRounds > options.keepaliveMissesMax + 1,
  );
  for (const { node } of silent) {
    // If the link has failed in only one direction, this message still arrives.
    send(step, node, { type: 'disconnect' });
    removeFromActiveView(step, node, 'failed');
  }
  for (const { node } of membership.active) send(step, node, { type: 'keepalive' });
  setKeepaliveTimer(step);
  return silent.length > 0;
}
