import type { NodeId } from '../core/index.js';
import { decodeBatchedCommand, listEntryOperations, splitBatch } from './batch.js';
import { extractChatMessageFromCommand } from './chat.js';
import { type Command, type Json, tryDecodeOperation } from './command.js';
import { decodeLogCommand } from './envelope.js';

/** Formats a command as a user would type it. */
export function formatCommandText(command: Command): string {
  switch (command.op) {
    case 'put':
      return `put ${command.path} ${formatValueText(command.value)}`;
    case 'cas':
      return `cas ${command.path} ${formatValueText(command.from)} ${formatValueText(command.to)}`;
    case 'create': {
      const kinds = [command.ephemeral && 'ephemeral', command.sequential && 'sequential'].filter(Boolean);
      return ['create', ...kinds, command.path, formatValueText(command.value)].join(' ');
    }
    case 'watch':
      return `watch ${command.of} ${command.path}`;
    default:
      return `${command.op} ${command.path}`;
  }
}

/** Formats a value as a user would type it. */
export function formatValueText(value: Json): string {
  return typeof value === 'string' && value !== '' && parseValueText(value) === value
    ? value
    : JSON.stringify(value);
}

/** Matches the start of any JSON text. */
const jsonStart = /^\s*(?:[-\d"[{]|true|false|null)/;

/** Parses a typed value as JSON, or returns it as a string if it is not valid JSON. */
export function parseValueText(text: string): Json {
  // Most values are plain words, for which creating a `SyntaxError` would be slow.
  if (!jsonStart.test(text)) return text;
  try {
    return JSON.parse(text) as Json;
  } catch (error) {
    if (error instanceof SyntaxError) return text;
    throw error;
  }
}

/**
 * The author and display text of a log entry. `request` distinguishes the command from the author's other
 * commands, and stays the same when the command is retried.
 */
export type EntryDescription = { readonly author: NodeId; readonly text: string; readonly request: string };

/**
 * Returns a log entry's author and display text. Returns null if the entry holds no user command, sets a
 * watch or creates an ephemeral entry.
 */
export function describeEntry(entry: Uint8Array): EntryDescription | null {
  const command = decodeLogCommand(entry);
  if (command?.kind !== 'command') return null;
  const operation = findFirstCommand(splitBatch(command.operation) ?? [command.operation]);
  if (operation === null || operation.op === 'watch') return null;
  if (operation.op === 'create' && operation.ephemeral === true) return null;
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

/** Returns the first valid command of a log entry, so that an invalid one cannot hide the rest of its batch. */
function findFirstCommand(operations: readonly Uint8Array[]): Command | null {
  const decode = operations.length > 1 ? decodeBatchedCommand : tryDecodeOperation;
  for (const operation of operations) {
    const command = decode(operation);
    if (command !== null) return command;
  }
  return null;
}

/** Formats a command as a user would type it, and a chat message as just its value. */
export function formatCommandForDisplay(command: Command): string {
  const chat = extractChatMessageFromCommand(command);
  return chat === null ? formatCommandText(command) : formatValueText(chat.value);
}
