import { describe, expect, it } from 'vitest';
import {
  maxDigestAnswers,
  maxDigestRanges,
  maxDigestStreams,
  maxIncarnationsPerOrigin,
  maxRepairMessages,
} from '../limits.js';
import type { AntiEntropyDigest } from '../messages.js';
import { markReceived } from '../receipt/streams.js';
import {
  deliveredSequences,
  deliveriesIn,
  makeBroadcast,
  makeGossip,
  receiversOf,
  sentMessages,
  TestNode,
} from '../testing/node.js';

const empty: AntiEntropyDigest = { type: 'digest', after: null, upTo: null, streams: [], isReply: false };
const digestOf = (ranges: readonly (readonly [number, number])[], isReply = false): AntiEntropyDigest => ({
  ...empty,
  streams: [{ origin: 'x', originIncarnation: 1, ranges }],
  isReply,
});

/** Creates a node that has received x's broadcasts with these sequence numbers. */
function holding(sequencesHeld: readonly number[]): TestNode {
  const node = TestNode.withNeighbours(['b', 'c'], { antiEntropyMs: 1_000 });
  for (const sequence of sequencesHeld) node.deliver('b', makeGossip(makeBroadcast('x', sequence)));
  return node;
}

describe('anti-entropy', () => {
  it('sends a random neighbour the ranges of received sequence numbers', () => {
    const node = holding([1, 2, 3, 7, 5]);
    const [only, ...others] = sentMessages(node.timeout('anti-entropy'));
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

  it('answers a digest with the missing messages, and sends no digest if it lacks nothing', () => {
    const node = holding([1, 2, 3, 4]);
    const [only, ...others] = sentMessages(node.deliver('c', digestOf([[2, 3]])));
    expect(others).toEqual([]);
    expect(only).toMatchObject({ to: 'c', message: { type: 'repair', more: false } });
    expect(
      only?.message.type === 'repair' && only.message.messages.map(({ message }) => message.sequence),
    ).toEqual([1, 4]);
  });

  it('replies with its own digest when it lacks messages, but never replies to a reply', () => {
    const node = holding([1]);
    const [only] = sentMessages(node.deliver('c', digestOf([[1, 4]])));
    expect(only).toEqual({ to: 'c', message: digestOf([[1, 1]], true) });
    expect(sentMessages(node.deliver('c', digestOf([[1, 4]], true)))).toEqual([]);
  });

  it('delivers a recovered message once and forwards it along the tree as a repair', () => {
    const node = holding([]);
    const repair = {
      type: 'repair',
      messages: [{ message: makeBroadcast('x', 1), round: 3 }],
      more: false,
    } as const;
    const effects = node.deliver('b', repair);
    expect(deliveriesIn(effects)).toHaveLength(1);
    expect(sentMessages(effects)).toEqual([{ to: 'c', message: makeGossip(makeBroadcast('x', 1), 4, true) }]);
    expect(node.deliver('c', repair)).toEqual([]);
  });

  it('requests the remainder immediately when a repair message is truncated', () => {
    const all = Array.from({ length: maxRepairMessages + 10 }, (_, i) => i + 1);
    const full = holding(all);
    const lacking = holding([]);
    const [first] = sentMessages(full.deliver('c', empty));
    expect(first?.message).toMatchObject({ type: 'repair', more: true });
    const asked = sentMessages(lacking.deliver('b', first?.message ?? empty)).find(
      ({ message }) => message.type === 'digest',
    );
    expect(asked?.to).toBe('b');
    const [second] = sentMessages(full.deliver('c', asked?.message ?? empty));
    expect(deliveredSequences(lacking.deliver('b', second?.message ?? empty))).toEqual(
      all.slice(maxRepairMessages),
    );
  });

  it('sends a digest to a new neighbour immediately if its own id is lower', () => {
    const node = holding([1]);
    node.peer('z', true);
    expect(receiversOf(node.deliver('z', { type: 'join' }), 'digest')).toEqual(['z']);
    const other = new TestNode({ antiEntropyMs: 1_000 }, ['z'], 'z');
    other.peer('a', true);
    expect(receiversOf(other.deliver('a', { type: 'join' }), 'digest')).toEqual([]);
  });

  it('discards an old incarnation that a peer’s digest supersedes, instead of sending its messages', () => {
    const incarnationStreams = (from: number, to: number): AntiEntropyDigest['streams'] =>
      Array.from({ length: to - from + 1 }, (_, i) => ({
        origin: 'x',
        originIncarnation: from + i,
        ranges: [[1, 1] as const],
      }));
    const node = TestNode.withNeighbours(['b']);
    for (let sequence = 1; sequence <= maxRepairMessages; sequence++)
      node.deliver('b', makeGossip(makeBroadcast('x', sequence, 1)));
    node.deliver('b', makeGossip(makeBroadcast('y', 1)));
    const [only, ...others] = sentMessages(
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
    const node = TestNode.withNeighbours(['b'], { storedMessagesMax: 16 });
    for (let sequence = 1; sequence <= 18; sequence++)
      node.deliver('b', makeGossip(makeBroadcast('x', sequence)));
    const [only] = sentMessages(node.deliver('b', empty));
    expect(
      only?.message.type === 'repair' && only.message.messages.map(({ message }) => message.sequence),
    ).toEqual(Array.from({ length: 16 }, (_, i) => i + 3));
    expect(deliveriesIn(node.deliver('b', makeGossip(makeBroadcast('x', 1))))).toEqual([]);
  });

  it('runs periodically with jitter unless it is disabled', () => {
    const intervals = (node: TestNode): number[] =>
      node.started.flatMap((effect) =>
        effect.type === 'setTimer' && effect.timer === 'anti-entropy' ? [effect.afterMs] : [],
      );
    expect(intervals(new TestNode({ antiEntropyMs: 0 }))).toEqual([]);
    const [afterMs] = intervals(new TestNode({ antiEntropyMs: 1_000 }));
    expect(afterMs).toBeGreaterThanOrEqual(750);
    expect(afterMs).toBeLessThanOrEqual(1_250);
    const lone = new TestNode({ antiEntropyMs: 1_000 });
    expect(lone.timeout('anti-entropy')).toMatchObject([{ type: 'setTimer', timer: 'anti-entropy' }]);
  });

  it('answers digests only from neighbours, and rate-limits each neighbour', () => {
    const node = holding([1]);
    expect(node.deliver('stranger', empty)).toEqual([]);
    const answers = Array.from({ length: 100 }, () => sentMessages(node.deliver('c', empty)).length);
    expect(answers.reduce((sum, count) => sum + count, 0)).toBe(maxDigestAnswers);
  });

  it('accepts a repair from a node that is no longer a neighbour', () => {
    const node = holding([]);
    const message = makeBroadcast('x', 1);
    const effects = node.deliver('stranger', {
      type: 'repair',
      messages: [{ message, round: 1 }],
      more: false,
    });
    expect(deliveriesIn(effects)).toHaveLength(1);
  });

  it('requests messages from an unknown origin, but not from a forgotten incarnation', () => {
    const node = holding([1]);
    const stream = (origin: string, originIncarnation: number): AntiEntropyDigest['streams'][number] => ({
      origin,
      originIncarnation,
      ranges: [[1, 1]],
    });
    const asked = (streams: AntiEntropyDigest['streams']): number =>
      receiversOf(node.deliver('c', { ...empty, streams }), 'digest').length;
    expect(asked([stream('x', 1), stream('y', 1)])).toBe(1);
    for (let incarnation = 2; incarnation <= maxIncarnationsPerOrigin + 1; incarnation++)
      node.deliver('b', makeGossip(makeBroadcast('x', 1, incarnation)));
    expect(asked([stream('x', 1), stream('x', 2)])).toBe(0);
  });

  it('sends two maximum-size payloads in one repair and indicates that more remain', () => {
    const node = TestNode.withNeighbours(['b'], { payloadBytesMax: 65_536 });
    for (let sequence = 1; sequence <= 3; sequence++)
      node.deliver('b', makeGossip({ ...makeBroadcast('x', sequence), payload: new Uint8Array(65_536) }));
    const [only] = sentMessages(node.deliver('b', empty));
    expect(only?.message).toMatchObject({ type: 'repair', more: true });
    expect(only?.message.type === 'repair' && only.message.messages).toHaveLength(2);
  });

  describe('with more streams than fit into one digest', () => {
    const originsOf = (message: AntiEntropyDigest | undefined): number => message?.streams.length ?? 0;
    const nextDigest = (effects: ReturnType<TestNode['timeout']>): AntiEntropyDigest | undefined =>
      sentMessages(effects).flatMap(({ message }) => (message.type === 'digest' ? [message] : []))[0];
    const name = (i: number): string => `o${String(i).padStart(3, '0')}`;

    it('sends consecutive ranges of streams and then starts over', () => {
      const node = holding([]);
      for (let i = maxDigestStreams + 9; i >= 0; i--)
        node.deliver('b', makeGossip(makeBroadcast(name(i), 1)));
      const [first, second, third] = [1, 2, 3].map(() => nextDigest(node.timeout('anti-entropy')));
      expect(first).toMatchObject({ after: null, upTo: `${name(maxDigestStreams - 1)} 1` });
      expect(originsOf(first)).toBe(maxDigestStreams);
      expect(second).toMatchObject({ after: `${name(maxDigestStreams - 1)} 1`, upTo: null });
      // The node's own stream is empty, so it is not listed.
      expect(originsOf(second)).toBe(10);
      expect(third).toEqual(first);
      const rest = {
        type: 'repair',
        messages: [{ message: makeBroadcast('new', 1), round: 1 }],
        more: true,
      } as const;
      expect(nextDigest(node.deliver('b', rest))).toMatchObject({ after: null });
    });

    it('limits the total ranges in a digest but always includes at least one stream', () => {
      const node = holding([]);
      const { store } = node.state;
      for (const [origin, ranges] of [
        ['x', maxDigestRanges],
        ['y', maxDigestRanges - 1],
        ['z', 1],
      ] as const)
        for (let i = 1; i <= ranges; i++)
          markReceived(store, { origin, originIncarnation: 1, sequence: 2 * i });
      const parts = [1, 2, 3].map(() =>
        nextDigest(node.timeout('anti-entropy'))?.streams.map(({ origin }) => origin),
      );
      expect(parts).toEqual([['x'], ['y', 'z'], ['x']]);
    });

    it('answers a partial digest only for the streams in its range', () => {
      const node = holding([]);
      for (const origin of ['m', 'n', 'o', 'p']) node.deliver('b', makeGossip(makeBroadcast(origin, 1)));
      const part: AntiEntropyDigest = { ...empty, after: 'm 1', upTo: 'o 1' };
      const [repair] = sentMessages(node.deliver('c', part));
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
