import { type NodeId, note } from '../../../core/index.js';
import { maxMissingMessages, maxMissingPerPeer } from '../limits.js';
import { type Announcement, type MessageId, messageKey, toMessageId } from '../messages.js';
import { hasReceived } from '../receipt/streams.js';
import type { MissingMessage, TreeState } from '../state.js';
import { type OverlayStep, send, setTimer, timers } from '../step.js';
import { makeEager } from './links.js';

/**
 * Handles IHAVE (Algorithm 2): records the announced messages, so that they are requested if they do not
 * arrive in time.
 */
export function onIHave(step: OverlayStep, from: NodeId, announcements: readonly Announcement[]): void {
  const { tree, store } = step.state;
  let capacity = maxMissingPerPeer - announcedBy(tree, from);
  for (const announcement of announcements) {
    if (hasReceived(store, announcement)) continue;
    // Announcements that do not fit are dropped. Anti-entropy recovers their messages later.
    if (capacity <= 0) break;
    if (recordAnnouncement(step, from, announcement)) capacity -= 1;
  }
  armTimer(step);
}

function announcedBy(tree: TreeState, peer: NodeId): number {
  return Object.values(tree.missing).filter(({ announcements }) => isAnnouncedBy(announcements, peer)).length;
}

function isAnnouncedBy(announcements: MissingMessage['announcements'], peer: NodeId): boolean {
  return announcements.some(({ node }) => node === peer);
}

function recordAnnouncement({ state, now }: OverlayStep, from: NodeId, announcement: Announcement): boolean {
  const { tree, options } = state;
  const key = messageKey(announcement);
  const { round } = announcement;
  const known = findMissing(tree, announcement);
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

export function findMissing(tree: TreeState, id: MessageId): MissingMessage | null {
  const key = messageKey(id);
  return Object.hasOwn(tree.missing, key) ? (tree.missing[key] ?? null) : null;
}

/** Stops tracking a missing message, because it has arrived or there is no announcer left to ask. */
export function forgetMissing(tree: TreeState, id: MessageId): void {
  const key = messageKey(id);
  if (!Object.hasOwn(tree.missing, key)) return;
  delete tree.missing[key];
  tree.missingCount -= 1;
}

/**
 * Sends GRAFT for each overdue message to its next announcer, which makes that link eager (Timer in Algorithm
 * 2).
 */
export function onMissingTimeout(step: OverlayStep): void {
  const { tree, options } = step.state;
  tree.missingDueAt = null;
  for (const missing of Object.values(tree.missing)) {
    if (missing.dueAt > step.now) continue;
    const first = missing.announcements.shift();
    if (first === undefined) {
      // Only anti-entropy can recover the message now.
      note(step, 'message-abandoned', { ...missing.id });
      forgetMissing(tree, missing.id);
      continue;
    }
    missing.dueAt = step.now + options.graftTimeoutMs;
    makeEager(tree, first.node);
    note(step, 'graft', { to: first.node, ...missing.id });
    send(step, first.node, { type: 'graft', message: missing.id, round: first.round });
  }
  armTimer(step);
}

/** Sets the timer for the earliest missing message, unless it already fires by then. */
function armTimer(step: OverlayStep): void {
  const { tree } = step.state;
  let dueAt = Number.POSITIVE_INFINITY;
  for (const missing of Object.values(tree.missing)) dueAt = Math.min(dueAt, missing.dueAt);
  if (dueAt >= (tree.missingDueAt ?? Number.POSITIVE_INFINITY)) return;
  tree.missingDueAt = dueAt;
  setTimer(step, timers.missing, Math.max(0, dueAt - step.now));
}

/** Removes a departed neighbour from the announcers of all missing messages. */
export function forgetAnnouncer({ state }: OverlayStep, node: NodeId): void {
  const { tree } = state;
  for (const { announcements } of Object.values(tree.missing)) {
    const at = announcements.findIndex((announcement) => announcement.node === node);
    if (at >= 0) announcements.splice(at, 1);
  }
}
