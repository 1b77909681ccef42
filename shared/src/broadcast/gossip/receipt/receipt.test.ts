import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { heldMax, incarnationsMax, originsMax, rangesMax } from '../limits.js';
import type { GossipMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import { createState, type Stream } from '../state.js';
import { broadcastOf, delivered, gossipOf, sequences, TestNode } from '../testing/node.js';
import { add, addUpTo, areRanges, contains, lacksAny, type Ranges } from './ranges.js';
import { closeGapBeyond, hasReceived, markReceived } from './streams.js';

const numbers = fc.array(fc.integer({ min: 1, max: 30 }), { maxLength: 40 });

function rangesOf(values: readonly number[]): Ranges {
  const ranges: Ranges = [];
  for (const value of values) add(ranges, value);
  return ranges;
}

describe('ranges', () => {
  it('contains exactly the numbers that were added, in any order', () => {
    fc.assert(
      fc.property(numbers, numbers, fc.integer({ min: 0, max: 30 }), (values, others, upTo) => {
        const ranges = rangesOf(values);
        const held = new Set(values);
        for (let value = 0; value <= 31; value++) expect(contains(ranges, value)).toBe(held.has(value));
        expect(areRanges(ranges)).toBe(true);
        expect(lacksAny(ranges, rangesOf(others))).toBe(others.some((value) => !held.has(value)));
        addUpTo(ranges, upTo);
        for (let value = 1; value <= 31; value++)
          expect(contains(ranges, value)).toBe(held.has(value) || value <= upTo);
        expect(areRanges(ranges)).toBe(true);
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
    expect(areRanges(given)).toBe(false);
  });
});

describe('tracking received messages', () => {
  it('forgets an origin’s oldest incarnation when there are too many, and ignores its messages', () => {
    const node = TestNode.withNeighbours(['b']);
    for (let life = 1; life <= incarnationsMax + 1; life++)
      node.deliver('b', gossipOf(broadcastOf('x', 1, life)));
    expect(delivered(node.deliver('b', gossipOf(broadcastOf('x', 2, 1))))).toEqual([]);
    expect(delivered(node.deliver('b', gossipOf(broadcastOf('x', 2, 2))))).toHaveLength(1);
    expect(Object.keys(node.state.receipt.streams)).toHaveLength(incarnationsMax);
  });

  it('rejects new origins when the origin table is full', () => {
    const options = parseOptions({});
    const { receipt } = createState({ self: 'a', run: 'run', voters: [], options, seed: 1 });
    // The remaining entry is reserved for the node itself.
    const refused = Array.from({ length: originsMax - 1 }, (_, i) => `o${i}`).filter(
      (origin) => markReceived(receipt, { origin, incarnation: 1, sequence: 1 }) === null,
    );
    expect(refused).toEqual([]);
    expect(markReceived(receipt, { origin: 'one-more', incarnation: 1, sequence: 1 })).toBeNull();
    expect(markReceived(receipt, { origin: 'a', incarnation: 1, sequence: 1 })).not.toBeNull();
    expect(hasReceived(receipt, { origin: 'o5', incarnation: 1, sequence: 1 })).toBe(true);
  });

  it('delivers all reordered messages even with hundreds of open gaps', () => {
    const node = TestNode.withNeighbours(['b']);
    const numbersOf = (first: number): number[] => Array.from({ length: 300 }, (_, i) => first + 2 * i);
    const came = [...numbersOf(2), ...numbersOf(1)].flatMap((sequence) =>
      sequences(node.deliver('b', gossipOf(broadcastOf('x', sequence)))),
    );
    expect(came).toHaveLength(600);
  });

  it('abandons a stream’s oldest gap and emits a note when there are too many gaps', () => {
    const node = TestNode.withNeighbours(['b']);
    for (let i = 1; i <= rangesMax; i++)
      markReceived(node.state.receipt, { origin: 'x', incarnation: 1, sequence: 2 * i });
    const effects = node.deliver('b', gossipOf(broadcastOf('x', 2 * rangesMax + 2)));
    expect(effects).toContainEqual({
      type: 'note',
      code: 'gap-given-up',
      data: { origin: 'x', incarnation: 1, from: 1, to: 1 },
    });
    expect(delivered(node.deliver('b', gossipOf(broadcastOf('x', 1))))).toEqual([]);
    // Abandoning the gap before the first range merged no ranges, so a second gap was abandoned too.
    expect(delivered(node.deliver('b', gossipOf(broadcastOf('x', 3))))).toEqual([]);
    expect(delivered(node.deliver('b', gossipOf(broadcastOf('x', 5))))).toHaveLength(1);
  });

  it('distinguishes messages from different incarnations of an origin', () => {
    const node = TestNode.withNeighbours(['b']);
    expect(delivered(node.deliver('b', gossipOf(broadcastOf('x', 1, 2))))).toHaveLength(1);
    expect(delivered(node.deliver('b', gossipOf(broadcastOf('x', 1, 1))))).toHaveLength(1);
    expect(delivered(node.deliver('b', gossipOf(broadcastOf('x', 1, 2))))).toEqual([]);
  });
});

describe('tracking incarnations and origins', () => {
  const streams = (node: TestNode): readonly string[] => Object.keys(node.state.receipt.streams);
  const digest = (origin: string, incarnation: number): GossipMessage => ({
    type: 'digest',
    after: null,
    upTo: null,
    streams: [{ origin, incarnation, ranges: [] }],
    isReply: true,
  });

  it('tracks the newest incarnations regardless of arrival order', () => {
    const node = TestNode.withNeighbours(['b']);
    for (let life = incarnationsMax; life >= 1; life--)
      node.deliver('b', gossipOf(broadcastOf('x', 1, life)));
    node.deliver('b', gossipOf(broadcastOf('x', 1, incarnationsMax + 1)));
    expect(streams(node)).not.toContain('x 1');
    expect(streams(node)).toContain('x 2');
    node.deliver('b', digest('x', 1));
    expect(streams(node)).toHaveLength(incarnationsMax);
    node.deliver('b', digest('x', incarnationsMax + 2));
    expect(streams(node)).toContain(`x ${incarnationsMax + 2}`);
    expect(streams(node)).not.toContain('x 2');
  });

  it('does not track an incarnation from a digest if its origin is unknown', () => {
    const node = TestNode.withNeighbours(['b']);
    node.deliver('b', digest('x', 1));
    expect(streams(node)).toEqual([]);
  });

  it('emits a note and does not forward a message from a new origin when the table is full', () => {
    const node = TestNode.withNeighbours(['b', 'c']);
    node.state.receipt.originCount = originsMax;
    expect(node.deliver('b', gossipOf(broadcastOf('x', 1)))).toEqual([
      { type: 'note', code: 'origin-refused', data: { origin: 'x' } },
    ]);
  });

  it('abandons the gap before the first range, or else the one after it', () => {
    const stream = (ranges: Ranges): Stream => ({
      origin: 'x',
      incarnation: 1,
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
    expect(closeGapBeyond(behind, 3)).toBeNull();
    expect(closeGapBeyond(behind, 2)).toEqual({ from: 3, to: 4 });
    expect(behind.ranges).toEqual([
      [1, 5],
      [7, 7],
    ]);
    const before = stream([
      [3, 3],
      [5, 5],
    ]);
    expect(closeGapBeyond(before, 1)).toEqual({ from: 1, to: 2 });
  });
});

describe('the message store', () => {
  const kept = (node: TestNode): readonly string[] => node.state.receipt.order;
  const give = (node: TestNode, sequence: number, size: number): unknown =>
    node.deliver('b', gossipOf({ ...broadcastOf('x', sequence), payload: new Uint8Array(size) }));

  it('evicts the oldest messages only when the byte limit is exceeded', () => {
    const node = TestNode.withNeighbours(['b'], { storedBytesMax: 16_384, payloadBytesMax: 16_384 });
    for (const sequence of [1, 2]) give(node, sequence, 8_192);
    expect(kept(node)).toEqual(['x 1 1', 'x 1 2']);
    give(node, 3, 1);
    expect(kept(node)).toEqual(['x 1 2', 'x 1 3']);
    expect(node.state.receipt.storedBytes).toBe(8_193);
    expect(Object.keys(node.state.receipt.stored)).toEqual(kept(node));
    give(node, 4, 16_384);
    expect(kept(node)).toEqual(['x 1 4']);
  });
});

describe('with the fifo option', () => {
  const deliver = (node: TestNode, sequence: number): readonly number[] =>
    sequences(node.deliver('b', gossipOf(broadcastOf('x', sequence))));

  it('holds a message back until earlier ones have been delivered', () => {
    const node = TestNode.withNeighbours(['b'], { fifo: true });
    expect(deliver(node, 3)).toEqual([]);
    expect(deliver(node, 1)).toEqual([1]);
    expect(deliver(node, 2)).toEqual([2, 3]);
    expect(node.state.receipt.heldCount).toBe(0);
  });

  it('permanently abandons a gap after the timeout', () => {
    const node = TestNode.withNeighbours(['b'], { fifo: true, fifoGapMs: 1_000 });
    deliver(node, 3);
    node.now += 500;
    deliver(node, 6);
    node.now += 500;
    expect(sequences(node.timeout('gaps'))).toEqual([3]);
    expect(deliver(node, 2)).toEqual([]);
    node.now += 500;
    expect(sequences(node.timeout('gaps'))).toEqual([6]);
    expect(deliver(node, 7)).toEqual([7]);
  });

  it('times out gaps separately for each origin, and emits a note for each', () => {
    const node = TestNode.withNeighbours(['b'], { fifo: true, fifoGapMs: 1_000 });
    const gapsTimer = (afterMs: number) => ({ type: 'setTimer', timer: 'gaps', afterMs });
    expect(node.deliver('b', gossipOf(broadcastOf('x', 1)))).not.toContainEqual(gapsTimer(1_000));
    expect(node.deliver('b', gossipOf(broadcastOf('x', 9)))).toContainEqual(gapsTimer(1_000));
    expect(node.deliver('b', gossipOf(broadcastOf('x', 6)))).not.toContainEqual(gapsTimer(1_000));
    node.now += 100;
    node.deliver('b', gossipOf(broadcastOf('y', 2)));
    node.now += 900;
    const effects = node.timeout('gaps');
    const gap = (origin: string, from: number, to: number) => ({
      type: 'note',
      code: 'gap-given-up',
      data: { origin, incarnation: 1, from, to },
    });
    expect(effects.filter(({ type }) => type === 'note')).toEqual([gap('x', 2, 5), gap('x', 7, 8)]);
    expect(delivered(effects)).toMatchObject([{ sequence: 6 }, { sequence: 9 }]);
    expect(effects).toContainEqual(gapsTimer(250));
    node.now += 250;
    expect(node.timeout('gaps').at(-1)).toMatchObject({
      type: 'indicate',
      output: { origin: 'y', sequence: 2 },
    });
    expect(node.deliver('b', gossipOf(broadcastOf('x', 12)))).toContainEqual(gapsTimer(1_000));
  });

  it('abandons the oldest gap when the limit on held messages is exceeded', () => {
    const node = TestNode.withNeighbours(['b'], { fifo: true });
    // Stream w has no gap, and stream y was seen before x but has waited less long.
    for (const origin of ['w', 'y']) node.deliver('b', gossipOf(broadcastOf(origin, 1)));
    for (const origin of ['x', 'y', 'z']) {
      node.deliver('b', gossipOf(broadcastOf(origin, 3)));
      node.now += 10;
    }
    node.state.receipt.heldCount = heldMax - 1;
    expect(deliver(node, 5)).toEqual([]);
    expect(delivered(node.deliver('b', gossipOf(broadcastOf('y', 5))))).toMatchObject([
      { origin: 'x', sequence: 3 },
    ]);
    expect(node.state.receipt.heldCount).toBe(heldMax);
  });

  it('discards the held messages of a forgotten incarnation without affecting other streams', () => {
    const node = TestNode.withNeighbours(['b'], { fifo: true });
    for (let life = 1; life <= 2 * incarnationsMax; life++)
      node.deliver('b', gossipOf(broadcastOf('y', 2, life)));
    expect(node.state.receipt.heldCount).toBe(incarnationsMax);
    expect(Object.keys(node.state.receipt.held)).toHaveLength(incarnationsMax);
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
        const node = TestNode.withNeighbours(['b'], { fifo: true });
        const all = sequencesGiven.flatMap((sequence) => deliver(node, sequence));
        expect(all).toEqual(sequencesGiven.toSorted((a, b) => a - b));
      }),
    );
  });
});
