import {
  type CommandResult,
  chooseSessionId,
  decodeAnswer,
  decodeResult,
  encodeEnvelope,
  type StoreAnswer,
  storeLimits,
} from '@quorate/protocols/commands';
import { utf8Length } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { beforeEach, describe, expect, it } from 'vitest';
import { maxFrameBytes } from '../wire/index.js';
import { createStore, encodeOperation, type Store } from './index.js';
import { decodeSnapshot, encodeSnapshot } from './snapshot.js';

let store: Store;

function apply(command: Uint8Array | null, to: Store = store): StoreAnswer | null {
  const answer = to.apply(to.appliedIndex + 1, command);
  return answer.length === 0 ? null : decodeAnswer(answer);
}

const session = chooseSessionId(1, 1);
let sequence: number;

function run(command: unknown): CommandResult {
  sequence += 1;
  const operation = encodeOperation(command);
  const answer = apply(
    encodeEnvelope({ client: 'client', session, sequence, firstUnanswered: sequence, operation }),
  );
  if (answer?.kind !== 'result') throw new Error(`no result: ${JSON.stringify(answer)}`);
  return decodeResult(answer.result);
}

function read(command: unknown): CommandResult {
  return decodeResult(store.query(encodeOperation(command)));
}

const put = (path: string, value: unknown, ifVersion?: number): CommandResult =>
  run({ op: 'put', path, value, ifVersion });
const remove = (path: string, ifVersion?: number): CommandResult => run({ op: 'delete', path, ifVersion });
const list = (path: string): readonly string[] => {
  const result = read({ op: 'list', path });
  return result.ok && result.op === 'list' ? result.paths : [];
};

beforeEach(() => {
  store = createStore();
  sequence = 0;
});

describe('a path', () => {
  it('stores a value and increments its version on each change', () => {
    expect(read({ op: 'get', path: '/a' })).toEqual({
      ok: true,
      op: 'get',
      path: '/a',
      value: null,
      version: 0,
    });
    expect(put('/a', { x: [1, 'two', null] })).toEqual({
      ok: true,
      op: 'put',
      path: '/a',
      version: 1,
      index: 1,
    });
    expect(put('/a', 'other')).toMatchObject({ ok: true, version: 2, index: 2 });
    expect(read({ op: 'get', path: '/a' })).toMatchObject({ value: 'other', version: 2 });
  });

  it('can hold null as a value', () => {
    put('/a', null);
    expect(read({ op: 'get', path: '/a' })).toMatchObject({ value: null, version: 1 });
    expect(list('/')).toEqual(['/a']);
  });

  it('has no value after a delete, and gets version 1 on the next write', () => {
    put('/a', 1);
    put('/a', 2);
    expect(remove('/a')).toEqual({ ok: true, op: 'delete', path: '/a', existed: true, index: 3 });
    expect(remove('/a')).toMatchObject({ ok: true, existed: false });
    expect(read({ op: 'get', path: '/a' })).toMatchObject({ value: null, version: 0 });
    expect(put('/a', 3)).toMatchObject({ version: 1 });
  });

  it('accepts a conditional write only if the version matches', () => {
    expect(put('/a', 1, 1)).toEqual({
      ok: false,
      op: 'put',
      path: '/a',
      reason: 'version-mismatch',
      value: null,
      version: 0,
    });
    expect(put('/a', 1, 0)).toMatchObject({ ok: true, version: 1 });
    expect(put('/a', 2, 0)).toMatchObject({ ok: false, value: 1, version: 1 });
    expect(put('/a', 2, 1)).toMatchObject({ ok: true, version: 2 });
    expect(remove('/a', 1)).toMatchObject({
      ok: false,
      op: 'delete',
      reason: 'version-mismatch',
      value: 2,
      version: 2,
    });
    expect(remove('/a', 2)).toMatchObject({ ok: true, existed: true });
    expect(remove('/a', 0)).toMatchObject({ ok: true, existed: false });
  });

  it('compares values in a compare-and-set regardless of key order', () => {
    put('/a', { x: { b: 1, a: [2] }, y: null });
    expect(run({ op: 'cas', path: '/a', from: { x: 1 }, to: 2 })).toEqual({
      ok: false,
      op: 'cas',
      path: '/a',
      reason: 'value-mismatch',
      value: { x: { b: 1, a: [2] }, y: null },
      version: 1,
    });
    expect(run({ op: 'cas', path: '/a', from: { y: null, x: { a: [2], b: 1 } }, to: 2 })).toEqual({
      ok: true,
      op: 'cas',
      path: '/a',
      version: 2,
      index: 3,
    });
  });

  it('that has no value is treated as `null` by a compare-and-set', () => {
    expect(run({ op: 'cas', path: '/a', from: null, to: 1 })).toMatchObject({ ok: true, version: 1 });
  });
});

describe('the tree', () => {
  it('creates missing parents without a value', () => {
    put('/class/group/a', 1);
    expect(read({ op: 'get', path: '/class/group' })).toMatchObject({ value: null, version: 0 });
    expect(list('/')).toEqual(['/class']);
    expect(list('/class')).toEqual(['/class/group']);
    expect(put('/class/group', 'now', 0)).toMatchObject({ ok: true, version: 1 });
  });

  it('lists direct children as sorted full paths, and nothing for a missing path', () => {
    for (const path of ['/c/z', '/c/10', '/c/é', '/c/a/b', '/c/한국', '/cc']) put(path, 1);
    expect(list('/c')).toEqual(['/c/10', '/c/a', '/c/z', '/c/é', '/c/한국']);
    expect(list('/nowhere')).toEqual([]);
  });

  it('keeps the children of a deleted path and prunes empty parents', () => {
    put('/a', 1);
    put('/a/b/c', 2);
    expect(remove('/a/b')).toMatchObject({ existed: false });
    remove('/a');
    expect(list('/')).toEqual(['/a']);
    remove('/a/b/c');
    expect(list('/')).toEqual([]);
    expect(list('/a')).toEqual([]);
  });
});

describe('a full store', () => {
  it('rejects a write that would make it larger and returns the current value', () => {
    const value = 'x'.repeat(storeLimits.maxBytes / 96 - 110);
    const entries = Array.from(
      { length: 96 },
      (_, at) => [`/${at}`, { value, version: 1, writer: `${at}` }] as const,
    );
    store.restore(encodeSnapshot({ ...decodeSnapshot(store.snapshot()), entries }));
    const refused = { ok: false, op: 'put', path: '/a', reason: 'full', value: null, version: 0 };
    expect(put('/a', 'x'.repeat(12_000))).toEqual(refused);
    expect(put('/0', 'smaller')).toMatchObject({ ok: true, version: 2 });
    expect(put('/a', 'x'.repeat(12_000))).toMatchObject({ ok: true, version: 1 });
  });
});

describe('a log entry', () => {
  it('changes only the applied index and the digest if it is a no-op', () => {
    const before = store.digest();
    expect(apply(null)).toBe(null);
    expect(store.appliedIndex).toBe(1);
    expect(store.digest()).not.toBe(before);
  });

  it('is rejected if its index does not directly follow the last applied index', () => {
    expect(() => store.apply(5, null)).toThrow('one after the other');
  });

  it.each<[string, Uint8Array]>([
    ['no bytes', new Uint8Array(0)],
    ['undecodable bytes', new Uint8Array([0xc1, 0xff])],
    ['a value that is not a command', encodeValue({ op: 'put' })],
    ['a list that is too short', encodeValue([7])],
    ['a session that is text', encodeValue(['client', 'x', 1, 1, new Uint8Array(0)])],
  ])('is answered with a `bad-command` error if it is malformed: %s', (_, bytes) => {
    expect(apply(bytes)).toMatchObject({ kind: 'bad-command' });
  });

  it.each<[string, Uint8Array]>([
    ['no value', new Uint8Array([0xc1])],
    ['an unknown op', encodeValue({ op: 'inc', path: '/a' })],
    ['an invalid path', encodeValue({ op: 'put', path: 'a', value: 1 })],
    [
      'a value too large',
      encodeValue({ op: 'put', path: '/a', value: 'x'.repeat(storeLimits.maxValueBytes) }),
    ],
    ['binary data', encodeValue({ op: 'put', path: '/a', value: new Uint8Array(3) })],
  ])(
    'is answered with a `bad-command` error on every node if its operation is invalid: %s',
    (_, operation) => {
      const other = createStore();
      const entry = encodeEnvelope({ client: 'client', session, sequence: 1, firstUnanswered: 1, operation });
      expect(apply(entry)).toMatchObject({ kind: 'bad-command' });
      apply(entry, other);
      expect(other.digest()).toBe(store.digest());
      expect(list('/')).toEqual([]);
    },
  );

  it('can hold a read, which sees the state at its position in the log', () => {
    put('/a', 1);
    expect(run({ op: 'get', path: '/a' })).toMatchObject({ value: 1 });
    expect(run({ op: 'list', path: '/' })).toMatchObject({ paths: ['/a'] });
  });
});

describe('a query', () => {
  it('changes nothing, not even the digest', () => {
    const before = store.digest();
    read({ op: 'get', path: '/a' });
    expect(store.digest()).toBe(before);
  });

  it('is rejected if it is a write or is malformed', () => {
    expect(() => read({ op: 'put', path: '/a', value: 1 })).toThrow('it goes through the log');
    expect(() => decodeResult(store.query(new Uint8Array([0xc1])))).toThrow('invalid encoded value');
    expect(list('/')).toEqual([]);
  });
});

describe('the `list` command', () => {
  it('returns many children in pages, even if the last one of a page has been deleted', () => {
    const paths = Array.from({ length: storeLimits.maxListPaths + 2 }, (_, i) => `/class/${1_000 + i}`);
    for (const path of paths.toReversed()) put(path, 1);
    const command = { op: 'list', path: '/class' };
    expect(read(command)).toMatchObject({ paths: paths.slice(0, -2), hasMore: true });
    const after = paths.at(-3);
    run({ op: 'delete', path: after });
    expect(read({ ...command, after })).toEqual({ ...command, ok: true, paths: paths.slice(-2) });
    expect(() => read({ ...command, after: '/other/a' })).toThrow('below /class');
  });

  it('ends a page before the result becomes too large', () => {
    const parent = '/class';
    const name = (i: number): string => `${'한'.repeat(58)}${i}`;
    const path = (i: number): string => `${parent}/${name(i)}`;
    let length = 0;
    let i = 1_000;
    for (; length + utf8Length(path(i)) <= storeLimits.maxListBytes; i++) {
      put(path(i), 1);
      length += utf8Length(path(i));
    }
    const answer = store.query(encodeOperation({ op: 'list', path: parent }));
    expect(answer.length).toBeLessThan(maxFrameBytes / 2);
    expect(list(parent)).toHaveLength(i - 1_000);
    put(path(i), 1);
    expect(run({ op: 'list', path: parent })).toMatchObject({ hasMore: true });
    expect(list('/')).toEqual(['/class']);
  });
});

describe("the store's digest", () => {
  it('is equal on two stores exactly when they applied the same entries in the same order', () => {
    const commands = [1, 2, 3].map((value) =>
      encodeEnvelope({
        client: 'client',
        session,
        sequence: value,
        firstUnanswered: 1,
        operation: encodeOperation({ op: 'put', path: '/a', value }),
      }),
    );
    const digestAfter = (order: readonly number[]): string => {
      const fresh = createStore();
      for (const at of order) apply(commands[at] ?? null, fresh);
      return fresh.digest();
    };
    expect(digestAfter([0, 1, 2])).toBe(digestAfter([0, 1, 2]));
    expect(digestAfter([0, 1, 2])).toMatch(/^[0-9a-f]{32}$/);
    expect(new Set([[0, 1, 2], [1, 0, 2], [0, 1], [0, 1, 1], []].map(digestAfter)).size).toBe(5);
  });
});
