import { describe, expect, test } from 'vitest';
import { bytes, deliveredBroadcasts, sentMessages } from '../../testing/index.js';
import type { ReliableMessage } from './messages.js';
import { parseOptions } from './options.js';
import { reliableServer } from './reliable.js';
import {
  createStartedServer,
  describeSent,
  makeAcknowledgement,
  makeBroadcastMessage,
  makeRecord,
  syncWithEmptyPeers,
  type TestServer,
} from './testing/index.js';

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
    expect(describeSent(effects)).toEqual(['broadcast to b', 'broadcast to c']);
    expect(deliveredBroadcasts(effects)).toEqual(['a/1 x']);
  });

  test('resends a broadcast with its original id after a restart, and uses a new incarnation for the next', () => {
    const a = createStartedServer();
    a.propose(1, 'x');
    a.flush();
    a.restart('b');
    const again = a.deliver('b', { type: 'digest', holdings: [], asks: false });
    expect(sentMessages(again)).toEqual([
      ['b', makeBroadcastMessage({ ...makeRecord('a', 1), payload: bytes('x') })],
    ]);
    a.propose(2, 'y');
    expect(sentMessages(a.flush()).map(([, message]) => message)).toEqual([
      makeBroadcastMessage({ origin: 'a', originIncarnation: 2, sequence: 2, payload: bytes('y') }),
    ]);
  });

  test('refuses a broadcast while a reachable peer has too many unacknowledged ones', () => {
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
    const effects = a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    expect(sentMessages(effects)).toEqual([]);
    expect(deliveredBroadcasts(effects)).toEqual([]);
    const durable = a.flush();
    expect(sentMessages(durable)).toEqual([['b', makeAcknowledgement('b', 1)]]);
    expect(deliveredBroadcasts(durable)).toEqual(['b/1 1']);
  });

  test('does not redeliver a duplicate during or after its write, but acknowledges it again', () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    expect(a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)))).toEqual([]);
    expect(deliveredBroadcasts(a.flush())).toEqual(['b/1 1']);
    const again = a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    expect(sentMessages(again)).toEqual([['b', makeAcknowledgement('b', 1)]]);
    expect(deliveredBroadcasts([...again, ...a.flush()])).toEqual([]);
  });

  test('ignores a duplicate whose write is still pending after an earlier write completes', () => {
    const missed: ReliableMessage = { type: 'dropped', holdings: [{ origin: 'b', upTo: 0, ahead: [3] }] };
    for (const earlier of [makeBroadcastMessage(makeRecord('b', 1)), missed]) {
      const a = createStartedServer();
      a.deliver('b', earlier);
      const { lastWrite } = a.state;
      a.deliver('b', makeBroadcastMessage(makeRecord('b', 2)));
      a.step({ type: 'persisted', write: lastWrite });
      expect(a.deliver('b', makeBroadcastMessage(makeRecord('b', 2)))).toEqual([]);
    }
  });

  test('reports earlier deliveries as recovered after a restart and does not redeliver them', () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    a.flush();
    const effects = a.restart('b');
    expect(effects.flatMap((effect) => (effect.type === 'indicate' ? [effect.output] : []))).toEqual([
      { type: 'recovery', deliveries: [{ type: 'delivery', ...makeRecord('b', 1) }] },
    ]);
    expect(
      deliveredBroadcasts([...a.deliver('b', makeBroadcastMessage(makeRecord('b', 1))), ...a.flush()]),
    ).toEqual([]);
  });

  test('ignores a message more than one window beyond a gap', () => {
    const a = createStartedServer({ windowMax: 4 });
    expect(a.deliver('b', makeBroadcastMessage(makeRecord('b', 5)))).toEqual([]);
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 4)));
    expect(deliveredBroadcasts(a.flush())).toEqual(['b/4 4']);
  });

  test('retransmits an unacknowledged message with exponential backoff', () => {
    const a = createStartedServer({ retransmitMs: 100, syncEveryMs: 0 });
    a.propose(1, 'x');
    a.flush();
    a.deliver('b', makeAcknowledgement('a', 1));
    const at: number[] = [];
    for (let time = 100; time <= 1_600; time += 100) {
      if (describeSent(a.fire('retransmit', 100)).includes('broadcast to c')) at.push(time);
    }
    expect(at).toEqual([100, 300, 700, 1_500]);
    a.deliver('c', makeAcknowledgement('a', 1));
    expect(sentMessages(a.fire('retransmit', 5_000))).toEqual([]);
  });
});

test('frees the window slot of an in-flight message that the full store has dropped', () => {
  const a = createStartedServer({
    windowMax: 1,
    storeMax: 4,
    eager: true,
    retransmitMs: 100,
    syncEveryMs: 0,
  });
  for (let sequence = 1; sequence <= 4; sequence++) {
    a.deliver('b', makeBroadcastMessage(makeRecord('b', sequence)));
    a.flush();
  }
  a.propose(1, 'x');
  expect(describeSent(a.flush())).not.toContain('broadcast to c');
  const again = structuredClone(a.state);
  expect(describeSent(a.fire('retransmit', 100))).toContain('broadcast to c');
  a.state = again;
  expect(describeSent(a.deliver('c', makeAcknowledgement('b', 0)))).toContain('broadcast to c');
});

test('does not send a message that is beyond the peer’s receive window', () => {
  const a = createStartedServer({ windowMax: 2, pendingMax: 16, syncEveryMs: 0 });
  a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
  a.flush();
  for (let i = 1; i <= 4; i++) a.propose(i, `${i}`);
  const given = sentMessages(a.flush()).filter(([to]) => to === 'c');
  expect(given.flatMap(([, message]) => ('messages' in message ? message.messages : []))).toMatchObject([
    { sequence: 1 },
    { sequence: 2 },
  ]);
  const next = sentMessages(a.deliver('c', makeAcknowledgement('a', 1)));
  expect(next.flatMap(([, message]) => ('messages' in message ? message.messages : []))).toMatchObject([
    { sequence: 3 },
  ]);
});

test('stops counting a peer towards the pending limit after it has not answered for a long time', () => {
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

describe('lazy relaying', () => {
  test('relays an origin’s messages only after its link goes down', () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    expect(describeSent(a.flush())).toEqual(['acknowledge to b']);
    const effects = a.step({ type: 'peerDown', peer: 'b' });
    expect(sentMessages(effects)).toEqual([['c', { type: 'relay', messages: [makeRecord('b', 1)] }]]);
  });

  test('relays an origin’s messages while the failure detector suspects it', () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    a.flush();
    expect(describeSent(a.step({ type: 'suspect', node: 'b' }))).toEqual(['relay to c']);
    a.step({ type: 'trust', node: 'b' });
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 2)));
    expect(describeSent(a.flush())).toEqual(['acknowledge to b']);
  });

  test('immediately relays a message whose origin is already suspected', () => {
    const a = createStartedServer();
    a.step({ type: 'peerDown', peer: 'b' });
    a.deliver('c', { type: 'relay', messages: [makeRecord('b', 1)] });
    expect(describeSent(a.flush())).toEqual(['acknowledge to c']);
    const d = createStartedServer({}, ['a', 'b', 'c', 'd']);
    d.step({ type: 'peerDown', peer: 'b' });
    d.deliver('c', { type: 'relay', messages: [makeRecord('b', 1)] });
    expect(describeSent(d.flush())).toEqual(['relay to d', 'acknowledge to c']);
  });

  test('relays every message immediately in eager mode', () => {
    const a = createStartedServer({ eager: true });
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    expect(describeSent(a.flush())).toEqual(['relay to c', 'acknowledge to b']);
  });
});

describe('uniform delivery', () => {
  const five = ['a', 'b', 'c', 'd', 'e'];

  test('delivers only after a majority has the message and the delivery is recorded on disk', () => {
    const a = createStartedServer({ uniform: true }, five);
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    // Only the origin and this node have the message: two of five.
    expect(deliveredBroadcasts(a.flush())).toEqual([]);
    const third = a.deliver('c', makeAcknowledgement('b', 1));
    expect(third.map(({ type }) => type)).toContain('persist');
    expect(deliveredBroadcasts(third)).toEqual([]);
    expect(deliveredBroadcasts(a.flush())).toEqual(['b/1 1']);
  });

  test('acknowledges a message to all connected peers', () => {
    const a = createStartedServer({ uniform: true }, five);
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    expect(describeSent(a.flush())).toEqual(['b', 'c', 'd', 'e'].map((node) => `acknowledge to ${node}`));
    a.step({ type: 'peerDown', peer: 'd' });
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 2)));
    expect(describeSent(a.flush())).toEqual(['b', 'c', 'e'].map((node) => `acknowledge to ${node}`));
  });

  test('writes one delivered entry per message even while an earlier entry is still being written', () => {
    const a = createStartedServer({ uniform: true }, five);
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1), makeRecord('b', 2)));
    a.flush();
    a.deliver('c', makeAcknowledgement('b', 1));
    const { lastWrite } = a.state;
    a.deliver('c', makeAcknowledgement('b', 2));
    const effects = a.step({ type: 'persisted', write: lastWrite });
    expect(deliveredBroadcasts(effects)).toEqual(['b/1 1']);
    expect(effects.map(({ type }) => type)).not.toContain('persist');
  });

  test('does not redeliver a message whose delivery was persisted before a crash', () => {
    const a = createStartedServer({ uniform: true });
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    a.flush();
    a.deliver('c', makeAcknowledgement('b', 1));
    a.flush();
    const effects = a.restart('b', 'c');
    expect(deliveredBroadcasts(effects)).toEqual([]);
    expect(effects).toContainEqual({
      type: 'indicate',
      output: { type: 'recovery', deliveries: [{ type: 'delivery', ...makeRecord('b', 1) }] },
    });
    expect(deliveredBroadcasts([...a.deliver('c', makeAcknowledgement('b', 1)), ...a.flush()])).toEqual([]);
  });

  test('delays delivery while no majority is reachable, and delivers once one is', () => {
    const a = createStartedServer({ uniform: true }, five);
    for (const peer of ['c', 'd', 'e']) a.step({ type: 'peerDown', peer });
    a.propose(1, 'x');
    a.flush();
    a.deliver('b', makeAcknowledgement('a', 1));
    a.fire('retransmit', 60_000);
    expect(deliveredBroadcasts(a.flush())).toEqual([]);
    a.step({ type: 'peerUp', peer: 'd' });
    expect(describeSent(a.deliver('d', { type: 'digest', holdings: [], asks: true }))).toContain(
      'broadcast to d',
    );
    a.deliver('d', makeAcknowledgement('a', 1));
    expect(deliveredBroadcasts(a.flush())).toEqual(['a/1 x']);
  });

  test('does not count a non-voter towards the majority', () => {
    const a = createStartedServer({ uniform: true }, five);
    a.step({ type: 'peerUp', peer: 'guest' });
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    a.flush();
    a.deliver('guest', makeAcknowledgement('b', 1));
    expect(deliveredBroadcasts(a.flush())).toEqual([]);
  });
});

describe('FIFO order', () => {
  test('buffers an out-of-order message in memory without acknowledging it', () => {
    const a = createStartedServer({ fifo: true });
    expect(sentMessages(a.deliver('b', makeBroadcastMessage(makeRecord('b', 2))))).toEqual([
      ['b', makeAcknowledgement('b', 0)],
    ]);
    expect(deliveredBroadcasts(a.flush())).toEqual([]);
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    expect(deliveredBroadcasts(a.flush())).toEqual(['b/1 1', 'b/2 2']);
  });

  test('orders the messages of each origin independently', () => {
    const a = createStartedServer({ fifo: true });
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 2)));
    a.deliver('c', makeBroadcastMessage(makeRecord('c', 1)));
    expect(deliveredBroadcasts(a.flush())).toEqual(['c/1 1']);
  });
});

test('ignores a new peer or origin when 256 are already tracked and connected', () => {
  const a = createStartedServer();
  const others = Array.from({ length: 254 }, (_, i) => `n${i}`);
  for (const other of others) a.step({ type: 'peerUp', peer: other });
  expect(a.step({ type: 'peerUp', peer: 'late' })).toEqual([]);
  expect(a.deliver('late', makeAcknowledgement('late', 1))).toEqual([]);
  const came = ['b', 'c', ...others].map((other) => {
    a.deliver(other, makeBroadcastMessage(makeRecord(other, 1)));
    return deliveredBroadcasts(a.flush()).length;
  });
  // One entry of the origin table is the node's own.
  expect(came).toEqual([...Array.from({ length: 255 }, () => 1), 0]);
});

describe('after more nodes have joined and left than the tables can hold', () => {
  /** Creates a node that 300 others have each connected to, sent one broadcast and left. */
  function visited(options: object = {}): TestServer {
    const a = createStartedServer(options);
    for (let i = 0; i < 300; i++) {
      a.step({ type: 'peerUp', peer: `n${i}` });
      a.step({ type: 'suspect', node: `n${i}` });
      a.deliver(`n${i}`, makeBroadcastMessage(makeRecord(`n${i}`, 1)));
      a.flush();
      a.step({ type: 'peerDown', peer: `n${i}` });
      a.step({ type: 'trust', node: `n${i}` });
    }
    return a;
  }

  test('still exchanges messages with a new node and relays for it after it leaves', () => {
    const a = visited({ windowMax: 1_024 });
    a.step({ type: 'peerUp', peer: 'late' });
    syncWithEmptyPeers(a, 'late');
    a.deliver('late', makeBroadcastMessage(makeRecord('late', 1)));
    expect(deliveredBroadcasts(a.flush())).toEqual(['late/1 1']);
    a.propose(1, 'x');
    expect(describeSent(a.flush())).toContain('broadcast to late');
    expect(describeSent(a.step({ type: 'peerDown', peer: 'late' }))).toContain('relay to b');
    expect(Object.keys(a.state.peers).length).toBeLessThanOrEqual(256);
    expect(Object.keys(a.state.origins).length).toBeLessThanOrEqual(256);
  });

  test('evicts only as many departed origins without stored messages as needed, and keeps voters', () => {
    const a = createStartedServer();
    a.deliver('b', makeBroadcastMessage(makeRecord('b', 1)));
    a.flush();
    a.step({ type: 'peerDown', peer: 'c' });
    for (let i = 0; i < 300; i++) {
      a.step({ type: 'peerUp', peer: `n${i}` });
      a.deliver(`n${i}`, makeBroadcastMessage(makeRecord(`n${i}`, 1)));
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

  test('acknowledges but does not redeliver messages from evicted origins, even after a restart', () => {
    const a = visited();
    for (const again of [() => undefined, () => a.restart('b', 'c')]) {
      again();
      const effects = a.deliver('c', {
        type: 'relay',
        messages: [makeRecord('n0', 1), makeRecord('n299', 1)],
      });
      expect(deliveredBroadcasts([...effects, ...a.flush()])).toEqual([]);
      const acknowledged = sentMessages(effects).flatMap(([, message]) =>
        'holdings' in message ? message.holdings : [],
      );
      expect(acknowledged).toEqual(['n0', 'n299'].map((origin) => ({ origin, upTo: 1, ahead: [] })));
    }
  });

  test('still counts the deliveries from evicted origins', () => {
    expect(reliableServer.observe(visited().state).detail).toMatchObject({ delivered: 300, suspects: null });
  });
});
