import { describe, expect, it } from 'vitest';
import { decodeValue, encodeValue } from '../wire/index.js';
import { answersMax, sessionsMax } from './bounds.js';
import { Sessions } from './sessions.js';
import { decodeSnapshot, digestBytes, encodeSnapshot, SnapshotError } from './snapshot.js';

const digest = new Uint8Array(digestBytes);
const entry = (path: string, version = 1) => [path, { value: 0, version }] as const;
const session = (id: number, ...sequences: readonly number[]) =>
  [id, 1, sequences.map((sequence) => [sequence, new Uint8Array(1)]), 'client', `${id}`] as const;
const owner = (id: number, ...places: readonly string[]): readonly unknown[] => [
  id,
  'client',
  1_000,
  1,
  [],
  0,
  [],
  places.map((place, i) => [i + 1, place]),
];
const numbers = (length: number) => Array.from({ length }, (_, i) => i + 1);

describe('a snapshot', () => {
  it('holds entries in groups, and sessions with their answers', () => {
    const bytes = encodeValue([
      3,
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
      belongings: [],
    });
  });

  it('has its entries in lists that the codec takes, and is read whole', () => {
    const entries = numbers(10_001).map((at) => entry(`/${at}`));
    const bytes = encodeSnapshot({ appliedIndex: 9, digest, entries, sessions: [], belongings: [] });
    const [, , , groups] = decodeValue(bytes) as readonly (readonly (readonly unknown[])[])[];
    expect(groups?.map(({ length }) => length)).toEqual([10_000, 1]);
    const read = decodeSnapshot(bytes).entries;
    expect([read.length, read.at(-1)]).toEqual([entries.length, entries.at(-1)]);
  });

  it('without entries has no list of them, and what is read from it does not keep the whole of it', () => {
    const bytes = encodeSnapshot({ appliedIndex: 9, digest, entries: [], sessions: [], belongings: [] });
    expect(decodeValue(bytes)).toEqual([3, 9, digest, [], [], []]);
    expect(decodeSnapshot(bytes).digest.buffer.byteLength).toBe(digestBytes);
  });

  it('is refused if it is truncated', () => {
    expect(() => decodeSnapshot(encodeValue([3, 9, digest, [], [], []]).subarray(0, -1))).toThrow(
      SnapshotError,
    );
  });

  it('may hold text behind a byte-order mark: disks do', () => {
    const marked = ['/a', { value: { '\ufeffx': '\ufeffx' }, version: 1 }];
    expect(decodeSnapshot(encodeValue([3, 9, digest, [[marked]], [], []])).entries).toEqual([marked]);
  });

  it.each<[string, unknown, string]>([
    ['that is no list', { 0: 2 }, 'no snapshot of this store: all of it'],
    ['without a version', ['3', 9, digest, [], [], []], 'no snapshot of this store: 0'],
    [
      'with a digest that is no bytes',
      [3, 9, 'x'.repeat(digestBytes), [], [], []],
      'no snapshot of this store: 2',
    ],
    [
      'with a value that is no JSON',
      [3, 9, digest, [[['/a', { value: digest, version: 1 }]]], [], []],
      '3.0.0.1.value',
    ],
    ['with a session that has no number', [3, 9, digest, [], [session(0)], []], '4.0.0'],
    ['with an answer that has no number', [3, 9, digest, [], [session(3, 0)], []], '4.0.2.0.0'],
    ['with too long a name', [3, 9, digest, [], [[1, 1, [], 'x'.repeat(65), '']], []], '4.0.3'],
    ['of another version', [2, 9, digest, [], [], []], 'start a new run'],
    ['before the first entry of a log', [3, -1, digest, [], [], []], 'no snapshot of this store'],
    ['with half a digest', [3, 9, digest.subarray(1), [], [], []], 'a digest'],
    ['with an entry twice', [3, 9, digest, [[entry('/a')], [entry('/a')]], [], []], 'one entry twice'],
    [
      'with an entry that was never put',
      [3, 9, digest, [[entry('/a', 0)]], [], []],
      'no snapshot of this store',
    ],
    ['with an entry at no path', [3, 9, digest, [[entry('a')]], [], []], 'a path'],
    [
      'with more entries than a store',
      [3, 9, digest, Array.from({ length: 11 }, () => []), [], []],
      'store: 3',
    ],
    [
      'with an entry of an unknown owner',
      [3, 9, digest, [[['/a', { value: 0, version: 1, owner: 4 }]]], [session(3)], [owner(3)]],
      'belongs to nobody',
    ],
    ['with an owner that has no session', [3, 9, digest, [], [session(3)], [owner(4)]], 'belongs to nobody'],
    ['with an owner twice', [3, 9, digest, [], [session(3)], [owner(3), owner(3)]], 'one owner twice'],
    [
      'with a watch twice',
      [3, 9, digest, [], [session(3), session(4)], [owner(3, 'value /a'), owner(4, 'value /b')]],
      'one watch twice',
    ],
    ['with a watch of an unknown kind', [3, 9, digest, [], [session(3)], [owner(3, 'size /a')]], 'a place'],
    ['with a watch on an invalid path', [3, 9, digest, [], [session(3)], [owner(3, 'value a')]], 'a place'],
    [
      'with too many watches',
      [3, 9, digest, [], [session(3)], [owner(3, ...numbers(410).map(() => 'value /a'))]],
      '5.0.7',
    ],
    ['with a malformed event', [3, 9, digest, [], [session(3)], [owner(3).with(6, [[1, 2]])]], '5.0.6'],
    ['with a session twice', [3, 9, digest, [], [session(3), session(3)], []], 'one session twice'],
    ['with an answer twice', [3, 9, digest, [], [session(3, 1, 1)], []], 'one answer twice'],
    [
      'with more sessions than a store keeps',
      [3, 9, digest, [], numbers(sessionsMax + 1).map((id) => session(id)), []],
      'no snapshot of this store',
    ],
    [
      'with more answers than a session keeps',
      [3, 9, digest, [], [session(3, ...numbers(answersMax + 1))], []],
      'no snapshot of this store',
    ],
  ])('is refused: one %s', (_what, content, why) => {
    expect(() => decodeSnapshot(encodeValue(content))).toThrow(SnapshotError);
    expect(() => decodeSnapshot(encodeValue(content))).toThrow(why);
  });
});

describe('what sessions keep', () => {
  const keeping = (...sequences: readonly number[]): Sessions => {
    const sessions = new Sessions();
    sessions.open(1, 'client', '');
    for (const sequence of sequences) sessions.keep(1, sequence, new Uint8Array(10));
    return sessions;
  };
  const look = (sessions: Sessions, sequence: number, firstUnanswered: number) =>
    sessions.lookUp({ client: 'client', session: 1, sequence, firstUnanswered });
  const kept = (sessions: Sessions) =>
    sessions.state().map(([id, first, answers]) => [id, first, answers.map(([sequence]) => sequence)]);

  it('goes once their client has had it, a step ahead or far away', () => {
    const [each] = [keeping(1).bytes];
    const near = keeping(1, 2, 3, 4);
    expect(look(near, 5, 3)).toEqual({ kind: 'new' });
    expect([kept(near), near.bytes]).toEqual([[[1, 3, [3, 4]]], 2 * each]);
    const far = keeping(1, 2, 900);
    expect(look(far, 901, 900)).toEqual({ kind: 'new' });
    expect([kept(far), far.bytes]).toEqual([[[1, 900, [900]]], each]);
    // A late copy, which says less, brings nothing back.
    expect(look(far, 900, 1)).toMatchObject({ kind: 'duplicate' });
    expect(look(far, 899, 1)).toEqual({ kind: 'duplicate', answer: null });
    expect(kept(far)).toEqual([[1, 900, [900]]]);
  });

  it('goes with a session that its client gives up for others, and nothing is kept for one that is not there', () => {
    const sessions = keeping(1, 2);
    sessions.keep(7, 1, new Uint8Array(10));
    expect(kept(sessions)).toEqual([[1, 1, [1, 2]]]);
    for (const id of [2, 3, 4, 5]) sessions.open(id, 'client', `${id}`);
    expect([kept(sessions).length, sessions.bytes]).toEqual([4, 0]);
  });
});
