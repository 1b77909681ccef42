import { sampleGossipOptions } from '@quorate/simulator/samplers/broadcast.js';
import { expect, test } from 'vitest';
import { seedRandom } from '../../core/index.js';
import { type GossipOptions, limits, optionSpecs } from '../options.js';

test('randomly sampled options include the minimum, default and maximum of every option', () => {
  const sampled = Array.from({ length: 400 }, (_, seed) => sampleGossipOptions(seedRandom(seed, 'options')));
  for (const [name, option] of Object.entries({ ...optionSpecs, ...limits })) {
    const values = new Set(sampled.map((options) => options[name as keyof GossipOptions]));
    const ends = typeof option === 'boolean' ? [false, true] : Object.values(option);
    expect([name, ...ends.filter((end) => !values.has(end))]).toEqual([name]);
  }
});
