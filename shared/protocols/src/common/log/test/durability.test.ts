import { describe, expect, test } from 'vitest';
import type { Effect } from '../../../core/index.js';
import {
  appendEntry,
  createDurabilityTracker,
  createLog,
  lastIndex,
  markWritesDurable,
  persistLogEntry,
  sendWhenDurable,
  truncateAndPersist,
  writeHardState,
} from '../index.js';

/** Creates a test server whose messages are strings. */
function createServer() {
  const durability = createDurabilityTracker();
  const effects: Effect<string>[] = [];
  return { durability, effects, step: () => ({ state: { durability }, now: 0, effects, ops: null }) };
}

describe('sendWhenDurable', () => {
  test('holds a message until both its disk write and the latest term or vote are on disk', () => {
    const { durability, effects, step } = createServer();
    const first = writeHardState(step(), 'term', 1);
    const second = persistLogEntry(step(), 1, 'a');
    sendWhenDurable(step(), 'b', 'has the entry', second);
    sendWhenDurable(step(), 'b', 'is in the term');
    markWritesDurable(durability, first);
    sendWhenDurable(step(), 'b', 'is still in the term');
    expect(effects.filter(({ type }) => type === 'send')).toEqual([
      { type: 'send', to: 'b', message: 'has the entry', after: second },
      { type: 'send', to: 'b', message: 'is in the term', after: first },
      { type: 'send', to: 'b', message: 'is still in the term' },
    ]);
  });
});

describe('the durable index (the last log index known to be on disk)', () => {
  test('advances past all entries of a write when that write completes', () => {
    const { durability, step } = createServer();
    const both = step();
    persistLogEntry(both, 1, 'a');
    const first = persistLogEntry(both, 2, 'b');
    const second = persistLogEntry(step(), 3, 'c');
    markWritesDurable(durability, first);
    expect(durability.durableIndex).toBe(2);
    markWritesDurable(durability, second);
    expect(durability).toMatchObject({ durableIndex: 3, unstable: [] });
  });

  test('excludes truncated entries, even if their write completes later', () => {
    const { durability, step } = createServer();
    const log = createLog<unknown, unknown>(null);
    appendEntry(log, 'a', 1, 1);
    appendEntry(log, 'b', 1, 1);
    const first = persistLogEntry(step(), 1, 'a');
    const second = persistLogEntry(step(), 2, 'b');
    markWritesDurable(durability, first);
    truncateAndPersist(step(), log, 1);
    expect(lastIndex(log)).toBe(0);
    expect(durability.durableIndex).toBe(0);
    const third = persistLogEntry(step(), 1, 'c');
    markWritesDurable(durability, second);
    expect(durability.durableIndex).toBe(0);
    markWritesDurable(durability, third);
    expect(durability.durableIndex).toBe(1);
  });
});
