// @module-tag seeded

import { checkLinearizability, type HistoryLine } from '@quorate/checkers/linearizability';
import { type Command, decodeResult, type Json } from '@quorate/protocols/commands';
import { forEachSeed, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { encodeOperation } from '@quorate/runtime/store';
import { describe, expect, test } from 'vitest';
import { startSeedCluster } from '../../testing/seed-cluster.js';
import type { VirtualNode } from '../cluster/node.js';
import { simulatedRunId } from '../seeds/seed-cluster.js';
import { simulatedProtocols } from '../simulated.js';

const { 'multi-paxos': multiPaxos } = simulatedProtocols;

const path = '/lunch';

/**
 * Isolates the lease holder and runs its clock at `rate`. The other nodes overwrite a value while a client
 * keeps reading at the holder.
 */
function readWithSlowClock(seed: number, rate: number): 'stale' | 'fresh' {
  const protocolOptions = multiPaxos.parseOptions({ leaseReads: true, clockDriftPercent: 100 });
  const cluster = startSeedCluster(multiPaxos, 5, { seed, protocolOptions, respectsClockBound: false });
  const lines: HistoryLine[] = [];
  const ask = (node: VirtualNode, command: Command, value: Json, answered = (): void => undefined): void => {
    const op = lines.length + 1;
    const about = { op, process: node.id, f: command.op, key: path } as const;
    lines.push({ ...about, type: 'invoke', value, timeMs: cluster.scheduler.nowMs });
    const kind = command.op === 'get' ? 'read' : 'propose';
    node.request(kind, encodeOperation(command), simulatedRunId, (answer) => {
      const timeMs = cluster.scheduler.nowMs;
      if (!answer.ok) return void lines.push({ ...about, type: 'info', value, timeMs });
      const result = decodeResult(answer.result);
      const found = result.ok && result.op === 'get' ? result.value : value;
      lines.push({ ...about, type: 'ok', value: found, timeMs });
      answered();
    });
  };
  const run = (ms: number, done = (): boolean => false): boolean =>
    cluster.run(cluster.scheduler.nowMs + ms, done);

  run(5_000, () => cluster.leader !== null);
  const holder = cluster.leader;
  if (holder === null) throw new Error('there is no leader');
  ask(holder, { op: 'put', path, value: 'pizza' }, 'pizza');
  run(500);
  holder.driftClock(rate, 0, 100_000);
  const others = cluster.nodes.filter((node) => node !== holder);
  for (const { id } of others) {
    cluster.network.cut(id, holder.id);
    cluster.network.cut(holder.id, id);
  }
  for (const node of others) ask(node, { op: 'put', path, value: node.id }, node.id);
  const read = (): void => ask(holder, { op: 'get', path }, null, () => cluster.scheduler.schedule(20, read));
  read();
  run(3_000);
  cluster.heal();
  run(10_000);
  expect(cluster.violation).toBeNull();
  return checkLinearizability(lines, { order: 'lines' }).verdict === 'violated' ? 'stale' : 'fresh';
}

describe('reads at an isolated lease holder', () => {
  test("are stale, and detected as stale, if the lease holder's clock is ten times too slow", () => {
    expect(readWithSlowClock(1, 0.1)).toBe('stale');
  });

  test("are never stale while the lease holder's clock stays within the drift bound", () =>
    forEachSeed(listSeeds([1], 10), (seed) => expect(readWithSlowClock(seed, 1 / 2)).toBe('fresh')));
});
