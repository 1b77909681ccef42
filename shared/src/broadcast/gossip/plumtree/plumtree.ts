import type { NodeId } from '../../../core/index.js';
import type { TreeMessage } from '../messages.js';
import { type OverlayStep, timers } from '../step.js';
import { onAntiEntropyTimeout, onDigest, onRepair, sendDigest } from './anti-entropy.js';
import { isNeighbour, neighbourDown, neighbourUp } from './links.js';
import { forgetAnnouncer, onIHave, onMissingTimeout } from './missing.js';
import { announceQueued, onGossip, onGraft, onPrune } from './push.js';

export function onTreeMessage(step: OverlayStep, from: NodeId, message: TreeMessage): void {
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
      return onRepair(step, from, message);
  }
}

export function onTreeTimeout(step: OverlayStep, timer: string): void {
  switch (timer) {
    case timers.lazyPush:
      return announceQueued(step);
    case timers.missing:
      return onMissingTimeout(step);
    case timers.antiEntropy:
      return onAntiEntropyTimeout(step);
    default:
      return;
  }
}

/** Applies this step's active view changes to the tree. */
export function applyMembershipChanges(step: OverlayStep): void {
  const { self, options } = step.state;
  for (const { node, up } of step.changes.splice(0)) {
    if (!up) {
      neighbourDown(step, node);
      forgetAnnouncer(step, node);
      continue;
    }
    neighbourUp(step, node);
    // New neighbours exchange digests immediately. The one with the lower id starts.
    if (options.antiEntropyMs > 0 && self < node) sendDigest(step, node);
  }
}
