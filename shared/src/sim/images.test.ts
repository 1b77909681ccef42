import process from 'node:process';
import { describe, expect, it } from 'vitest';
import { runnableProtocols } from '../facts.js';
import { findProtocol } from '../registry.js';
import { faultKinds } from './fault-kinds.js';
import { runSeed } from './run-seed.js';

/** More of them, and longer: `npm run sim -- --images`. */
const seeds = process.env['QUORATE_FULL'] === '1' ? 12 : 4;
const steps = 300;
/** Lulls take most of a short seed's time, and do nothing to a host that other faults don't. */
const faults = new Set(faultKinds.filter((kind) => kind !== 'lulls'));

describe('hosts that go on from images in the middle of a run', () => {
  it.each(runnableProtocols())(
    'do and tell what the others would have: %s',
    (name) => {
      const protocol = findProtocol(name);
      if (protocol === null) throw new Error(`there is no ${name}`);
      let images = 0;
      for (let seed = 1; seed <= seeds; seed++) {
        const report = runSeed({ protocol, nodes: 3, seed, steps, faults, images: true });
        expect([seed, report.rule, report.why]).toEqual([seed, null, '']);
        images += report.images;
      }
      // Some nodes are down then, or their disks take longer than the pause.
      expect(images).toBeGreaterThan(seeds);
    },
    300_000,
  );
});
