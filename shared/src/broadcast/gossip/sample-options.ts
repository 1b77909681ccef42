import { type NumberOption, nextChance, nextFloat, pick, power, type RandomState } from '../../core/index.js';
import { fanOutPeers, type GossipOptions, minAntiEntropyMs, optionSpecs, parseOptions } from './options.js';

/** Samples random gossip options for one simulation from their full ranges. */
export function sampleOptions(random: RandomState): GossipOptions {
  const sampled: { [name: string]: unknown } = {};
  for (const [name, option] of Object.entries<NumberOption | boolean>(optionSpecs))
    sampled[name] = typeof option === 'boolean' ? nextChance(random, 0.4) : sampleNumber(random, option);
  const antiEntropyMs = Number(sampled['antiEntropyMs']);
  return parseOptions({
    ...sampled,
    variant: pick(random, ['plumtree', 'plumtree', 'plumtree', 'plumtree', 'flooding', 'fan-out']),
    fanOutAmong: pick(random, fanOutPeers),
    passiveWalkLength: Math.min(Number(sampled['passiveWalkLength']), Number(sampled['activeWalkLength'])),
    antiEntropyMs: antiEntropyMs === 0 ? 0 : Math.max(antiEntropyMs, minAntiEntropyMs),
    storedBytesMax: Math.max(Number(sampled['storedBytesMax']), Number(sampled['payloadBytesMax'])),
  });
}

/**
 * Returns the default half of the time. Otherwise returns one end of the range or a log-uniform value within
 * it.
 */
function sampleNumber(random: RandomState, { defaultValue, min, max }: NumberOption): number {
  if (nextChance(random, 0.5)) return defaultValue;
  if (nextChance(random, 0.4)) return pick(random, [min, max]);
  const lowest = Math.max(1, min);
  return Math.round(lowest * power(max / lowest, nextFloat(random)));
}
