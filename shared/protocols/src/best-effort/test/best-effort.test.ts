import { describe, expect, test } from 'vitest';
import {
  encodeTestPayload,
  extractDeliveredBroadcasts,
  extractSentMessages,
  ProcessHarness,
} from '../../../testing/index.js';
import { decodeBroadcastReply } from '../../common/broadcast/reply.js';
import { bestEffortServer } from '../best-effort.js';
import type { BestEffortMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import type { BestEffortState } from '../state.js';

function solo(options: object = {}): ProcessHarness<BestEffortState, BestEffortMessage> {
  return new ProcessHarness<BestEffortState, BestEffortMessage>(bestEffortServer, {
    options: parseOptions(options),
  });
}

const message = (sequence: number, base = 1, originIncarnation = 1): BestEffortMessage => ({
  type: 'broadcast',
  originIncarnation,
  sequence,
  base,
  payload: encodeTestPayload(`${sequence}`),
});

describe('broadcasting', () => {
  test('sends to all connected peers, delivers locally and replies with the broadcast’s id', () => {
    const a = solo();
    a.start('b', 'c');
    const effects = a.propose(7, 'hi');
    expect(extractSentMessages(effects).map(([to]) => to)).toEqual(['b', 'c']);
    expect(extractDeliveredBroadcasts(effects)).toEqual(['a/1 hi']);
    const [result] = effects.flatMap((effect) => (effect.type === 'reply' ? [effect.result] : []));
    expect(decodeBroadcastReply(result ?? encodeTestPayload(''))).toEqual({
      origin: 'a',
      originIncarnation: 1,
      sequence: 1,
    });
  });

  test("delays a broadcast until the node's restart counter (incarnation number) is on disk", () => {
    const a = solo();
    a.step({ type: 'start', disk: { values: {}, log: [], snapshot: null } });
    expect(a.propose(1, 'early')).toEqual([]);
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['a/1 early']);
    a.restart('b');
    const [[, again] = []] = extractSentMessages(a.propose(1, 'late'));
    expect(again).toMatchObject({ originIncarnation: 2, sequence: 1 });
  });

  test('retransmits a message until it is acknowledged', () => {
    const a = solo({ retransmitMs: 100 });
    a.start('b');
    a.propose(1, 'x');
    expect(extractSentMessages(a.fire('retransmit', 99))).toEqual([]);
    expect(extractSentMessages(a.fire('retransmit', 1))).toHaveLength(1);
    a.deliver('b', { type: 'acknowledge', originIncarnation: 1, sequence: 1 });
    expect(a.fire('retransmit', 100)).toEqual([]);
  });

  test('sends a message only once when retransmission is off', () => {
    const a = solo({ retransmitMs: 0 });
    a.start('b');
    const effects = a.propose(1, 'x');
    expect(extractSentMessages(effects)).toHaveLength(1);
    expect(effects.some(({ type }) => type === 'setTimer')).toBe(false);
  });

  test('queues messages for a disconnected peer and drops the oldest when the queue is full', () => {
    const a = solo({ pendingMax: 2 });
    a.start('b');
    for (const text of ['1', '2', '3']) a.propose(1, text);
    expect(bestEffortServer.observe(a.state).detail).toMatchObject({ pending: 4, givenUp: 2 });
    const late = extractSentMessages(a.step({ type: 'peerUp', peer: 'c' }));
    expect(late.map(([, { sequence }]) => sequence)).toEqual([2, 3]);
    expect(late[0]?.[1]).toMatchObject({ base: 2 });
  });

  test('sends to peers that it discovers through a core node, but ignores peer lists from other nodes', () => {
    const a = solo();
    a.start('b', 'n');
    a.propose(1, 'x');
    const acknowledge = { type: 'acknowledge', originIncarnation: 1, sequence: 1 } as const;
    expect(a.deliver('n', { ...acknowledge, reaches: ['p'] })).toEqual([]);
    expect(a.deliver('b', { ...acknowledge, reaches: ['a', 'n', 'm'] })).toContainEqual({
      type: 'connect',
      peer: 'm',
    });
    expect(extractSentMessages(a.step({ type: 'peerUp', peer: 'm' }))).toMatchObject([
      ['m', { sequence: 1 }],
    ]);
  });

  test('requests at most 64 links, however many peers it discovers', () => {
    const a = solo();
    a.start('b');
    a.propose(1, 'x');
    const reaches = Array.from({ length: 256 }, (_, i) => `made-up-${i}`);
    const requested = new Set<string>();
    const follow = (effects: ReturnType<typeof a.step>): void => {
      for (const effect of effects) {
        if (effect.type === 'connect') requested.add(effect.peer);
        if (effect.type === 'disconnect') requested.delete(effect.peer);
      }
    };
    follow(a.deliver('b', { type: 'acknowledge', originIncarnation: 1, sequence: 1, reaches }));
    expect(requested.size).toBe(64);
    for (let i = 0; i < 300; i++) follow(a.step({ type: 'peerUp', peer: `real-${i}` }));
    expect(requested.size).toBe(0);
    expect(Object.keys(a.state.peers)).toHaveLength(256);
  });

  test('refuses an oversized payload with `too-large`, and a read request with `unsupported`', () => {
    const a = solo({ payloadBytesMax: 256 });
    a.start();
    expect(a.propose(1, 'x'.repeat(257))).toEqual([{ type: 'refuse', request: 1, error: 'too-large' }]);
    expect(a.step({ type: 'read', request: 2, operation: encodeTestPayload('') })).toEqual([
      { type: 'refuse', request: 2, error: 'unsupported' },
    ]);
  });
});

describe('exactly-once delivery', () => {
  test('acknowledges a duplicate again but does not deliver it again', () => {
    const a = solo();
    a.start('b');
    expect(extractDeliveredBroadcasts(a.deliver('b', message(1)))).toEqual(['b/1 1']);
    const again = a.deliver('b', message(1));
    expect(extractDeliveredBroadcasts(again)).toEqual([]);
    expect(extractSentMessages(again)).toEqual([
      ['b', { type: 'acknowledge', originIncarnation: 1, sequence: 1 }],
    ]);
  });

  test('delivers messages in arrival order without waiting for missing earlier ones', () => {
    const a = solo();
    a.start('b');
    const effects = [3, 1, 2, 3, 1].flatMap((sequence) => a.deliver('b', message(sequence)));
    expect(extractDeliveredBroadcasts(effects)).toEqual(['b/3 3', 'b/1 1', 'b/2 2']);
  });

  test('ignores messages from an earlier incarnation of the sender', () => {
    const a = solo();
    a.start('b');
    a.deliver('b', message(1, 1, 2));
    expect(a.deliver('b', message(5, 1, 1))).toEqual([]);
    expect(extractDeliveredBroadcasts(a.deliver('b', message(2, 1, 2)))).toEqual(['b/2 2']);
  });

  test('ignores a message whose sequence number the sender has declared obsolete', () => {
    const a = solo();
    a.start('b');
    a.deliver('b', message(500, 500));
    expect(a.state.origins['b']?.received).toEqual({ upTo: 500, ahead: [] });
    expect(extractDeliveredBroadcasts(a.deliver('b', message(499, 499)))).toEqual([]);
  });

  test('ignores a message whose sequence number is far beyond the receive window', () => {
    const a = solo();
    a.start('b');
    expect(a.deliver('b', message(2_000))).toEqual([]);
  });
});

describe('links to peers', () => {
  const sequences = (effects: Parameters<typeof extractSentMessages<BestEffortMessage>>[0]): number[] =>
    extractSentMessages(effects).map(([, { sequence }]) => sequence);

  test('requests links to all voters at start-up', () => {
    const effects = solo().start();
    expect(effects.filter(({ type }) => type === 'connect')).toEqual(
      ['b', 'c'].map((peer) => ({ type: 'connect', peer })),
    );
  });

  test('limits the unacknowledged messages in flight to the window size, and retransmits only those that have timed out', () => {
    const a = solo({ windowMax: 2, retransmitMs: 100 });
    a.nowMs = 0;
    a.start('b');
    expect(['1', '2', '3'].map((text) => sequences(a.propose(1, text)))).toEqual([[1], [2], []]);
    a.nowMs += 50;
    expect(sequences(a.deliver('b', { type: 'acknowledge', originIncarnation: 1, sequence: 1 }))).toEqual([
      3,
    ]);
    const late = a.fire('retransmit', 50);
    expect(extractSentMessages(late)).toEqual([['b', { ...message(2, 2), payload: encodeTestPayload('2') }]]);
    expect(late).toContainEqual({ type: 'setTimer', timer: 'retransmit', afterMs: 100 });
  });

  test('ignores an acknowledgement from an unknown node, for an earlier incarnation, or for an unsent message', () => {
    const a = solo({ retransmitMs: 100 });
    a.start('b');
    a.restart('b');
    a.propose(1, 'x');
    for (const [from, originIncarnation, sequence] of [
      ['stranger', 2, 1],
      ['b', 1, 1],
      ['b', 2, 2],
    ] as const)
      expect(a.deliver(from, { type: 'acknowledge', originIncarnation, sequence })).toEqual([]);
    expect(sequences(a.fire('retransmit', 100))).toEqual([1]);
  });

  test('runs the retransmission timer only while a connected peer has unacknowledged messages', () => {
    const a = solo({ retransmitMs: 100 });
    a.start('b');
    const timers = (effects: readonly { readonly type: string }[]): number =>
      effects.filter(({ type }) => type === 'setTimer').length;
    expect([timers(a.propose(1, 'x')), timers(a.propose(2, 'y'))]).toEqual([1, 0]);
    a.step({ type: 'peerDown', peer: 'b' });
    expect(a.fire('retransmit', 100)).toEqual([]);
    const back = a.step({ type: 'peerUp', peer: 'b' });
    expect([sequences(back), timers(back)]).toEqual([[1, 2], 1]);
  });
});

describe('without retransmission', () => {
  test('does not acknowledge received messages', () => {
    const a = solo({ retransmitMs: 0 });
    a.start('b');
    a.propose(1, '1');
    expect(extractSentMessages(a.propose(1, '2'))).toEqual([
      ['b', { ...message(2), payload: encodeTestPayload('2') }],
    ]);
    expect(extractSentMessages(a.deliver('b', message(1)))).toEqual([]);
  });

  test('ignores a message that arrives 256 or more sequence numbers late', () => {
    const a = solo({ retransmitMs: 0 });
    a.start('b');
    a.deliver('b', message(300));
    expect(extractDeliveredBroadcasts(a.deliver('b', message(45)))).toEqual(['b/45 45']);
    expect(extractDeliveredBroadcasts(a.deliver('b', message(44)))).toEqual([]);
  });
});

describe('limits', () => {
  test('refuses a broadcast when 256 others are already waiting for a disk write', () => {
    const a = solo({ payloadBytesMax: 256 });
    a.step({ type: 'start', disk: { values: {}, log: [], snapshot: null } });
    for (let i = 1; i <= 256; i++) expect(a.propose(i, 'x'.repeat(256))).toEqual([]);
    expect(a.propose(257, 'xy')).toEqual([{ type: 'refuse', request: 257, error: 'busy' }]);
    expect(extractDeliveredBroadcasts(a.flush())).toHaveLength(256);
  });

  test("records a `broadcast-dropped` trace event when a peer's send queue overflows", () => {
    const a = solo({ pendingMax: 1 });
    a.start();
    a.propose(1, 'x');
    expect(a.propose(2, 'y')).toContainEqual({
      type: 'note',
      code: 'broadcast-dropped',
      data: { to: 'b', incarnation: 1, sequence: 1 },
    });
  });

  test('accepts a sequence number only if it is at most the maximum window size ahead', () => {
    const a = solo();
    a.start('b');
    expect(extractDeliveredBroadcasts(a.deliver('b', message(1_025)))).toEqual([]);
    expect(extractDeliveredBroadcasts(a.deliver('b', message(1_024)))).toEqual(['b/1024 1024']);
  });

  test('forgets a disconnected sender when the table of tracked senders is full', () => {
    const a = solo();
    a.start('b');
    a.deliver('b', message(1));
    for (let i = 0; i < 256; i++) a.deliver(`n${i}`, message(1));
    expect(Object.keys(a.state.origins)).toHaveLength(256);
    expect(extractDeliveredBroadcasts(a.deliver('b', message(1)))).toEqual([]);
    expect(extractDeliveredBroadcasts(a.deliver('n0', message(1)))).toEqual(['n0/1 1']);
    const before = Object.keys(a.state.origins);
    a.deliver('n0', message(1, 1, 2));
    expect(Object.keys(a.state.origins)).toEqual(before);
  });
});

test("reports the number of messages delivered from each sender, summed over that sender's restarts", () => {
  const a = solo();
  a.start('b');
  a.propose(1, 'x');
  for (const [sequence, incarnation] of [
    [1, 1],
    [2, 1],
    [1, 2],
  ] as const)
    a.deliver('b', message(sequence, 1, incarnation));
  expect(bestEffortServer.observe(a.state).detail).toEqual({
    incarnation: 1,
    broadcast: 1,
    pending: 2,
    givenUp: 0,
    delivered: 4,
    'delivered of a': 1,
    'delivered of b': 3,
  });
});
