import type { BrowserContext } from '@playwright/test';
import { insecureHostname } from '../../support/harness.js';
import type { RunningServer } from '../../support/server.js';
import { describeMachine } from '../browser.js';
import { Cluster } from '../cluster.js';
import { measureLatency, measureThroughput, warmUp } from '../commits.js';
import type { RaftOptions } from '../options.js';
import { type BaselineResult, measureBaseline } from '../quorum.js';
import { log, type StorageSetup } from '../report-parts.js';
import { median, summariseSamples } from '../statistics.js';
import { measureFailovers } from './failover.js';
import type { RaftResult, StorageSetupResult } from './report.js';

/**
 * Runs the Raft benchmark. A baseline without a protocol is measured before and after it, because the
 * machine's speed varies over time.
 */
export async function benchmarkRaft(
  context: BrowserContext,
  server: RunningServer,
  options: RaftOptions,
): Promise<RaftResult> {
  const { tabs, size } = options;
  const machine = await describeMachine(context);
  log('raw links and quorum');
  const before = await measureBaseline(context, tabs, size);
  log(`quorum: ${median(before.quorumMs).toFixed(1)} ms, ${Math.round(before.valuesPerSecond)} values/s`);
  const origins = [
    await measureOrigin(context, server.url, 'opfs', options),
    await measureOrigin(context, `http://${insecureHostname}:${server.port}`, 'indexeddb', options),
  ];
  const failoverMs = await measureAllFailovers(context, server.url, options);
  log('raw links and quorum again');
  const after = await measureBaseline(context, tabs, size);
  return { machine, tabs, size: size.name, raw: pooled(before, after), origins, failoverMs };
}

function pooled(before: BaselineResult, after: BaselineResult): RaftResult['raw'] {
  return {
    roundTripMs: summariseSamples([...before.roundTripMs, ...after.roundTripMs]),
    workerRoundTripMs: summariseSamples([...before.workerRoundTripMs, ...after.workerRoundTripMs]),
    quorumMs: summariseSamples([...before.quorumMs, ...after.quorumMs]),
    flushMs: summariseSamples([...before.flushMs, ...after.flushMs]),
    valuesPerSecond: (before.valuesPerSecond + after.valuesPerSecond) / 2,
  };
}

async function measureOrigin(
  context: BrowserContext,
  url: string,
  origin: StorageSetup,
  { tabs, size }: RaftOptions,
): Promise<StorageSetupResult> {
  const meshMs: number[] = [];
  for (let i = 1; i < size.meshes; i += 1) {
    const cluster = await Cluster.open(context, url, tabs);
    meshMs.push(cluster.meshMs);
    await cluster.close();
  }
  const cluster = await Cluster.open(context, url, tabs);
  meshMs.push(cluster.meshMs);
  await cluster.start('raft');
  await warmUp(await cluster.leader(), size);
  log(`${origin}: commit latency`);
  const leader = await measureLatency(await cluster.leader(), size);
  const follower = await measureLatency(await cluster.follower(), size);
  log(`${origin}: throughput`);
  const leaderLoad = await measureThroughput(await cluster.leader(), size);
  const followerLoad = await measureThroughput(await cluster.follower(), size);
  await cluster.close();
  log(
    `${origin}: ${median(leader.tookMs).toFixed(1)} ms at the leader's tab, ` +
      `${median(follower.tookMs).toFixed(1)} ms at another; ${Math.round(leaderLoad.perSecond)}/s, ` +
      `${Math.round(followerLoad.perSecond)}/s`,
  );
  return {
    origin,
    meshMs,
    leader: { ...summariseSamples(leader.tookMs), elections: leader.elections },
    follower: { ...summariseSamples(follower.tookMs), elections: follower.elections },
    leaderPerSecond: leaderLoad.perSecond,
    followerPerSecond: followerLoad.perSecond,
  };
}

async function measureAllFailovers(
  context: BrowserContext,
  url: string,
  { tabs, size }: RaftOptions,
): Promise<RaftResult['failoverMs']> {
  const cluster = await Cluster.open(context, url, tabs);
  await cluster.start('raft');
  log('failover: leaders closed');
  const closed = await measureFailovers(cluster, 'closed', size.failovers);
  log(`failover: ${closed.map(Math.round).join(', ')} ms; leaders killed`);
  const killed = await measureFailovers(cluster, 'killed', size.failovers);
  log(`failover: ${killed.map(Math.round).join(', ')} ms`);
  await cluster.close();
  return { closed: summariseSamples(closed), killed: summariseSamples(killed) };
}
