import { findFacts, runnableProtocols } from '../src/facts.js';
import { fuzzCodec } from './codec.js';
import { type Flood, FloodedGroup } from './group.js';
import type { Outcome } from './outcome.js';

type Target = readonly [name: string, target: readonly [protocol: string, flood: Flood]];

/** A protocol that tolerates Byzantine nodes has one target; any other has one for malformed and one for forged messages. */
function targetsOf(protocol: string): readonly Target[] {
  if (findFacts(protocol)?.bears.liars !== undefined) return [[protocol, [protocol, 'lies-borne']]];
  return [
    [protocol, [protocol, 'bytes']],
    [`${protocol}-lies`, [protocol, 'lies']],
  ];
}

const floods = new Map(runnableProtocols().flatMap(targetsOf));

/**
 * Names of all fuzz targets: the codec, and for each protocol a cluster in which one of four voters floods
 * the others.
 */
export const targets: readonly string[] = ['codec', ...floods.keys()];

/**
 * Feeds `count` hostile inputs to a target. The same seed gives the same inputs. Throws `RangeError` for an
 * unknown target.
 */
export function fuzzTarget(target: string, seed: number, count: number): Outcome {
  if (target === 'codec') return fuzzCodec(seed, count);
  const flood = floods.get(target);
  if (flood === undefined) throw new RangeError(`Unknown fuzz target ${target}.`);
  return new FloodedGroup(flood[0], flood[1], seed).flood(count);
}
