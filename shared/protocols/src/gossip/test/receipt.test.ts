// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  maxIncarnationsPerOrigin,
  maxOutOfOrderMessages,
  maxRangesPerStream,
  maxTrackedOrigins,
} from '../limits.js';
import type { GossipMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import {
  addIntegersFromOneTo,
  addToRanges,
  areValidRanges,
  type IntegerRangeSet,
  isMissingIntegersOfOtherSet,
  rangesContain,
} from '../receipt/ranges.js';
import { hasReceived, markReceived, skipOldestSequenceGap } from '../receipt/streams.js';
import { createState, type StreamReceiveState } from '../state.js';
import {
  GossipTestNode,
  getDeliveredSequenceNumbers,
  getDeliveries,
  makeGossipMessage,
  makeTestBroadcastMessage,
} from './node.js';

const numbers = fc.array(fc.integer({ min: 1, max: 30 }), { maxLength: 40 });

function rangesOf(values: readonly number[]): IntegerRangeSet {
  const ranges: IntegerRangeSet = [];
  for (const value of values) addToRanges(ranges, value);
  return ranges;
}

describe('an integer set stored as ranges', () => {
  it('contains exactly the numbers that were added, in any order', () => {
    fc.assert(
      fc.property(numbers, numbers, fc.integer({ min: 0, max: 30 }), (values, others, upTo) => {
        const ranges = rangesOf(values);
        const held = new Set(values);
        for (let value = 0; value <= 31; value++) expect(rangesContain(ranges, value)).toBe(held.has(value));
        expect(areValidRanges(ranges)).toBe(true);
        expect(isMissingIntegersOfOtherSet(ranges, rangesOf(others))).toBe(
          others.some((value) => !held.has(value)),
        );
        addIntegersFromOneTo(ranges, upTo);
        for (let value = 1; value <= 31; value++)
          expect(rangesContain(ranges, value)).toBe(held.has(value) || value <= upTo);
        expect(areValidRanges(ranges)).toBe(true);
      }),
    );
  });

  it.each([
    [[[0, 1]]],
    [[[2, 1]]],
    [
      [
        [1, 2],
        [3, 4],
      ],
    ],
    [
      [
        [5, 6],
        [1, 2],
      ],
    ],
  ] as const)('rejects the malformed ranges %j', (given) => {
    expect(areValidRanges(given)).toBe(false);
  });
});

describe('tracking received messages', () => {
  it('forgets a sender’s oldest incarnation when too many are tracked', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    for (let incarnation = 1; incarnation <= maxIncarnationsPerOrigin + 1; incarnation++)
      node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1, incarnation)));
    expect(getDeliveries(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 2, 1))))).toEqual(
      [],
    );
    expect(
      getDeliveries(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 2, 2)))),
    ).toHaveLength(1);
    expect(Object.keys(node.state.store.streams)).toHaveLength(maxIncarnationsPerOrigin);
  });

  it('rejects messages from new senders when the table of tracked senders is full', () => {
    const options = parseOptions({});
    const { store } = createState({ self: 'a', run: 'run', voters: [], options, seed: 1 });
    // The remaining entry is reserved for the node itself.
    const refused = Array.from({ length: maxTrackedOrigins - 1 }, (_, i) => `o${i}`).filter(
      (origin) => markReceived(store, { origin, originIncarnation: 1, sequence: 1 }) === null,
    );
    expect(refused).toEqual([]);
    expect(markReceived(store, { origin: 'one-more', originIncarnation: 1, sequence: 1 })).toBeNull();
    expect(markReceived(store, { origin: 'a', originIncarnation: 1, sequence: 1 })).not.toBeNull();
    expect(hasReceived(store, { origin: 'o5', originIncarnation: 1, sequence: 1 })).toBe(true);
  });

  it('delivers all messages that arrive out of order, even with hundreds of gaps in the sequence numbers', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    const numbersOf = (first: number): number[] => Array.from({ length: 300 }, (_, i) => first + 2 * i);
    const came = [...numbersOf(2), ...numbersOf(1)].flatMap((sequence) =>
      getDeliveredSequenceNumbers(
        node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', sequence))),
      ),
    );
    expect(came).toHaveLength(600);
  });

  it("gives up on a sender's oldest missing messages when there are too many gaps", () => {
    const node = GossipTestNode.withNeighbours(['b']);
    for (let i = 1; i <= maxRangesPerStream; i++)
      markReceived(node.state.store, { origin: 'x', originIncarnation: 1, sequence: 2 * i });
    const effects = node.deliver(
      'b',
      makeGossipMessage(makeTestBroadcastMessage('x', 2 * maxRangesPerStream + 2)),
    );
    expect(effects).toContainEqual({
      type: 'note',
      code: 'gap-abandoned',
      data: { origin: 'x', originIncarnation: 1, from: 1, to: 1 },
    });
    expect(getDeliveries(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1))))).toEqual([]);
    // Abandoning the gap before the first range merged no ranges, so a second gap was abandoned too.
    expect(getDeliveries(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 3))))).toEqual([]);
    expect(
      getDeliveries(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 5)))),
    ).toHaveLength(1);
  });

  it('distinguishes messages from different incarnations of an origin', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    expect(
      getDeliveries(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1, 2)))),
    ).toHaveLength(1);
    expect(
      getDeliveries(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1, 1)))),
    ).toHaveLength(1);
    expect(getDeliveries(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1, 2))))).toEqual(
      [],
    );
  });
});

describe('tracking incarnations and origins', () => {
  const streams = (node: GossipTestNode): readonly string[] => Object.keys(node.state.store.streams);
  const digest = (origin: string, originIncarnation: number): GossipMessage => ({
    type: 'digest',
    after: null,
    upTo: null,
    streams: [{ origin, originIncarnation, ranges: [] }],
    isReply: true,
  });

  it('tracks the newest incarnations regardless of arrival order', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    for (let incarnation = maxIncarnationsPerOrigin; incarnation >= 1; incarnation--)
      node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1, incarnation)));
    node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1, maxIncarnationsPerOrigin + 1)));
    expect(streams(node)).not.toContain('x 1');
    expect(streams(node)).toContain('x 2');
    node.deliver('b', digest('x', 1));
    expect(streams(node)).toHaveLength(maxIncarnationsPerOrigin);
    node.deliver('b', digest('x', maxIncarnationsPerOrigin + 2));
    expect(streams(node)).toContain(`x ${maxIncarnationsPerOrigin + 2}`);
    expect(streams(node)).not.toContain('x 2');
  });

  it('does not start tracking an unknown sender merely because a digest lists it', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    node.deliver('b', digest('x', 1));
    expect(streams(node)).toEqual([]);
  });

  it('does not forward a message from a new sender when too many senders are tracked', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.state.store.originCount = maxTrackedOrigins;
    expect(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1)))).toEqual([
      { type: 'note', code: 'origin-refused', data: { origin: 'x' } },
    ]);
  });

  it('gives up on the oldest gap in the received sequence numbers first', () => {
    const stream = (ranges: IntegerRangeSet): StreamReceiveState => ({
      origin: 'x',
      originIncarnation: 1,
      ranges,
      nextDelivery: 1,
      held: 0,
      waitsSince: null,
    });
    const behind = stream([
      [1, 2],
      [5, 5],
      [7, 7],
    ]);
    expect(skipOldestSequenceGap(behind, 3)).toBeNull();
    expect(skipOldestSequenceGap(behind, 2)).toEqual({ from: 3, to: 4 });
    expect(behind.ranges).toEqual([
      [1, 5],
      [7, 7],
    ]);
    const before = stream([
      [3, 3],
      [5, 5],
    ]);
    expect(skipOldestSequenceGap(before, 1)).toEqual({ from: 1, to: 2 });
  });
});

describe('the message store', () => {
  const kept = (node: GossipTestNode): readonly string[] => node.state.store.order;
  const give = (node: GossipTestNode, sequence: number, size: number): unknown =>
    node.deliver(
      'b',
      makeGossipMessage({ ...makeTestBroadcastMessage('x', sequence), payload: new Uint8Array(size) }),
    );

  it('evicts a flooding origin’s messages before those of others', () => {
    const node = GossipTestNode.withNeighbours(['b'], { storedMessagesMax: 16 });
    node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('ada', 1)));
    for (let sequence = 1; sequence <= 40; sequence++) give(node, sequence, 1);
    node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('jun', 1)));
    expect(kept(node).filter((key) => !key.startsWith('x'))).toEqual(['ada 1 1', 'jun 1 1']);
  });

  it('accepts a new origin after invented ones have filled the table of origins', () => {
    const node = GossipTestNode.withNeighbours(['b'], { storedMessagesMax: 16 });
    for (let i = 0; i < maxTrackedOrigins; i++)
      markReceived(node.state.store, makeTestBroadcastMessage(`o${i}`, 1));
    give(node, 1, 1);
    expect(kept(node)).toContain('x 1 1');
    expect(node.state.store.originCount).toBe(2);
  });

  it('evicts the oldest messages only when the byte limit is exceeded', () => {
    const node = GossipTestNode.withNeighbours(['b'], { storedBytesMax: 16_384, payloadBytesMax: 16_384 });
    for (const sequence of [1, 2]) give(node, sequence, 8_192);
    expect(kept(node)).toEqual(['x 1 1', 'x 1 2']);
    give(node, 3, 1);
    expect(kept(node)).toEqual(['x 1 2', 'x 1 3']);
    expect(node.state.store.storedBytes).toBe(8_193);
    expect(Object.keys(node.state.store.stored)).toEqual(kept(node));
    give(node, 4, 16_384);
    expect(kept(node)).toEqual(['x 1 4']);
  });
});

describe('with the fifo option', () => {
  const deliver = (node: GossipTestNode, sequence: number): readonly number[] =>
    getDeliveredSequenceNumbers(
      node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', sequence))),
    );

  it('holds a message back until earlier ones have been delivered', () => {
    const node = GossipTestNode.withNeighbours(['b'], { fifo: true });
    expect(deliver(node, 3)).toEqual([]);
    expect(deliver(node, 1)).toEqual([1]);
    expect(deliver(node, 2)).toEqual([2, 3]);
    expect(node.state.store.heldCount).toBe(0);
  });

  it('permanently skips a missing message after the timeout', () => {
    const node = GossipTestNode.withNeighbours(['b'], { fifo: true, fifoGapMs: 1_000 });
    deliver(node, 3);
    node.nowMs += 500;
    deliver(node, 6);
    node.nowMs += 500;
    expect(getDeliveredSequenceNumbers(node.fire('gaps'))).toEqual([3]);
    expect(deliver(node, 2)).toEqual([]);
    node.nowMs += 500;
    expect(getDeliveredSequenceNumbers(node.fire('gaps'))).toEqual([6]);
    expect(deliver(node, 7)).toEqual([7]);
  });

  it('times out missing messages separately for each sender, and logs each skipped gap', () => {
    const node = GossipTestNode.withNeighbours(['b'], { fifo: true, fifoGapMs: 1_000 });
    const gapsTimer = (afterMs: number) => ({ type: 'setTimer', timer: 'gaps', afterMs });
    expect(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1)))).not.toContainEqual(
      gapsTimer(1_000),
    );
    expect(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 9)))).toContainEqual(
      gapsTimer(1_000),
    );
    expect(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 6)))).not.toContainEqual(
      gapsTimer(1_000),
    );
    node.nowMs += 100;
    node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('y', 2)));
    node.nowMs += 900;
    const effects = node.fire('gaps');
    const gap = (origin: string, from: number, to: number) => ({
      type: 'note',
      code: 'gap-abandoned',
      data: { origin, originIncarnation: 1, from, to },
    });
    expect(effects.filter(({ type }) => type === 'note')).toEqual([gap('x', 2, 5), gap('x', 7, 8)]);
    expect(getDeliveries(effects)).toMatchObject([{ sequence: 6 }, { sequence: 9 }]);
    expect(effects).toContainEqual(gapsTimer(250));
    node.nowMs += 250;
    expect(node.fire('gaps').at(-1)).toMatchObject({
      type: 'indicate',
      output: { origin: 'y', sequence: 2 },
    });
    expect(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 12)))).toContainEqual(
      gapsTimer(1_000),
    );
  });

  it('skips the oldest missing messages when too many out-of-order messages are buffered', () => {
    const node = GossipTestNode.withNeighbours(['b'], { fifo: true });
    // Stream w has no gap, and stream y was seen before x but has waited less long.
    for (const origin of ['w', 'y'])
      node.deliver('b', makeGossipMessage(makeTestBroadcastMessage(origin, 1)));
    for (const origin of ['x', 'y', 'z']) {
      node.deliver('b', makeGossipMessage(makeTestBroadcastMessage(origin, 3)));
      node.nowMs += 10;
    }
    node.state.store.heldCount = maxOutOfOrderMessages - 1;
    expect(deliver(node, 5)).toEqual([]);
    expect(
      getDeliveries(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('y', 5)))),
    ).toMatchObject([{ origin: 'x', sequence: 3 }]);
    expect(node.state.store.heldCount).toBe(maxOutOfOrderMessages);
  });

  it('discards the buffered messages of an incarnation that is no longer tracked, and keeps all others', () => {
    const node = GossipTestNode.withNeighbours(['b'], { fifo: true });
    for (let incarnation = 1; incarnation <= 2 * maxIncarnationsPerOrigin; incarnation++)
      node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('y', 2, incarnation)));
    expect(node.state.store.heldCount).toBe(maxIncarnationsPerOrigin);
    expect(Object.keys(node.state.store.held)).toHaveLength(maxIncarnationsPerOrigin);
    expect(deliver(node, 2)).toEqual([]);
    expect(deliver(node, 1)).toEqual([1, 2]);
  });

  it('delivers in order for any arrival order', () => {
    const order = fc.shuffledSubarray(
      Array.from({ length: 12 }, (_, i) => i + 1),
      { minLength: 12 },
    );
    fc.assert(
      fc.property(order, (sequencesGiven) => {
        const node = GossipTestNode.withNeighbours(['b'], { fifo: true });
        const all = sequencesGiven.flatMap((sequence) => deliver(node, sequence));
        expect(all).toEqual(sequencesGiven.toSorted((a, b) => a - b));
      }),
    );
  });
});
