import { describe, expect, test } from 'vitest';
import type { MultiPaxosMessage } from './messages.js';
import { accepted, TestServer, to } from './testing/server.js';

// Every slot shares one buffer, so that reaching the 8 MiB limit costs no time.
const mebibyte = new Uint8Array(1024 * 1024);

function accept(ballot: number, slot: number, count: number, value = mebibyte): MultiPaxosMessage {
  const values = Array.from({ length: count }, () => value);
  return { type: 'accept', ballot, slot, values, chosenIndex: 0 };
}

/** Returns an acceptor that is exactly at its limit: it holds eight values of ballot 2, from `slot` on. */
function fullAcceptor(slot: number): TestServer {
  const a = new TestServer();
  expect(a.receive('b', accept(2, slot, 8))).toEqual([['b', accepted(2, slot, 8)]]);
  return a;
}

describe('an acceptor at its byte limit', () => {
  test('rejects a value for a later slot', () => {
    expect(fullAcceptor(1).receive('b', accept(2, 9, 1, new Uint8Array(1)))).toEqual([]);
  });

  test('accepts a no-op, which takes no space', () => {
    const noOp: MultiPaxosMessage = { type: 'accept', ballot: 2, slot: 9, values: [null], chosenIndex: 0 };
    expect(fullAcceptor(1).receive('b', noOp)).toEqual([['b', accepted(2, 9)]]);
  });

  test('acknowledges a retransmission', () => {
    expect(fullAcceptor(1).receive('b', accept(2, 1, 8))).toEqual([['b', accepted(2, 1, 8)]]);
  });

  test('accepts the same slots again under a higher ballot', () => {
    expect(fullAcceptor(1).receive('c', accept(3, 1, 8))).toEqual([['c', accepted(3, 1, 8)]]);
  });

  test('reuses the space that a smaller replacement frees', () => {
    const values = [null, mebibyte, mebibyte];
    const replies = fullAcceptor(1).receive('c', {
      type: 'accept',
      ballot: 3,
      slot: 8,
      values,
      chosenIndex: 0,
    });
    expect(replies).toEqual([['c', accepted(3, 8, 2)]]);
  });

  test('accepts the first unchosen slot, one at a time', () => {
    const a = fullAcceptor(100);
    expect(a.receive('c', accept(3, 1, 2))).toEqual([['c', accepted(3, 1)]]);
    a.receive('c', { type: 'heartbeat', ballot: 3, chosenIndex: 1, round: 0 });
    expect(a.receive('c', accept(3, 1, 3))).toEqual([['c', accepted(3, 1, 2)]]);
  });

  test('accepts replacements while the first unchosen slot exceeds the limit', () => {
    const a = fullAcceptor(2);
    expect(a.receive('c', accept(3, 1, 10))).toEqual([['c', accepted(3, 1, 9)]]);
  });
});

test('a new leader recovers every slot when it and the only other acceptor are both full', () => {
  const a = fullAcceptor(9);
  const b = new TestServer({}, ['a', 'b', 'c'], 'b');
  b.receive('c', accept(3, 1, 8));
  b.nowMs += 300;
  const exchange = (messages: readonly MultiPaxosMessage[]): void => {
    for (const message of messages)
      for (const reply of to('a', b.receive('a', message))) exchange(to('b', a.receive('b', reply)));
  };
  exchange(to('b', a.fireAndSettle('election', 300)));
  for (let i = 0; i < 16; i++) exchange(to('b', a.fireAndSettle('heartbeat', 50)));
  expect([a.state.commitIndex, b.state.commitIndex]).toEqual([16, 16]);
});
