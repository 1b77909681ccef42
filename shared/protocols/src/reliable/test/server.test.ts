import { describe, expect, test } from 'vitest';
import { encodeTestPayload, extractSentMessages } from '../../../testing/index.js';
import type { Effect } from '../../core/index.js';
import type { ReliableMessage } from '../messages.js';
import {
  createStartedServer,
  createTestServer,
  deliverEmptyDigests,
  describeSentMessages,
  makeAcknowledgement,
  makeBroadcastMessage,
  makeBroadcastRecord,
} from './index.js';

type Effects = readonly Effect<ReliableMessage>[];
const five = ['a', 'b', 'c', 'd', 'e'];
const types = (effects: Effects): string[] => effects.map(({ type }) => type);
const notes = (effects: Effects): unknown[] =>
  effects.flatMap((effect) => (effect.type === 'note' ? [[effect.code, effect.data]] : []));

describe('user requests', () => {
  test('accepts payloads up to the size limit, and does not support read requests', () => {
    const a = createStartedServer({ payloadBytesMax: 256 });
    expect(a.propose(1, 'x'.repeat(257))).toEqual([{ type: 'refuse', request: 1, error: 'too-large' }]);
    expect(types(a.propose(2, 'x'.repeat(256)))).toEqual(['persist']);
    expect(a.step({ type: 'read', request: 3, operation: encodeTestPayload('x') })).toEqual([
      { type: 'refuse', request: 3, error: 'unsupported' },
    ]);
  });

  test('refuses with `busy` while too many broadcasts wait for the disk or for a majority', () => {
    const alone = createTestServer({ pendingMax: 2 });
    alone.start();
    for (const request of [1, 2]) expect(types(alone.propose(request, 'x'))).toEqual(['persist']);
    expect(types(alone.propose(3, 'x'))).toEqual(['refuse']);
    alone.flush();
    expect(types(alone.propose(4, 'x'))).toEqual(['persist']);

    const uniform = createTestServer({ pendingMax: 2, uniform: true }, five);
    uniform.start('b');
    for (const request of [1, 2]) uniform.propose(request, 'x');
    uniform.flush();
    uniform.deliver('b', makeAcknowledgement('a', 2));
    expect(types(uniform.propose(3, 'x'))).toEqual(['refuse']);
    uniform.step({ type: 'peerUp', peer: 'c' });
    uniform.deliver('c', makeAcknowledgement('a', 2));
    uniform.flush();
    expect(types(uniform.propose(4, 'x'))).toEqual(['persist']);
  });
});

test('reports no recovered deliveries when the node starts for the first time', () => {
  const effects = createTestServer().start();
  expect(types(effects)).not.toContain('indicate');
  for (const peer of ['b', 'c']) expect(effects).toContainEqual({ type: 'connect', peer });
});

describe('when a sender is suspected of having crashed', () => {
  test("a node logs only once that it starts relaying that sender's messages", () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1), makeBroadcastRecord('b', 2)));
    a.flush();
    const relays = [['relays-for-suspected', { origin: 'b', messages: 2 }]];
    expect(notes(a.step({ type: 'suspect', node: 'b' }))).toEqual(relays);
    expect(a.step({ type: 'suspect', node: 'b' })).toEqual([]);
    expect(notes(a.step({ type: 'peerDown', peer: 'b' }))).toEqual([]);
    a.step({ type: 'trust', node: 'b' });
    expect(notes(a.step({ type: 'suspect', node: 'b' }))).toEqual([]);
    expect(notes(a.step({ type: 'suspect', node: 'c' }))).toEqual([]);
  });
});

describe('the retransmission timer', () => {
  const isSet = (effects: Effects): boolean =>
    effects.some((effect) => effect.type === 'setTimer' && effect.timer === 'retransmit');

  test('runs until every connected peer has sent its digest and acknowledged all messages', () => {
    const a = createTestServer({ retransmitMs: 100, syncEveryMs: 0 });
    expect(isSet(a.start())).toBe(false);
    expect(a.step({ type: 'peerUp', peer: 'b' })).toContainEqual({
      type: 'setTimer',
      timer: 'retransmit',
      afterMs: 100,
    });
    expect(isSet(a.step({ type: 'peerUp', peer: 'c' }))).toBe(false);
    expect(isSet(a.fire('retransmit', 100))).toBe(true);
    for (const peer of ['b', 'c']) a.deliver(peer, { type: 'digest', holdings: [], asks: false });
    expect(isSet(a.fire('retransmit', 100))).toBe(false);
    a.propose(1, 'x');
    expect(isSet(a.flush())).toBe(true);
    a.deliver('b', makeAcknowledgement('a', 1));
    expect(isSet(a.fire('retransmit', 100))).toBe(true);
    a.step({ type: 'peerDown', peer: 'c' });
    expect(isSet(a.fire('retransmit', 100))).toBe(false);
  });

  test('keeps running while a message waits for a majority in uniform mode', () => {
    const a = createTestServer({ uniform: true, retransmitMs: 100, syncEveryMs: 0 }, five);
    a.start('b', 'guest');
    for (const peer of ['b', 'guest']) a.deliver(peer, { type: 'digest', holdings: [], asks: false });
    // Origin b has no pending deliveries.
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 0, ahead: [] }] });
    a.propose(1, 'x');
    a.flush();
    for (const peer of ['b', 'guest']) a.deliver(peer, makeAcknowledgement('a', 1));
    for (let times = 0; times < 2; times++) {
      const effects = a.fire('retransmit', 100);
      expect(describeSentMessages(effects)).toEqual(['digest to b']);
      expect(isSet(effects)).toBe(true);
    }
    a.step({ type: 'peerUp', peer: 'c' });
    deliverEmptyDigests(a, 'c');
    a.deliver('c', makeAcknowledgement('a', 1));
    a.flush();
    expect(a.fire('retransmit', 100)).toEqual([]);
  });

  test('keeps running while a peer lacks messages that this node has evicted', () => {
    const a = createStartedServer({ storeMax: 4, pendingMax: 16, retransmitMs: 100, syncEveryMs: 0 });
    a.step({ type: 'peerDown', peer: 'c' });
    for (let i = 1; i <= 5; i++) {
      a.propose(i, `${i}`);
      a.flush();
      a.deliver('b', makeAcknowledgement('a', i));
    }
    a.fire('retransmit', 100);
    a.step({ type: 'peerUp', peer: 'c' });
    a.deliver('c', { type: 'digest', holdings: [], asks: false });
    a.deliver('c', makeAcknowledgement('a', 0, [3, 4, 5]));
    const effects = a.fire('retransmit', 100);
    expect(extractSentMessages(effects)).toEqual([
      ['c', { type: 'dropped', holdings: [{ origin: 'a', upTo: 2, ahead: [] }] }],
    ]);
    expect(isSet(effects)).toBe(true);
  });
});

test('handles node ids that are also `Object.prototype` properties, such as `constructor`', () => {
  const a = createStartedServer();
  a.step({ type: 'peerUp', peer: 'constructor' });
  expect(
    describeSentMessages(a.deliver('constructor', { type: 'digest', holdings: [], asks: true })),
  ).toEqual(['digest to constructor']);
  a.deliver('b', { type: 'relay', messages: [makeBroadcastRecord('constructor', 1)] });
  expect(types(a.flush())).toContain('indicate');
  a.step({ type: 'peerDown', peer: 'constructor' });
  expect(a.deliver('toString', makeAcknowledgement('toString', 1))).toEqual([]);
});
