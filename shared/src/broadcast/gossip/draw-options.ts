import { type NumberOption, nextChance, nextFloat, pick, power, type RandomState } from '../../core/index.js';
import { antiEntropyMsMin, fanOutPeers, type GossipOptions, known, parseOptions } from './options.js';

/** Samples random gossip options for one simulation from their full ranges. */
export function drawOptions(random: RandomState): GossipOptions {
  const drawn: { [name: string]: unknown } = {};
  for (const [name, option] of Object.entries<NumberOption | boolean>(known))
    drawn[name] = typeof option === 'boolean' ? nextChance(random, 0.4) : drawNumber(random, option);
  const antiEntropyMs = Number(drawn['antiEntropyMs']);
  return parseOptions({
    ...drawn,
    variant: pick(random, ['plumtree', 'plumtree', 'plumtree', 'plumtree', 'flooding', 'fan-out']),
    fanOutAmong: pick(random, fanOutPeers),
    passiveWalkLength: Math.min(Number(drawn['passiveWalkLength']), Number(drawn['activeWalkLength'])),
    antiEntropyMs: antiEntropyMs === 0 ? 0 : Math.max(antiEntropyMs, antiEntropyMsMin),
    storedBytesMax: Math.max(Number(drawn['storedBytesMax']), Number(drawn['payloadBytesMax'])),
  });
}

/**
 * Returns the default half of the time. Otherwise returns one end of the range or a log-uniform value within
 * it.
 */
function drawNumber(random: RandomState, { byDefault, min, max }: NumberOption): number {
  if (nextChance(random, 0.5)) return byDefault;
  if (nextChance(random, 0.4)) return pick(random, [min, max]);
  const lowest = Math.max(1, min);
  return Math.round(lowest * power(max / lowest, nextFloat(random)));
}
