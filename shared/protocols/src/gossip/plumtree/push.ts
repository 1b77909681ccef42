import { addTraceNote, type NodeId } from '../../core/index.js';
import { maxAnnouncementsPerIHave, maxGraftRepliesPerWindow } from '../limits.js';
import {
  type BroadcastMessage,
  type GraftMessage,
  type PlumtreeGossipMessage,
  toMessageId,
} from '../messages.js';
import { receiveBroadcast } from '../receipt/receive.js';
import { findStoredMessage } from '../receipt/store.js';
import { hasReceived } from '../receipt/streams.js';
import {
  gossipTimerNames,
  type OverlayStepContext,
  sampleWithoutReplacement,
  send,
  setTimer,
} from '../step.js';
import { isNeighbour, makeLinkEager, makeLinkLazy, tryConsumeReplyQuota } from './links.js';
import { findMissingMessage, stopTrackingMissingMessage } from './missing.js';

/** Delivers a local broadcast and pushes it to the neighbours (Broadcast in Algorithm 1). */
export function broadcast(step: OverlayStepContext, message: BroadcastMessage): void {
  receiveBroadcast(step, message, 0);
  push(step, { type: 'gossip', message, round: 0, isRepair: false }, null);
}

/**
 * Handles Plumtree's GOSSIP message (Algorithm 1). A new broadcast is delivered and forwarded, and a
 * duplicate is answered with PRUNE.
 */
export function onGossip(step: OverlayStepContext, from: NodeId, gossip: PlumtreeGossipMessage): void {
  const { tree, store } = step.state;
  const { message, round, isRepair } = gossip;
  if (hasReceived(store, message)) {
    // A duplicate shows that its link is redundant in the tree, unless the duplicate is an anti-entropy
    // repair.
    if (!tree.floods && !isRepair && isNeighbour(tree, from)) {
      makeLinkLazy(tree, from);
      send(step, from, { type: 'prune' });
    }
    return;
  }
  if (!deliverAndForward(step, from, gossip)) return;
  if (!tree.floods && !isRepair && isNeighbour(tree, from)) {
    makeLinkEager(tree, from);
    optimize(step, from, message, round);
  }
  stopTrackingMissingMessage(tree, message);
}

/**
 * Delivers a new message and forwards it. Returns false if the message was a duplicate or could not be
 * accepted.
 */
export function deliverAndForward(
  step: OverlayStepContext,
  from: NodeId,
  { message, round, isRepair }: Omit<PlumtreeGossipMessage, 'type'>,
): boolean {
  if (!receiveBroadcast(step, message, round + 1)) return false;
  push(step, { type: 'gossip', message, round: round + 1, isRepair }, from);
  return true;
}

/**
 * Shortens the broadcast tree (Optimization in Plumtree's Algorithm 4). If another neighbour announced this
 * message in sufficiently fewer hops, its link replaces the link to `from`.
 */
function optimize(step: OverlayStepContext, from: NodeId, message: BroadcastMessage, round: number): void {
  const { tree, options } = step.state;
  const { optimizationThreshold: threshold } = options;
  if (threshold === 0) return;
  const announcements = findMissingMessage(tree, message)?.announcements ?? [];
  const best = announcements.find(
    (announced) => announced.node !== from && round - announced.round >= threshold,
  );
  if (best === undefined || !isNeighbour(tree, best.node)) return;
  makeLinkEager(tree, best.node);
  makeLinkLazy(tree, from);
  send(step, best.node, { type: 'graft', message: null, round: best.round });
  send(step, from, { type: 'prune' });
  addTraceNote(step, 'tree-optimized', { from, to: best.node, hops: round, fewer: round - best.round });
}

/**
 * Sends the message to eager peers and queues an announcement for lazy peers (EagerPush and LazyPush in
 * Algorithm 1).
 */
function push(step: OverlayStepContext, gossip: PlumtreeGossipMessage, from: NodeId | null): void {
  const { tree } = step.state;
  const { fanOutMax } = step.state.options;
  const neighbours = [...tree.eager, ...tree.lazy].filter((node) => node !== from);
  const eager = tree.floods ? neighbours : tree.eager.filter((node) => node !== from);
  const targets = fanOutMax === 0 ? eager : sampleWithoutReplacement(tree.random, eager, fanOutMax);
  for (const node of targets) send(step, node, gossip);
  if (tree.floods) return;
  const owedTo = neighbours.filter((node) => !targets.includes(node));
  if (owedTo.length === 0) return;
  if (tree.lazyQueue.length === 0) setTimer(step, gossipTimerNames.lazyPush, step.state.options.lazyPushMs);
  tree.lazyQueue.push({ announcement: { ...toMessageId(gossip.message), round: gossip.round }, owedTo });
  if (tree.lazyQueue.length >= maxAnnouncementsPerIHave) sendQueuedAnnouncements(step);
}

/**
 * Sends each peer its queued announcements in one IHAVE message (dispatch in Plumtree's Algorithm 1). A peer
 * that has since joined the tree still gets them, because it was never sent those payloads.
 */
export function sendQueuedAnnouncements(step: OverlayStepContext): void {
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
export function onGraft(step: OverlayStepContext, from: NodeId, { message }: GraftMessage): void {
  const { tree, store } = step.state;
  if (tree.floods || !isNeighbour(tree, from)) return;
  makeLinkEager(tree, from);
  if (message === null) return;
  const stored = findStoredMessage(store, message);
  if (stored === null || !tryConsumeReplyQuota(step, from, 'grafts', maxGraftRepliesPerWindow)) return;
  send(step, from, { type: 'gossip', message: stored.message, round: stored.round, isRepair: false });
}

/** Handles PRUNE by making the link lazy (Algorithm 1). */
export function onPrune({ state }: OverlayStepContext, from: NodeId): void {
  if (!state.tree.floods) makeLinkLazy(state.tree, from);
}
