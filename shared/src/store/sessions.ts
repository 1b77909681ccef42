import type { NodeId } from '../core/index.js';
import {
  cachedAnswerOverheadBytes,
  maxCachedAnswerBytesPerSession,
  maxCachedAnswersPerSession,
  maxSessions,
  maxSessionsPerClient,
  maxTotalCachedAnswerBytes,
} from './bounds.js';
import { type CommandEnvelope, isImplicitSessionId } from './envelope.js';

type Session = {
  readonly client: NodeId;
  readonly nonce: string;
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
  nonce: string,
];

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
 */
export class SessionTable {
  /** The sessions by id, ordered from least to most recently used in the log. */
  private readonly sessions = new Map<number, Session>();
  private totalBytes = 0;
  private ended: number[] = [];
  /** The implicit sessions that have ended. Reopening one would execute its delayed duplicates again. */
  private endedImplicit: number[] = [];

  /** Opens session `id` for a client and returns it, or returns the existing session with the same nonce. */
  open(id: number, client: NodeId, nonce: string): number {
    const own = [...this.sessions].filter(([, session]) => session.client === client);
    const known = own.find(([, session]) => session.nonce === nonce);
    if (known !== undefined) return known[0];
    const [leastUsed] = own;
    if (leastUsed !== undefined && own.length >= maxSessionsPerClient) this.evict(leastUsed[0]);
    this.sessions.set(id, { client, nonce, firstUnanswered: 1, bytes: 0, answers: new Map() });
    if (this.sessions.size > maxSessions) this.evictOldest();
    return id;
  }

  /**
   * Returns whether a command in session `id` would open that session. Once the record of ended sessions is
   * full, clients must open their sessions explicitly.
   */
  canOpenImplicitly(id: number): boolean {
    if (!isImplicitSessionId(id) || this.sessions.has(id)) return false;
    return this.endedImplicit.length < maxSessions && !this.endedImplicit.includes(id);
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
    if (this.canOpenImplicitly(id)) this.open(id, client, `${id}`);
    const session = this.sessions.get(id);
    if (session?.client !== client) return { kind: 'unknown' };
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

  /** Returns the client that owns a session, or undefined if the session does not exist. */
  clientOf(id: number): NodeId | undefined {
    return this.sessions.get(id)?.client;
  }

  /** Ends a session. Its later commands are treated like those of an unknown session. */
  end(id: number): void {
    if (this.sessions.has(id)) this.evict(id);
  }

  /** Returns the sessions that have ended, for any reason, since the last call. */
  takeEnded(): readonly number[] {
    const ended = this.ended;
    if (ended.length > 0) this.ended = [];
    return ended;
  }

  /** Upper bound on the snapshot size of all cached answers. */
  get bytes(): number {
    return this.totalBytes;
  }

  state(): SessionState[] {
    return [...this.sessions].map(([id, { client, nonce, firstUnanswered, answers }]) => [
      id,
      firstUnanswered,
      [...answers],
      client,
      nonce,
    ]);
  }

  get endedImplicitSessions(): readonly number[] {
    return this.endedImplicit;
  }

  static from(states: readonly SessionState[], endedImplicit: readonly number[] = []): SessionTable {
    const sessions = new SessionTable();
    sessions.endedImplicit = [...endedImplicit];
    for (const [id, firstUnanswered, answers, client, nonce] of states) {
      let bytes = 0;
      for (const [, answer] of answers) bytes += bytesOf(answer);
      sessions.sessions.set(id, { client, nonce, firstUnanswered, bytes, answers: new Map(answers) });
      sessions.totalBytes += bytes;
    }
    return sessions;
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
    this.totalBytes -= this.sessions.get(id)?.bytes ?? 0;
    this.sessions.delete(id);
    this.ended.push(id);
    if (isImplicitSessionId(id) && this.endedImplicit.length < maxSessions) this.endedImplicit.push(id);
  }
}
