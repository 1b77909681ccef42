import { maxCachedAnswersPerSession, maxSessions } from '@quorate/protocols/commands';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { describe, expect, it } from 'vitest';
import { SessionTable } from './sessions.js';
import { decodeSnapshot, encodeSnapshot, SnapshotError, storeDigestLengthBytes } from './snapshot.js';

const digest = new Uint8Array(storeDigestLengthBytes);
const entry = (path: string, version = 1) => [path, { value: 0, version, writer: 'client' }] as const;
const session = (id: number, ...sequences: readonly number[]) =>
  [id, 1, sequences.map((sequence) => [sequence, new Uint8Array(1)]), 'client', 0] as const;
const numbers = (length: number) => Array.from({ length }, (_, i) => i + 1);

describe('a store snapshot', () => {
  it('decodes to the stored entries, and to the sessions with their cached answers', () => {
    const bytes = encodeValue([
      5,
      9,
      digest,
      [[entry('/a')], [entry('/b', 2)]],
      [session(3, 1, 2), session(4, 1)],
      [],
    ]);
    expect(decodeSnapshot(bytes)).toEqual({
      appliedIndex: 9,
      digest,
      entries: [entry('/a'), entry('/b', 2)],
      sessions: [session(3, 1, 2), session(4, 1)],
      evictedSessions: [],
    });
  });

  it("splits its entries into groups that fit the decoder's limit on array length, and reads them all back", () => {
    const entries = numbers(10_001).map((at) => entry(`/${at}`));
    const bytes = encodeSnapshot({ appliedIndex: 9, digest, entries, sessions: [], evictedSessions: [] });
    const [, , , groups] = decodeValue(bytes) as readonly (readonly (readonly unknown[])[])[];
    expect(groups?.map(({ length }) => length)).toEqual([10_000, 1]);
    const read = decodeSnapshot(bytes).entries;
    expect([read.length, read.at(-1)]).toEqual([entries.length, entries.at(-1)]);
  });

  it("of an empty store decodes to data that does not share the snapshot's buffer", () => {
    const bytes = encodeSnapshot({ appliedIndex: 9, digest, entries: [], sessions: [], evictedSessions: [] });
    expect(decodeValue(bytes)).toEqual([5, 9, digest, [], [], []]);
    expect(decodeSnapshot(bytes).digest.buffer.byteLength).toBe(storeDigestLengthBytes);
  });

  it('is rejected if truncated', () => {
    expect(() => decodeSnapshot(encodeValue([5, 9, digest, [], [], []]).subarray(0, -1))).toThrow(
      SnapshotError,
    );
  });

  it('preserves a short string that starts with a byte-order mark', () => {
    const marked = ['/a', { value: { '\ufeffx': '\ufeffx' }, version: 1, writer: 'client' }];
    expect(decodeSnapshot(encodeValue([5, 9, digest, [[marked]], [], []])).entries).toEqual([marked]);
  });

  it.each<[string, unknown, string]>([
    ['that is not a list', { 0: 2 }, 'invalid store snapshot: root'],
    ['without a version', ['3', 9, digest, [], [], []], 'invalid store snapshot: 0'],
    [
      'with a digest that is not binary',
      [5, 9, 'x'.repeat(storeDigestLengthBytes), [], [], []],
      'invalid store snapshot: 2',
    ],
    [
      'with a value that is not JSON',
      [5, 9, digest, [[['/a', { value: digest, version: 1, writer: 'client' }]]], [], []],
      '3.0.0.1.value',
    ],
    ['with session id 0', [5, 9, digest, [], [session(0)], []], '4.0.0'],
    ['with sequence number 0', [5, 9, digest, [], [session(3, 0)], []], '4.0.2.0.0'],
    ['with too long a name', [5, 9, digest, [], [[1, 1, [], 'x'.repeat(65), 0]], []], '4.0.3'],
    ['of another version', [2, 9, digest, [], [], []], 'start a new run'],
    ['with a negative applied index', [5, -1, digest, [], [], []], 'invalid store snapshot'],
    ['with a truncated digest', [5, 9, digest.subarray(1), [], [], []], 'a digest'],
    ['with an entry twice', [5, 9, digest, [[entry('/a')], [entry('/a')]], [], []], 'one entry twice'],
    ['with an entry of version 0', [5, 9, digest, [[entry('/a', 0)]], [], []], 'invalid store snapshot'],
    ['with an invalid path', [5, 9, digest, [[entry('a')]], [], []], 'a path'],
    ['with too many entries', [5, 9, digest, Array.from({ length: 11 }, () => []), [], []], 'snapshot: 3'],
    ['with a session twice', [5, 9, digest, [], [session(3), session(3)], []], 'one session twice'],
    [
      'with an eviction record twice',
      [
        5,
        9,
        digest,
        [],
        [],
        [
          ['ada', 1],
          ['ada', 2],
        ],
      ],
      'one eviction record twice',
    ],
    ['with an answer twice', [5, 9, digest, [], [session(3, 1, 1)], []], 'one answer twice'],
    [
      'with too many sessions',
      [5, 9, digest, [], numbers(maxSessions + 1).map((id) => session(id)), []],
      'invalid store snapshot',
    ],
    [
      'with too many answers in a session',
      [5, 9, digest, [], [session(3, ...numbers(maxCachedAnswersPerSession + 1))], []],
      'invalid store snapshot',
    ],
  ])('rejects a snapshot %s', (_what, content, why) => {
    expect(() => decodeSnapshot(encodeValue(content))).toThrow(SnapshotError);
    expect(() => decodeSnapshot(encodeValue(content))).toThrow(why);
  });
});

describe('cached answers', () => {
  const withAnswers = (...sequences: readonly number[]): SessionTable => {
    const sessions = new SessionTable();
    sessions.replace('client', 100, 1);
    for (const sequence of sequences) sessions.cacheAnswer(1, sequence, new Uint8Array(10));
    return sessions;
  };
  const lookUp = (sessions: SessionTable, sequence: number, firstUnanswered: number) =>
    sessions.lookUp({ client: 'client', session: 1, sequence, firstUnanswered });
  const cached = (sessions: SessionTable) =>
    sessions.state().map(([id, first, answers]) => [id, first, answers.map(([sequence]) => sequence)]);

  it('are discarded once the client acknowledges them, whether it acknowledges few or many at once', () => {
    const [each] = [withAnswers(1).bytes];
    const near = withAnswers(1, 2, 3, 4);
    expect(lookUp(near, 5, 3)).toEqual({ kind: 'new' });
    expect([cached(near), near.bytes]).toEqual([[[1, 3, [3, 4]]], 2 * each]);
    const far = withAnswers(1, 2, 900);
    expect(lookUp(far, 901, 900)).toEqual({ kind: 'new' });
    expect([cached(far), far.bytes]).toEqual([[[1, 900, [900]]], each]);
    // A late duplicate with a lower `firstUnanswered` restores nothing.
    expect(lookUp(far, 900, 1)).toMatchObject({ kind: 'duplicate' });
    expect(lookUp(far, 899, 1)).toEqual({ kind: 'duplicate', answer: null });
    expect(cached(far)).toEqual([[1, 900, [900]]]);
  });

  it('are discarded when their session is evicted, and are never stored for an unknown session', () => {
    const sessions = withAnswers(1, 2);
    sessions.cacheAnswer(7, 1, new Uint8Array(10));
    expect(cached(sessions)).toEqual([[1, 1, [1, 2]]]);
    for (const id of [2, 3, 4, 5]) sessions.replace('client', 100 + id, id);
    expect([cached(sessions).length, sessions.bytes]).toEqual([4, 0]);
  });
});
