import { describe, expect, test } from 'vitest';
import type { MultiPaxosMessage } from '../messages.js';
import { getMessagesSentTo, makeAcceptedMessage, TestServer } from './server.js';

// Every slot shares one buffer, so that reaching the 8 MiB limit costs no time.
const mebibyte = new Uint8Array(1024 * 1024);

function accept(ballot: number, slot: number, count: number, value = mebibyte): MultiPaxosMessage {
  const values = Array.from({ length: count }, () => value);
  return { type: 'accept', ballot, slot, values, chosenIndex: 0 };
}

/**
 * Creates an acceptor that is exactly at its byte limit for unchosen values. It holds eight values of ballot
 * 2, starting at `slot`.
 */
function fullAcceptor(slot: number): TestServer {
  const a = new TestServer();
  expect(a.receive('b', accept(2, slot, 8))).toEqual([['b', makeAcceptedMessage(2, slot, 8)]]);
  return a;
}

describe('an acceptor at its byte limit for unchosen values', () => {
  test('rejects a value for an additional slot', () => {
    expect(fullAcceptor(1).receive('b', accept(2, 9, 1, new Uint8Array(1)))).toEqual([]);
  });

  test('accepts a no-op, which takes no space', () => {
    const noOp: MultiPaxosMessage = { type: 'accept', ballot: 2, slot: 9, values: [null], chosenIndex: 0 };
    expect(fullAcceptor(1).receive('b', noOp)).toEqual([['b', makeAcceptedMessage(2, 9)]]);
  });

  test('acknowledges a retransmission', () => {
    expect(fullAcceptor(1).receive('b', accept(2, 1, 8))).toEqual([['b', makeAcceptedMessage(2, 1, 8)]]);
  });

  test('accepts the same slots again under a higher ballot', () => {
    expect(fullAcceptor(1).receive('c', accept(3, 1, 8))).toEqual([['c', makeAcceptedMessage(3, 1, 8)]]);
  });

  test('accepts more values after a stored value is replaced with a smaller one', () => {
    const values = [null, mebibyte, mebibyte];
    const replies = fullAcceptor(1).receive('c', {
      type: 'accept',
      ballot: 3,
      slot: 8,
      values,
      chosenIndex: 0,
    });
    expect(replies).toEqual([['c', makeAcceptedMessage(3, 8, 2)]]);
  });

  test('still accepts a value for the first unchosen slot, but not for the slot after it', () => {
    const a = fullAcceptor(100);
    expect(a.receive('c', accept(3, 1, 2))).toEqual([['c', makeAcceptedMessage(3, 1)]]);
    a.receive('c', { type: 'heartbeat', ballot: 3, chosenIndex: 1, round: 0 });
    expect(a.receive('c', accept(3, 1, 3))).toEqual([['c', makeAcceptedMessage(3, 1, 2)]]);
  });

  test('accepts replacements for stored values even when it is over the limit', () => {
    const a = fullAcceptor(2);
    expect(a.receive('c', accept(3, 1, 10))).toEqual([['c', makeAcceptedMessage(3, 1, 9)]]);
  });
});

test('a new leader recovers every slot even if all acceptors are at their byte limit', () => {
  const a = fullAcceptor(9);
  const b = new TestServer({}, ['a', 'b', 'c'], 'b');
  b.receive('c', accept(3, 1, 8));
  b.nowMs += 300;
  const exchange = (messages: readonly MultiPaxosMessage[]): void => {
    for (const message of messages)
      for (const reply of getMessagesSentTo('a', b.receive('a', message)))
        exchange(getMessagesSentTo('b', a.receive('b', reply)));
  };
  exchange(getMessagesSentTo('b', a.fireAndSettle('election', 300)));
  for (let i = 0; i < 16; i++) exchange(getMessagesSentTo('b', a.fireAndSettle('heartbeat', 50)));
  expect([a.state.commitIndex, b.state.commitIndex]).toEqual([16, 16]);
});
