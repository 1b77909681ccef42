import { findManifest, listProtocolNames } from '@quorate/protocols/manifest';
import { fuzzCodec } from './codec.js';
import { FloodedCluster, type FloodTrafficKind } from './flooded-cluster.js';
import type { FuzzResult } from './outcome.js';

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
