import { describe, expect, test } from 'vitest';
import { extractDeliveredBroadcasts, extractSentMessages } from '../../../testing/index.js';
import type { ReliableMessage } from '../messages.js';
import { reliableBroadcastServer } from '../reliable.js';
import {
  createStartedServer,
  createTestServer,
  deliverEmptyDigests,
  describeSentMessages,
  makeAcknowledgement,
  makeBroadcastMessage,
  makeBroadcastRecord,
  type TestServer,
} from './index.js';

describe('anti-entropy', () => {
  const digest = (origin: string, upTo: number): ReliableMessage => ({
    type: 'digest',
    holdings: [{ origin, upTo, ahead: [] }],
    asks: false,
  });

  test('relays to a reconnected peer all the messages that it lacks, from any origin', () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1), makeBroadcastRecord('b', 2)));
    a.flush();
    a.step({ type: 'peerDown', peer: 'c' });
    const holdings = ['a', 'b'].map((origin) => ({ origin, upTo: origin === 'b' ? 2 : 0, ahead: [] }));
    expect(extractSentMessages(a.step({ type: 'peerUp', peer: 'c' }))).toEqual([
      ['c', { type: 'digest', holdings, asks: true }],
    ]);
    expect(extractSentMessages(a.deliver('c', digest('b', 1)))).toEqual([
      ['c', { type: 'relay', messages: [makeBroadcastRecord('b', 2)] }],
    ]);
  });

  test('retransmits an unanswered digest, and replies to a digest that asks for one', () => {
    const a = createTestServer({ retransmitMs: 100 });
    a.start('b');
    expect(extractSentMessages(a.fire('retransmit', 100))).toMatchObject([
      ['b', { type: 'digest', asks: true }],
    ]);
    const answer = a.deliver('b', { type: 'digest', holdings: [], asks: true });
    const [[, reply] = []] = extractSentMessages(answer);
    expect(reply).toMatchObject({ type: 'digest', asks: false });
    expect(describeSentMessages(a.fire('retransmit', 100))).toEqual([]);
  });

  test('runs at the configured interval, or never if that is 0', () => {
    const timer = { type: 'setTimer', timer: 'sync', afterMs: 700 };
    const a = createTestServer({ syncEveryMs: 700 });
    expect(a.start()).toContainEqual(timer);
    expect(a.fire('sync', 700)).toContainEqual(timer);
    expect(
      createTestServer({ syncEveryMs: 0 })
        .start()
        .map(({ type }) => type),
    ).not.toContain('setTimer');
  });

  test('drops the oldest messages from a full store and notifies a peer that lacks them', () => {
    const a = createStartedServer({ storeMax: 4, pendingMax: 16 });
    a.step({ type: 'peerDown', peer: 'c' });
    for (let i = 1; i <= 6; i++) {
      a.propose(i, `${i}`);
      a.flush();
    }
    expect(a.state.entries.length).toBeLessThanOrEqual(4);
    a.step({ type: 'peerUp', peer: 'c' });
    const effects = a.deliver('c', { type: 'digest', holdings: [], asks: false });
    const dropped = extractSentMessages(effects).find(([, { type }]) => type === 'dropped');
    expect(dropped).toEqual(['c', { type: 'dropped', holdings: [{ origin: 'a', upTo: 2, ahead: [] }] }]);
  });

  test('reports to a peer exactly which of the messages that it lacks have been evicted', () => {
    const a = createStartedServer({ storeMax: 4 });
    a.step({ type: 'peerDown', peer: 'c' });
    for (let sequence = 2; sequence <= 8; sequence++) {
      a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', sequence)));
      a.flush();
    }
    a.step({ type: 'peerUp', peer: 'c' });
    const holdings = [{ origin: 'b', upTo: 0, ahead: [3] }];
    const effects = a.deliver('c', { type: 'digest', holdings, asks: false });
    expect(extractSentMessages(effects)).toContainEqual([
      'c',
      { type: 'dropped', holdings: [{ origin: 'b', upTo: 0, ahead: [2, 4, 5] }] },
    ]);
    a.restart('b', 'c');
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 2)));
    expect(extractDeliveredBroadcasts(a.flush())).toEqual([]);
  });

  test('delivers later messages after the original sender reports that it has evicted earlier ones', () => {
    const a = createStartedServer({ fifo: true });
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 3)));
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 2, ahead: [] }] });
    const effects = a.flush();
    expect(effects).toContainEqual({
      type: 'note',
      code: 'broadcast-missed',
      data: { origin: 'b', first: 1, last: 2 },
    });
    expect(extractDeliveredBroadcasts(effects)).toEqual(['b/3 3']);
    a.restart('b');
    expect(reliableBroadcastServer.observe(a.state).detail).toMatchObject({ missed: 2, delivered: 1 });
  });

  test('delivers buffered messages once the missing messages before them are declared lost', () => {
    const a = createStartedServer({ fifo: true });
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 2), makeBroadcastRecord('b', 4)));
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 3, ahead: [] }] });
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['b/2 2', 'b/4 4']);
  });

  const dropped: ReliableMessage = { type: 'dropped', holdings: [{ origin: 'b', upTo: 2, ahead: [] }] };
  const missed = (server: TestServer): unknown =>
    reliableBroadcastServer.observe(server.state).detail['missed'];

  test("declares a disconnected sender's messages lost only once a majority of the voters is reachable", () => {
    const a = createTestServer({}, ['a', 'b', 'c', 'd', 'e']);
    a.start('c');
    deliverEmptyDigests(a, 'c');
    a.deliver('c', dropped);
    a.flush();
    expect(missed(a)).toBe(0);
    a.step({ type: 'peerUp', peer: 'd' });
    deliverEmptyDigests(a, 'd');
    a.deliver('c', dropped);
    a.flush();
    expect(missed(a)).toBe(2);
  });

  test("ignores a peer's notice that it has evicted this node's own broadcasts", () => {
    const a = createStartedServer();
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'a', upTo: 5, ahead: [] }] });
    a.flush();
    expect(missed(a)).toBe(0);
  });

  test('declares a single message lost when an eviction notice lists only that message', () => {
    const a = createStartedServer();
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 1, ahead: [] }] });
    a.flush();
    expect(missed(a)).toBe(1);
  });

  test('does not declare messages lost until every connected peer has sent its digest', () => {
    const a = createStartedServer();
    a.step({ type: 'peerDown', peer: 'b' });
    a.step({ type: 'peerUp', peer: 'guest' });
    a.deliver('c', dropped);
    a.flush();
    expect(missed(a)).toBe(0);
    deliverEmptyDigests(a, 'guest');
    a.deliver('c', dropped);
    a.flush();
    expect(missed(a)).toBe(2);
  });

  test('in non-uniform mode, declares messages lost without a majority once no link has changed for a while', () => {
    for (const uniform of [false, true]) {
      const a = createTestServer({ uniform, retransmitMs: 100 }, ['a', 'b', 'c', 'd', 'e']);
      a.start('c');
      deliverEmptyDigests(a, 'c');
      a.nowMs += 1_599;
      a.deliver('c', dropped);
      a.flush();
      expect(missed(a)).toBe(0);
      a.nowMs += 1;
      a.deliver('c', dropped);
      a.flush();
      expect(missed(a)).toBe(uniform ? 0 : 2);
    }
  });

  test('requests a message from another peer when the original sender has evicted it', () => {
    const a = createStartedServer();
    a.deliver('c', makeAcknowledgement('b', 2));
    const effects = a.deliver('b', dropped);
    const asked = extractSentMessages(effects).find(([to]) => to === 'c');
    expect(asked?.[1]).toMatchObject({ type: 'digest', asks: false });
    a.flush();
    expect(missed(a)).toBe(0);
    // That peer has dropped the messages too, or never had them.
    a.deliver('c', dropped);
    a.flush();
    expect(missed(a)).toBe(2);
  });

  test('rate-limits its requests to a peer for messages that another node has evicted', () => {
    const a = createStartedServer({ retransmitMs: 100 });
    a.deliver('c', makeAcknowledgement('b', 2));
    expect(describeSentMessages(a.deliver('b', dropped))).toContain('digest to c');
    expect(describeSentMessages(a.deliver('b', dropped))).not.toContain('digest to c');
    a.nowMs += 100;
    expect(describeSentMessages(a.deliver('b', dropped))).toContain('digest to c');
  });

  test('notifies other peers that it cannot supply the messages that it has declared lost, even after a restart', () => {
    const a = createStartedServer();
    a.deliver('b', dropped);
    a.flush();
    const reply = { type: 'dropped', holdings: [{ origin: 'b', upTo: 2, ahead: [] }] };
    expect(extractSentMessages(a.deliver('c', { type: 'digest', holdings: [], asks: false }))).toContainEqual(
      ['c', reply],
    );
    a.restart('b', 'c');
    expect(extractSentMessages(a.deliver('c', { type: 'digest', holdings: [], asks: false }))).toContainEqual(
      ['c', reply],
    );
  });

  test('does not declare messages lost beyond the receive window while an earlier message may still arrive', () => {
    const a = createStartedServer({ windowMax: 4 });
    a.deliver('c', makeAcknowledgement('b', 1));
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 2_000, ahead: [] }] });
    a.flush();
    expect(a.state.origins['b']?.have).toEqual({ upTo: 0, ahead: [2, 3, 4] });
    a.deliver('c', { type: 'relay', messages: [makeBroadcastRecord('b', 1)] });
    a.flush();
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 2_000, ahead: [] }] });
    a.flush();
    expect(a.state.origins['b']?.have).toEqual({ upTo: 2_000, ahead: [] });
  });

  test.each([true, false])('declares at most 4,096 messages lost per eviction notice (fifo: %s)', (fifo) => {
    const a = createStartedServer({ fifo });
    const all: ReliableMessage = { type: 'dropped', holdings: [{ origin: 'b', upTo: 2 ** 48, ahead: [] }] };
    for (const given of [4_096, 8_192]) {
      a.deliver('b', all);
      a.flush();
      expect(missed(a)).toBe(given);
    }
  });

  test('keeps waiting for a message that a relaying node has evicted, as long as the original sender is reachable', () => {
    const a = createStartedServer();
    expect(a.deliver('c', { type: 'dropped', holdings: [{ origin: 'b', upTo: 2, ahead: [] }] })).toEqual(
      [['c', makeAcknowledgement('b', 0)]].map(([to, message]) => ({ type: 'send', to, message })),
    );
    expect(a.state.origins['b']?.writing).toEqual([]);
  });
});
