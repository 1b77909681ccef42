import { flipLastBit } from '../faults/index.js';

/** Returns a broadcast message with the same id and a different payload, for an equivocating node to send. */
export function corruptBroadcastMessage<Message extends { readonly payload: Uint8Array }>(
  message: Message,
): Message {
  return { ...message, payload: flipLastBit(message.payload) };
}
