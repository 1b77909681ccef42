import {
  type Command,
  chooseSessionId,
  decodeAnswer,
  decodeResult,
  encodeEnvelope,
  maxCachedAnswerBytesPerSession,
  storeLimits,
} from '@quorate/protocols/commands';
import { maxQuotaMembers } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { describe, expect, it, test } from 'vitest';
import { createStore, encodeOperation, type Store } from './index.js';
import { SessionTable } from './sessions.js';
import { clientQuota, clientReserve, KeyValueTree, StoreUsage } from './tree.js';

describe('KeyValueTree', () => {
  it('tracks its entry count and snapshot size through puts, restores and deletes', () => {
    const bytesOf = (...entry: [path: string, value: unknown]): number =>
      encodeValue([entry[0], { value: entry[1], version: Number.MAX_SAFE_INTEGER, writer: 'ada' }]).length;
    const tree = new KeyValueTree();
    const seen = (): readonly number[] => [tree.size, tree.bytes];
    tree.put('/a', 'long enough', 'ada');
    tree.restore('/a/b', { value: [1, 2], version: 7, writer: 'ada' });
    expect(seen()).toEqual([2, bytesOf('/a', 'long enough') + bytesOf('/a/b', [1, 2])]);
    tree.put('/a', 1, 'ada');
    tree.restore('/a/b', { value: null, version: 8, writer: 'ada' });
    expect(seen()).toEqual([2, bytesOf('/a', 1) + bytesOf('/a/b', null)]);
    tree.delete('/a');
    tree.delete('/a');
    expect(seen()).toEqual([1, bytesOf('/a/b', null)]);
    tree.put('/a', 2, 'ada');
    tree.delete('/a/b');
    tree.delete('/a');
    expect(seen()).toEqual([0, 0]);
  });

  it('lists entries in a canonical order, parents first', () => {
    const paths = ['/b', '/a', '/a/c', '/a/b/d', '/c/a'];
    const treeOf = (order: readonly string[]): KeyValueTree => {
      const tree = new KeyValueTree();
      for (const path of order) tree.put(path, path, 'ada');
      return tree;
    };
    const expected = ['/a', '/a/b/d', '/a/c', '/b', '/c/a'].map((path) => [
      path,
      { value: path, version: 1, writer: 'ada' },
    ]);
    expect(treeOf(paths).entries()).toEqual(expected);
    expect(treeOf(paths.toReversed()).entries()).toEqual(expected);
  });
});

describe('list', () => {
  it('limits the total size of the full paths it returns', () => {
    const tree = new KeyValueTree();
    const fitting = storeLimits.maxListBytes / 4_096;
    for (let at = 0; at < fitting; at++) tree.put(`/c/${`${at}`.padEnd(4_093, 'x')}`, 0, 'ada');
    expect(tree.list('/c').paths).toHaveLength(fitting);
    tree.put('/c/x', 0, 'ada');
    const { paths, hasMore } = tree.list('/c');
    expect([paths.length, hasMore]).toEqual([fitting, true]);
  });
});

const value = 'x'.repeat(16_000);

/** Executes a command in a new session, and returns `ok` or why it failed. */
function submit(store: Store, client: string, command: Command): string {
  const session = chooseSessionId(1, store.appliedIndex);
  const envelope = { client, session, sequence: 1, firstUnanswered: 1, operation: encodeOperation(command) };
  const answer = decodeAnswer(store.apply(store.appliedIndex + 1, encodeEnvelope(envelope)));
  if (answer.kind !== 'result') return answer.kind;
  const result = decodeResult(answer.result);
  return result.ok ? 'ok' : result.reason;
}

const put = (store: Store, client: string, path: string): string =>
  submit(store, client, { op: 'put', path, value });

function fillAsEve(): Store {
  const store = createStore();
  for (let i = 0; i < clientQuota.bytes / value.length; i++) put(store, 'eve', `/x${i}`);
  return store;
}

test('a quota spans all of a client’s sessions, and survives a snapshot', () => {
  const [store, restored] = [fillAsEve(), createStore()];
  restored.restore(store.snapshot());
  for (const each of [store, restored]) {
    expect([put(each, 'eve', '/a'), put(each, 'ada', '/a')]).toEqual(['quota-exceeded', 'ok']);
    expect([each.takeClientOverQuota(), each.takeClientOverQuota()]).toEqual(['eve', null]);
  }
  expect(restored.digest()).toBe(store.digest());
});

test('an overwritten entry is charged to its new writer', () => {
  const store = fillAsEve();
  submit(store, 'ada', { op: 'put', path: '/a', value: 1 });
  expect(put(store, 'eve', '/a')).toBe('quota-exceeded');
  expect([put(store, 'ada', '/x0'), put(store, 'eve', '/a')]).toEqual(['ok', 'ok']);
});

test('a client at its quota can still chat, and update or delete its entries', () => {
  const store = fillAsEve();
  const commands: readonly Command[] = [
    { op: 'delete', path: '/x0' },
    { op: 'put', path: '/x0', value },
    { op: 'put', path: '/chat/eve', value },
    { op: 'put', path: '/x1', value },
  ];
  for (const command of commands) expect(submit(store, 'eve', command), command.path).toBe('ok');
});

test('limits the number of a client’s entries', () => {
  const tree = new KeyValueTree();
  for (let i = 0; i < clientQuota.entries; i++) tree.put(`/${i}`, 0, 'eve');
  expect([tree.put('/a', 0, 'eve'), tree.put('/0', 1, 'eve'), tree.put('/a', 0, 'ada')]).toEqual([
    'quota-exceeded',
    2,
    1,
  ]);
});

test.each([64, 4_096])(
  'a client keeps its reserve when all others fill the store with entries of %i bytes',
  (bytes) => {
    const usage = new StoreUsage();
    const entry = { entries: 1, bytes };
    let count = 0;
    for (let i = 1; i < maxQuotaMembers; i++)
      for (; usage.check(`${i}`, entry, entry, false) === null; count++) usage.add(`${i}`, 1, bytes);
    expect(count).toBeLessThanOrEqual(Math.min(storeLimits.maxEntries, storeLimits.maxBytes / bytes));
    expect(usage.check('ada', clientReserve, clientReserve, false)).toBeNull();
    expect(usage.check('ada', clientQuota, clientQuota, false)).toBe('full');
  },
);

test('a client cannot cache more answers by opening more sessions', () => {
  const sessions = new SessionTable();
  const answer = new Uint8Array(0.6 * maxCachedAnswerBytesPerSession);
  for (const [i, client] of ['ada', 'eve', 'eve'].entries())
    sessions.cacheAnswer(sessions.replace(client, 100 + i, i + 1), 1, answer);
  expect(sessions.state().map(([id]) => id)).toEqual([1, 3]);
});
