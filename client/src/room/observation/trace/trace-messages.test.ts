import { expect, test } from 'vitest';
import { MAX_FRAME_BYTES } from '../../../net/framing/framing.js';
import { encodeChunksAfter } from './trace-messages.js';
import { initialTraceCursor, TraceStore } from './trace-store.js';

/** Stores chunks of the given sizes for each node, and returns the first response to a request for all of them. */
function respond(sizes: { readonly [node: string]: readonly number[] }) {
  const traces = new TraceStore(() => 0);
  for (const [node, chunks] of Object.entries(sizes))
    for (const [i, bytes] of chunks.entries())
      traces.add(node, {
        incarnation: 1,
        number: i + 1,
        wallMs: 0,
        essential: new Uint8Array(bytes),
        detail: null,
      });
  return encodeChunksAfter(traces, new Map(Object.keys(sizes).map((node) => [node, initialTraceCursor])));
}

test('a response stays within the frame size limit even if a peer sent a chunk of almost that size', () => {
  const response = respond({ correct: [20_000], faulty: [MAX_FRAME_BYTES - 200] });
  expect(response?.frame.length).toBeLessThan(MAX_FRAME_BYTES);
});

test.each([
  [2, 50_000],
  [2_000, 0],
])("%i chunks of %i bytes do not keep another node's chunks out of a response", (count, bytes) => {
  const response = respond({ faulty: new Array<number>(count).fill(bytes), correct: [1_000, 1_000] });
  expect(response?.upTo.get('correct')).toEqual([1, 2]);
});
