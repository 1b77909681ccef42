import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { assert, type Index, type NodeId } from '../core/index.js';
import { WireError } from '../wire/index.js';
import { decodeBatchedCommand, encodeBatchResults, getMaxAnswerBytes, splitBatch } from './batch.js';
import { type ChatValueCounts, chatPath, countEqualValues } from './chat.js';
import {
  CommandError,
  type CommandResult,
  decodeOperation,
  type EphemeralOwner,
  encodeCommandRejection,
  isReadCommand,
} from './command.js';
import { StoreContents } from './contents.js';
import {
  type CommandEnvelope,
  decodeLogCommand,
  encodeAnswer,
  isMessagePackArray,
  resultDiscardedAnswer,
  type StoreAnswer,
} from './envelope.js';
import {
  decodeSessionExpiryClaim,
  isSessionExpiryClaim,
  isSessionRenewal,
  type SessionExpiryClaim,
} from './session-operations.js';
import { type CommandOrigin, SessionResources, type SessionUpdate } from './session-resources.js';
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
  /**
   * Returns the clients that need a notification: their watches have fired since the last call, and no answer
   * has carried the events to them yet.
   */
  takeClientsToNotify(): readonly NodeId[];
  /** Returns the last client that has exceeded its quota since the previous call, if any. */
  takeClientOverQuota(): NodeId | null;
  /**
   * Runs a read-only command without going through the log, and returns its encoded result (see
   * `decodeResult`). If the command names a session, the reply also carries the session's pending watch
   * events (see `decodeAnswer`).
   */
  query(operation: Uint8Array): Uint8Array;
  /** Returns the sessions that expire when idle, each with the index of its last command. */
  expirableSessions(): readonly (SessionExpiryClaim & EphemeralOwner)[];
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
 * Creates an empty store. A client session expires once `claimsToExpire` servers have reported that it timed
 * out. One report suffices if no server is Byzantine. Unless it `deduplicates`, the store executes a retried
 * command again.
 */
export function createStore(claimsToExpire = 1, deduplicates = true): Store {
  return new TreeStore(claimsToExpire, deduplicates);
}

const noAnswer = new Uint8Array(0);
// All stores share one hasher, because allocating its buffers takes longer than hashing an entry.
const emptyHasher = sha256.create();
const hasher = sha256.create();
const hashOutput = new Uint8Array(sha256.outputLen);

class TreeStore implements Store {
  private readonly claimsToExpire: number;
  private readonly deduplicates: boolean;
  private contents = new StoreContents();
  private sessions = new SessionTable();
  private lastApplied: Index = 0;
  private historyDigest: Uint8Array = new Uint8Array(storeDigestLengthBytes);

  constructor(claimsToExpire: number, deduplicates: boolean) {
    this.claimsToExpire = claimsToExpire;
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
    for (const session of this.sessions.takeEnded()) this.contents.release(session, index);
    this.updateDigest(command, answer);
    return answer;
  }

  takeClientsToNotify(): readonly NodeId[] {
    return this.contents.resources.takeClientsToNotify();
  }

  takeClientOverQuota(): NodeId | null {
    const client = this.contents.clientOverQuota;
    this.contents.clientOverQuota = null;
    return client;
  }

  query(operation: Uint8Array): Uint8Array {
    const envelope = isMessagePackArray(operation) ? decodeLogCommand(operation) : null;
    return envelope?.kind === 'command' ? this.lookUpFor(envelope) : this.lookUp(operation);
  }

  expirableSessions(): ReturnType<Store['expirableSessions']> {
    return this.contents.resources.expirableSessions();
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
    const { tree, resources } = this.contents;
    return encodeSnapshot({
      appliedIndex: this.lastApplied,
      digest: this.historyDigest,
      entries: tree.entries(),
      sessions: this.sessions.state(),
      resources: resources.state(),
      endedImplicitSessions: this.sessions.endedImplicitSessions,
    });
  }

  restore(snapshot: Uint8Array): void {
    const { appliedIndex, digest, entries, sessions, resources, endedImplicitSessions } =
      decodeSnapshot(snapshot);
    const tree = new KeyValueTree();
    const owned: (readonly [path: string, session: number])[] = [];
    for (const [path, entry] of entries) {
      tree.restore(path, entry);
      if (entry.owner !== undefined) owned.push([path, entry.owner]);
    }
    this.contents = new StoreContents(tree, SessionResources.from(resources, owned));
    this.sessions = SessionTable.from(sessions, endedImplicitSessions);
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
    if (command.kind === 'command') return this.executeOnce(index, command);
    const session = this.sessions.open(index, command.client, command.nonce);
    return encodeAnswer({ kind: 'opened', session });
  }

  /** Executes a command exactly once. A duplicate gets the original answer. */
  private executeOnce(index: Index, envelope: CommandEnvelope): Uint8Array {
    const { session, sequence, lastEventSeen = 0 } = envelope;
    const known = this.sessions.lookUp(envelope);
    if (known.kind !== 'unknown') this.contents.resources.renew(session, index, lastEventSeen);
    if (known.kind === 'duplicate' && !this.deduplicates) return encodeAnswer(this.execute(index, envelope));
    switch (known.kind) {
      case 'unknown':
        return encodeAnswer({ kind: 'session-expired' });
      case 'duplicate':
        return repeatAnswer(known.answer, envelope);
      case 'new': {
        const answer = encodeAnswer(this.execute(index, envelope));
        this.sessions.cacheAnswer(session, sequence, answer);
        return answer;
      }
    }
  }

  private execute(index: Index, { client, session, operation }: CommandEnvelope): StoreAnswer {
    try {
      const result = this.resultOf(operation, { client, session, index });
      return withUpdate(result, this.contents.resources.takeUpdate(session));
    } catch (error) {
      return { kind: 'bad-command', why: rejectionMessage(error) };
    }
  }

  private resultOf(operation: Uint8Array, origin: CommandOrigin): Uint8Array {
    if (isSessionRenewal(operation)) return noAnswer;
    const batch = splitBatch(operation);
    if (batch !== null)
      return encodeBatchResults(
        origin.index,
        batch.map((each) => this.executeInBatch(each, origin)),
      );
    if (!isSessionExpiryClaim(operation)) return this.contents.execute(decodeOperation(operation), origin);
    const claim = decodeSessionExpiryClaim(operation);
    const { resources } = this.contents;
    if (claim !== null && resources.claim(claim, origin.client, this.claimsToExpire))
      this.sessions.end(claim.session);
    return noAnswer;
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

  /**
   * Runs a read for a session's client, and attaches the session's timeout and pending watch events to the
   * answer.
   */
  private lookUpFor({ client, session, lastEventSeen = 0, operation }: CommandEnvelope): Uint8Array {
    // A read can overtake the command that opens an implicit session.
    if (this.sessions.clientOf(session) !== client && !this.sessions.canOpenImplicitly(session))
      return encodeAnswer({ kind: 'session-expired' });
    const result = isSessionRenewal(operation) ? noAnswer : this.lookUp(operation);
    return encodeAnswer(withUpdate(result, this.contents.resources.pendingUpdate(session, lastEventSeen)));
  }

  private lookUp(operation: Uint8Array): Uint8Array {
    try {
      const command = decodeOperation(operation);
      if (!isReadCommand(command))
        throw new CommandError(`${command.op} changes the store: it goes through the log`);
      return this.contents.read(command);
    } catch (error) {
      return encodeCommandRejection(rejectionMessage(error));
    }
  }
}

/** Returns the cached answer, unless it was discarded or is too large to belong to this command. */
function repeatAnswer(cached: Uint8Array | null, { operation }: CommandEnvelope): Uint8Array {
  return cached && cached.length <= getMaxAnswerBytes(operation)
    ? cached
    : encodeAnswer(resultDiscardedAnswer);
}

function withUpdate(result: Uint8Array, update: SessionUpdate | null): StoreAnswer {
  return update === null ? { kind: 'result', result } : { kind: 'result', result, update };
}

/**
 * Converts a validation error into the message with which the store rejects a command. The message must be
 * the same on every node.
 */
function rejectionMessage(error: unknown): string {
  if (error instanceof CommandError || error instanceof WireError) return error.message;
  throw error;
}
