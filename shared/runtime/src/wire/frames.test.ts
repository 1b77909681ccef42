// @module-tag seeded

import { maxCounter } from '@quorate/protocols/core';
import { encodeValue, WireError } from '@quorate/protocols/encoding';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  decodeFrame,
  encodeFrame,
  type Frame,
  frameVersion,
  isRuntimeFrame,
  maxFrameBytes,
} from './index.js';

const name = fc.string({ minLength: 1, maxLength: 64 });
const counter = fc.nat({ max: maxCounter });
const body = fc.oneof(
  fc.constant(null),
  fc.record(
    { type: fc.string(), term: counter, entries: fc.array(fc.uint8Array({ maxLength: 100 })) },
    { noNullPrototype: true },
  ),
);
const frames: fc.Arbitrary<Frame> = fc.oneof(
  fc.record({
    kind: fc.constant('message' as const),
    run: name,
    from: name,
    to: name,
    message: counter,
    incarnation: counter,
    clock: counter,
    body,
  }),
  fc.record({
    kind: fc.constant('snapshotChunk' as const),
    run: name,
    to: name,
    transfer: counter,
    offset: counter,
    total: counter,
    data: fc.uint8Array({ maxLength: 2_000 }),
    announcement: body,
  }),
  fc.record({
    kind: fc.constant('snapshotAck' as const),
    run: name,
    to: name,
    transfer: counter,
    received: counter,
    ok: fc.boolean(),
  }),
  fc.record({
    kind: fc.constant('statementRequest' as const),
    run: name,
    slots: fc.array(fc.tuple(name, name), { maxLength: 4 }),
  }),
  fc.record({
    kind: fc.constant('statements' as const),
    run: name,
    statements: fc.array(fc.tuple(fc.uint8Array(), fc.uint8Array({ maxLength: 64 })), { maxLength: 4 }),
  }),
);

const message: Frame = {
  kind: 'message',
  run: 'r',
  from: 'server',
  to: 'server',
  message: 1,
  incarnation: 1,
  clock: 1,
  body: null,
};

function errorOf(bytes: Uint8Array): WireError | null {
  try {
    decodeFrame(bytes);
    return null;
  } catch (error) {
    if (error instanceof WireError) return error;
    throw error;
  }
}

describe('frame encoding', () => {
  it('round-trips every kind of frame', () => {
    fc.assert(
      fc.property(frames, (frame) => {
        expect(decodeFrame(encodeFrame(frame))).toEqual(frame);
      }),
    );
  });

  it("distinguishes the runtime's internal frames from protocol frames without decoding them", () => {
    fc.assert(
      fc.property(frames, (frame) => {
        const isForRuntime = frame.kind === 'statementRequest' || frame.kind === 'statements';
        expect(isRuntimeFrame(encodeFrame(frame))).toBe(isForRuntime);
      }),
    );
  });

  it('adds at most 45 bytes to a message body', () => {
    const run = 'abcdefghijkl';
    expect(encodeFrame({ ...message, run, message: 100_000, clock: 100_000 }).length).toBeLessThanOrEqual(45);
  });
});

describe('decoding invalid frames', () => {
  it('throws only WireError for a truncated frame or a flipped bit', () => {
    fc.assert(
      fc.property(frames, fc.nat(), fc.nat({ max: 7 }), (frame, at, bit) => {
        const bytes = encodeFrame(frame);
        const place = at % bytes.length;
        expect(errorOf(bytes.subarray(0, place))).toBeInstanceOf(WireError);
        bytes[place] = (bytes[place] ?? 0) ^ (1 << bit);
        errorOf(bytes);
      }),
      { numRuns: 2_000 },
    );
  });

  it.each([6, frameVersion + 1])(
    'rejects a frame of version %i with a `wrong-version` error that suggests reloading the page',
    (version) => {
      const bytes = encodeFrame(message);
      bytes[0] = version;
      expect(errorOf(bytes)).toMatchObject({
        code: 'wrong-version',
        message: expect.stringContaining('reload the tab'),
      });
    },
  );

  it('rejects an oversized frame before decoding it', () => {
    expect(errorOf(new Uint8Array(maxFrameBytes + 1))).toMatchObject({ code: 'oversized' });
  });

  it.each<[string, unknown]>([
    ['no list', { kind: 0 }],
    ['an unknown kind', [9]],
    ['an empty run', [0, '', 'a', 'b', 1, 1, 1, null]],
    ['a name that is too long', [0, 'x'.repeat(65), 'a', 'b', 1, 1, 1, null]],
    ['a missing field', [0, 'r', 'a', 'b', 1, 1]],
    ['a negative number', [0, 'r', 'a', 'b', -1, 1, 1, null]],
    ['a fraction', [0, 'r', 'a', 'b', 0.5, 1, 1, null]],
    ['an unsafe integer', [0, 'r', 'a', 'b', 2 ** 60, 1, 1, null]],
    ['a message number above the counter limit', [0, 'r', 'a', 'b', maxCounter + 1, 1, 1, null]],
    ['an incarnation above the counter limit', [0, 'r', 'a', 'b', 1, maxCounter + 1, 1, null]],
    ['a clock above the counter limit', [0, 'r', 'a', 'b', 1, 1, Number.MAX_SAFE_INTEGER, null]],
    [
      'a transfer number above the counter limit',
      [1, 'r', 'a', maxCounter + 1, 0, 1, new Uint8Array(1), null],
    ],
    ['an offset above the counter limit', [1, 'r', 'a', 1, maxCounter + 1, 1, new Uint8Array(1), null]],
    ['a total above the counter limit', [1, 'r', 'a', 1, 0, maxCounter + 1, new Uint8Array(1), null]],
    ['a received count above the counter limit', [2, 'r', 'a', 1, maxCounter + 1, true]],
    ['data that is text', [1, 'r', 'a', 1, 0, 1, 'data', null]],
    ['an ok that is a number', [2, 'r', 'a', 1, 0, 1]],
  ])('rejects a frame as malformed: %s', (_, fields) => {
    const bytes = new Uint8Array([frameVersion, ...encodeValue(fields)]);
    expect(errorOf(bytes)).toMatchObject({ code: 'malformed' });
  });
});
