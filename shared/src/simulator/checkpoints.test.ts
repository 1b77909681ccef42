import process from 'node:process';
import { describe, expect, it } from 'vitest';
import { listProtocolNames } from '../manifest.js';
import { findProtocol } from '../registry.js';
import { faultKinds } from './faults/fault-kinds.js';
import { runSeedSimulation } from './seeds/run-seed.js';

/** Number of seeds to test. For more and longer runs, use `npm run sim -- --checkpoints`. */
const seeds = process.env['QUORATE_FULL'] === '1' ? 12 : 4;
const steps = 300;
/**
 * The fault kinds to inject. Fault-free periods are left out, because they would take up most of a short run.
 */
const faults = new Set(faultKinds.filter((kind) => kind !== 'stable-periods'));

describe('runtimes restored from checkpoints mid-run', () => {
  it.each(listProtocolNames())(
    '%s: behave exactly like runtimes that were never restored',
    (name) => {
      const protocol = findProtocol(name);
      if (protocol === null) throw new Error(`there is no ${name}`);
      let checkpoints = 0;
      for (let seed = 1; seed <= seeds; seed++) {
        const report = runSeedSimulation({ protocol, nodes: 3, seed, steps, faults, checkpoints: true });
        expect([seed, report.invariant, report.reason]).toEqual([seed, null, '']);
        checkpoints += report.checkpoints;
      }
      // Some nodes are down at that time, or their disks take longer than the pause.
      expect(checkpoints).toBeGreaterThan(seeds);
    },
    300_000,
  );
});
