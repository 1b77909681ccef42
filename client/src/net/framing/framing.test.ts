// @module-tag seeded

import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  FRAMING_VERSION,
  FrameReader,
  MAX_FRAME_BYTES,
  MAX_MESSAGE_BYTES,
  MessageWriter,
  type PeerProtocolViolation,
  type WirePriorityClass,
} from './framing.js';

type Received = { readonly lane: WirePriorityClass; readonly frame: Uint8Array };

/** Packs the frames into messages in the given order. */
function write(frames: readonly Received[]): Uint8Array[] {
  const writer = new MessageWriter();
  const messages: Uint8Array[] = [];
  for (const { lane, frame } of frames) {
    let offset: number | null = null;
    while (offset !== frame.length) {
      const next = writer.put(lane, frame, offset ?? 0);
      if (next === null) messages.push(writer.takeMessage().slice());
      offset = next ?? offset;
    }
  }
  if (!writer.isEmpty) messages.push(writer.takeMessage().slice());
  return messages;
}

function read(messages: readonly unknown[], reader = new FrameReader('main')) {
  const received: Received[] = [];
  const violations: PeerProtocolViolation[] = [];
  for (const message of messages) {
    const violation = reader.read(message, (lane, frame) => received.push({ lane, frame }));
    if (violation !== null) violations.push(violation);
  }
  return { received, codes: violations.map(({ code }) => code) };
}

const frameOf = (length: number, fill = 7): Uint8Array => new Uint8Array(length).fill(fill);
const protocolFrame = (length: number, fill?: number): Received => ({
  lane: 'protocol',
  frame: frameOf(length, fill),
});

/** Summarises a frame as a hash, because comparing large frames with `toEqual` is slow. */
const fingerprint = ({ lane, frame }: Received): string =>
  `${lane} ${frame.length} ${createHash('sha256').update(frame).digest('hex')}`;

const FIRST = 0b0100;
const LAST = 0b1000;
const PROTOCOL = 2;

describe('framing', () => {
  it('delivers frames that do not share memory, even when the input is a Node.js Buffer', () => {
    const [message = new Uint8Array(0)] = write([protocolFrame(40, 1), protocolFrame(50, 2)]);
    const received: string[] = [];
    const violation = new FrameReader('main').read(Buffer.from(message.slice().buffer), (_lane, frame) => {
      received.push(`${frame.length} of ${frame[0]}`);
      structuredClone(frame, { transfer: [frame.buffer] });
    });
    expect(violation).toBeNull();
    expect(received).toEqual(['40 of 1', '50 of 2']);
  });

  it('round-trips frames of any size and priority, in order', () => {
    const lane = fc.constantFrom<WirePriorityClass>('link', 'control', 'protocol');
    const size = fc.oneof(fc.nat(40), fc.integer({ min: 16_300, max: 16_400 }), fc.nat(60_000));
    fc.assert(
      fc.property(fc.array(fc.tuple(lane, size, fc.nat(255)), { maxLength: 12 }), (shapes) => {
        const frames = shapes.map(([lane, length, fill]) => ({ lane, frame: frameOf(length, fill) }));
        const messages = write(frames);
        expect(messages.every(({ length }) => length <= MAX_MESSAGE_BYTES)).toBe(true);
        const { received, codes } = read(messages);
        expect(codes).toEqual([]);
        expect(received.map(fingerprint)).toEqual(frames.map(fingerprint));
      }),
      { numRuns: 60 },
    );
  });

  it('packs many small frames into one message', () => {
    const frames = Array.from({ length: 100 }, (_, fill) => protocolFrame(60, fill));
    expect(write(frames).length).toBe(1);
  });

  it('accepts a frame of the maximum size and rejects a larger one as oversized', () => {
    expect(read(write([protocolFrame(MAX_FRAME_BYTES)])).received[0]?.frame.length).toBe(MAX_FRAME_BYTES);
    const tooLarge = read(write([protocolFrame(MAX_FRAME_BYTES + 1), protocolFrame(5)]));
    expect(tooLarge.codes).toEqual(['oversized']);
    expect(tooLarge.received).toEqual([protocolFrame(5)]);
  });

  it('delivers a frame that arrives between the pieces of a larger frame with a different priority', () => {
    const [head = new Uint8Array(), tail = new Uint8Array()] = write([protocolFrame(20_000)]);
    const [urgent = new Uint8Array()] = write([{ lane: 'control', frame: frameOf(3) }]);
    const { received } = read([head, urgent, tail]);
    expect(received.map(({ lane, frame }) => [lane, frame.length])).toEqual([
      ['control', 3],
      ['protocol', 20_000],
    ]);
  });

  it('delivers each frame in its own buffer', () => {
    const { received } = read(write([protocolFrame(4), protocolFrame(4)]));
    const buffers = received.map(({ frame }) => frame.buffer.byteLength);
    expect(buffers).toEqual([4, 4]);
  });

  it.each([
    ['text', 'hello', 'not-binary'],
    ['an empty message', new Uint8Array(), 'malformed'],
    ['a message without a segment', Uint8Array.of(FRAMING_VERSION), 'malformed'],
    [
      'another version',
      Uint8Array.of(FRAMING_VERSION + 1, PROTOCOL | FIRST | LAST, 0, 1, 7),
      'wrong-version',
    ],
    ['unknown flags', Uint8Array.of(FRAMING_VERSION, 0x80 | PROTOCOL | FIRST | LAST, 0, 1, 7), 'malformed'],
    ['a truncated segment', Uint8Array.of(FRAMING_VERSION, PROTOCOL | FIRST | LAST, 0, 9, 7), 'malformed'],
    ['a truncated header', Uint8Array.of(FRAMING_VERSION, PROTOCOL | FIRST, 0, 1, 7), 'malformed'],
    [
      'a frame that is longer than declared',
      Uint8Array.of(1, PROTOCOL | FIRST, 0, 1, 0, 0, 0, 1, 7),
      'malformed',
    ],
    [
      'a continuation without a first segment',
      Uint8Array.of(FRAMING_VERSION, PROTOCOL | LAST, 0, 1, 7),
      'out-of-sequence',
    ],
    [
      'a lane of the other channel',
      Uint8Array.of(FRAMING_VERSION, 3 | FIRST | LAST, 0, 1, 7),
      'unexpected-lane',
    ],
    ['a message that is too long', new Uint8Array(MAX_MESSAGE_BYTES + 1).fill(1), 'oversized'],
  ])(
    'reports a protocol violation with an error code for %s, and continues reading',
    (_what, message, code) => {
      const { received, codes } = read([message, ...write([protocolFrame(5)])]);
      expect(codes).toEqual([code]);
      expect(received).toEqual([protocolFrame(5)]);
    },
  );

  it('skips the remaining segments of a rejected frame and reports only one protocol violation', () => {
    const messages = write([protocolFrame(100_000), protocolFrame(3)]);
    const { received, codes } = read(messages.toSpliced(2, 0, Uint8Array.of(9, 9, 9, 9, 9)));
    expect(codes).toEqual(['wrong-version']);
    expect(received).toEqual([protocolFrame(3)]);
  });

  it('recovers at the next valid frame after receiving arbitrary bytes', () => {
    const bytesMax = 1_000;
    const hostile = fc.array(
      fc.oneof(
        fc.uint8Array({ maxLength: 60 }),
        fc.uint8Array({ maxLength: 60 }).map((bytes) => Uint8Array.of(FRAMING_VERSION, ...bytes)),
        fc
          .tuple(fc.nat(15), fc.nat(20), fc.nat(2_000))
          .map(([head, length, total]) =>
            Uint8Array.of(1, head, 0, length, 0, 0, total >> 8, total & 0xff, ...frameOf(length)),
          ),
        fc.string(),
      ),
      { maxLength: 30 },
    );
    fc.assert(
      fc.property(hostile, (messages) => {
        const reader = new FrameReader('main', bytesMax);
        const { received } = read(messages, reader);
        expect(received.every(({ frame }) => frame.length <= MAX_MESSAGE_BYTES)).toBe(true);
        read(write([protocolFrame(1)]), reader);
        expect(read(write([protocolFrame(5)]), reader)).toEqual({ received: [protocolFrame(5)], codes: [] });
      }),
      { numRuns: 300 },
    );
  });
});
