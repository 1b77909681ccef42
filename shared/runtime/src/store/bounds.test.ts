import {
  cachedAnswerOverheadBytes,
  type Json,
  maxCachedAnswerBytesPerSession,
  maxCachedAnswersPerSession,
  maxSessions,
  maxStoreSnapshotBytes,
  maxTotalCachedAnswerBytes,
  storeLimits,
} from '@quorate/protocols/commands';
import { maxNodeIdLength } from '@quorate/protocols/core';
import { describe, expect, it } from 'vitest';
import { SessionTable } from './sessions.js';
import { decodeSnapshot, encodeSnapshot, storeDigestLengthBytes } from './snapshot.js';
import { KeyValueTree } from './tree.js';

const snapshotOf = (tree: KeyValueTree, sessions = new SessionTable()): Uint8Array =>
  encodeSnapshot({
    appliedIndex: Number.MAX_SAFE_INTEGER,
    digest: new Uint8Array(storeDigestLengthBytes),
    entries: tree.entries(),
    sessions: sessions.state(),
    evictedSessions: sessions.evictions,
  });

function treeIn(snapshot: Uint8Array): KeyValueTree {
  const tree = new KeyValueTree();
  for (const [path, entry] of decodeSnapshot(snapshot).entries) tree.restore(path, entry);
  return tree;
}

/** Opens a session and caches `count` unacknowledged answers of the given size. */
function answer(sessions: SessionTable, id: number, count: number, bytes: number): void {
  const each = new Uint8Array(bytes);
  sessions.replace(`client ${id}`, Number.MAX_SAFE_INTEGER, id);
  for (let sequence = 1; sequence <= count; sequence++) sessions.cacheAnswer(id, sequence, each);
}

const lookUp = (sessions: SessionTable, session: number, sequence: number) =>
  sessions.lookUp({ client: `client ${session}`, session, sequence, firstUnanswered: 1 });

/** The size allowed for everything in a snapshot except entries and answers. */
const overheadBytes = maxStoreSnapshotBytes - storeLimits.maxBytes - maxTotalCachedAnswerBytes;

/**
 * The store enforces its limits on an estimate of its size, so a full store's snapshot fits only if that
 * estimate is never too low.
 */
describe('size accounting', () => {
  it.each<[string, string, Json]>([
    ['long Korean paths', `/${'가'.repeat(64)}`.repeat(15), 1],
    ['numbers that take nine bytes each', '', Array.from({ length: 1_800 }, (_, i) => i + 0.5)],
    ['tiny entries', '', 0],
  ])('never underestimates the snapshot size: %s', (_what, below, value) => {
    const tree = new KeyValueTree();
    for (let at = 0; at < 50; at++) tree.put(`/${at}${below}`, value, 'ada');
    const snapshot = snapshotOf(tree);
    expect(snapshot.length).toBeLessThanOrEqual(tree.bytes + overheadBytes);
    expect(snapshot.length).toBeGreaterThan(tree.bytes / 2);
    const other = treeIn(snapshot);
    expect([other.size, other.bytes]).toEqual([tree.size, tree.bytes]);
  });

  it('never underestimates the snapshot size of a store with the maximum number of sessions', () => {
    const sessions = new SessionTable();
    for (let at = 0; at < maxSessions; at++) answer(sessions, Number.MAX_SAFE_INTEGER - at, 4, 9);
    expect(sessions.bytes).toBe(maxSessions * 4 * (9 + cachedAnswerOverheadBytes));
    expect(snapshotOf(new KeyValueTree(), sessions).length).toBeLessThanOrEqual(
      sessions.bytes + overheadBytes,
    );
  });
});

it('reserves enough snapshot space for the sessions with the longest names, and for those evicted', () => {
  const sessions = new SessionTable();
  const largest = Number.MAX_SAFE_INTEGER;
  for (let at = 0; at < 2 * maxSessions; at++)
    sessions.replace(`${'가'.repeat(maxNodeIdLength - 4)}${1_000 + at}`, largest, largest - at);
  const { length } = snapshotOf(new KeyValueTree(), sessions);
  expect(length).toBeLessThanOrEqual(overheadBytes);
  expect(length).toBeGreaterThan(overheadBytes / 2);
});

describe('a session table, before and after a snapshot', () => {
  const both = (sessions: SessionTable): readonly SessionTable[] => [
    sessions,
    SessionTable.from(sessions.state()),
  ];

  it('evicts the largest session when the cached answers of all sessions exceed the size limit', () => {
    const sessions = new SessionTable();
    const each = Math.floor(maxTotalCachedAnswerBytes / 8) - cachedAnswerOverheadBytes;
    for (const id of [1, 2, 3, 4]) answer(sessions, id, 2, id === 2 ? each + 9 : each - 3);
    for (const one of both(sessions)) {
      expect(one.bytes).toBe(maxTotalCachedAnswerBytes);
      one.cacheAnswer(4, 3, new Uint8Array(0));
      expect(one.state().map(([id]) => id)).toEqual([1, 3, 4]);
    }
  });

  it('evicts the least recently used session when there are too many', () => {
    const sessions = new SessionTable();
    for (let id = 1; id <= maxSessions; id++) answer(sessions, id, 0, 0);
    for (const one of both(sessions)) {
      lookUp(one, 1, 1);
      expect(one.state()).toHaveLength(maxSessions);
      answer(one, maxSessions + 1, 0, 0);
      expect([one.state().length, one.state()[0]?.[0]]).toEqual([maxSessions, 3]);
    }
  });

  it('evicts the less recently used of two equally large sessions', () => {
    const sessions = new SessionTable();
    for (const id of [1, 2, 3, 4])
      answer(sessions, id, 2, maxTotalCachedAnswerBytes / 8 - cachedAnswerOverheadBytes);
    for (const one of both(sessions)) {
      lookUp(one, 1, 3);
      answer(one, 5, 1, 0);
      expect(one.state().map(([id]) => id)).toEqual([3, 4, 1, 5]);
    }
  });

  it('frees the space of cached answers once the client acknowledges them', () => {
    const sessions = new SessionTable();
    answer(sessions, 1, 3, maxCachedAnswerBytesPerSession / 2 - cachedAnswerOverheadBytes);
    for (const one of both(sessions)) {
      const next = { client: 'client 1', session: 1, sequence: 4, firstUnanswered: 3 };
      expect(one.lookUp(next)).toEqual({ kind: 'new' });
      expect(one.bytes).toBe(maxCachedAnswerBytesPerSession / 2);
    }
  });

  it('evicts a session with too many unacknowledged answers', () => {
    const sessions = new SessionTable();
    answer(sessions, 1, 2, maxCachedAnswerBytesPerSession / 2 - cachedAnswerOverheadBytes);
    answer(sessions, 2, maxCachedAnswersPerSession - 1, 0);
    for (const one of both(sessions)) {
      expect(lookUp(one, 1, 3)).toEqual({ kind: 'new' });
      one.cacheAnswer(1, 3, new Uint8Array(0));
      expect(lookUp(one, 1, 4)).toEqual({ kind: 'unknown' });
      expect(lookUp(one, 2, maxCachedAnswersPerSession)).toEqual({ kind: 'new' });
      one.cacheAnswer(2, maxCachedAnswersPerSession, new Uint8Array(0));
      expect(lookUp(one, 2, maxCachedAnswersPerSession + 1)).toEqual({ kind: 'unknown' });
      expect(one.bytes).toBe(0);
    }
  });
});
