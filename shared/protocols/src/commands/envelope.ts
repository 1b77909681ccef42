import { maxNodeIdLength, type NodeId } from '../core/index.js';
import { decodeValue, encodeValue, tryDecodeValue, WireError } from '../encoding/index.js';
import { isEncodableText } from './command.js';

/**
 * The content of a log entry: a command together with the client and session that submitted it. `firstUnanswered` is the lowest sequence
 * number for which the client still awaits an answer. Servers must verify `client` with
 * `mayClientSubmitCommand`.
 */
export type CommandEnvelope = {
  readonly client: NodeId;
  readonly session: number;
  readonly sequence: number;
  readonly firstUnanswered: number;
  readonly operation: Uint8Array;
};

/** The store's answer to a log entry. */
export type StoreAnswer =
  | { readonly kind: 'result'; readonly result: Uint8Array }
  /** The command's session has ended. The store has opened `nextSession` for the client in its place. */
  | { readonly kind: 'session-expired'; readonly nextSession: number }
  | { readonly kind: 'bad-command'; readonly why: string };

/**
 * The answer to a duplicate command whose cached result has been discarded, because the client had already
 * acknowledged it.
 */
export const resultDiscardedAnswer = {
  kind: 'bad-command',
  why: 'the client has already acknowledged this answer',
} as const;

export function isResultDiscarded(answer: StoreAnswer | null): boolean {
  return answer?.kind === resultDiscardedAnswer.kind && answer.why === resultDiscardedAnswer.why;
}

/** An operation that changes nothing in the store, and only takes a sequence number in its session. */
export const noOperation: Uint8Array = new Uint8Array(0);

const sessionIdsPerIncarnation = 2 ** 32;

/**
 * Returns an id for a session that the client's first command opens. `incarnation` is at least 1, so the id is above any
 * log index. `random` distinguishes the client from others, and from its own incarnations before it lost its disk.
 */
export function chooseSessionId(incarnation: number, random: number): number {
  return incarnation * sessionIdsPerIncarnation + (random % sessionIdsPerIncarnation);
}

export function isChosenByClient(id: number): boolean {
  return id >= sessionIdsPerIncarnation;
}

export function encodeEnvelope(envelope: CommandEnvelope): Uint8Array {
  const { client, session, sequence, firstUnanswered, operation } = envelope;
  return encodeValue([client, session, sequence, firstUnanswered, operation]);
}

/** Decodes a log entry's command, or returns null for any invalid bytes. */
export function decodeLogCommand(bytes: Uint8Array): CommandEnvelope | null {
  const fields = tryDecodeValue(bytes);
  if (!Array.isArray(fields)) return null;
  const [client, session, sequence, firstUnanswered, operation] = fields as readonly unknown[];
  if (!isName(client) || !isCount(session) || !isCount(sequence) || !isCount(firstUnanswered)) return null;
  return operation instanceof Uint8Array ? { client, session, sequence, firstUnanswered, operation } : null;
}

/**
 * Returns whether a value is a valid client id. It must be a string that survives encoding
 * unchanged, so that it still matches after a snapshot is restored.
 */
const isName = (value: unknown): value is string =>
  typeof value === 'string' && value.length <= maxNodeIdLength && isEncodableText(value);
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 1;

/** Returns whether `client` may submit this command, which must not name another client. Unparsable bytes are allowed. */
export function mayClientSubmitCommand(client: NodeId, bytes: Uint8Array): boolean {
  const command = decodeLogCommand(bytes);
  return command === null || command.client === client;
}

export function encodeAnswer(answer: StoreAnswer): Uint8Array {
  switch (answer.kind) {
    case 'result':
      return encodeValue([1, answer.result]);
    case 'session-expired':
      return encodeValue([2, answer.nextSession]);
    case 'bad-command':
      return encodeValue([3, answer.why]);
  }
}

/** Decodes a store answer. Throws a `WireError` or `TypeError` if it is invalid. */
export function decodeAnswer(bytes: Uint8Array): StoreAnswer {
  const fields = decodeValue(bytes);
  if (!Array.isArray(fields)) throw new TypeError('an answer of the store is a list');
  const [tag, field] = fields as readonly unknown[];
  if (tag === 1 && field instanceof Uint8Array) return { kind: 'result', result: field };
  if (tag === 2 && isCount(field)) return { kind: 'session-expired', nextSession: field };
  if (tag === 3 && typeof field === 'string') return { kind: 'bad-command', why: field };
  throw new TypeError('an answer of the store is one of its three kinds');
}

/**
 * Decodes a store answer, or returns null if it is invalid. For clients, which must not crash on a Byzantine
 * server's reply.
 */
export function tryDecodeAnswer(bytes: Uint8Array): StoreAnswer | null {
  try {
    return decodeAnswer(bytes);
  } catch (error) {
    if (error instanceof TypeError || error instanceof WireError) return null;
    throw error;
  }
}
