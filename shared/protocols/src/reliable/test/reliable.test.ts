import { describe, expect, test } from 'vitest';
import {
  encodeTestPayload,
  extractDeliveredBroadcasts,
  extractSentMessages,
} from '../../../testing/index.js';
import type { ReliableMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import { reliableBroadcastServer } from '../reliable.js';
import {
  createStartedServer,
  deliverEmptyDigests,
  describeSentMessages,
  makeAcknowledgement,
  makeBroadcastMessage,
  makeBroadcastRecord,
  type TestServer,
} from './index.js';

test('validates the nested failure detector options and fills in their defaults', () => {
  expect(parseOptions({ detector: { heartbeatMs: 250 } }).detector).toMatchObject({
    heartbeatMs: 250,
    watchedMax: 8,
  });
  expect(() => parseOptions({ detector: { heartbeat: 250 } })).toThrow('no option "heartbeat"');
});

describe('broadcasting', () => {
  test('persists a broadcast before it replies, sends or delivers it', () => {
    const a = createStartedServer();
    expect(a.propose(1, 'x').map(({ type }) => type)).toEqual(['persist']);
    const effects = a.flush();
    expect(effects.map(({ type }) => type)).toContain('reply');
    expect(describeSentMessages(effects)).toEqual(['broadcast to b', 'broadcast to c']);
    expect(extractDeliveredBroadcasts(effects)).toEqual(['a/1 x']);
  });

  test('resends a broadcast with its original id after a restart', () => {
    const a = createStartedServer();
    a.propose(1, 'x');
    a.flush();
    a.restart('b');
    const again = a.deliver('b', { type: 'digest', holdings: [], asks: false });
    expect(extractSentMessages(again)).toEqual([
      ['b', makeBroadcastMessage({ ...makeBroadcastRecord('a', 1), payload: encodeTestPayload('x') })],
    ]);
    a.propose(2, 'y');
    expect(extractSentMessages(a.flush()).map(([, message]) => message)).toEqual([
      makeBroadcastMessage({
        origin: 'a',
        originIncarnation: 2,
        sequence: 2,
        payload: encodeTestPayload('y'),
      }),
    ]);
  });

  test('refuses a new broadcast while a reachable peer has left too many earlier ones unacknowledged', () => {
    const a = createStartedServer({ pendingMax: 2 });
    for (const text of ['x', 'y']) a.propose(1, text);
    a.flush();
    expect(a.propose(3, 'z')).toEqual([{ type: 'refuse', request: 3, error: 'busy' }]);
    a.deliver('b', makeAcknowledgement('a', 2));
    expect(a.propose(4, 'z')).toEqual([{ type: 'refuse', request: 4, error: 'busy' }]);
    // The other peer has disconnected, so it no longer counts.
    a.step({ type: 'peerDown', peer: 'c' });
    expect(a.propose(5, 'z').map(({ type }) => type)).toEqual(['persist']);
  });
});

describe('receiving a message', () => {
  test('acknowledges and delivers a message only once it is on disk', () => {
    const a = createStartedServer();
    const effects = a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    expect(extractSentMessages(effects)).toEqual([]);
    expect(extractDeliveredBroadcasts(effects)).toEqual([]);
    const durable = a.flush();
    expect(extractSentMessages(durable)).toEqual([['b', makeAcknowledgement('b', 1)]]);
    expect(extractDeliveredBroadcasts(durable)).toEqual(['b/1 1']);
  });

  test('does not redeliver a duplicate during or after its write, but acknowledges it again', () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    expect(a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)))).toEqual([]);
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['b/1 1']);
    const again = a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    expect(extractSentMessages(again)).toEqual([['b', makeAcknowledgement('b', 1)]]);
    expect(extractDeliveredBroadcasts([...again, ...a.flush()])).toEqual([]);
  });

  test('ignores a duplicate of a message that is still being written to disk', () => {
    const missed: ReliableMessage = { type: 'dropped', holdings: [{ origin: 'b', upTo: 0, ahead: [3] }] };
    for (const earlier of [makeBroadcastMessage(makeBroadcastRecord('b', 1)), missed]) {
      const a = createStartedServer();
      a.deliver('b', earlier);
      const { lastWrite } = a.state;
      a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 2)));
      a.step({ type: 'persisted', write: lastWrite });
      expect(a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 2)))).toEqual([]);
    }
  });

  test('after a restart, reports earlier deliveries as recovered instead of delivering them again', () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    a.flush();
    const effects = a.restart('b');
    expect(effects.flatMap((effect) => (effect.type === 'indicate' ? [effect.output] : []))).toEqual([
      { type: 'recovery', deliveries: [{ type: 'delivery', ...makeBroadcastRecord('b', 1) }] },
    ]);
    expect(
      extractDeliveredBroadcasts([
        ...a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1))),
        ...a.flush(),
      ]),
    ).toEqual([]);
  });

  test('ignores a message that is ahead of a missing one by more than the window size', () => {
    const a = createStartedServer({ windowMax: 4 });
    expect(a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 5)))).toEqual([]);
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 4)));
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['b/4 4']);
  });

  test('retransmits an unacknowledged message with exponential backoff', () => {
    const a = createStartedServer({ retransmitMs: 100, syncEveryMs: 0 });
    a.propose(1, 'x');
    a.flush();
    a.deliver('b', makeAcknowledgement('a', 1));
    const at: number[] = [];
    for (let time = 100; time <= 1_600; time += 100) {
      if (describeSentMessages(a.fire('retransmit', 100)).includes('broadcast to c')) at.push(time);
    }
    expect(at).toEqual([100, 300, 700, 1_500]);
    a.deliver('c', makeAcknowledgement('a', 1));
    expect(extractSentMessages(a.fire('retransmit', 5_000))).toEqual([]);
  });
});

test('frees space in the send window when an unacknowledged message is evicted from the full store', () => {
  const a = createStartedServer({
    windowMax: 1,
    storeMax: 4,
    eager: true,
    retransmitMs: 100,
    syncEveryMs: 0,
  });
  for (let sequence = 1; sequence <= 4; sequence++) {
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', sequence)));
    a.flush();
  }
  a.propose(1, 'x');
  expect(describeSentMessages(a.flush())).not.toContain('broadcast to c');
  const again = structuredClone(a.state);
  expect(describeSentMessages(a.fire('retransmit', 100))).toContain('broadcast to c');
  a.state = again;
  expect(describeSentMessages(a.deliver('c', makeAcknowledgement('b', 0)))).toContain('broadcast to c');
});

test('does not send a message that is beyond the peer’s receive window', () => {
  const a = createStartedServer({ windowMax: 2, pendingMax: 16, syncEveryMs: 0 });
  a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
  a.flush();
  for (let i = 1; i <= 4; i++) a.propose(i, `${i}`);
  const given = extractSentMessages(a.flush()).filter(([to]) => to === 'c');
  expect(given.flatMap(([, message]) => ('messages' in message ? message.messages : []))).toMatchObject([
    { sequence: 1 },
    { sequence: 2 },
  ]);
  const next = extractSentMessages(a.deliver('c', makeAcknowledgement('a', 1)));
  expect(next.flatMap(([, message]) => ('messages' in message ? message.messages : []))).toMatchObject([
    { sequence: 3 },
  ]);
});

test('accepts new broadcasts again once an unresponsive peer has been silent for a long time', () => {
  const a = createStartedServer({ pendingMax: 1, retransmitMs: 100, syncEveryMs: 0 });
  a.propose(1, 'x');
  a.flush();
  a.deliver('b', makeAcknowledgement('a', 1));
  expect(a.propose(2, 'y')).toEqual([{ type: 'refuse', request: 2, error: 'busy' }]);
  for (let time = 100; time <= 1_500; time += 100) a.fire('retransmit', 100);
  expect(a.propose(3, 'z')).not.toContainEqual({ type: 'refuse', request: 3, error: 'busy' });
  a.flush();
  a.deliver('b', makeAcknowledgement('a', 2));
  a.deliver('c', makeAcknowledgement('a', 1));
  expect(a.propose(4, 'z')).toEqual([{ type: 'refuse', request: 4, error: 'busy' }]);
});

describe("relaying other nodes' broadcasts", () => {
  test("relays another node's broadcasts only after the link to that node goes down", () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    expect(describeSentMessages(a.flush())).toEqual(['acknowledge to b']);
    const effects = a.step({ type: 'peerDown', peer: 'b' });
    expect(extractSentMessages(effects)).toEqual([
      ['c', { type: 'relay', messages: [makeBroadcastRecord('b', 1)] }],
    ]);
  });

  test("relays another node's broadcasts while the failure detector suspects that node", () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    a.flush();
    expect(describeSentMessages(a.step({ type: 'suspect', node: 'b' }))).toEqual(['relay to c']);
    a.step({ type: 'trust', node: 'b' });
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 2)));
    expect(describeSentMessages(a.flush())).toEqual(['acknowledge to b']);
  });

  test('immediately relays a message whose origin is already suspected', () => {
    const a = createStartedServer();
    a.step({ type: 'peerDown', peer: 'b' });
    a.deliver('c', { type: 'relay', messages: [makeBroadcastRecord('b', 1)] });
    expect(describeSentMessages(a.flush())).toEqual(['acknowledge to c']);
    const d = createStartedServer({}, ['a', 'b', 'c', 'd']);
    d.step({ type: 'peerDown', peer: 'b' });
    d.deliver('c', { type: 'relay', messages: [makeBroadcastRecord('b', 1)] });
    expect(describeSentMessages(d.flush())).toEqual(['relay to d', 'acknowledge to c']);
  });

  test('relays every message immediately in eager mode', () => {
    const a = createStartedServer({ eager: true });
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    expect(describeSentMessages(a.flush())).toEqual(['relay to c', 'acknowledge to b']);
  });
});

describe('uniform delivery', () => {
  const five = ['a', 'b', 'c', 'd', 'e'];

  test('delivers only after a majority has the message and the delivery is recorded on disk', () => {
    const a = createStartedServer({ uniform: true }, five);
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    // Only the origin and this node have the message: two of five.
    expect(extractDeliveredBroadcasts(a.flush())).toEqual([]);
    const third = a.deliver('c', makeAcknowledgement('b', 1));
    expect(third.map(({ type }) => type)).toContain('persist');
    expect(extractDeliveredBroadcasts(third)).toEqual([]);
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['b/1 1']);
  });

  test('acknowledges a message to all connected peers', () => {
    const a = createStartedServer({ uniform: true }, five);
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    expect(describeSentMessages(a.flush())).toEqual(
      ['b', 'c', 'd', 'e'].map((node) => `acknowledge to ${node}`),
    );
    a.step({ type: 'peerDown', peer: 'd' });
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 2)));
    expect(describeSentMessages(a.flush())).toEqual(['b', 'c', 'e'].map((node) => `acknowledge to ${node}`));
  });

  test('records each delivery in the log only once, even while a disk write is in progress', () => {
    const a = createStartedServer({ uniform: true }, five);
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1), makeBroadcastRecord('b', 2)));
    a.flush();
    a.deliver('c', makeAcknowledgement('b', 1));
    const { lastWrite } = a.state;
    a.deliver('c', makeAcknowledgement('b', 2));
    const effects = a.step({ type: 'persisted', write: lastWrite });
    expect(extractDeliveredBroadcasts(effects)).toEqual(['b/1 1']);
    expect(effects.map(({ type }) => type)).not.toContain('persist');
  });

  test('does not redeliver a message whose delivery was persisted before a crash', () => {
    const a = createStartedServer({ uniform: true });
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    a.flush();
    a.deliver('c', makeAcknowledgement('b', 1));
    a.flush();
    const effects = a.restart('b', 'c');
    expect(extractDeliveredBroadcasts(effects)).toEqual([]);
    expect(effects).toContainEqual({
      type: 'indicate',
      output: { type: 'recovery', deliveries: [{ type: 'delivery', ...makeBroadcastRecord('b', 1) }] },
    });
    expect(
      extractDeliveredBroadcasts([...a.deliver('c', makeAcknowledgement('b', 1)), ...a.flush()]),
    ).toEqual([]);
  });

  test('delays delivery while no majority is reachable, and delivers once one is', () => {
    const a = createStartedServer({ uniform: true }, five);
    for (const peer of ['c', 'd', 'e']) a.step({ type: 'peerDown', peer });
    a.propose(1, 'x');
    a.flush();
    a.deliver('b', makeAcknowledgement('a', 1));
    a.fire('retransmit', 60_000);
    expect(extractDeliveredBroadcasts(a.flush())).toEqual([]);
    a.step({ type: 'peerUp', peer: 'd' });
    expect(describeSentMessages(a.deliver('d', { type: 'digest', holdings: [], asks: true }))).toContain(
      'broadcast to d',
    );
    a.deliver('d', makeAcknowledgement('a', 1));
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['a/1 x']);
  });

  test('does not count a non-voter towards the majority', () => {
    const a = createStartedServer({ uniform: true }, five);
    a.step({ type: 'peerUp', peer: 'guest' });
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    a.flush();
    a.deliver('guest', makeAcknowledgement('b', 1));
    expect(extractDeliveredBroadcasts(a.flush())).toEqual([]);
  });
});

describe('FIFO order', () => {
  test('buffers an out-of-order message in memory without acknowledging it', () => {
    const a = createStartedServer({ fifo: true });
    expect(extractSentMessages(a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 2))))).toEqual([
      ['b', makeAcknowledgement('b', 0)],
    ]);
    expect(extractDeliveredBroadcasts(a.flush())).toEqual([]);
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['b/1 1', 'b/2 2']);
  });

  test('orders the messages of each origin independently', () => {
    const a = createStartedServer({ fifo: true });
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 2)));
    a.deliver('c', makeBroadcastMessage(makeBroadcastRecord('c', 1)));
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['c/1 1']);
  });
});

test('ignores a new peer or origin when 256 are already tracked and connected', () => {
  const a = createStartedServer();
  const others = Array.from({ length: 254 }, (_, i) => `n${i}`);
  for (const other of others) a.step({ type: 'peerUp', peer: other });
  expect(a.step({ type: 'peerUp', peer: 'late' })).toEqual([]);
  expect(a.deliver('late', makeAcknowledgement('late', 1))).toEqual([]);
  const came = ['b', 'c', ...others].map((other) => {
    a.deliver(other, makeBroadcastMessage(makeBroadcastRecord(other, 1)));
    return extractDeliveredBroadcasts(a.flush()).length;
  });
  // One entry of the origin table is the node's own.
  expect(came).toEqual([...Array.from({ length: 255 }, () => 1), 0]);
});

describe('a node that has seen more peers come and go than it can track', () => {
  /**
   * Creates a test node to which 300 other nodes have each connected, sent one broadcast and disconnected.
   */
  function visited(options: object = {}): TestServer {
    const a = createStartedServer(options);
    for (let i = 0; i < 300; i++) {
      a.step({ type: 'peerUp', peer: `n${i}` });
      a.step({ type: 'suspect', node: `n${i}` });
      a.deliver(`n${i}`, makeBroadcastMessage(makeBroadcastRecord(`n${i}`, 1)));
      a.flush();
      a.step({ type: 'peerDown', peer: `n${i}` });
      a.step({ type: 'trust', node: `n${i}` });
    }
    return a;
  }

  test('still exchanges messages with a new peer', () => {
    const a = visited({ windowMax: 1_024 });
    a.step({ type: 'peerUp', peer: 'late' });
    deliverEmptyDigests(a, 'late');
    a.deliver('late', makeBroadcastMessage(makeBroadcastRecord('late', 1)));
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['late/1 1']);
    a.propose(1, 'x');
    expect(describeSentMessages(a.flush())).toContain('broadcast to late');
    expect(describeSentMessages(a.step({ type: 'peerDown', peer: 'late' }))).toContain('relay to b');
    expect(Object.keys(a.state.peers).length).toBeLessThanOrEqual(256);
    expect(Object.keys(a.state.origins).length).toBeLessThanOrEqual(256);
  });

  test('forgets only departed non-voters that have no stored messages', () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    a.flush();
    a.step({ type: 'peerDown', peer: 'c' });
    for (let i = 0; i < 300; i++) {
      a.step({ type: 'peerUp', peer: `n${i}` });
      a.deliver(`n${i}`, makeBroadcastMessage(makeBroadcastRecord(`n${i}`, 1)));
      a.flush();
      a.step({ type: 'peerDown', peer: `n${i}` });
    }
    const { origins, retiredOrigins, peers } = a.state;
    expect(Object.keys(origins)).toHaveLength(256);
    expect(Object.keys(origins)).toContain('b');
    expect(Object.keys(peers)).toContain('c');
    expect(Object.values(retiredOrigins).filter(({ messages }) => Object.keys(messages).length > 0)).toEqual(
      [],
    );
  });

  test('does not redeliver a message from a sender that it has stopped tracking', () => {
    const a = visited();
    for (const again of [() => undefined, () => a.restart('b', 'c')]) {
      again();
      const effects = a.deliver('c', {
        type: 'relay',
        messages: [makeBroadcastRecord('n0', 1), makeBroadcastRecord('n299', 1)],
      });
      expect(extractDeliveredBroadcasts([...effects, ...a.flush()])).toEqual([]);
      const acknowledged = extractSentMessages(effects).flatMap(([, message]) =>
        'holdings' in message ? message.holdings : [],
      );
      expect(acknowledged).toEqual(['n0', 'n299'].map((origin) => ({ origin, upTo: 1, ahead: [] })));
    }
  });

  test('still counts the deliveries from senders that it has stopped tracking', () => {
    expect(reliableBroadcastServer.observe(visited().state).detail).toMatchObject({
      delivered: 300,
      suspects: null,
    });
  });
});
