import { isDeepStrictEqual } from 'node:util';
import { listProtocolNames } from '@quorate/protocols/manifest';
import { expect, test } from 'vitest';
import { simulatedProtocols } from '../simulated.js';
import { sampleProtocolOptions } from './swarm.js';

test.each(listProtocolNames())(
  'at least half of the seeds run %s with the options that users run with',
  (name) => {
    const protocol = simulatedProtocols[name];
    const sampled = Array.from({ length: 1_000 }, (_, seed) => sampleProtocolOptions(protocol, seed));
    const shareOf = (...given: readonly object[]): number => {
      const wanted = given.map((options) => protocol.parseOptions(options));
      return (
        sampled.filter((options) => wanted.some((each) => isDeepStrictEqual(each, options))).length /
        sampled.length
      );
    };
    expect(shareOf({})).toBeGreaterThan(0.3);
    expect(shareOf(protocol.freeClusterOptions)).toBeGreaterThan(0.15);
    expect(shareOf({}, protocol.freeClusterOptions)).toBeGreaterThanOrEqual(0.5);
    expect(shareOf({}, protocol.freeClusterOptions)).toBeLessThan(0.6);
  },
);
