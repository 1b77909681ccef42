import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import {
  type ChatValueCounts,
  type CommandEnvelope,
  CommandError,
  type CommandResult,
  chatPath,
  countEqualValues,
  decodeBatchedCommand,
  decodeLogCommand,
  decodeOperation,
  encodeAnswer,
  encodeBatchResults,
  encodeCommandRejection,
  getMaxAnswerBytes,
  isReadCommand,
  resultDiscardedAnswer,
  type StoreAnswer,
  splitBatch,
} from '@quorate/protocols/commands';
import { assert, type Index, type NodeId } from '@quorate/protocols/core';
import { WireError } from '@quorate/protocols/encoding';
import { type CommandOrigin, StoreContents } from './contents.js';
import { SessionTable } from './sessions.js';
import { decodeSnapshot, encodeSnapshot, storeDigestLengthBytes } from './snapshot.js';
import { KeyValueTree } from './tree.js';

/**
 * The replicated state machine. Applying the same entries in the same order gives the same answers, digests
 * and snapshots.
 */
export interface Store {
  readonly appliedIndex: Index;
  /**
   * Applies the entry at `index`, which must follow `appliedIndex`. Returns an encoded answer (see
   * `decodeAnswer`) for any input bytes. A null command is a no-op with an empty answer.
   */
  apply(index: Index, command: Uint8Array | null): Uint8Array;
  /** Returns the last client that has exceeded its quota since the previous call, if any. */
  takeClientOverQuota(): NodeId | null;
  /**
   * Runs a read-only command without going through the log, and returns its encoded result (see
   * `decodeResult`).
   */
  query(operation: Uint8Array): Uint8Array;
  /**
   * Takes the latest chat message of each client and counts how many clients sent each value. Skips clients
   * for which `isExcluded` returns true.
   */
  tally(isExcluded?: (client: NodeId) => boolean): ChatValueCounts;
  /**
   * Returns a hash of all applied commands and their answers, as 32 hex digits. Equal histories give equal
   * digests.
   */
  digest(): string;
  snapshot(): Uint8Array;
  /**
   * Replaces the state with a snapshot's. Throws a `SnapshotError` and leaves the store unchanged if the
   * snapshot is invalid.
   */
  restore(snapshot: Uint8Array): void;
}

/**
 * Creates an empty store. Unless it `deduplicates`, the store executes a retried command again.
 */
export function createStore(deduplicates = true): Store {
  return new TreeStore(deduplicates);
}

const noAnswer = new Uint8Array(0);
// All stores share one hasher, because allocating its buffers takes longer than hashing an entry.
const emptyHasher = sha256.create();
const hasher = sha256.create();
const hashOutput = new Uint8Array(sha256.outputLen);

class TreeStore implements Store {
  private readonly deduplicates: boolean;
  private contents = new StoreContents();
  private sessions = new SessionTable();
  private lastApplied: Index = 0;
  private historyDigest: Uint8Array = new Uint8Array(storeDigestLengthBytes);

  constructor(deduplicates: boolean) {
    this.deduplicates = deduplicates;
  }

  get appliedIndex(): Index {
    return this.lastApplied;
  }

  apply(index: Index, command: Uint8Array | null): Uint8Array {
    assert(index === this.lastApplied + 1, 'entries are applied one after the other');
    this.lastApplied = index;
    if (command === null) {
      this.updateDigest(noAnswer, noAnswer);
      return noAnswer;
    }
    const answer = this.answer(index, command);
    this.updateDigest(command, answer);
    return answer;
  }

  takeClientOverQuota(): NodeId | null {
    const client = this.contents.clientOverQuota;
    this.contents.clientOverQuota = null;
    return client;
  }

  query(operation: Uint8Array): Uint8Array {
    try {
      const command = decodeOperation(operation);
      if (!isReadCommand(command))
        throw new CommandError(`${command.op} changes the store: it goes through the log`);
      return this.contents.read(command);
    } catch (error) {
      return encodeCommandRejection(rejectionMessage(error));
    }
  }

  tally(isExcluded: (client: NodeId) => boolean = () => false): ChatValueCounts {
    const { tree } = this.contents;
    const senders = tree.childNames(chatPath).filter((client) => !isExcluded(client));
    return countEqualValues(senders.map((client) => tree.get(`${chatPath}/${client}`).value));
  }

  digest(): string {
    return bytesToHex(this.historyDigest);
  }

  snapshot(): Uint8Array {
    return encodeSnapshot({
      appliedIndex: this.lastApplied,
      digest: this.historyDigest,
      entries: this.contents.tree.entries(),
      sessions: this.sessions.state(),
      evictedSessions: this.sessions.evictions,
    });
  }

  restore(snapshot: Uint8Array): void {
    const { appliedIndex, digest, entries, sessions, evictedSessions } = decodeSnapshot(snapshot);
    const tree = new KeyValueTree();
    for (const [path, entry] of entries) tree.restore(path, entry);
    this.contents = new StoreContents(tree);
    this.sessions = SessionTable.from(sessions, evictedSessions);
    this.lastApplied = appliedIndex;
    this.historyDigest = digest;
  }

  /**
   * Adds a command and its answer to the store's running hash. The answer is included so that comparing
   * hashes also reveals a node that answered differently.
   */
  private updateDigest(command: Uint8Array, answer: Uint8Array): void {
    emptyHasher
      ._cloneInto(hasher)
      .update(this.historyDigest)
      .update(command)
      .update(answer)
      .digestInto(hashOutput);
    this.historyDigest = hashOutput.slice(0, storeDigestLengthBytes);
  }

  private answer(index: Index, bytes: Uint8Array): Uint8Array {
    const command = decodeLogCommand(bytes);
    if (command === null)
      return encodeAnswer({ kind: 'bad-command', why: 'the entry is not a store command' });
    return this.executeOnce(index, command);
  }

  /** Executes a command exactly once. A duplicate gets the original answer. */
  private executeOnce(index: Index, envelope: CommandEnvelope): Uint8Array {
    const { client, session, sequence } = envelope;
    const known = this.sessions.lookUp(envelope);
    if (known.kind === 'duplicate' && !this.deduplicates) return encodeAnswer(this.execute(index, envelope));
    switch (known.kind) {
      case 'unknown':
        return encodeAnswer({
          kind: 'session-expired',
          nextSession: this.sessions.replace(client, session, index),
        });
      case 'duplicate':
        return repeatAnswer(known.answer, envelope);
      case 'new': {
        const answer = encodeAnswer(this.execute(index, envelope));
        this.sessions.cacheAnswer(session, sequence, answer);
        return answer;
      }
    }
  }

  private execute(index: Index, { client, operation }: CommandEnvelope): StoreAnswer {
    try {
      return { kind: 'result', result: this.resultOf(operation, { client, index }) };
    } catch (error) {
      return { kind: 'bad-command', why: rejectionMessage(error) };
    }
  }

  private resultOf(operation: Uint8Array, origin: CommandOrigin): Uint8Array {
    if (operation.length === 0) return noAnswer;
    const batch = splitBatch(operation);
    if (batch !== null)
      return encodeBatchResults(
        origin.index,
        batch.map((each) => this.executeInBatch(each, origin)),
      );
    return this.contents.execute(decodeOperation(operation), origin);
  }

  /** Returns null for a rejected command, which does not affect the rest of its batch. */
  private executeInBatch(operation: Uint8Array, origin: CommandOrigin): CommandResult | null {
    const command = decodeBatchedCommand(operation);
    try {
      return command && this.contents.write(command, origin);
    } catch (error) {
      if (error instanceof CommandError) return null;
      throw error;
    }
  }
}

/** Returns the cached answer, unless it was discarded or is too large to belong to this command. */
function repeatAnswer(cached: Uint8Array | null, { operation }: CommandEnvelope): Uint8Array {
  return cached && cached.length <= getMaxAnswerBytes(operation)
    ? cached
    : encodeAnswer(resultDiscardedAnswer);
}

/**
 * Converts a validation error into the message with which the store rejects a command. The message must be
 * the same on every node.
 */
function rejectionMessage(error: unknown): string {
  if (error instanceof CommandError || error instanceof WireError) return error.message;
  throw error;
}
