import { getOwn, type NodeId } from '../../core/index.js';
import {
  type BroadcastMessage,
  getMessageKey,
  isInStream,
  type MessageId,
  type SenderStreamId,
} from '../messages.js';
import type { GossipOptions } from '../options.js';
import type { MessageStore, StoredMessage } from '../state.js';

/** An origin with more than this share of a full store loses its own messages first. */
const maxOriginShare = 1 / 4;

/** Stores a message for peers that may request it, evicting the oldest messages when the store is full. */
export function storeMessage(
  store: MessageStore,
  message: BroadcastMessage,
  round: number,
  options: GossipOptions,
): void {
  const key = getMessageKey(message);
  store.stored[key] = { message, round };
  store.order.push(key);
  account(store, message, 1);
  if (shareOf(store, message.origin, options) > shareOf(store, store.largestOrigin, options))
    store.largestOrigin = message.origin;
  while (store.order.length > options.storedMessagesMax || store.storedBytes > options.storedBytesMax) {
    evictOldest(store, options);
  }
}

function shareOf({ usage }: MessageStore, origin: NodeId, options: GossipOptions): number {
  const { messages = 0, bytes = 0 } = getOwn(usage, origin) ?? {};
  return Math.max(messages / options.storedMessagesMax, bytes / options.storedBytesMax);
}

function account(store: MessageStore, { origin, payload }: BroadcastMessage, sign: 1 | -1): void {
  const { messages = 0, bytes = 0 } = getOwn(store.usage, origin) ?? {};
  store.storedBytes += sign * payload.length;
  if (messages + sign === 0) delete store.usage[origin];
  else store.usage[origin] = { messages: messages + sign, bytes: bytes + sign * payload.length };
}

function evictOldest(store: MessageStore, options: GossipOptions): void {
  const { order, stored, largestOrigin } = store;
  const isOverShare = shareOf(store, largestOrigin, options) > maxOriginShare;
  const own = isOverShare ? order.findIndex((key) => stored[key]?.message.origin === largestOrigin) : 0;
  // The newest message has not been passed on yet.
  const [key = ''] = order.splice(own === order.length - 1 ? 0 : own, 1);
  const evicted = stored[key];
  if (evicted !== undefined) account(store, evicted.message, -1);
  delete stored[key];
}

/** Removes all stored messages from one incarnation of one sender. */
export function dropStreamMessages(store: MessageStore, stream: SenderStreamId): void {
  store.order = store.order.filter((key) => {
    const message = store.stored[key]?.message;
    if (message === undefined || !isInStream(message, stream)) return true;
    account(store, message, -1);
    delete store.stored[key];
    return false;
  });
}

export function findStoredMessage({ stored }: MessageStore, id: MessageId): StoredMessage | null {
  const key = getMessageKey(id);
  return Object.hasOwn(stored, key) ? (stored[key] ?? null) : null;
}
