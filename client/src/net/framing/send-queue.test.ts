import { describe, expect, it } from 'vitest';
import { FrameReader, MAX_MESSAGE_BYTES, MessageWriter } from './framing.js';
import { SendQueue } from './send-queue.js';

const limits = {
  link: { maxBytes: 100, maxFrames: 4 },
  control: { maxBytes: 1_000, maxFrames: 4 },
  protocol: { maxBytes: 100_000, maxFrames: 5_000 },
  bulk: { maxBytes: 100, maxFrames: 4 },
};

const queueOf = () => new SendQueue('main', new MessageWriter(), limits);

/** Drains the queue and returns the lane and first byte of each frame that a receiver would get. */
function drain(queue: SendQueue): string[] {
  const reader = new FrameReader('main');
  const out: string[] = [];
  for (let message = queue.next(); message !== null; message = queue.next()) {
    expect(reader.read(message, (lane, frame) => out.push(`${lane} ${frame[0]}`))).toBe(null);
  }
  return out;
}

describe('SendQueue', () => {
  it('sends higher-priority frames first, and frames of equal priority in order', () => {
    const queue = queueOf();
    queue.push('protocol', Uint8Array.of(1));
    queue.push('protocol', Uint8Array.of(2));
    queue.push('control', Uint8Array.of(3));
    queue.push('link', Uint8Array.of(4));
    expect(drain(queue)).toEqual(['link 4', 'control 3', 'protocol 1', 'protocol 2']);
    expect(queue.isEmpty).toBe(true);
  });

  it('splits a frame into messages of a given size', () => {
    const queue = queueOf();
    queue.push('protocol', new Uint8Array(5_000));
    expect(queue.next(4_096)).toHaveLength(4_096);
    expect(queue.isEmpty).toBe(false);
  });

  it('sends a `control` frame ahead of the rest of a partly sent, lower-priority `protocol` frame', () => {
    const queue = queueOf();
    const reader = new FrameReader('main');
    const out: string[] = [];
    const step = () => reader.read(queue.next(), (lane, frame) => out.push(`${lane} ${frame.length}`));
    queue.push('protocol', new Uint8Array(2 * MAX_MESSAGE_BYTES));
    step();
    queue.push('control', new Uint8Array(10));
    step();
    step();
    expect(out).toEqual(['control 10', `protocol ${2 * MAX_MESSAGE_BYTES}`]);
  });

  it('rejects frames of a priority whose queue is full, but still accepts other priorities', () => {
    const queue = queueOf();
    expect([1, 2, 3, 4, 5].map((byte) => queue.push('link', Uint8Array.of(byte)))).toEqual([
      true,
      true,
      true,
      true,
      false,
    ]);
    expect(queue.push('control', new Uint8Array(1_000))).toBe(true);
    expect(queue.push('control', new Uint8Array(1))).toBe(false);
    expect(queue.push('protocol', new Uint8Array(1))).toBe(true);
    expect(queue.push('bulk', new Uint8Array(1))).toBe(false);
  });

  it('counts queued bytes and frees capacity as they are sent', () => {
    const queue = queueOf();
    queue.push('protocol', new Uint8Array(100_000));
    expect(queue.bytes).toBe(100_000);
    const reader = new FrameReader('main');
    const arrived: number[] = [];
    const step = () => reader.read(queue.next(), (_lane, frame) => arrived.push(frame.length));
    step();
    expect(queue.bytes).toBeGreaterThan(100_000 - MAX_MESSAGE_BYTES);
    expect(queue.bytes).toBeLessThan(100_000);
    while (!queue.isEmpty) step();
    expect(arrived).toEqual([100_000]);
    expect(queue.bytes).toBe(0);
    expect(queue.push('protocol', new Uint8Array(100_000))).toBe(true);
  });

  it('preserves the order of thousands of queued frames', () => {
    const queue = queueOf();
    const expected: string[] = [];
    for (let index = 0; index < 4_000; index += 1) {
      queue.push('protocol', Uint8Array.of(index % 251));
      expected.push(`protocol ${index % 251}`);
    }
    expect(drain(queue)).toEqual(expected);
  });
});
