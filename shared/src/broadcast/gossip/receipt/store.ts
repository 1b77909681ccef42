import { type Broadcast, isOf, type Life, type MessageId, messageKey } from '../messages.js';
import type { GossipOptions } from '../options.js';
import type { Receipt, Stored } from '../state.js';

/** Stores a message for peers that may request it, evicting the oldest messages when the store is full. */
export function store(receipt: Receipt, message: Broadcast, round: number, options: GossipOptions): void {
  const key = messageKey(message);
  receipt.stored[key] = { message, round };
  receipt.order.push(key);
  receipt.storedBytes += message.payload.length;
  while (receipt.order.length > options.storedMessagesMax || receipt.storedBytes > options.storedBytesMax) {
    evictOldest(receipt);
  }
}

function evictOldest(receipt: Receipt): void {
  const key = receipt.order.shift();
  if (key === undefined) return;
  receipt.storedBytes -= receipt.stored[key]?.message.payload.length ?? 0;
  delete receipt.stored[key];
}

/** Removes all stored messages of one stream. */
export function dropStored(receipt: Receipt, life: Life): void {
  receipt.order = receipt.order.filter((key) => {
    const message = receipt.stored[key]?.message;
    if (message === undefined || !isOf(message, life)) return true;
    receipt.storedBytes -= message.payload.length;
    delete receipt.stored[key];
    return false;
  });
}

export function findStored({ stored }: Receipt, id: MessageId): Stored | null {
  const key = messageKey(id);
  return Object.hasOwn(stored, key) ? (stored[key] ?? null) : null;
}
