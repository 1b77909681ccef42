import { describe, expect, test } from 'vitest';
import { encodeTestPayload } from '../../../testing/index.js';
import type { Effect } from '../../core/index.js';
import type { MultiPaxosMessage } from '../messages.js';
import {
  createElectedLeader,
  getMessagesSentTo,
  makeAcceptedMessage,
  makeAcceptMessage,
  makePromiseMessage,
  TestServer,
} from './server.js';

const log = ({ state }: TestServer): readonly (string | null)[] =>
  state.log.entries.map(({ value }) => (value === null ? null : String.fromCharCode(...value)));

describe('a new leader', () => {
  test('re-proposes each slot’s value from the highest reported ballot once a majority has promised', () => {
    const a = new TestServer({}, ['a', 'b', 'c', 'd', 'e']);
    a.fireAndSettle('election', 300);
    expect(getMessagesSentTo('b', a.fireAndSettle('election', 300))).toEqual([
      { type: 'prepare', ballot: 6, after: 0 },
    ]);
    const reported = (slot: number, ballot: number, text: string) => ({
      slot,
      ballot,
      value: encodeTestPayload(text),
    });
    expect(
      a.receive('b', makePromiseMessage(6, 0, [reported(1, 3, 'higher'), reported(3, 2, 'third')])),
    ).toEqual([]);
    const [proposed] = getMessagesSentTo(
      'b',
      a.receive('c', makePromiseMessage(6, 0, [reported(1, 2, 'lower')])),
    );
    // No acceptor in the majority has a value in slot 2, so none can be chosen there and a no-op fills the
    // gap.
    const values = [encodeTestPayload('higher'), null, encodeTestPayload('third')];
    expect(proposed).toEqual({ type: 'accept', ballot: 6, slot: 1, values, chosenIndex: 0 });
  });

  test('counts a promise that is split across messages only after all of them have arrived', () => {
    const a = new TestServer();
    a.fireAndSettle('election', 300);
    a.fireAndSettle('election', 300);
    const reported = (slot: number) => [{ slot, ballot: 2, value: encodeTestPayload(`${slot}`) }];
    const half = { ...makePromiseMessage(4, 0, reported(1)), isWhole: false } as const;
    expect(a.receive('b', half)).toEqual([['b', { type: 'prepare', ballot: 4, after: 1 }]]);
    expect(a.state.role.name).toBe('preparing');
    const [proposed] = getMessagesSentTo('b', a.receive('b', makePromiseMessage(4, 0, reported(2))));
    expect(proposed).toMatchObject({
      type: 'accept',
      slot: 1,
      values: [encodeTestPayload('1'), encodeTestPayload('2')],
    });
  });

  test('fetches values that are already chosen instead of proposing in their slots', () => {
    const a = new TestServer();
    a.fireAndSettle('election', 300);
    expect(a.receive('b', makePromiseMessage(1, 2))).toEqual([['b', { type: 'fetch', from: 1 }]]);
    const chosen = ['x', 'y'].map((text) => ({ ballot: 0, value: encodeTestPayload(text) }));
    const replies = a.receive('b', { type: 'learn', from: 1, chosen, chosenIndex: 2 });
    expect(replies.filter(([, { type }]) => type === 'accept')).toEqual([]);
    expect([a.state.role.name, log(a)]).toEqual(['leading', ['x', 'y']]);
  });

  test('does not forget chosen slots when an acceptor’s older promise arrives late', () => {
    const a = new TestServer({}, ['a', 'b', 'c', 'd', 'e']);
    a.fireAndSettle('election', 300);
    a.receive('b', makePromiseMessage(1, 3));
    a.receive('b', makePromiseMessage(1, 0));
    expect(a.receive('c', makePromiseMessage(1, 0))).toEqual([['b', { type: 'fetch', from: 1 }]]);
  });

  test('ignores chosen values that arrive in answer to a request made before its election', () => {
    const a = createElectedLeader();
    a.receive('c', {
      type: 'learn',
      from: 1,
      chosen: [{ ballot: 1, value: encodeTestPayload('x') }],
      chosenIndex: 1,
    });
    expect(a.state.log.entries).toEqual([]);
    const late = a.step({
      type: 'deliver',
      from: 'c',
      message: { type: 'snapshot', index: 5, ballot: 1 },
      snapshot: {},
    });
    expect(late).toEqual([]);
  });

  test('serves no read until the slots recovered in phase 1 are chosen', () => {
    const a = new TestServer();
    a.fireAndSettle('election', 300);
    a.fireAndSettle('election', 300);
    a.receive('b', makePromiseMessage(4, 0, [{ slot: 1, ballot: 2, value: encodeTestPayload('old') }]));
    const configuration = { term: 0, index: 0 };
    const requests = [{ request: 1, mode: 'read', body: encodeTestPayload('r') }] as const;
    a.deliver('b', { type: 'clientRequests', client: 'b', hops: 0, configuration, requests });
    const hasQuery = (effects: readonly Effect<MultiPaxosMessage>[]): boolean =>
      effects.some(({ type }) => type === 'query');
    const heartbeatAck: MultiPaxosMessage = { type: 'heartbeatAck', ballot: 4, round: 1_000 };
    a.fire('heartbeat', 50);
    expect(hasQuery(a.deliver('b', heartbeatAck))).toBe(false);
    a.deliver('b', makeAcceptedMessage(4, 1));
    a.deliver('c', makeAcceptedMessage(4, 1));
    expect(hasQuery(a.deliver('b', heartbeatAck))).toBe(true);
  });

  test('ignores proposals that a Byzantine acceptor reports for slots far beyond the allowed range', () => {
    const a = new TestServer();
    a.fireAndSettle('election', 300);
    const far = { slot: 2 ** 40, ballot: 1, value: encodeTestPayload('far') };
    a.receive('b', makePromiseMessage(1, 0, [far]));
    a.receive('b', makeAcceptedMessage(1, 1, 2 ** 40));
    expect([a.state.role.name, a.state.log.entries]).toEqual(['leading', []]);
  });

  test('uses a new ballot after a restart', () => {
    const a = new TestServer();
    a.fireAndSettle('election', 300);
    a.restart('b', 'c');
    expect(getMessagesSentTo('b', a.fireAndSettle('election', 300))).toMatchObject([
      { type: 'prepare', ballot: 4 },
    ]);
  });
});

describe('slots', () => {
  function leading(options: object = {}): TestServer {
    const a = createElectedLeader(options);
    return a;
  }
  const request = (number: number, body: string): MultiPaxosMessage => ({
    type: 'clientRequests',
    client: 'b',
    hops: 0,
    configuration: { term: 0, index: 0 },
    requests: [{ request: number, mode: 'write', body: encodeTestPayload(body) }],
  });

  test('can be chosen out of order but enter the log in order', () => {
    const a = leading();
    for (const [number, body] of ['one', 'two'].entries()) a.deliver('b', request(number + 1, body));
    a.receive('c', makeAcceptedMessage(1, 2));
    a.receive('b', makeAcceptedMessage(1, 2));
    expect(log(a)).toEqual([]);
    a.receive('b', makeAcceptedMessage(1, 1));
    a.receive('c', makeAcceptedMessage(1, 1));
    expect(log(a)).toEqual(['one', 'two']);
  });

  test('are chosen by a majority of distinct acceptors in the same ballot', () => {
    const a = new TestServer({}, ['a', 'b', 'c', 'd', 'e']);
    a.fireAndSettle('election', 300);
    for (const node of ['b', 'c']) a.receive(node, makePromiseMessage(1));
    a.receive('b', { type: 'refused', ballot: 1, promised: 2 });
    for (const node of ['b', 'c']) a.receive(node, makePromiseMessage(6));
    a.receive('b', request(1, 'x'));
    for (const vote of [makeAcceptedMessage(6, 1), makeAcceptedMessage(6, 1)]) a.receive('b', vote);
    a.receive('c', makeAcceptedMessage(1, 1));
    expect(log(a)).toEqual([]);
    a.receive('c', makeAcceptedMessage(6, 1));
    expect(log(a)).toEqual(['x']);
  });

  test('are learned only in order, without gaps or duplicates', () => {
    const a = new TestServer();
    a.receive('b', { type: 'heartbeat', ballot: 2, chosenIndex: 3, round: 0 });
    const learn = (from: number, text: string): MultiPaxosMessage => ({
      type: 'learn',
      from,
      chosen: [{ ballot: 2, value: encodeTestPayload(text) }],
      chosenIndex: 3,
    });
    a.receive('b', learn(2, 'second'));
    expect(log(a)).toEqual([]);
    a.receive('b', learn(1, 'first'));
    a.receive('b', learn(1, 'first'));
    expect(log(a)).toEqual(['first']);
  });

  test('are not accepted if they are too far beyond the end of the log', () => {
    const a = new TestServer({ window: 2 });
    expect(a.receive('b', makeAcceptMessage(2, 3, 'too far'))).toEqual([]);
    expect(a.receive('b', makeAcceptMessage(2, 2, 'second'))).toEqual([['b', makeAcceptedMessage(2, 2)]]);
  });
});

describe('an acceptor', () => {
  test('rejects a Prepare below its promised ballot', () => {
    const a = new TestServer();
    a.nowMs += 150;
    expect(a.receive('b', { type: 'prepare', ballot: 5, after: 0 })).toMatchObject([
      ['b', { type: 'promise' }],
    ]);
    expect(a.receive('c', { type: 'prepare', ballot: 3, after: 0 })).toEqual([
      ['c', { type: 'refused', ballot: 3, promised: 5 }],
    ]);
  });

  test('sends Accepted only once the value is on disk', () => {
    const a = new TestServer();
    a.deliver('b', makeAcceptMessage(2, 1, 'x'));
    const effects = a.deliver('b', makeAcceptMessage(2, 2, 'y'));
    // The reply waits for the latest write, which follows the write of the promise.
    const { lastWrite } = a.state.durability;
    expect(effects).toContainEqual({
      type: 'send',
      to: 'b',
      message: makeAcceptedMessage(2, 2),
      after: lastWrite,
    });
  });

  test('remembers its promise and each slot’s accepted proposal across a restart', () => {
    const a = new TestServer();
    a.receive('b', makeAcceptMessage(2, 1, 'x'));
    a.receive('b', makeAcceptMessage(2, 3, 'z'));
    // The higher ballot replaces only slot 1.
    a.receive('c', makeAcceptMessage(3, 1, 'y'));
    a.restart('b', 'c');
    a.nowMs += 150;
    expect(a.receive('b', makeAcceptMessage(2, 2, 'late'))).toEqual([
      ['b', { type: 'refused', ballot: 2, promised: 3 }],
    ]);
    const [replies] = getMessagesSentTo('c', a.receive('c', { type: 'prepare', ballot: 6, after: 0 }));
    expect(replies).toMatchObject({
      type: 'promise',
      accepted: [
        { slot: 1, ballot: 3, value: encodeTestPayload('y') },
        { slot: 3, ballot: 2, value: encodeTestPayload('z') },
      ],
    });
  });

  test('stops accepting values when its unchosen values reach the byte limit', () => {
    const a = new TestServer();
    const values = Array.from({ length: 9 }, () => new Uint8Array(1024 * 1024));
    const replies = a.receive('b', { type: 'accept', ballot: 2, slot: 1, values, chosenIndex: 0 });
    expect(replies).toEqual([['b', makeAcceptedMessage(2, 1, 8)]]);
  });

  test('rejects other candidates while its leader is active', () => {
    const a = new TestServer();
    a.receive('b', makeAcceptMessage(2, 1, 'x'));
    expect(getMessagesSentTo('c', a.receive('c', { type: 'prepare', ballot: 3, after: 0 }))).toMatchObject([
      { type: 'refused' },
    ]);
    a.nowMs += 150;
    expect(getMessagesSentTo('c', a.receive('c', { type: 'prepare', ballot: 3, after: 0 }))).toMatchObject([
      { type: 'promise' },
    ]);
  });

  test('requests a slot’s chosen value unless it already accepted it from the current leader', () => {
    const a = new TestServer();
    a.receive('b', makeAcceptMessage(2, 1, 'x'));
    a.nowMs += 500;
    const replies = a.receive('c', { type: 'heartbeat', ballot: 3, chosenIndex: 1, round: 0 });
    expect([log(a), replies]).toEqual([[], [['c', { type: 'fetch', from: 1 }]]]);
    a.receive('c', makeAcceptMessage(3, 1, 'y'));
    a.receive('c', { type: 'heartbeat', ballot: 3, chosenIndex: 1, round: 0 });
    expect(log(a)).toEqual(['y']);
  });
});
