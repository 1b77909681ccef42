import { describe, expect, test } from 'vitest';
import { deliveredBroadcasts, sentMessages } from '../../testing/index.js';
import type { ReliableMessage } from './messages.js';
import { reliableServer } from './reliable.js';
import {
  createStartedServer,
  createTestServer,
  describeSent,
  makeAcknowledgement,
  makeBroadcastMessage,
  makeRecord,
  syncWithEmptyPeers,
  type TestServer,
} from './testing/index.js';

describe('anti-entropy', () => {
  const digest = (origin: string, upTo: number): ReliableMessage => ({
    type: 'digest',
    holdings: [{ origin, upTo, ahead: [] }],
    asks: false,
  });

  test('sends a digest to a reconnected peer and relays the messages that it lacks from any origin', () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1), makeRecord('b', 2)));
    a.flush();
    a.step({ type: 'peerDown', peer: 'c' });
    const holdings = ['a', 'b'].map((origin) => ({ origin, upTo: origin === 'b' ? 2 : 0, ahead: [] }));
    expect(sentMessages(a.step({ type: 'peerUp', peer: 'c' }))).toEqual([
      ['c', { type: 'digest', holdings, asks: true }],
    ]);
    expect(sentMessages(a.deliver('c', digest('b', 1)))).toEqual([
      ['c', { type: 'relay', messages: [makeRecord('b', 2)] }],
    ]);
  });

  test('retransmits an unanswered digest, and replies to a digest that asks for one', () => {
    const a = createTestServer({ retransmitMs: 100 });
    a.start('b');
    expect(sentMessages(a.fire('retransmit', 100))).toMatchObject([['b', { type: 'digest', asks: true }]]);
    const answer = a.deliver('b', { type: 'digest', holdings: [], asks: true });
    const [[, reply] = []] = sentMessages(answer);
    expect(reply).toMatchObject({ type: 'digest', asks: false });
    expect(describeSent(a.fire('retransmit', 100))).toEqual([]);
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
    const dropped = sentMessages(effects).find(([, { type }]) => type === 'dropped');
    expect(dropped).toEqual(['c', { type: 'dropped', holdings: [{ origin: 'a', upTo: 2, ahead: [] }] }]);
  });

  test('lists dropped messages beyond a gap individually, omitting those that the peer has', () => {
    const a = createStartedServer({ storeMax: 4 });
    a.step({ type: 'peerDown', peer: 'c' });
    for (let sequence = 2; sequence <= 8; sequence++) {
      a.deliver('b', makeBroadcastMessage(makeRecord('b', sequence)));
      a.flush();
    }
    a.step({ type: 'peerUp', peer: 'c' });
    const holdings = [{ origin: 'b', upTo: 0, ahead: [3] }];
    const effects = a.deliver('c', { type: 'digest', holdings, asks: false });
    expect(sentMessages(effects)).toContainEqual([
      'c',
      { type: 'dropped', holdings: [{ origin: 'b', upTo: 0, ahead: [2, 4, 5] }] },
    ]);
    a.restart('b', 'c');
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 2)));
    expect(deliveredBroadcasts(a.flush())).toEqual([]);
  });

  test('durably abandons messages that their origin dropped, and delivers the later ones', () => {
    const a = createStartedServer({ fifo: true });
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 3)));
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 2, ahead: [] }] });
    const effects = a.flush();
    expect(effects).toContainEqual({
      type: 'note',
      code: 'broadcast-missed',
      data: { origin: 'b', first: 1, last: 2 },
    });
    expect(deliveredBroadcasts(effects)).toEqual(['b/3 3']);
    a.restart('b');
    expect(reliableServer.observe(a.state).detail).toMatchObject({ missed: 2, delivered: 1 });
  });

  test('delivers a buffered message that lies between two abandoned ones', () => {
    const a = createStartedServer({ fifo: true });
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 2), makeRecord('b', 4)));
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 3, ahead: [] }] });
    expect(deliveredBroadcasts(a.flush())).toEqual(['b/2 2', 'b/4 4']);
  });

  const dropped: ReliableMessage = { type: 'dropped', holdings: [{ origin: 'b', upTo: 2, ahead: [] }] };
  const missed = (server: TestServer): unknown => reliableServer.observe(server.state).detail['missed'];

  test('abandons a disconnected origin’s messages only once a majority is reachable', () => {
    const a = createTestServer({}, ['a', 'b', 'c', 'd', 'e']);
    a.start('c');
    syncWithEmptyPeers(a, 'c');
    a.deliver('c', dropped);
    a.flush();
    expect(missed(a)).toBe(0);
    a.step({ type: 'peerUp', peer: 'd' });
    syncWithEmptyPeers(a, 'd');
    a.deliver('c', dropped);
    a.flush();
    expect(missed(a)).toBe(2);
  });

  test('ignores a report that its own broadcasts were dropped', () => {
    const a = createStartedServer();
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'a', upTo: 5, ahead: [] }] });
    a.flush();
    expect(missed(a)).toBe(0);
  });

  test('abandons a single dropped message', () => {
    const a = createStartedServer();
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 1, ahead: [] }] });
    a.flush();
    expect(missed(a)).toBe(1);
  });

  test('does not abandon messages until every connected peer has sent its digest', () => {
    const a = createStartedServer();
    a.step({ type: 'peerDown', peer: 'b' });
    a.step({ type: 'peerUp', peer: 'guest' });
    a.deliver('c', dropped);
    a.flush();
    expect(missed(a)).toBe(0);
    syncWithEmptyPeers(a, 'guest');
    a.deliver('c', dropped);
    a.flush();
    expect(missed(a)).toBe(2);
  });

  test('lets a minority abandon messages after its links have been stable, except with uniform delivery', () => {
    for (const uniform of [false, true]) {
      const a = createTestServer({ uniform, retransmitMs: 100 }, ['a', 'b', 'c', 'd', 'e']);
      a.start('c');
      syncWithEmptyPeers(a, 'c');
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

  test('requests a message that its origin dropped from a peer that still has it', () => {
    const a = createStartedServer();
    a.deliver('c', makeAcknowledgement('b', 2));
    const effects = a.deliver('b', dropped);
    const asked = sentMessages(effects).find(([to]) => to === 'c');
    expect(asked?.[1]).toMatchObject({ type: 'digest', asks: false });
    a.flush();
    expect(missed(a)).toBe(0);
    // That peer has dropped the messages too, or never had them.
    a.deliver('c', dropped);
    a.flush();
    expect(missed(a)).toBe(2);
  });

  test('rate-limits requests to a peer for dropped messages', () => {
    const a = createStartedServer({ retransmitMs: 100 });
    a.deliver('c', makeAcknowledgement('b', 2));
    expect(describeSent(a.deliver('b', dropped))).toContain('digest to c');
    expect(describeSent(a.deliver('b', dropped))).not.toContain('digest to c');
    a.nowMs += 100;
    expect(describeSent(a.deliver('b', dropped))).toContain('digest to c');
  });

  test('reports abandoned messages as dropped to other peers, even after a restart', () => {
    const a = createStartedServer();
    a.deliver('b', dropped);
    a.flush();
    const reply = { type: 'dropped', holdings: [{ origin: 'b', upTo: 2, ahead: [] }] };
    expect(sentMessages(a.deliver('c', { type: 'digest', holdings: [], asks: false }))).toContainEqual([
      'c',
      reply,
    ]);
    a.restart('b', 'c');
    expect(sentMessages(a.deliver('c', { type: 'digest', holdings: [], asks: false }))).toContainEqual([
      'c',
      reply,
    ]);
  });

  test('abandons at most one window of messages beyond a gap that may still be filled', () => {
    const a = createStartedServer({ windowMax: 4 });
    a.deliver('c', makeAcknowledgement('b', 1));
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 2_000, ahead: [] }] });
    a.flush();
    expect(a.state.origins['b']?.have).toEqual({ upTo: 0, ahead: [2, 3, 4] });
    a.deliver('c', { type: 'relay', messages: [makeRecord('b', 1)] });
    a.flush();
    a.deliver('b', { type: 'dropped', holdings: [{ origin: 'b', upTo: 2_000, ahead: [] }] });
    a.flush();
    expect(a.state.origins['b']?.have).toEqual({ upTo: 2_000, ahead: [] });
  });

  test.each([true, false])('abandons at most 4,096 messages per dropped message (fifo: %s)', (fifo) => {
    const a = createStartedServer({ fifo });
    const all: ReliableMessage = { type: 'dropped', holdings: [{ origin: 'b', upTo: 2 ** 48, ahead: [] }] };
    for (const given of [4_096, 8_192]) {
      a.deliver('b', all);
      a.flush();
      expect(missed(a)).toBe(given);
    }
  });

  test('keeps waiting for a message that a relay dropped while its origin is reachable', () => {
    const a = createStartedServer();
    expect(a.deliver('c', { type: 'dropped', holdings: [{ origin: 'b', upTo: 2, ahead: [] }] })).toEqual(
      [['c', makeAcknowledgement('b', 0)]].map(([to, message]) => ({ type: 'send', to, message })),
    );
    expect(a.state.origins['b']?.writing).toEqual([]);
  });
});
