import { type NodeId, note } from '../../../core/index.js';
import { maxAnnouncements, maxGraftAnswers } from '../limits.js';
import { type BroadcastMessage, type GossipPush, type GraftMessage, toMessageId } from '../messages.js';
import { receiveBroadcast } from '../receipt/receive.js';
import { findStored } from '../receipt/store.js';
import { hasReceived } from '../receipt/streams.js';
import { type OverlayStep, send, setTimer, timers } from '../step.js';
import { isNeighbour, makeEager, makeLazy } from './links.js';
import { findMissing, forgetMissing } from './missing.js';
import { consumeAnswerQuota } from './quota.js';

/** Delivers a local broadcast and pushes it to the neighbours (Broadcast in Algorithm 1). */
export function broadcast(step: OverlayStep, message: BroadcastMessage): void {
  receiveBroadcast(step, message, 0);
  push(step, { type: 'gossip', message, round: 0, isRepair: false }, null);
}

/** Handles GOSSIP (Algorithm 1). */
export function onGossip(step: OverlayStep, from: NodeId, gossip: GossipPush): void {
  const { tree, store } = step.state;
  const { message, round, isRepair } = gossip;
  if (hasReceived(store, message)) {
    // A duplicate shows that its link is redundant in the tree, unless the duplicate is an anti-entropy
    // repair.
    if (!tree.floods && !isRepair && isNeighbour(tree, from)) {
      makeLazy(tree, from);
      send(step, from, { type: 'prune' });
    }
    return;
  }
  if (!deliverAndForward(step, from, gossip)) return;
  if (!tree.floods && !isRepair && isNeighbour(tree, from)) {
    makeEager(tree, from);
    optimize(step, from, message, round);
  }
  forgetMissing(tree, message);
}

/**
 * Delivers a new message and forwards it. Returns false if the message was a duplicate or could not be
 * accepted.
 */
export function deliverAndForward(
  step: OverlayStep,
  from: NodeId,
  { message, round, isRepair }: Omit<GossipPush, 'type'>,
): boolean {
  if (!receiveBroadcast(step, message, round + 1)) return false;
  push(step, { type: 'gossip', message, round: round + 1, isRepair }, from);
  return true;
}

/**
 * Replaces the eager link with a lazy one whose announcement took sufficiently fewer hops (Optimization in
 * Algorithm 4).
 */
function optimize(step: OverlayStep, from: NodeId, message: BroadcastMessage, round: number): void {
  const { tree, options } = step.state;
  const { optimizationThreshold: threshold } = options;
  if (threshold === 0) return;
  const announcements = findMissing(tree, message)?.announcements ?? [];
  const best = announcements.find(
    (announced) => announced.node !== from && round - announced.round >= threshold,
  );
  if (best === undefined || !isNeighbour(tree, best.node)) return;
  makeEager(tree, best.node);
  makeLazy(tree, from);
  send(step, best.node, { type: 'graft', message: null, round: best.round });
  send(step, from, { type: 'prune' });
  note(step, 'tree-optimized', { from, to: best.node, hops: round, fewer: round - best.round });
}

/**
 * Sends the message to eager peers and queues an announcement for lazy peers (EagerPush and LazyPush in
 * Algorithm 1).
 */
function push(step: OverlayStep, gossip: GossipPush, from: NodeId | null): void {
  const { tree } = step.state;
  for (const node of tree.eager) if (node !== from) send(step, node, gossip);
  if (tree.floods) {
    for (const node of tree.lazy) if (node !== from) send(step, node, gossip);
    return;
  }
  const owedTo = tree.lazy.filter((node) => node !== from);
  if (owedTo.length === 0) return;
  if (tree.lazyQueue.length === 0) setTimer(step, timers.lazyPush, step.state.options.lazyPushMs);
  tree.lazyQueue.push({ announcement: { ...toMessageId(gossip.message), round: gossip.round }, owedTo });
  if (tree.lazyQueue.length >= maxAnnouncements) announceQueued(step);
}

/**
 * Sends each peer its queued announcements in one IHAVE (dispatch in Algorithm 1). This includes peers that
 * have become eager since the push, because they did not receive the payload.
 */
export function announceQueued(step: OverlayStep): void {
  const { tree } = step.state;
  const queue = tree.lazyQueue.splice(0);
  for (const node of [...tree.lazy, ...tree.eager]) {
    const announcements = queue
      .filter(({ owedTo }) => owedTo.includes(node))
      .map((owed) => owed.announcement);
    if (announcements.length > 0) send(step, node, { type: 'ihave', announcements });
  }
}

/**
 * Handles GRAFT (Algorithm 2): makes the link eager and sends the requested message if it is still stored.
 */
export function onGraft(step: OverlayStep, from: NodeId, { message }: GraftMessage): void {
  const { tree, store } = step.state;
  if (tree.floods || !isNeighbour(tree, from)) return;
  makeEager(tree, from);
  if (message === null) return;
  const stored = findStored(store, message);
  if (stored === null || !consumeAnswerQuota(step, from, 'grafts', maxGraftAnswers)) return;
  send(step, from, { type: 'gossip', message: stored.message, round: stored.round, isRepair: false });
}

/** Handles PRUNE by making the link lazy (Algorithm 1). */
export function onPrune({ state }: OverlayStep, from: NodeId): void {
  if (!state.tree.floods) makeLazy(state.tree, from);
}
