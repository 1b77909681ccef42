import { expect, test } from 'vitest';
import { EarlyFrames } from './early-frames.js';

test.each([
  [1, 256],
  [100_000, 2],
])(
  'holds a limited number of %d-byte frames for each listed peer, until they are released',
  (bytes, count) => {
    const early = new EarlyFrames(['ada', 'ben']);
    const frame = new Uint8Array(bytes);
    for (let i = 0; i < 300; i++) early.hold('ada', frame);
    expect(early.release('ada')).toHaveLength(count);
    expect(['ada', 'ben', 'jun'].map((peer) => early.hold(peer, frame))).toEqual([false, true, false]);
  },
);
