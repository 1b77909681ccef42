import {
  type BroadcastMessage,
  getMessageKey,
  isInStream,
  type MessageId,
  type SenderStreamId,
} from '../messages.js';
import type { GossipOptions } from '../options.js';
import type { MessageStore, StoredMessage } from '../state.js';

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
  store.storedBytes += message.payload.length;
  while (store.order.length > options.storedMessagesMax || store.storedBytes > options.storedBytesMax) {
    evictOldest(store);
  }
}

function evictOldest(store: MessageStore): void {
  const key = store.order.shift();
  if (key === undefined) return;
  store.storedBytes -= store.stored[key]?.message.payload.length ?? 0;
  delete store.stored[key];
}

/** Removes all stored messages from one incarnation of one sender. */
export function dropStreamMessages(store: MessageStore, stream: SenderStreamId): void {
  store.order = store.order.filter((key) => {
    const message = store.stored[key]?.message;
    if (message === undefined || !isInStream(message, stream)) return true;
    store.storedBytes -= message.payload.length;
    delete store.stored[key];
    return false;
  });
}

export function findStoredMessage({ stored }: MessageStore, id: MessageId): StoredMessage | null {
  const key = getMessageKey(id);
  return Object.hasOwn(stored, key) ? (stored[key] ?? null) : null;
}
