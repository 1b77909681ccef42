import type { Index } from '../core/index.js';
import { decodeTrustedValue, encodeValue, tryDecodeValue } from '../encoding/index.js';
import { storeLimits } from './bounds.js';
import { chatPath, mentionsChatPath } from './chat.js';
import { type Command, type CommandResult, encodeResult, tryDecodeOperation } from './command.js';
import { decodeLogCommand } from './envelope.js';

/*
 * A batch is one operation that holds several commands of one client. It takes one sequence number and one log entry,
 * so it is executed exactly once as a whole. It is not a transaction: each command has its own result.
 */

/** Maximum number of commands in a batch. Their results fit in one frame even if each holds a value. */
export const maxCommandsPerBatch = 32;
/** Upper bounds on the bytes that `encodeBatch` adds to its commands. */
export const batchOverheadBytes = { header: 10, perCommand: 5 } as const;

/** Chat messages are identified by their log index, so they cannot be part of a batch although they are puts. */
const batchableOps = ['put', 'cas', 'delete'] as const;
type BatchedCommand = Extract<Command, { op: (typeof batchableOps)[number] }>;
const batchablePrefixes = batchableOps.map((op) => encodeValue({ op }).subarray(1));

/**
 * Returns whether an encoded command may be part of a batch. It does not decode the command, so it is reliable only
 * for commands that this tab encoded.
 */
export function isBatchable(operation: Uint8Array): boolean {
  const startsWith = (prefix: Uint8Array): boolean => prefix.every((byte, at) => operation[at + 1] === byte);
  return batchablePrefixes.some(startsWith) && !mentionsChatPath(operation);
}

export function encodeBatch(operations: readonly Uint8Array[]): Uint8Array {
  return encodeValue(['batch', operations]);
}

const [batchPrefix] = encodeBatch([]);

/** Returns the encoded commands of a batch, or null for any other bytes. */
export function splitBatch(operation: Uint8Array): readonly Uint8Array[] | null {
  const fields = operation[0] === batchPrefix ? tryDecodeValue(operation) : null;
  if (!Array.isArray(fields)) return null;
  const [tag, operations] = fields as readonly unknown[];
  if (tag !== 'batch' || !Array.isArray(operations)) return null;
  const hasValidLength = operations.length > 1 && operations.length <= maxCommandsPerBatch;
  return hasValidLength && operations.every((each) => each instanceof Uint8Array) ? operations : null;
}

/** Returns the encoded operations in a log entry: several for a batch, and none if it is invalid. */
export function listEntryOperations(entry: Uint8Array): readonly Uint8Array[] {
  const command = decodeLogCommand(entry);
  return command === null ? [] : (splitBatch(command.operation) ?? [command.operation]);
}

function hasBatchableOp(command: Command): command is BatchedCommand {
  return batchableOps.some((op) => op === command.op);
}

/** Decodes one command of a batch. Returns null if it is invalid or needs a log entry of its own. */
export function decodeBatchedCommand(operation: Uint8Array): BatchedCommand | null {
  const command = tryDecodeOperation(operation);
  if (command === null || !hasBatchableOp(command)) return null;
  return command.path.startsWith(`${chatPath}/`) ? null : command;
}

/**
 * Returns an upper bound on the size of the store's answer to an operation, in bytes. A batch's answer can be far larger
 * than a command's, so a client could otherwise flood the replicas by reusing a batch's sequence number for tiny commands.
 */
export function getMaxAnswerBytes(operation: Uint8Array): number {
  const { maxListBytes, maxValueBytes, maxPathBytes } = storeLimits;
  const commands = splitBatch(operation)?.length ?? 1;
  return maxListBytes + commands * (maxValueBytes + maxPathBytes);
}

/**
 * Encodes the results of the batch at `index`, with null for a rejected command. Every replica encodes, hashes and caches
 * them, so a successful `put` or `cas` is reduced to its version. Its client knows the rest.
 */
export function encodeBatchResults(index: Index, results: readonly (CommandResult | null)[]): Uint8Array {
  return encodeValue([
    index,
    ...results.map((result) =>
      result?.ok && 'version' in result ? result.version : result && encodeResult(result),
    ),
  ]);
}

/**
 * Returns the encoded result of each command in this tab's own `batch`, or null where the untrusted `bytes` have none.
 * `decodeResult` validates each.
 */
export function decodeBatchResults(batch: Uint8Array, bytes: Uint8Array): readonly (Uint8Array | null)[] {
  const fields = tryDecodeValue(bytes);
  const [index, ...results]: readonly unknown[] = Array.isArray(fields) ? fields : [];
  return (splitBatch(batch) ?? []).map((operation, at) => {
    const result = results[at];
    // A view would make every result carry the whole response when it is posted to the page.
    if (result instanceof Uint8Array) return result.slice();
    if (typeof result !== 'number' || typeof index !== 'number') return null;
    const { op, path } = decodeTrustedValue(operation) as BatchedCommand;
    return encodeValue({ ok: true, op, path, version: result, index });
  });
}
