import type { NodeId } from '../../core/index.js';
import type { PlumtreeMessage } from '../messages.js';
import { gossipTimerNames, type OverlayStepContext } from '../step.js';
import { onAntiEntropyTimeout, onDigest, onRepairMessage, sendDigest } from './anti-entropy.js';
import { isNeighbour, onNeighbourDown, onNeighbourUp } from './links.js';
import { onIHave, onMissingMessageTimeout, removeAnnouncementsFromPeer } from './missing.js';
import { onGossip, onGraft, onPrune, sendQueuedAnnouncements } from './push.js';

export function onPlumtreeMessage(step: OverlayStepContext, from: NodeId, message: PlumtreeMessage): void {
  switch (message.type) {
    case 'gossip':
      return onGossip(step, from, message);
    case 'ihave':
      // Ignore announcements from non-neighbours, because they cannot be sent a GRAFT.
      if (isNeighbour(step.state.tree, from)) onIHave(step, from, message.announcements);
      return;
    case 'graft':
      return onGraft(step, from, message);
    case 'prune':
      return onPrune(step, from);
    case 'digest':
      return onDigest(step, from, message);
    case 'repair':
      return onRepairMessage(step, from, message);
  }
}

export function onPlumtreeTimeout(step: OverlayStepContext, timer: string): void {
  switch (timer) {
    case gossipTimerNames.lazyPush:
      return sendQueuedAnnouncements(step);
    case gossipTimerNames.missing:
      return onMissingMessageTimeout(step);
    case gossipTimerNames.antiEntropy:
      return onAntiEntropyTimeout(step);
    default:
      return;
  }
}

/**
 * Updates Plumtree's eager and lazy peers for the neighbours that HyParView added or removed while handling
 * the current event.
 */
export function applyMembershipChanges(step: OverlayStepContext): void {
  const { self, options } = step.state;
  for (const { node, up } of step.changes.splice(0)) {
    if (!up) {
      onNeighbourDown(step, node);
      removeAnnouncementsFromPeer(step, node);
      continue;
    }
    onNeighbourUp(step, node);
    // New neighbours exchange digests immediately. The one with the lower id starts.
    if (options.antiEntropyMs > 0 && self < node) sendDigest(step, node);
  }
}
