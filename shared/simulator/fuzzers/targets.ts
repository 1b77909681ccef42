import { seedRandom } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { findManifest, listProtocolNames } from '@quorate/protocols/manifest';
import { decodeFrame, encodeFrame } from '@quorate/runtime/wire';
import { generateMalformedBytes, isValidationError } from '../src/fuzz/index.js';
import { FloodedCluster, type FloodTrafficKind } from './flooded-cluster.js';
import { HeapGrowthMeter } from './memory.js';
import { FuzzFailures, type FuzzResult } from './outcome.js';

type Target = readonly [name: string, target: readonly [protocol: string, flood: FloodTrafficKind]];

/**
 * Returns the fuzz targets for a protocol. A protocol that tolerates Byzantine nodes has one target. Any
 * other has two: one for malformed messages and one for forged messages.
 */
function getProtocolTargets(protocol: string): readonly Target[] {
  if (findManifest(protocol)?.faultModel.maxByzantineNodes !== undefined)
    return [[protocol, [protocol, 'forged-tolerated']]];
  return [
    [protocol, [protocol, 'bytes']],
    [`${protocol}-forged`, [protocol, 'forged']],
  ];
}

const floods = new Map(listProtocolNames().flatMap(getProtocolTargets));

/**
 * Names of all fuzz targets: the codec, and for each protocol a cluster in which one of four voters floods
 * the others.
 */
export const fuzzTargetNames: readonly string[] = ['codec', ...floods.keys()];

/**
 * Feeds `count` hostile inputs to a target. The same seed gives the same inputs. Throws `RangeError` for an
 * unknown target.
 */
export function runFuzzTarget(target: string, seed: number, count: number): FuzzResult {
  if (target === 'codec') return fuzzCodec(seed, count);
  const flood = floods.get(target);
  if (flood === undefined) throw new RangeError(`Unknown fuzz target ${target}.`);
  return new FloodedCluster(flood[0], flood[1], seed).flood(count);
}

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
function fuzzCodec(seed: number, count: number): FuzzResult {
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
