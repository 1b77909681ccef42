import type { BrowserContext } from '@playwright/test';
import { byzantineQuorumSize, majority } from '@quorate/shared/core';
import type { Json } from '../../../client/src/api/types.js';
import { recordConnections } from '../../support/connections.js';
import { insecureHostname } from '../../support/harness.js';
import type { RunningServer } from '../../support/server.js';
import { generousRaftTimeouts } from '../../support/tabs.js';
import { Cluster } from '../cluster.js';
import { measureLatency, measureThroughput, warmUp } from '../commits.js';
import type { BenchSampleSizes, ProtocolComparisonOptions } from '../options.js';
import { measureQuorumRoundTrips } from '../quorum.js';
import { log, type StorageSetup } from '../report-parts.js';
import { summariseSamples } from '../statistics.js';
import { measureTraffic } from '../traffic.js';
import {
  type ClusterBenchmarkResult,
  formatClusterTable,
  type ProtocolResult,
  type ProtocolVariant,
  protocolVariants,
  type QuorumKind,
} from './report.js';

/**
 * A long PBFT view timeout, so that a stall on a busy machine does not make a replica start a view change and
 * drop out of the measurement.
 */
const longViewTimeout = { viewTimeoutMs: 10_000 } as const;

const startOptions: {
  readonly [kind in ProtocolVariant]: {
    readonly protocol: Exclude<ProtocolVariant, 'tentative'>;
    readonly options: Json;
  };
} = {
  raft: { protocol: 'raft', options: generousRaftTimeouts },
  'multi-paxos': { protocol: 'multi-paxos', options: generousRaftTimeouts },
  zab: { protocol: 'zab', options: { tickMs: generousRaftTimeouts.heartbeatMs } },
  pbft: { protocol: 'pbft', options: longViewTimeout },
  tentative: { protocol: 'pbft', options: { ...longViewTimeout, tentativeExecution: true } },
};

/**
 * Benchmarks every protocol at each cluster size, in a secure context and optionally on plain HTTP. Each
 * measurement uses fresh tabs.
 */
export async function benchmarkProtocols(
  context: BrowserContext,
  server: RunningServer,
  { tabs: clusterSizes, size, secure }: ProtocolComparisonOptions,
): Promise<readonly ClusterBenchmarkResult[]> {
  await recordConnections(context);
  const urls = { opfs: server.url, indexeddb: `http://${insecureHostname}:${server.port}` } as const;
  const origins: readonly StorageSetup[] = secure ? ['opfs'] : ['opfs', 'indexeddb'];
  const measured: ClusterBenchmarkResult[] = [];
  for (const tabs of clusterSizes) {
    // Measure the baseline before and after, because the machine's speed varies over time.
    const before = await measureReferences(context, tabs, size);
    const runs: ProtocolResult[] = [];
    for (const origin of origins) {
      for (const kind of protocolVariants) {
        const cluster = await Cluster.open(context, urls[origin], tabs);
        const run = { kind, origin, ...(await measureRun(cluster, kind, size)) };
        await cluster.close();
        runs.push(run);
        log(
          `${tabs} tabs, ${origin}, ${kind}: ${run.leader.p50.toFixed(1)} ms, ${Math.round(run.perSecond)}/s`,
        );
      }
    }
    const after = await measureReferences(context, tabs, size);
    const pooled = (kind: QuorumKind) => ({
      quorum: quorumOf[kind](tabs),
      ...summariseSamples([...before[kind], ...after[kind]]),
    });
    const quorums = { majority: pooled('majority'), byzantine: pooled('byzantine') };
    const cluster = { tabs, quorums, runs };
    // Print each table now, because the full report may be half an hour away.
    log(formatClusterTable(cluster).join('\n'));
    measured.push(cluster);
  }
  return measured;
}

const quorumOf = { majority, byzantine: byzantineQuorumSize } as const;

/**
 * Measures the network round trip, without a protocol, to a majority and to a PBFT quorum, in milliseconds.
 * If both have the same size, it measures only once.
 */
async function measureReferences(
  context: BrowserContext,
  tabs: number,
  size: BenchSampleSizes,
): Promise<{ readonly [kind in QuorumKind]: readonly number[] }> {
  const quorums = [...new Set([quorumOf.majority(tabs), quorumOf.byzantine(tabs)])];
  const measured = await measureQuorumRoundTrips(context, tabs, quorums, size);
  const [majority = []] = measured;
  return { majority, byzantine: measured.at(-1) ?? [] };
}

async function measureRun(
  cluster: Cluster,
  kind: ProtocolVariant,
  size: BenchSampleSizes,
): Promise<Omit<ProtocolResult, 'kind' | 'origin'>> {
  const { protocol, options } = startOptions[kind];
  await cluster.start(protocol, options);
  await warmUp(await cluster.leader(), size);
  const leaderTab = await cluster.leader();
  const { result: leader, sent } = await measureTraffic(cluster.tabs, () => measureLatency(leaderTab, size));
  const other = await measureLatency(await cluster.follower(), size);
  const { perSecond } = await measureThroughput(await cluster.leader(), size);
  const puts = size.warmUp + size.commits;
  return {
    leader: { ...summariseSamples(leader.tookMs), elections: leader.elections },
    other: { ...summariseSamples(other.tookMs), elections: other.elections },
    sentPerCommit: { bytes: sent.bytes / puts, messages: sent.messages / puts },
    perSecond,
  };
}
