import {
  type CommandEnvelope,
  cachedAnswerOverheadBytes,
  isChosenByClient,
  maxCachedAnswerBytesPerSession,
  maxCachedAnswersPerSession,
  maxSessions,
  maxSessionsPerClient,
  maxTotalCachedAnswerBytes,
} from '@quorate/protocols/commands';
import type { Index, NodeId } from '@quorate/protocols/core';

type Session = {
  readonly client: NodeId;
  /** The id of the session that this one has replaced, or 0. */
  readonly replaced: number;
  firstUnanswered: number;
  bytes: number;
  readonly answers: Map<number, Uint8Array>;
};

function bytesOf(answer: Uint8Array): number {
  return answer.length + cachedAnswerOverheadBytes;
}

export type SessionState = readonly [
  id: number,
  firstUnanswered: number,
  answers: readonly (readonly [sequence: number, answer: Uint8Array])[],
  client: NodeId,
  replaced: number,
];

/** The highest id that a client has chosen for a session that has since been evicted or refused. */
export type EvictionRecord = readonly [client: NodeId, highestId: number];

/**
 * The result of `lookUp`: the client has no such session, the command is new, or it is a duplicate. A
 * duplicate comes with its original answer, or null if the client has already acknowledged that answer.
 */
export type SessionLookup =
  | { readonly kind: 'unknown' | 'new' }
  | { readonly kind: 'duplicate'; readonly answer: Uint8Array | null };

/**
 * Deduplicates client commands by caching the answers in each session (Raft dissertation, section 6.3). The
 * table is derived from the log, so it is identical on all nodes.
 *
 * A client's first command opens a session under an id that the client has chosen. The table is bounded, so it evicts
 * sessions. An evicted session must never be opened again, because its delayed duplicates would execute a second time. The
 * table therefore records each client's highest evicted id, and lets that client open only higher ones. A client's ids
 * increase with its incarnation. Once `maxSessions` clients have a record, no other client can open a chosen id.
 *
 * A command in an unknown session is not executed. Its client gets a replacement, whose id is the command's log index. That
 * id needs no record, because no later entry has the same index.
 */
export class SessionTable {
  /** The sessions by id, ordered from least to most recently used in the log. */
  private readonly sessions = new Map<number, Session>();
  private totalBytes = 0;
  /** The eviction records by client. A record is never removed. */
  private evicted = new Map<NodeId, number>();

  /**
   * Returns the session that replaces a client's unknown session, and opens it under the id `index` if necessary. All
   * commands that were in flight in the unknown session thus get the same replacement.
   */
  replace(client: NodeId, unknown: number, index: Index): number {
    for (const [id, session] of this.sessions)
      if (session.client === client && session.replaced === unknown) return id;
    this.open(index, client, unknown);
    return index;
  }

  /**
   * Returns whether a command is new or a duplicate, and discards the cached answers that the client has
   * acknowledged. A client with too many unacknowledged answers loses its session. Merely rejecting its
   * command would be unsafe, because a duplicate could still execute later.
   */
  lookUp({
    client,
    session: id,
    sequence,
    firstUnanswered,
  }: Omit<CommandEnvelope, 'operation'>): SessionLookup {
    if (this.canOpen(client, id)) this.open(id, client, 0);
    const session = this.sessions.get(id);
    if (session?.client !== client) {
      // Another client may have this id. A duplicate must still be refused after that client's session has ended.
      this.recordEviction(client, id);
      return { kind: 'unknown' };
    }
    this.sessions.delete(id);
    this.sessions.set(id, session);
    this.discardAcknowledged(session, firstUnanswered);
    if (sequence < session.firstUnanswered) return { kind: 'duplicate', answer: null };
    const answer = session.answers.get(sequence);
    if (answer !== undefined) return { kind: 'duplicate', answer };
    if (session.answers.size < maxCachedAnswersPerSession && session.bytes <= maxCachedAnswerBytesPerSession)
      return { kind: 'new' };
    this.evict(id);
    return { kind: 'unknown' };
  }

  /** Caches the answer to a command that `lookUp` reported as new. */
  cacheAnswer(id: number, sequence: number, answer: Uint8Array): void {
    const session = this.sessions.get(id);
    if (session === undefined) return;
    session.answers.set(sequence, answer);
    session.bytes += bytesOf(answer);
    this.totalBytes += bytesOf(answer);
    if (this.totalBytes > maxCachedAnswerBytesPerSession) this.evictSiblingsOverQuota(session);
    while (this.totalBytes > maxTotalCachedAnswerBytes) this.evictLargest();
  }

  /** Upper bound on the snapshot size of all cached answers. */
  get bytes(): number {
    return this.totalBytes;
  }

  state(): SessionState[] {
    return [...this.sessions].map(([id, { client, replaced, firstUnanswered, answers }]) => [
      id,
      firstUnanswered,
      [...answers],
      client,
      replaced,
    ]);
  }

  get evictions(): readonly EvictionRecord[] {
    return [...this.evicted];
  }

  static from(states: readonly SessionState[], evicted: readonly EvictionRecord[] = []): SessionTable {
    const sessions = new SessionTable();
    sessions.evicted = new Map(evicted);
    for (const [id, firstUnanswered, answers, client, replaced] of states) {
      let bytes = 0;
      for (const [, answer] of answers) bytes += bytesOf(answer);
      sessions.sessions.set(id, { client, replaced, firstUnanswered, bytes, answers: new Map(answers) });
      sessions.totalBytes += bytes;
    }
    return sessions;
  }

  private canOpen(client: NodeId, id: number): boolean {
    if (!isChosenByClient(id) || this.sessions.has(id)) return false;
    return this.canRecord(client) && id > (this.evicted.get(client) ?? 0);
  }

  private canRecord(client: NodeId): boolean {
    return this.evicted.has(client) || this.evicted.size < maxSessions;
  }

  private recordEviction(client: NodeId, id: number): void {
    if (isChosenByClient(id) && this.canRecord(client))
      this.evicted.set(client, Math.max(id, this.evicted.get(client) ?? 0));
  }

  private open(id: number, client: NodeId, replaced: number): void {
    const own = [...this.sessions].filter(([, session]) => session.client === client);
    const [leastUsed] = own;
    if (leastUsed !== undefined && own.length >= maxSessionsPerClient) this.evict(leastUsed[0]);
    this.sessions.set(id, { client, replaced, firstUnanswered: 1, bytes: 0, answers: new Map() });
    if (this.sessions.size > maxSessions) this.evictOldest();
  }

  private discardAcknowledged(session: Session, firstUnanswered: number): void {
    const { answers, firstUnanswered: first } = session;
    if (firstUnanswered <= first) return;
    session.firstUnanswered = firstUnanswered;
    // A normal client advances by one or two per command, but a hostile one can jump arbitrarily far, so
    // iterate over the smaller range.
    const isStep = firstUnanswered - first < answers.size;
    const answered = isStep
      ? Array.from({ length: firstUnanswered - first }, (_, at) => first + at)
      : answers.keys();
    for (const sequence of answered) {
      const answer = answers.get(sequence);
      if (answer === undefined || sequence >= firstUnanswered) continue;
      answers.delete(sequence);
      session.bytes -= bytesOf(answer);
      this.totalBytes -= bytesOf(answer);
    }
  }

  /** Evicts a client's other sessions if they would let it cache more than one session may. */
  private evictSiblingsOverQuota(current: Session): void {
    let bytes = current.bytes;
    for (const [id, other] of this.sessions) {
      if (other === current || other.client !== current.client) continue;
      if (bytes + other.bytes > maxCachedAnswerBytesPerSession) this.evict(id);
      else bytes += other.bytes;
    }
  }

  private evictOldest(): void {
    const [oldest] = this.sessions.keys();
    if (oldest !== undefined) this.evict(oldest);
  }

  /**
   * Evicts the session with the most cached bytes, so that a client that hoards answers loses only its own
   * session.
   */
  private evictLargest(): void {
    let [largest, most] = [0, 0];
    for (const [id, { bytes }] of this.sessions) if (bytes > most) [largest, most] = [id, bytes];
    this.evict(largest);
  }

  private evict(id: number): void {
    const session = this.sessions.get(id);
    if (session === undefined) return;
    this.totalBytes -= session.bytes;
    this.sessions.delete(id);
    this.recordEviction(session.client, id);
  }
}
