import { addTraceNote, type NodeId } from '../../core/index.js';
import { maxMissingMessages, maxMissingMessagesPerPeer } from '../limits.js';
import { getMessageKey, type IHaveAnnouncement, type MessageId, toMessageId } from '../messages.js';
import { hasReceived } from '../receipt/streams.js';
import type { MissingMessage, PlumtreeState } from '../state.js';
import { gossipTimerNames, type OverlayStepContext, send, setTimer } from '../step.js';
import { makeLinkEager } from './links.js';

/**
 * Handles IHAVE (Algorithm 2): records the announced messages, so that they are requested if they do not
 * arrive in time.
 */
export function onIHave(
  step: OverlayStepContext,
  from: NodeId,
  announcements: readonly IHaveAnnouncement[],
): void {
  const { tree, store } = step.state;
  let capacity = maxMissingMessagesPerPeer - announcedBy(tree, from);
  for (const announcement of announcements) {
    if (hasReceived(store, announcement)) continue;
    // Announcements that do not fit are dropped. Anti-entropy recovers their messages later.
    if (capacity <= 0) break;
    if (recordAnnouncement(step, from, announcement)) capacity -= 1;
  }
  armTimer(step);
}

function announcedBy(tree: PlumtreeState, peer: NodeId): number {
  return Object.values(tree.missing).filter(({ announcements }) => isAnnouncedBy(announcements, peer)).length;
}

function isAnnouncedBy(announcements: MissingMessage['announcements'], peer: NodeId): boolean {
  return announcements.some(({ node }) => node === peer);
}

function recordAnnouncement(
  { state, now }: OverlayStepContext,
  from: NodeId,
  announcement: IHaveAnnouncement,
): boolean {
  const { tree, options } = state;
  const key = getMessageKey(announcement);
  const { round } = announcement;
  const known = findMissingMessage(tree, announcement);
  if (known !== null) {
    if (isAnnouncedBy(known.announcements, from)) return false;
    known.announcements.push({ node: from, round });
    return true;
  }
  if (tree.missingCount >= maxMissingMessages) return false;
  tree.missing[key] = {
    id: toMessageId(announcement),
    announcements: [{ node: from, round }],
    dueAt: now + options.ihaveTimeoutMs,
  };
  tree.missingCount += 1;
  return true;
}

export function findMissingMessage(tree: PlumtreeState, id: MessageId): MissingMessage | null {
  const key = getMessageKey(id);
  return Object.hasOwn(tree.missing, key) ? (tree.missing[key] ?? null) : null;
}

/** Stops tracking a missing message, because it has arrived or there is no announcer left to ask. */
export function stopTrackingMissingMessage(tree: PlumtreeState, id: MessageId): void {
  const key = getMessageKey(id);
  if (!Object.hasOwn(tree.missing, key)) return;
  delete tree.missing[key];
  tree.missingCount -= 1;
}

/**
 * Requests each announced message that has not arrived in time (Timer in Plumtree's Algorithm 2). It sends
 * GRAFT to the next peer that announced the message, which adds that link to the broadcast tree.
 */
export function onMissingMessageTimeout(step: OverlayStepContext): void {
  const { tree, options } = step.state;
  tree.missingDueAt = null;
  for (const missing of Object.values(tree.missing)) {
    if (missing.dueAt > step.now) continue;
    const first = missing.announcements.shift();
    if (first === undefined) {
      // Only anti-entropy can recover the message now.
      addTraceNote(step, 'message-abandoned', { ...missing.id });
      stopTrackingMissingMessage(tree, missing.id);
      continue;
    }
    missing.dueAt = step.now + options.graftTimeoutMs;
    makeLinkEager(tree, first.node);
    addTraceNote(step, 'graft', { to: first.node, ...missing.id });
    send(step, first.node, { type: 'graft', message: missing.id, round: first.round });
  }
  armTimer(step);
}

/**
 * Sets the timer to the earliest deadline of any announced but missing message, unless it is already set to
 * fire by then.
 */
function armTimer(step: OverlayStepContext): void {
  const { tree } = step.state;
  let dueAt = Number.POSITIVE_INFINITY;
  for (const missing of Object.values(tree.missing)) dueAt = Math.min(dueAt, missing.dueAt);
  if (dueAt >= (tree.missingDueAt ?? Number.POSITIVE_INFINITY)) return;
  tree.missingDueAt = dueAt;
  setTimer(step, gossipTimerNames.missing, Math.max(0, dueAt - step.now));
}

/** Discards a former neighbour's IHAVE announcements, so that it is no longer asked for missing messages. */
export function removeAnnouncementsFromPeer({ state }: OverlayStepContext, node: NodeId): void {
  const { tree } = state;
  for (const { announcements } of Object.values(tree.missing)) {
    const at = announcements.findIndex((announcement) => announcement.node === node);
    if (at >= 0) announcements.splice(at, 1);
  }
}
