import { maxNodeIdLength, type NodeId } from '../core/index.js';
import { decodeValue, encodeValue, WireError } from '../wire/index.js';
import { isEncodableText } from './command.js';
import { isSessionExpiryClaim, tryDecodeValue } from './session-operations.js';
import type { SessionUpdate } from './session-resources.js';

/**
 * A command together with the client and session that submitted it. `firstUnanswered` is the lowest sequence
 * number for which the client still awaits an answer. Servers must verify `client` with
 * `mayClientSubmitCommand`.
 */
export type CommandEnvelope = {
  readonly client: NodeId;
  readonly session: number;
  readonly sequence: number;
  readonly firstUnanswered: number;
  /** The number of the last watch event that the client has received, or 0. */
  readonly lastEventSeen?: number;
  readonly operation: Uint8Array;
};

/** The content of a log entry: a command within a session, or the opening of a session. */
export type LogCommand =
  | ({ readonly kind: 'command' } & CommandEnvelope)
  | {
      readonly kind: 'openSession';
      readonly client: NodeId;
      readonly nonce: string;
    };

/** The store's answer to a log entry. */
export type StoreAnswer =
  | { readonly kind: 'opened'; readonly session: number }
  /**
   * The result of an executed command. `update` carries the session's timeout and watch events, and is
   * present if the session has ephemeral entries, watches or unacknowledged events.
   */
  | { readonly kind: 'result'; readonly result: Uint8Array; readonly update?: SessionUpdate }
  | { readonly kind: 'session-expired' }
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

const commandTag = 0;
const openTag = 1;
const answerKinds = ['opened', 'result', 'session-expired', 'bad-command'] as const;

export function encodeEnvelope(envelope: CommandEnvelope): Uint8Array {
  const { client, session, sequence, firstUnanswered, lastEventSeen = 0, operation } = envelope;
  const fields = [commandTag, client, session, sequence, firstUnanswered, operation];
  return encodeValue(lastEventSeen === 0 ? fields : [...fields, lastEventSeen]);
}

/**
 * Encodes the command that opens a session. The session's id is the log index of that command. Repeating a
 * `nonce` returns the existing session. `client` and `nonce` have at most 64 characters.
 */
export function encodeOpenSession(client: NodeId, nonce: string): Uint8Array {
  return encodeValue([openTag, client, nonce]);
}

const implicitSessionsPerIncarnation = 2 ** 32;

/**
 * Returns the id of an implicit session, which the store opens when it applies the session's first command.
 * `incarnation` is at least 1, so the id is above any log index. `seed` is a random 32-bit number.
 */
export function getImplicitSessionId(incarnation: number, seed: number): number {
  return incarnation * implicitSessionsPerIncarnation + seed;
}

export function isImplicitSessionId(id: number): boolean {
  return id >= implicitSessionsPerIncarnation;
}

/** Decodes a log entry's command, or returns null for any invalid bytes. */
export function decodeLogCommand(bytes: Uint8Array): LogCommand | null {
  const fields = tryDecodeValue(bytes);
  if (!Array.isArray(fields)) return null;
  const [tag, client, second, sequence, firstUnanswered, operation, lastEventSeen = 0] =
    fields as readonly unknown[];
  if (!isName(client)) return null;
  if (tag === openTag) return isName(second) ? { kind: 'openSession', client, nonce: second } : null;
  if (tag !== commandTag || !isCount(second) || !isCount(sequence) || !isCount(firstUnanswered)) return null;
  if (!(operation instanceof Uint8Array) || !(lastEventSeen === 0 || isCount(lastEventSeen))) return null;
  return { kind: 'command', client, session: second, sequence, firstUnanswered, lastEventSeen, operation };
}

/**
 * Returns whether a value is a valid client id or nonce. It must be a string that survives encoding
 * unchanged, so that it still matches after a snapshot is restored.
 */
const isName = (value: unknown): value is string =>
  typeof value === 'string' && value.length <= maxNodeIdLength && isEncodableText(value);
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 1;

/**
 * Returns whether `client` may submit this command. A command in another client's name is refused. So is a
 * request to expire a session, unless `mayClaim` is set. Unparsable bytes are allowed.
 */
export function mayClientSubmitCommand(client: NodeId, bytes: Uint8Array, mayClaim: boolean): boolean {
  const command = decodeLogCommand(bytes);
  if (!mayClaim && command?.kind === 'command' && isSessionExpiryClaim(command.operation)) return false;
  return command === null || command.client === client;
}

/**
 * Returns whether the bytes encode a MessagePack array. Commands and results are arrays when wrapped with
 * session information, and objects otherwise.
 */
export function isMessagePackArray(bytes: Uint8Array): boolean {
  return ((bytes[0] ?? 0) & 0xf0) === 0x90;
}

export function encodeAnswer(answer: StoreAnswer): Uint8Array {
  switch (answer.kind) {
    case 'opened':
      return encodeValue([0, answer.session]);
    case 'result': {
      const { result, update } = answer;
      return encodeValue(update === undefined ? [1, result] : [1, result, update.sessionMs, update.events]);
    }
    case 'session-expired':
      return encodeValue([2]);
    case 'bad-command':
      return encodeValue([3, answer.why]);
  }
}

/** Decodes a store answer. Throws a `WireError` or `TypeError` if it is invalid. */
export function decodeAnswer(bytes: Uint8Array): StoreAnswer {
  const fields = decodeValue(bytes);
  if (!Array.isArray(fields)) throw new TypeError('an answer of the store is a list');
  const [tag, field, sessionMs, events] = fields as readonly unknown[];
  const kind = answerKinds[Number(tag)];
  if (kind === 'opened' && typeof field === 'number') return { kind, session: field };
  if (kind === 'result' && field instanceof Uint8Array) {
    if (sessionMs === undefined) return { kind, result: field };
    return { kind, result: field, update: { sessionMs: readCount(sessionMs), events: readEvents(events) } };
  }
  if (kind === 'session-expired') return { kind };
  if (kind === 'bad-command' && typeof field === 'string') return { kind, why: field };
  throw new TypeError('an answer of the store is one of its four kinds');
}

function readEvents(events: unknown): SessionUpdate['events'] {
  if (!Array.isArray(events)) throw new TypeError('events are a list');
  return events.map((event: unknown) => {
    if (!Array.isArray(event)) throw new TypeError('an event is a list');
    const [number, watch, index] = event as readonly unknown[];
    return [readCount(number), readCount(watch), readCount(index)];
  });
}

function readCount(value: unknown): number {
  if (value === 0 || isCount(value)) return value;
  throw new TypeError('a number in an answer is a non-negative integer');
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
