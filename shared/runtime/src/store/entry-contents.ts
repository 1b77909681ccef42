import {
  type Command,
  CommandError,
  type CommandResult,
  decodeBatchedCommand,
  decodeLogCommand,
  decodeOperation,
  decodeResult,
  extractChatMessageFromCommand,
  listEntryOperations,
  mentionsChatPath,
  tryDecodeAnswer,
  tryDecodeOperation,
} from '@quorate/protocols/commands';
import type { Index, NodeId } from '@quorate/protocols/core';
import { encodeValue, WireError } from '@quorate/protocols/encoding';
import { formatCommandText, formatValueText } from './command-text.js';

/* Reads log entries for the trace. It is separate from the modules on commands, which a page needs in order to join. */

/**
 * The author and display text of a log entry. `request` distinguishes the command from the author's other
 * commands, and stays the same when the command is retried.
 */
export type EntryDescription = { readonly author: NodeId; readonly text: string; readonly request: string };

/** Returns a log entry's author and display text, or null if the entry holds no user command. */
export function describeEntry(entry: Uint8Array): EntryDescription | null {
  const command = decodeLogCommand(entry);
  if (command === null) return null;
  const text = formatLogEntryText(entry);
  const { client: author, session, sequence } = command;
  return text === null ? null : { author, text, request: `${session}/${sequence}` };
}

/**
 * Formats a log entry's command as a user would type it. A chat message is shown as just its value, and a batch
 * as `[32] put /a 1, …`. Returns null if the entry holds no user command.
 */
export function formatLogEntryText(entry: Uint8Array): string | null {
  const operations = listEntryOperations(entry);
  const first = findFirstCommand(operations);
  if (first === null) return null;
  return operations.length === 1
    ? formatCommandForDisplay(first)
    : `[${operations.length}] ${formatCommandText(first)}, …`;
}

/** Formats an encoded command as its log entry would be. Returns null if it is not a user's command. */
export function formatOperationText(operation: Uint8Array): string | null {
  const command = tryDecodeOperation(operation);
  return command && formatCommandForDisplay(command);
}

/** Returns the first valid command of a log entry, so that an invalid one cannot hide the rest of its batch. */
function findFirstCommand(operations: readonly Uint8Array[]): Command | null {
  const decode = operations.length > 1 ? decodeBatchedCommand : tryDecodeOperation;
  for (const operation of operations) {
    const command = decode(operation);
    if (command !== null) return command;
  }
  return null;
}

/**
 * A chat message sent through the replicated log. `from` cannot be forged, because each client may write only
 * to its own chat path.
 */
export type ChatMessage = { readonly from: NodeId; readonly payload: Uint8Array };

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
  const found = entry && extractChatMessageFromCommand(decodeOperation(entry.operation));
  return found === null ? null : { from: found.from, payload: encodeValue(found.value) };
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

/** Formats a command as a user would type it, and a chat message as just its value. */
export function formatCommandForDisplay(command: Command): string {
  const chat = extractChatMessageFromCommand(command);
  return chat === null ? formatCommandText(command) : formatValueText(chat.value);
}
