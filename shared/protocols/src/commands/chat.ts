import * as v from 'valibot';
import { type NodeId, ReceivedNodeIdSchema } from '../core/index.js';
import { encodeValue } from '../encoding/index.js';
import { type Command, checkCommand, type Json } from './command.js';

/**
 * The store path under which clients send chat messages. A `put` to a direct child of it is delivered to all
 * nodes as a message, in log order. Each client may write only its own child path.
 */
export const chatPath = '/chat';
const chatPrefix = `${chatPath}/`;
const needle = Uint8Array.from(chatPrefix, (letter) => letter.charCodeAt(0));

/**
 * The distinct values that clients have sent as chat messages, each with the number of clients that sent it.
 */
export type ChatValueCounts = readonly (readonly [value: string, count: number])[];

/**
 * Encodes the command with which `from` broadcasts a value. Throws a `CommandError` if the value is too
 * large.
 */
export function encodeChatCommand(from: NodeId, value: Json): Uint8Array {
  return encodeValue(checkCommand({ op: 'put', path: chatPrefix + from, value }));
}

/** Returns the sender and value of a command that posts a chat message, or null for any other command. */
export function extractChatMessageFromCommand(
  command: Command,
): { readonly from: NodeId; readonly value: Json } | null {
  if (command.op !== 'put' || !command.path.startsWith(chatPrefix)) return null;
  const from = command.path.slice(chatPrefix.length);
  // Other nodes would reject a trace event with a longer name.
  return v.is(ReceivedNodeIdSchema, from) && !from.includes('/') ? { from, value: command.value } : null;
}

/** Counts equal values. The most frequent comes first, and ties are in order of first appearance. */
export function countEqualValues(values: readonly Json[]): ChatValueCounts {
  const counts = new Map<string, number>();
  for (const value of values) {
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  return [...counts].sort(([, one], [, other]) => other - one);
}

/** Returns whether the bytes contain the start of a chat path anywhere. */
export function mentionsChatPath(bytes: Uint8Array): boolean {
  for (let at = bytes.indexOf(needle[0] ?? 0); at >= 0; at = bytes.indexOf(needle[0] ?? 0, at + 1))
    if (needle.every((byte, i) => bytes[at + i] === byte)) return true;
  return false;
}
