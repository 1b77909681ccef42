import { seedRandom } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { decodeFrame, encodeFrame } from '@quorate/runtime/wire';
import { generateMalformedBytes, isValidationError } from '../src/fuzz/index.js';
import { HeapGrowthMeter } from './memory.js';
import { FuzzFailures, type FuzzResult } from './outcome.js';

const message = {
  kind: 'message',
  run: 'run1',
  from: 'server',
  to: 'server',
  message: 7,
  incarnation: 1,
  clock: 9,
} as const;
const transfer = { run: 'run1', to: 'server', transfer: 3 } as const;
const valid: readonly Uint8Array[] = [
  encodeFrame({ ...message, body: { type: 'x', list: [1, 'two', null, { three: [true, 4.5] }] } }),
  encodeFrame({ ...message, body: Uint8Array.of(1, 2, 3) }),
  encodeFrame({
    kind: 'snapshotChunk',
    ...transfer,
    offset: 0,
    total: 3,
    data: Uint8Array.of(1, 2, 3),
    announcement: {},
  }),
  encodeFrame({ kind: 'snapshotAck', ...transfer, received: 3, ok: true }),
];

/**
 * Fuzzes the codec and the frame decoder. Any frame that decodes must survive another round of encoding and
 * decoding unchanged.
 */
export function fuzzCodec(seed: number, count: number): FuzzResult {
  const random = seedRandom(seed, 'fuzz codec');
  const faults = new FuzzFailures();
  const heap = new HeapGrowthMeter();
  let accepted = 0;
  for (let input = 0; input < count; input++) {
    if (input === Math.floor(count / 2)) heap.markHalfway();
    const bytes = generateMalformedBytes(random, valid, 1);
    try {
      const frame = decodeFrame(bytes);
      accepted += 1;
      const again = encodeFrame(frame);
      if (!Buffer.from(encodeFrame(decodeFrame(again))).equals(again))
        faults.add(`input ${input} changes in a round trip`);
      encodeValue(decodeValue(encodeValue(frame)));
    } catch (error) {
      if (!isValidationError(error)) faults.add(`input ${input}: ${error}`);
    }
  }
  if (({} as { polluted?: unknown }).polluted !== undefined) faults.add('Object.prototype was polluted');
  const heapGrownBytes = heap.measure(faults);
  return {
    target: 'codec',
    inputs: count,
    accepted,
    refused: count - accepted,
    faults: faults.found,
    maxRetained: 0,
    heapGrownBytes,
    haltedNodes: 0,
  };
}
