import * as v from 'valibot';
import { type Index, type NodeId, ReceivedNodeIdSchema } from '../core/index.js';
import { encodeValue, WireError } from '../wire/index.js';
import {
  type Command,
  CommandError,
  type CommandResult,
  checkCommand,
  decodeOperation,
  decodeResult,
  type Json,
} from './command.js';
import { decodeLogCommand, tryDecodeAnswer } from './envelope.js';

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
 * A chat message sent through the replicated log. `from` cannot be forged, because each client may write only
 * to its own chat path.
 */
export type ChatMessage = { readonly from: NodeId; readonly payload: Uint8Array };

/**
 * Encodes the command with which `from` broadcasts a value. Throws a `CommandError` if the value is too
 * large.
 */
export function encodeChatCommand(from: NodeId, value: Json): Uint8Array {
  return encodeValue(checkCommand({ op: 'put', path: chatPrefix + from, value }));
}

/**
 * Returns the chat message in an applied log entry, given the store's answer to that entry. Returns null for
 * any other entry, and for a retry of a command that was already executed.
 */
export function extractChatMessageFromEntry(
  index: Index,
  command: Uint8Array,
  answer: Uint8Array,
): ChatMessage | null {
  // Most entries are not broadcasts, and decoding them would cost more than applying them.
  if (!mentionsChatPath(command)) return null;
  // Check the answer first. The log may hold arbitrary bytes, but a command that the store executed at this
  // index is safe to decode.
  const result = parseResult(answer);
  if (!result?.ok || result.op !== 'put' || result.index !== index) return null;
  const entry = decodeLogCommand(command);
  const found =
    entry?.kind === 'command' ? extractChatMessageFromCommand(decodeOperation(entry.operation)) : null;
  return found === null ? null : { from: found.from, payload: encodeValue(found.value) };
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

/** Decodes the result in an answer. Returns null if the store rejected the command or could not parse it. */
function parseResult(answer: Uint8Array): CommandResult | null {
  const given = tryDecodeAnswer(answer);
  if (given?.kind !== 'result') return null;
  try {
    return decodeResult(given.result);
  } catch (error) {
    // Other entries can contain the same bytes, for example inside a number, and their result need not be a
    // command result.
    if (error instanceof CommandError || error instanceof WireError) return null;
    throw error;
  }
}

/** Returns whether the bytes contain the start of a chat path anywhere. */
export function mentionsChatPath(bytes: Uint8Array): boolean {
  for (let at = bytes.indexOf(needle[0] ?? 0); at >= 0; at = bytes.indexOf(needle[0] ?? 0, at + 1))
    if (needle.every((byte, i) => bytes[at + i] === byte)) return true;
  return false;
}
