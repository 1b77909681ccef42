import { type NodeId, nodeIdLengthMax } from '../core/index.js';
import { decodeValue, encodeValue, WireError } from '../wire/index.js';
import type { SessionNews } from './belongings.js';
import { isText } from './command.js';
import { isClaim, readFields } from './upkeep.js';

/**
 * A session's command: `firstUnanswered` is the lowest sequence number whose answer the client still waits for. Whoever takes it into
 * the log makes sure that it comes from `client` (`isOwnCommand`): only who has opened a session is heard in it.
 */
export type Envelope = {
  readonly client: NodeId;
  readonly session: number;
  readonly sequence: number;
  readonly firstUnanswered: number;
  /** The number of the last event that the client has heard of; 0 before the first. */
  readonly heard?: number;
  readonly operation: Uint8Array;
};

/** What is in the log: a command of a session, or the opening of one. */
export type LogCommand =
  | ({ readonly kind: 'command' } & Envelope)
  | {
      readonly kind: 'openSession';
      readonly client: NodeId;
      readonly nonce: string;
    };

/** What the store answers to an entry of the log. */
export type Answer =
  | { readonly kind: 'opened'; readonly session: number }
  /** `news` is for a client whose session owns something, or has done so and not heard what became of it. */
  | { readonly kind: 'result'; readonly result: Uint8Array; readonly news?: SessionNews }
  | { readonly kind: 'session-expired' }
  | { readonly kind: 'bad-command'; readonly why: string };

/** The answer to a repeated command whose result has been discarded, because the session's `firstUnanswered` has passed it. */
export const resultDiscarded = { kind: 'bad-command', why: 'the client has had this answer' } as const;

export function isResultDiscarded(answer: Answer | null): boolean {
  return answer?.kind === resultDiscarded.kind && answer.why === resultDiscarded.why;
}

const commandTag = 0;
const openTag = 1;
const answerKinds = ['opened', 'result', 'session-expired', 'bad-command'] as const;

export function encodeEnvelope(envelope: Envelope): Uint8Array {
  const { client, session, sequence, firstUnanswered, heard = 0, operation } = envelope;
  const fields = [commandTag, client, session, sequence, firstUnanswered, operation];
  return encodeValue(heard === 0 ? fields : [...fields, heard]);
}

/**
 * Opens a session; its id is the index of the entry that did. `nonce` tells the openings of one client apart: the same one again
 * opens no second session. Both have 64 characters at most.
 */
export function encodeOpenSession(client: NodeId, nonce: string): Uint8Array {
  return encodeValue([openTag, client, nonce]);
}

/** Reads an entry's command; null when it is none, whatever the bytes are. */
export function decodeLogCommand(bytes: Uint8Array): LogCommand | null {
  const fields = readFields(bytes);
  if (!Array.isArray(fields)) return null;
  const [tag, client, second, sequence, firstUnanswered, operation, heard = 0] = fields as readonly unknown[];
  if (!isName(client)) return null;
  if (tag === openTag) return isName(second) ? { kind: 'openSession', client, nonce: second } : null;
  if (tag !== commandTag || !isCount(second) || !isCount(sequence) || !isCount(firstUnanswered)) return null;
  if (!(operation instanceof Uint8Array) || !(heard === 0 || isCount(heard))) return null;
  return { kind: 'command', client, session: second, sequence, firstUnanswered, heard, operation };
}

/** Names are compared for as long as a session lives: a store made from a snapshot must have them as they came. */
const isName = (value: unknown): value is string =>
  typeof value === 'string' && value.length <= nodeIdLengthMax && isText(value);
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 1;

/**
 * Whether a client may have this carried out: what names another one is not its to say, nor are claims, unless it `mayClaim`. Bytes that are no
 * command name nobody.
 */
export function isOwnCommand(client: NodeId, bytes: Uint8Array, mayClaim: boolean): boolean {
  const command = decodeLogCommand(bytes);
  if (!mayClaim && command?.kind === 'command' && isClaim(command.operation)) return false;
  return command === null || command.client === client;
}

/** Whether bytes hold a list, as envelopes and answers do. Users' operations and their results are objects. */
export function isList(bytes: Uint8Array): boolean {
  return ((bytes[0] ?? 0) & 0xf0) === 0x90;
}

export function encodeAnswer(answer: Answer): Uint8Array {
  switch (answer.kind) {
    case 'opened':
      return encodeValue([0, answer.session]);
    case 'result': {
      const { result, news } = answer;
      return encodeValue(news === undefined ? [1, result] : [1, result, news.sessionMs, news.events]);
    }
    case 'session-expired':
      return encodeValue([2]);
    case 'bad-command':
      return encodeValue([3, answer.why]);
  }
}

/** Reads an answer. Throws `WireError` or `TypeError` when the bytes are none. */
export function decodeAnswer(bytes: Uint8Array): Answer {
  const fields = decodeValue(bytes);
  if (!Array.isArray(fields)) throw new TypeError('an answer of the store is a list');
  const [tag, field, sessionMs, events] = fields as readonly unknown[];
  const kind = answerKinds[Number(tag)];
  if (kind === 'opened' && typeof field === 'number') return { kind, session: field };
  if (kind === 'result' && field instanceof Uint8Array) {
    if (sessionMs === undefined) return { kind, result: field };
    return { kind, result: field, news: { sessionMs: readCount(sessionMs), events: readEvents(events) } };
  }
  if (kind === 'session-expired') return { kind };
  if (kind === 'bad-command' && typeof field === 'string') return { kind, why: field };
  throw new TypeError('an answer of the store is one of its four kinds');
}

function readEvents(events: unknown): SessionNews['events'] {
  if (!Array.isArray(events)) throw new TypeError('events are a list');
  return events.map((event: unknown) => {
    if (!Array.isArray(event)) throw new TypeError('an event is a list');
    const [number, watch, index] = event as readonly unknown[];
    return [readCount(number), readCount(watch), readCount(index)];
  });
}

function readCount(value: unknown): number {
  if (value === 0 || isCount(value)) return value;
  throw new TypeError('a number of an answer counts something');
}

/** The same for a client: null for bytes that no store answers with. Only liars bring them about, and they must not bring down who hears it. */
export function readAnswer(bytes: Uint8Array): Answer | null {
  try {
    return decodeAnswer(bytes);
  } catch (error) {
    if (error instanceof TypeError || error instanceof WireError) return null;
    throw error;
  }
}
