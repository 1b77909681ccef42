import { seedRandom } from '@quorate/protocols/core';
import { mutateValue } from '@quorate/simulator/fuzz';
import { expect, it } from 'vitest';
import { buildFinishedRun } from '../../workbench/recordings/finished-run.js';
import { RecordedCluster } from '../recorded-cluster.js';
import { parseRecording, serialiseRecording, UnreadableRecordingError } from './json-lines.js';
import type { RecordedRun } from './recorded-run.js';
import { toShiViz } from './shiviz.js';
import { runSimulationFromSeed } from './simulated-run.js';

const rounds = 80;

/** Runs all the processing that a page does when it opens a recording. */
function show(recorded: RecordedRun): void {
  const cluster = new RecordedCluster(recorded);
  buildFinishedRun(recorded);
  cluster.safety();
  toShiViz(recorded);
}

it.each(['raft', 'gossip'])(
  'opening a %s recording with a corrupted line never causes an unexpected error',
  (protocol) => {
    const params = new URLSearchParams({ protocol, nodes: '4', seed: '5', steps: '100', until: '900' });
    const lines = serialiseRecording(runSimulationFromSeed(params).recorded).slice(0, 250);
    const random = seedRandom(1, protocol);
    let refused = 0;
    for (let round = 0; round < rounds; round++) {
      const changed = [...lines];
      const at = round % 10 === 0 ? 0 : Math.floor((round / rounds) * lines.length);
      const other: unknown = JSON.parse(lines.at(-1) ?? '');
      changed[at] = JSON.stringify(mutateValue(random, JSON.parse(lines[at] ?? ''), other)) ?? '';
      try {
        show(parseRecording(changed.join('\n')).recorded);
      } catch (error) {
        if (!(error instanceof UnreadableRecordingError)) throw error;
        refused += 1;
      }
    }
    expect(refused).toBeGreaterThan(rounds / 10);
    expect(refused).toBeLessThan(rounds);
  },
);
