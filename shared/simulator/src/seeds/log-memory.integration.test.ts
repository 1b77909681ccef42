import { listProtocolNames } from '@quorate/protocols/manifest';
import { isFull } from '@quorate/protocols/testing/suite.js';
import type { DiskAreaContents } from '@quorate/runtime';
import { expect, test } from 'vitest';
import { startSeedCluster } from '../../testing/seed-cluster.js';
import { simulatedProtocols } from '../simulated.js';
import { simulatedRunId } from './seed-cluster.js';

const commandBytes = 250 * 1024;
const commands = 100;

// PBFT bounds its log with watermarks instead.
test.each(listProtocolNames('log').filter((name) => (isFull ? name !== 'pbft' : name === 'raft')))(
  '%s: keeps the log below 20 MiB even with large commands',
  (name) => {
    const protocol = simulatedProtocols[name];
    const protocolOptions = protocol.parseOptions({ commandBytesMax: 256 * 1024 });
    const cluster = startSeedCluster(protocol, 3, { protocolOptions });
    let answered = 0;
    const put = (): void =>
      cluster.nodes[0]?.request('propose', new Uint8Array(commandBytes), simulatedRunId, (answer) => {
        // The store rejects these commands, but they still occupy the log.
        expect(answer).toEqual({ ok: false, error: 'bad-command' });
        answered += 1;
        if (answered < commands) put();
      });
    cluster.run(1_000);
    put();
    cluster.run(60_000);
    expect(cluster.violation).toBeNull();
    expect(answered).toBe(commands);
    for (const node of cluster.nodes) {
      const areas: DiskAreaContents[] = [];
      node.crash();
      node.disk.open(`${simulatedRunId}/server`, (_error, area) => areas.push(area));
      cluster.run(61_000);
      const kept = areas[0]?.log.length ?? 0;
      expect(kept).toBeGreaterThan(0);
      // Up to 16 MiB since the last snapshot, plus 4 MiB of trailing entries.
      expect(kept * commandBytes).toBeLessThan(20 * 1024 * 1024);
    }
  },
);
