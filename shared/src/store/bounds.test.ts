import { describe, expect, it } from 'vitest';
import { nodeIdLengthMax } from '../core/index.js';
import { Belongings, placeOf } from './belongings.js';
import {
  allAnswerBytesMax,
  answerBytesMax,
  answerHeadBytes,
  answersMax,
  claimsMax,
  sessionsMax,
  storeSnapshotBytesMax,
} from './bounds.js';
import { type Json, storeLimits } from './command.js';
import { Sessions } from './sessions.js';
import { decodeSnapshot, digestBytes, encodeSnapshot } from './snapshot.js';
import { Tree } from './tree.js';

const snapshotOf = (tree: Tree, sessions = new Sessions(), belongings = new Belongings()): Uint8Array =>
  encodeSnapshot({
    appliedIndex: Number.MAX_SAFE_INTEGER,
    digest: new Uint8Array(digestBytes),
    entries: tree.entries(),
    sessions: sessions.state(),
    belongings: belongings.state(),
  });

function treeIn(snapshot: Uint8Array): Tree {
  const tree = new Tree();
  for (const [path, entry] of decodeSnapshot(snapshot).entries) tree.restore(path, entry);
  return tree;
}

/** Opens a session and caches `count` unacknowledged answers of the given size. */
function answer(sessions: Sessions, id: number, count: number, bytes: number): void {
  const each = new Uint8Array(bytes);
  sessions.open(id, `client ${id}`, 'x'.repeat(64));
  for (let sequence = 1; sequence <= count; sequence++) sessions.keep(id, sequence, each);
}

const look = (sessions: Sessions, session: number, sequence: number) =>
  sessions.lookUp({ client: `client ${session}`, session, sequence, firstUnanswered: 1 });

/** The size allowed for everything in a snapshot except entries and answers. */
const rest = storeSnapshotBytesMax - storeLimits.bytesMax - allAnswerBytesMax;

/**
 * The limits apply to the store's size accounting, so a full store's snapshot fits only if that accounting is
 * an upper bound.
 */
describe('size accounting', () => {
  it.each<[string, string, Json]>([
    ['long Korean paths', `/${'가'.repeat(64)}`.repeat(15), 1],
    ['numbers that take nine bytes each', '', Array.from({ length: 1_800 }, (_, i) => i + 0.5)],
    ['tiny entries', '', 0],
  ])('never underestimates the snapshot size: %s', (_what, below, value) => {
    const tree = new Tree();
    for (let at = 0; at < 50; at++) tree.put(`/${at}${below}`, value);
    const snapshot = snapshotOf(tree);
    expect(snapshot.length).toBeLessThanOrEqual(tree.bytes + rest);
    expect(snapshot.length).toBeGreaterThan(tree.bytes / 2);
    const other = treeIn(snapshot);
    expect([other.size, other.bytes]).toEqual([tree.size, tree.bytes]);
  });

  it('never underestimates the snapshot size of the maximum number of sessions with tiny answers', () => {
    const sessions = new Sessions();
    for (let at = 0; at < sessionsMax; at++) answer(sessions, Number.MAX_SAFE_INTEGER - at, 4, 9);
    expect(sessions.bytes).toBe(sessionsMax * 4 * (9 + answerHeadBytes));
    expect(snapshotOf(new Tree(), sessions).length).toBeLessThanOrEqual(sessions.bytes + rest);
  });
});

describe('session resources', () => {
  it('fit within the snapshot overhead even at their limits and with the longest names', () => {
    const sessions = new Sessions();
    const belongings = new Belongings();
    const client = '가'.repeat(nodeIdLengthMax);
    let index = Number.MAX_SAFE_INTEGER;
    for (let at = 0; at < sessionsMax; at++) {
      const session = Number.MAX_SAFE_INTEGER - at;
      sessions.open(session, `${client.slice(4)}${1_000 + at}`, client);
      const place = placeOf('children', `/${at}${'x'.repeat(at % 64 === 0 ? 0 : 1_000)}`);
      while (belongings.watch(place, { client, session, index }, storeLimits.sessionMs.max)) index -= 1;
      if (at % 64 === 0) belongings.fire(place, index);
      const [{ lastUse = 0 } = {}] = belongings.expiring().slice(-1);
      for (let server = 0; server < claimsMax; server++)
        belongings.claim({ session, lastUse }, `${client.slice(1)}${server}`, claimsMax + 1);
    }
    const { length } = snapshotOf(new Tree(), sessions, belongings);
    expect(length).toBeLessThanOrEqual(rest);
    expect(length).toBeGreaterThan(rest / 2);
  });
});

describe('a session table, before and after a snapshot', () => {
  const both = (sessions: Sessions): readonly Sessions[] => [sessions, Sessions.from(sessions.state())];

  it('evicts the largest session when the total answer size is exceeded', () => {
    const sessions = new Sessions();
    const each = Math.floor(allAnswerBytesMax / 8) - answerHeadBytes;
    for (const id of [1, 2, 3, 4]) answer(sessions, id, 2, id === 2 ? each + 9 : each - 3);
    for (const one of both(sessions)) {
      expect(one.bytes).toBe(allAnswerBytesMax);
      one.keep(4, 3, new Uint8Array(0));
      expect(one.state().map(([id]) => id)).toEqual([1, 3, 4]);
    }
  });

  it('evicts the least recently used session when there are too many', () => {
    const sessions = new Sessions();
    for (let id = 1; id <= sessionsMax; id++) answer(sessions, id, 0, 0);
    for (const one of both(sessions)) {
      look(one, 1, 1);
      expect(one.state()).toHaveLength(sessionsMax);
      one.open(sessionsMax + 1, 'client', '');
      expect([one.state().length, one.state()[0]?.[0]]).toEqual([sessionsMax, 3]);
    }
  });

  it('evicts the less recently used of two equally large sessions', () => {
    const sessions = new Sessions();
    for (const id of [1, 2, 3, 4]) answer(sessions, id, 2, allAnswerBytesMax / 8 - answerHeadBytes);
    for (const one of both(sessions)) {
      look(one, 1, 3);
      one.keep(one.open(5, 'client 5', ''), 1, new Uint8Array(0));
      expect(one.state().map(([id]) => id)).toEqual([3, 4, 1, 5]);
    }
  });

  it("frees a session's capacity when its client acknowledges answers", () => {
    const sessions = new Sessions();
    answer(sessions, 1, 3, answerBytesMax / 2 - answerHeadBytes);
    for (const one of both(sessions)) {
      const next = { client: 'client 1', session: 1, sequence: 4, firstUnanswered: 3 };
      expect(one.lookUp(next)).toEqual({ kind: 'new' });
      expect(one.bytes).toBe(answerBytesMax / 2);
    }
  });

  it('evicts a session with too many unacknowledged answers', () => {
    const sessions = new Sessions();
    answer(sessions, 1, 2, answerBytesMax / 2 - answerHeadBytes);
    answer(sessions, 2, answersMax - 1, 0);
    for (const one of both(sessions)) {
      expect(look(one, 1, 3)).toEqual({ kind: 'new' });
      one.keep(1, 3, new Uint8Array(0));
      expect(look(one, 1, 4)).toEqual({ kind: 'unknown' });
      expect(look(one, 2, answersMax)).toEqual({ kind: 'new' });
      one.keep(2, answersMax, new Uint8Array(0));
      expect(look(one, 2, answersMax + 1)).toEqual({ kind: 'unknown' });
      expect(one.bytes).toBe(0);
    }
  });
});
