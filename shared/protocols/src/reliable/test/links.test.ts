import { describe, expect, test } from 'vitest';
import { extractSentMessages } from '../../../testing/index.js';
import type { ReliableMessage } from '../messages.js';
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

/** Returns the type and broadcast count of each message that the effects send to `to`. */
function frames(
  effects: Parameters<typeof extractSentMessages<ReliableMessage>>[0],
  to: string,
): [string, number][] {
  return extractSentMessages(effects).flatMap(([node, message]) =>
    node === to && 'messages' in message ? [[message.type, message.messages.length] as [string, number]] : [],
  );
}

describe('sending missing messages to a peer', () => {
  test('sends at most 64 broadcasts and 128 KiB in one network message', () => {
    for (const [bytes, expected] of [
      [1, [64, 6]],
      [16_384, [8, 8, 8, 8, 8, 8, 8, 8, 6]],
    ] as const) {
      const a = createTestServer({ windowMax: 100 });
      a.start('b');
      for (let i = 1; i <= 70; i++) a.propose(i, 'x'.repeat(bytes));
      a.flush();
      const effects = a.deliver('b', { type: 'digest', holdings: [], asks: false });
      expect(frames(effects, 'b')).toEqual(expected.map((count) => ['broadcast', count]));
    }
  });

  test('sends its own broadcasts in `broadcast` messages and those of other nodes in `relay` messages', () => {
    const a = createStartedServer({ eager: true });
    a.step({ type: 'peerDown', peer: 'c' });
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    a.propose(1, 'x');
    a.flush();
    a.step({ type: 'peerUp', peer: 'c' });
    expect(frames(a.deliver('c', { type: 'digest', holdings: [], asks: false }), 'c')).toEqual([
      ['broadcast', 1],
      ['relay', 1],
    ]);
  });

  test('sends messages until the send window is full, and sends more after each acknowledgement', () => {
    const a = createStartedServer({ windowMax: 2 });
    for (let i = 1; i <= 5; i++) a.propose(i, 'x');
    expect(frames(a.flush(), 'b')).toEqual([
      ['broadcast', 1],
      ['broadcast', 1],
    ]);
    expect(frames(a.deliver('b', makeAcknowledgement('a', 1)), 'b')).toEqual([['broadcast', 1]]);
    expect(frames(a.deliver('b', makeAcknowledgement('a', 3)), 'b')).toEqual([['broadcast', 2]]);
    expect(frames(a.deliver('b', makeAcknowledgement('a', 5)), 'b')).toEqual([]);
  });

  test('does not resend an unacknowledged message when it rescans the log', () => {
    const a = createStartedServer();
    a.propose(1, 'x');
    a.flush();
    expect(describeSentMessages(a.step({ type: 'suspect', node: 'c' }))).toEqual([]);
  });

  test("sends the messages that were beyond the peer's receive window once that window has advanced", () => {
    const a = createStartedServer({ windowMax: 2 });
    for (let i = 1; i <= 4; i++) a.propose(i, 'x');
    a.flush();
    expect(frames(a.deliver('b', makeAcknowledgement('a', 0, [2])), 'b')).toEqual([]);
    expect(frames(a.deliver('b', makeAcknowledgement('a', 2)), 'b')).toEqual([['broadcast', 2]]);
  });

  test('sends nothing until the peer has sent its digest', () => {
    const a = createTestServer();
    a.start('b');
    a.propose(1, 'x');
    expect(describeSentMessages(a.flush())).toEqual([]);
  });

  test('resends unacknowledged messages after a reconnection', () => {
    const a = createStartedServer();
    a.propose(1, 'x');
    a.flush();
    a.step({ type: 'peerDown', peer: 'b' });
    a.step({ type: 'peerUp', peer: 'b' });
    expect(frames(a.deliver('b', { type: 'digest', holdings: [], asks: false }), 'b')).toEqual([
      ['broadcast', 1],
    ]);
  });

  test('relays the broadcasts of non-voting nodes through a voter when periodic anti-entropy is off', () => {
    const relays = (syncEveryMs: number, origin: string, voters: readonly string[]): string[] => {
      const a = createTestServer({ syncEveryMs }, voters);
      a.start(origin, 'other');
      deliverEmptyDigests(a, origin, 'other');
      a.deliver(origin, makeBroadcastMessage(makeBroadcastRecord(origin, 1)));
      return describeSentMessages(a.flush()).filter((what) => what.startsWith('relay'));
    };
    expect(relays(0, 'guest', ['a', 'b'])).toEqual(['relay to other']);
    expect(relays(2_000, 'guest', ['a', 'b'])).toEqual([]);
    expect(relays(0, 'b', ['a', 'b'])).toEqual([]);
    expect(relays(0, 'guest', ['b', 'c'])).toEqual([]);
  });
});

describe('messages that another node is expected to send', () => {
  const digest = (upTo: number): ReliableMessage => ({
    type: 'digest',
    holdings: [{ origin: 'b', upTo, ahead: [] }],
    asks: false,
  });

  test('relays a message that a peer still lacks after a full anti-entropy round', () => {
    const a = createStartedServer({ syncEveryMs: 1_000 });
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('b', 1)));
    a.flush();
    const given = [digest(0), 'round', digest(0), 'round', digest(0)].map((what) =>
      typeof what === 'string'
        ? describeSentMessages(a.fire('sync', 1_000))
        : describeSentMessages(a.deliver('c', what)).filter((kind) => kind.startsWith('relay')),
    );
    const round = ['digest to b', 'digest to c'];
    expect(given).toEqual([[], round, [], round, ['relay to c']]);
  });
});

describe("a peer's report of the messages that it has", () => {
  const heldBy = (a: TestServer, node: string): unknown => a.state.peers[node]?.has;

  test('is ignored for sequence numbers that are more than the maximum window size ahead', () => {
    const a = createStartedServer();
    a.deliver('b', makeAcknowledgement('b', 2, [5, 1_026, 1_027]));
    expect(heldBy(a, 'b')).toEqual({ b: { upTo: 2, ahead: [5, 1_026] } });
    a.deliver('b', makeBroadcastMessage(makeBroadcastRecord('c', 1_024), makeBroadcastRecord('c', 1_025)));
    expect(heldBy(a, 'b')).toMatchObject({ c: { upTo: 0, ahead: [1_024] } });
  });

  test('is remembered only for the last 4096 senders that it lists', () => {
    const a = createStartedServer();
    for (let first = 0; first < 4_352; first += 256) {
      const holdings = Array.from({ length: 256 }, (_, i) => ({
        origin: `o${first + i}`,
        upTo: 1,
        ahead: [],
      }));
      a.deliver('b', { type: 'acknowledge', holdings });
    }
    const names = Object.keys(a.state.peers['b']?.has ?? {});
    expect([names.length, names[0], names.at(-1)]).toEqual([4_096, 'o256', 'o4351']);
  });
});

test('resets the retransmission backoff for that peer', () => {
  const a = createStartedServer({ retransmitMs: 100, syncEveryMs: 0 });
  a.step({ type: 'peerDown', peer: 'c' });
  for (const request of [1, 2]) a.propose(request, 'x');
  a.flush();
  const again = (): number[] => {
    const at: number[] = [];
    for (let ms = 50; ms <= 750; ms += 50) if (frames(a.fire('retransmit', 50), 'b').length > 0) at.push(ms);
    return at;
  };
  expect(again()).toEqual([100, 300, 700]);
  a.nowMs += 50;
  a.deliver('b', makeAcknowledgement('a', 1));
  expect(again()[0]).toBe(50);
});
