import { describe, expect, test } from 'vitest';
import {
  createStartedServer,
  makeAcknowledgement,
  makeBroadcastMessage,
  makeBroadcastRecord,
  type TestServer,
} from './index.js';

/**
 * Broadcasts the given number of messages, has the peers acknowledge each, and returns the length of the log
 * after each one.
 */
function lengths(a: TestServer, broadcasts: number, bytes = 1): number[] {
  return Array.from({ length: broadcasts }, (_, i) => {
    a.propose(i, 'x'.repeat(bytes));
    a.flush();
    for (const peer of ['b', 'c']) a.deliver(peer, makeAcknowledgement('a', i + 1));
    a.flush();
    return a.state.entries.length;
  });
}

describe('a full store', () => {
  test('is compacted to three quarters of its entry or byte limit', () => {
    expect(lengths(createStartedServer({ storeMax: 8 }), 12)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 6, 7, 8, 6]);
    const small = createStartedServer({ storeBytesMax: 1_024, payloadBytesMax: 256 });
    expect(lengths(small, 8, 256)).toEqual([1, 2, 3, 4, 3, 4, 3, 4]);
    expect(small.state.bytes).toBe(1_024);
  });

  test('is not compacted past the first undelivered message', () => {
    const a = createStartedServer({ storeMax: 4, uniform: true }, ['a', 'b', 'c', 'd', 'e']);
    for (let sequence = 1; sequence <= 6; sequence++) {
      a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', sequence)));
      a.flush();
    }
    expect(a.state.entries).toHaveLength(6);
    a.deliver('c', makeAcknowledgement('b', 6));
    a.flush();
    // The log had six messages and six delivered entries.
    expect([a.state.offset, a.state.entries.length]).toEqual([9, 3]);
  });
});

test.each([{}, { uniform: true }, { fifo: true }, { uniform: true, fifo: true }])(
  'restores the same state after a restart with options %j',
  (options) => {
    const a = createStartedServer({ ...options, storeMax: 6, pendingMax: 64 });
    for (let sequence = 1; sequence <= 9; sequence++) {
      a.propose(sequence, `${sequence}`);
      // One in every three messages is delayed.
      a.deliver(
        'b',
        makeBroadcastMessage(makeBroadcastRecord('b', sequence % 3 === 2 ? sequence + 1 : sequence)),
      );
      a.flush();
      for (const peer of ['b', 'c']) a.deliver(peer, makeAcknowledgement('a', sequence));
      a.flush();
    }
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 8, ahead: [] }] });
    a.flush();
    const { origins, entries, offset, durableIndex, bytes, lastSequence, incarnation } = structuredClone(
      a.state,
    );
    expect(offset).toBeGreaterThan(0);
    expect(origins['b']?.missed).toBeGreaterThan(0);
    a.restart();
    expect(a.state).toMatchObject({
      entries,
      offset,
      durableIndex,
      bytes,
      lastSequence,
      incarnation: incarnation + 1,
    });
    expect(a.state.origins).toEqual(
      Object.fromEntries(Object.entries(origins).map(([name, origin]) => [name, { ...origin, early: {} }])),
    );
  },
);
