import {
  chooseSessionId,
  decodeAnswer,
  decodeResult,
  encodeEnvelope,
  maxCachedAnswerBytesPerSession,
  maxCachedAnswersPerSession,
  maxSessions,
  maxSessionsPerClient,
  maxTotalCachedAnswerBytes,
  type StoreAnswer,
} from '@quorate/protocols/commands';
import { beforeEach, describe, expect, it } from 'vitest';
import { createStore, encodeOperation, type Store } from './index.js';

const neverOpened = 1_000_000;
let store: Store;

function apply(command: Uint8Array): StoreAnswer {
  return decodeAnswer(store.apply(store.appliedIndex + 1, command));
}

/** Returns the session with which the store replaces an unknown one. */
function replace(client: string, unknown: number): number {
  const answer = apply(entry(unknown, 1, 1, 0, client));
  if (answer.kind !== 'session-expired') throw new Error('the session was not replaced');
  return answer.nextSession;
}

/** Opens a session for a new client whose name is the session id. */
function open(): number {
  return replace(`${store.appliedIndex + 1}`, neverOpened);
}

/** Returns a command that writes `/count`, whose version shows how often a command was executed. */
function entry(
  session: number,
  sequence: number,
  firstUnanswered = 1,
  value: unknown = sequence,
  client = `${session}`,
): Uint8Array {
  const operation = encodeOperation({ op: 'put', path: '/count', value });
  return encodeEnvelope({ client, session, sequence, firstUnanswered, operation });
}

function version(): number {
  const result = decodeResult(store.query(encodeOperation({ op: 'get', path: '/count' })));
  return result.ok && result.op === 'get' ? result.version : -1;
}

beforeEach(() => {
  store = createStore();
});

describe('a session', () => {
  it('executes nothing if it was never opened', () => {
    open();
    expect(apply(entry(7, 1))).toMatchObject({ kind: 'session-expired' });
    expect(version()).toBe(0);
  });

  it('executes each command once, even if commands arrive duplicated and out of order', () => {
    const session = open();
    const answers = new Map([5, 3, 1, 4, 2].map((sequence) => [sequence, apply(entry(session, sequence))]));
    expect(version()).toBe(5);
    for (const [sequence, answer] of answers) expect(apply(entry(session, sequence))).toEqual(answer);
    expect(version()).toBe(5);
  });

  it("has sequence numbers independent of other clients' sessions", () => {
    const [one, other] = [open(), open()];
    apply(entry(one, 1));
    apply(entry(other, 1));
    expect(version()).toBe(2);
  });

  it('does not execute a command again after its cached answer was discarded', () => {
    const session = open();
    for (const sequence of [1, 2, 3]) apply(entry(session, sequence));
    expect(apply(entry(session, 4, 3))).toMatchObject({ kind: 'result' });
    expect(apply(entry(session, 1))).toMatchObject({ kind: 'bad-command' });
    expect(apply(entry(session, 2))).toMatchObject({ kind: 'bad-command' });
    expect(apply(entry(session, 3))).toMatchObject({ kind: 'result' });
    expect(version()).toBe(4);
  });

  it('does not execute a late command whose sequence number the client has already acknowledged', () => {
    const session = open();
    apply(entry(session, 9, 9));
    expect(apply(entry(session, 8))).toMatchObject({ kind: 'bad-command' });
    expect(version()).toBe(1);
  });

  it('handles a client that acknowledges a huge range of sequence numbers at once', () => {
    const session = open();
    const far = Number.MAX_SAFE_INTEGER;
    apply(entry(session, far));
    expect(apply(entry(session, far, far - 1))).toMatchObject({ kind: 'result' });
    expect(version()).toBe(1);
  });

  it('is evicted when it is the least recently used and the table is full', () => {
    const quiet = open();
    const active = open();
    for (let others = 2; others < maxSessions; others++) open();
    apply(entry(active, 1));
    apply(entry(quiet, 1));
    apply(entry(active, 2));
    open();
    expect(apply(entry(quiet, 2))).toMatchObject({ kind: 'result' });
    for (let others = 1; others < maxSessions; others++) open();
    expect(apply(entry(quiet, 3))).toMatchObject({ kind: 'result' });
    expect(apply(entry(active, 3))).toMatchObject({ kind: 'session-expired' });
  });

  it('is evicted when it has too many unacknowledged answers', () => {
    const session = open();
    for (let sequence = 1; sequence <= maxCachedAnswersPerSession; sequence++)
      apply(entry(session, sequence));
    expect(apply(entry(session, maxCachedAnswersPerSession + 1))).toMatchObject({ kind: 'session-expired' });
    expect(apply(entry(session, maxCachedAnswersPerSession + 1, maxCachedAnswersPerSession))).toMatchObject({
      kind: 'session-expired',
    });
    expect(version()).toBe(maxCachedAnswersPerSession);
  });

  it('is evicted when its unacknowledged answers exceed the size limit', () => {
    const session = open();
    const other = open();
    apply(entry(other, 1, 1, 'x'.repeat(16_000)));
    const operation = encodeOperation({ op: 'get', path: '/count' });
    const looks = Math.ceil(maxCachedAnswerBytesPerSession / 16_000) + 1;
    const kinds = Array.from({ length: looks }, (_, at) =>
      apply(
        encodeEnvelope({ client: `${session}`, session, sequence: at + 1, firstUnanswered: 1, operation }),
      ),
    ).map(({ kind }) => kind);
    expect(kinds.at(0)).toBe('result');
    expect(kinds.at(-1)).toBe('session-expired');
    expect(apply(entry(other, 2))).toMatchObject({ kind: 'result' });
  });

  it('ignores commands from any client but its opener', () => {
    const session = replace('owner', neverOpened);
    apply(entry(session, 1, 1, 'mine', 'owner'));
    const far = Number.MAX_SAFE_INTEGER;
    expect(apply(entry(session, far, far, 'theirs', 'other'))).toMatchObject({ kind: 'session-expired' });
    expect(apply(entry(session, 2, 2, 'mine', 'owner'))).toMatchObject({ kind: 'result' });
    expect(version()).toBe(2);
  });

  it('is not evicted by another client that opens many sessions', () => {
    const session = replace('honest', neverOpened);
    const greedy = Array.from({ length: maxSessions + 1 }, (_, at) => replace('greedy', neverOpened + at));
    expect(apply(entry(session, 1, 1, 0, 'honest'))).toMatchObject({ kind: 'result' });
    const kinds = greedy
      .slice(-5)
      .reverse()
      .map((own) => apply(entry(own, 1, 1, 0, 'greedy')).kind);
    expect(kinds).toEqual(['result', 'result', 'result', 'result', 'session-expired']);
  });

  it('keeps its answers when other sessions exceed the total size limit', () => {
    const quiet = open();
    apply(entry(quiet, 1));
    const operation = encodeOperation({ op: 'get', path: '/count' });
    apply(entry(quiet, 2, 1, 'x'.repeat(16_000)));
    const each = Math.floor(maxCachedAnswerBytesPerSession / 16_100);
    for (
      let loud = 0;
      loud < Math.ceil(maxTotalCachedAnswerBytes / maxCachedAnswerBytesPerSession) + 1;
      loud++
    ) {
      const session = open();
      for (let sequence = 1; sequence <= each; sequence++)
        apply(encodeEnvelope({ client: `${session}`, session, sequence, firstUnanswered: 1, operation }));
    }
    expect(apply(entry(quiet, 1))).toMatchObject({ kind: 'result' });
    expect(version()).toBe(2);
  });
});

describe('a session whose id the client has chosen', () => {
  const commandOf = (session: number, client = 'ada'): Uint8Array => entry(session, 1, 1, 0, client);
  const first = chooseSessionId(1, 7);

  function restoreFromSnapshot(): void {
    const snapshot = store.snapshot();
    store = createStore();
    store.restore(snapshot);
  }

  it('is opened by its first command, and belongs to the client that sent it', () => {
    expect([apply(commandOf(first)).kind, apply(commandOf(first)).kind]).toEqual(['result', 'result']);
    expect(apply(commandOf(first, 'jun')).kind).toBe('session-expired');
    expect(version()).toBe(1);
  });

  it.each([
    ['its own client', maxSessionsPerClient, (): string => 'ada'],
    ['more clients than the store can remember', 3 * maxSessions, (at: number): string => `client ${at}`],
  ])('does not execute a duplicate after %s evicted it, even from a snapshot', (_, count, clientAt) => {
    apply(commandOf(first));
    for (let at = 1; at <= count; at++) apply(commandOf(first + at, clientAt(at)));
    const executed = version();
    expect(apply(commandOf(first)).kind).toBe('session-expired');
    restoreFromSnapshot();
    expect(apply(commandOf(first)).kind).toBe('session-expired');
    expect(version()).toBe(executed);
  });

  it('is replaced at once when the record of evicted sessions is full, and no duplicate executes', () => {
    const commands = Array.from({ length: 3 * maxSessions }, (_, at) =>
      commandOf(first + at, `client ${at}`),
    );
    for (const command of [...commands, ...commands]) apply(command);
    expect(version()).toBe(2 * maxSessions);
    const replacement = replace('ada', chooseSessionId(2, 7));
    expect(apply(commandOf(replacement)).kind).toBe('result');
  });

  it('is opened although another client has had many sessions evicted, even from a snapshot', () => {
    for (let at = 1; at <= 2 * maxSessions; at++) apply(commandOf(first + at, 'eve'));
    expect(apply(commandOf(first, 'ada')).kind).toBe('result');
    restoreFromSnapshot();
    expect(apply(commandOf(chooseSessionId(2, 0), 'ada')).kind).toBe('result');
    expect(apply(commandOf(first - 1, 'jun')).kind).toBe('result');
  });

  it('does not execute a duplicate after a session with a lower id was evicted too', () => {
    const later = Array.from({ length: maxSessionsPerClient }, (_, at) => first + 1 + at);
    const ids = [first, first - 1, ...later];
    for (const id of ids) apply(commandOf(id));
    expect(apply(commandOf(first)).kind).toBe('session-expired');
    expect(version()).toBe(ids.length);
  });

  it('stays closed to a client that was refused while another client had its id', () => {
    apply(commandOf(first, 'jun'));
    expect(apply(commandOf(first)).kind).toBe('session-expired');
    for (let at = 1; at <= maxSessionsPerClient; at++) apply(commandOf(first + at, 'jun'));
    expect(apply(commandOf(first)).kind).toBe('session-expired');
  });

  it('has one replacement for all commands that were in flight, even from a snapshot', () => {
    apply(commandOf(first, 'jun'));
    expect([replace('ada', first), replace('eve', first), replace('ada', first)]).toEqual([2, 3, 2]);
    restoreFromSnapshot();
    expect(replace('ada', first)).toBe(2);
  });
});
