import { describe, expect, it } from 'vitest';
import {
  maxBroadcastsPerRepair,
  maxDigestRepliesPerWindow,
  maxIncarnationsPerOrigin,
  maxRangesPerDigest,
  maxStreamsPerDigest,
} from '../limits.js';
import type { AntiEntropyDigest } from '../messages.js';
import { markReceived } from '../receipt/streams.js';
import {
  GossipTestNode,
  getDeliveredSequenceNumbers,
  getDeliveries,
  getRecipients,
  getSentGossipMessages,
  makeGossipMessage,
  makeTestBroadcastMessage,
} from './node.js';

const empty: AntiEntropyDigest = { type: 'digest', after: null, upTo: null, streams: [], isReply: false };
const digestOf = (ranges: readonly (readonly [number, number])[], isReply = false): AntiEntropyDigest => ({
  ...empty,
  streams: [{ origin: 'x', originIncarnation: 1, ranges }],
  isReply,
});

/** Creates a test node that has received the broadcasts with these sequence numbers from sender `x`. */
function holding(sequencesHeld: readonly number[]): GossipTestNode {
  const node = GossipTestNode.withNeighbours(['b', 'c'], { antiEntropyMs: 1_000 });
  for (const sequence of sequencesHeld)
    node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', sequence)));
  return node;
}

describe('anti-entropy', () => {
  it('sends a random neighbour the ranges of received sequence numbers', () => {
    const node = holding([1, 2, 3, 7, 5]);
    const [only, ...others] = getSentGossipMessages(node.fire('anti-entropy'));
    expect(others).toEqual([]);
    expect(['b', 'c']).toContain(only?.to);
    expect(only?.message).toEqual(
      digestOf([
        [1, 3],
        [5, 5],
        [7, 7],
      ]),
    );
  });

  it('replies to a digest with the messages that the peer lacks', () => {
    const node = holding([1, 2, 3, 4]);
    const [only, ...others] = getSentGossipMessages(node.deliver('c', digestOf([[2, 3]])));
    expect(others).toEqual([]);
    expect(only).toMatchObject({ to: 'c', message: { type: 'repair', more: false } });
    expect(
      only?.message.type === 'repair' && only.message.messages.map(({ message }) => message.sequence),
    ).toEqual([1, 4]);
  });

  it('replies with its own digest when it lacks messages, unless the received digest was itself a reply', () => {
    const node = holding([1]);
    const [only] = getSentGossipMessages(node.deliver('c', digestOf([[1, 4]])));
    expect(only).toEqual({ to: 'c', message: digestOf([[1, 1]], true) });
    expect(getSentGossipMessages(node.deliver('c', digestOf([[1, 4]], true)))).toEqual([]);
  });

  it('delivers a recovered message once and forwards it along the broadcast tree', () => {
    const node = holding([]);
    const repair = {
      type: 'repair',
      messages: [{ message: makeTestBroadcastMessage('x', 1), round: 3 }],
      more: false,
    } as const;
    const effects = node.deliver('b', repair);
    expect(getDeliveries(effects)).toHaveLength(1);
    expect(getSentGossipMessages(effects)).toEqual([
      { to: 'c', message: makeGossipMessage(makeTestBroadcastMessage('x', 1), 4, true) },
    ]);
    expect(node.deliver('c', repair)).toEqual([]);
  });

  it('requests the remainder immediately when a repair message is truncated', () => {
    const all = Array.from({ length: maxBroadcastsPerRepair + 10 }, (_, i) => i + 1);
    const full = holding(all);
    const lacking = holding([]);
    const [first] = getSentGossipMessages(full.deliver('c', empty));
    expect(first?.message).toMatchObject({ type: 'repair', more: true });
    const asked = getSentGossipMessages(lacking.deliver('b', first?.message ?? empty)).find(
      ({ message }) => message.type === 'digest',
    );
    expect(asked?.to).toBe('b');
    const [second] = getSentGossipMessages(full.deliver('c', asked?.message ?? empty));
    expect(getDeliveredSequenceNumbers(lacking.deliver('b', second?.message ?? empty))).toEqual(
      all.slice(maxBroadcastsPerRepair),
    );
  });

  it('when two nodes become neighbours, only the one with the lower id sends a digest immediately', () => {
    const node = holding([1]);
    node.peerUp('z');
    expect(getRecipients(node.deliver('z', { type: 'join' }), 'digest')).toEqual(['z']);
    const other = new GossipTestNode({ antiEntropyMs: 1_000 }, ['z'], 'z');
    other.peerUp('a');
    expect(getRecipients(other.deliver('a', { type: 'join' }), 'digest')).toEqual([]);
  });

  it("discards a sender's oldest messages when a digest shows that it has since restarted too often", () => {
    const incarnationStreams = (from: number, to: number): AntiEntropyDigest['streams'] =>
      Array.from({ length: to - from + 1 }, (_, i) => ({
        origin: 'x',
        originIncarnation: from + i,
        ranges: [[1, 1] as const],
      }));
    const node = GossipTestNode.withNeighbours(['b']);
    for (let sequence = 1; sequence <= maxBroadcastsPerRepair; sequence++)
      node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', sequence, 1)));
    node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('y', 1)));
    const [only, ...others] = getSentGossipMessages(
      node.deliver('b', { ...empty, streams: incarnationStreams(2, maxIncarnationsPerOrigin + 1) }),
    );
    expect(only?.message).toMatchObject({
      type: 'repair',
      more: false,
      messages: [{ message: { origin: 'y' } }],
    });
    expect(others).toMatchObject([{ message: { type: 'digest', isReply: true } }]);
    expect(node.state.store.order).toEqual(['y 1 1']);
    expect(node.state.store.storedBytes).toBe(2);
  });

  it('neither sends nor redelivers messages that were evicted from the store', () => {
    const node = GossipTestNode.withNeighbours(['b'], { storedMessagesMax: 16 });
    for (let sequence = 1; sequence <= 18; sequence++)
      node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', sequence)));
    const [only] = getSentGossipMessages(node.deliver('b', empty));
    expect(
      only?.message.type === 'repair' && only.message.messages.map(({ message }) => message.sequence),
    ).toEqual(Array.from({ length: 16 }, (_, i) => i + 3));
    expect(getDeliveries(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1))))).toEqual([]);
  });

  it('runs periodically with jitter unless it is disabled', () => {
    const intervals = (node: GossipTestNode): number[] =>
      node.started.flatMap((effect) =>
        effect.type === 'setTimer' && effect.timer === 'anti-entropy' ? [effect.afterMs] : [],
      );
    expect(intervals(new GossipTestNode({ antiEntropyMs: 0 }))).toEqual([]);
    const [afterMs] = intervals(new GossipTestNode({ antiEntropyMs: 1_000 }));
    expect(afterMs).toBeGreaterThanOrEqual(750);
    expect(afterMs).toBeLessThanOrEqual(1_250);
    const lone = new GossipTestNode({ antiEntropyMs: 1_000 });
    expect(lone.fire('anti-entropy')).toMatchObject([{ type: 'setTimer', timer: 'anti-entropy' }]);
  });

  it('answers digests only from neighbours, and rate-limits each neighbour', () => {
    const node = holding([1]);
    expect(node.deliver('stranger', empty)).toEqual([]);
    const answers = Array.from({ length: 100 }, () => getSentGossipMessages(node.deliver('c', empty)).length);
    expect(answers.reduce((sum, count) => sum + count, 0)).toBe(maxDigestRepliesPerWindow);
  });

  it('accepts recovered messages from a node that is no longer a neighbour', () => {
    const node = holding([]);
    const message = makeTestBroadcastMessage('x', 1);
    const effects = node.deliver('stranger', {
      type: 'repair',
      messages: [{ message, round: 1 }],
      more: false,
    });
    expect(getDeliveries(effects)).toHaveLength(1);
  });

  it("requests messages from a previously unknown sender that a peer's digest lists", () => {
    const node = holding([1]);
    const stream = (origin: string, originIncarnation: number): AntiEntropyDigest['streams'][number] => ({
      origin,
      originIncarnation,
      ranges: [[1, 1]],
    });
    const asked = (streams: AntiEntropyDigest['streams']): number =>
      getRecipients(node.deliver('c', { ...empty, streams }), 'digest').length;
    expect(asked([stream('x', 1), stream('y', 1)])).toBe(1);
    for (let incarnation = 2; incarnation <= maxIncarnationsPerOrigin + 1; incarnation++)
      node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1, incarnation)));
    expect(asked([stream('x', 1), stream('x', 2)])).toBe(0);
  });

  it('fits two maximum-size payloads into one repair message and flags that more remain', () => {
    const node = GossipTestNode.withNeighbours(['b'], { payloadBytesMax: 65_536 });
    for (let sequence = 1; sequence <= 3; sequence++)
      node.deliver(
        'b',
        makeGossipMessage({ ...makeTestBroadcastMessage('x', sequence), payload: new Uint8Array(65_536) }),
      );
    const [only] = getSentGossipMessages(node.deliver('b', empty));
    expect(only?.message).toMatchObject({ type: 'repair', more: true });
    expect(only?.message.type === 'repair' && only.message.messages).toHaveLength(2);
  });

  describe('with more senders than fit into one digest', () => {
    const originsOf = (message: AntiEntropyDigest | undefined): number => message?.streams.length ?? 0;
    const nextDigest = (effects: ReturnType<GossipTestNode['fire']>): AntiEntropyDigest | undefined =>
      getSentGossipMessages(effects).flatMap(({ message }) =>
        message.type === 'digest' ? [message] : [],
      )[0];
    const name = (i: number): string => `o${String(i).padStart(3, '0')}`;

    it('covers the next range of senders in each digest, and starts over after the last', () => {
      const node = holding([]);
      for (let i = maxStreamsPerDigest + 9; i >= 0; i--)
        node.deliver('b', makeGossipMessage(makeTestBroadcastMessage(name(i), 1)));
      const [first, second, third] = [1, 2, 3].map(() => nextDigest(node.fire('anti-entropy')));
      expect(first).toMatchObject({ after: null, upTo: `${name(maxStreamsPerDigest - 1)} 1` });
      expect(originsOf(first)).toBe(maxStreamsPerDigest);
      expect(second).toMatchObject({ after: `${name(maxStreamsPerDigest - 1)} 1`, upTo: null });
      // The node's own stream is empty, so it is not listed.
      expect(originsOf(second)).toBe(10);
      expect(third).toEqual(first);
      const rest = {
        type: 'repair',
        messages: [{ message: makeTestBroadcastMessage('new', 1), round: 1 }],
        more: true,
      } as const;
      expect(nextDigest(node.deliver('b', rest))).toMatchObject({ after: null });
    });

    it('limits the number of sequence ranges in a digest but always includes at least one sender', () => {
      const node = holding([]);
      const { store } = node.state;
      for (const [origin, ranges] of [
        ['x', maxRangesPerDigest],
        ['y', maxRangesPerDigest - 1],
        ['z', 1],
      ] as const)
        for (let i = 1; i <= ranges; i++)
          markReceived(store, { origin, originIncarnation: 1, sequence: 2 * i });
      const parts = [1, 2, 3].map(() =>
        nextDigest(node.fire('anti-entropy'))?.streams.map(({ origin }) => origin),
      );
      expect(parts).toEqual([['x'], ['y', 'z'], ['x']]);
    });

    it('replies to a partial digest only with messages from the senders that it covers', () => {
      const node = holding([]);
      for (const origin of ['m', 'n', 'o', 'p'])
        node.deliver('b', makeGossipMessage(makeTestBroadcastMessage(origin, 1)));
      const part: AntiEntropyDigest = { ...empty, after: 'm 1', upTo: 'o 1' };
      const [repair] = getSentGossipMessages(node.deliver('c', part));
      expect(repair?.message).toMatchObject({
        messages: [{ message: { origin: 'n' } }, { message: { origin: 'o' } }],
      });
      const streams = [{ origin: 'nn', originIncarnation: 1, ranges: [[1, 1] as const] }];
      const digest = nextDigest(node.deliver('c', { ...part, streams }));
      expect(digest).toMatchObject({ after: 'm 1', upTo: 'o 1', isReply: true });
      expect(digest?.streams.map(({ origin }) => origin)).toEqual(['n', 'o']);
    });
  });
});
