import process from 'node:process';
import type { BrowserContext } from '@playwright/test';
import { insecureHostname } from '../support/harness.js';
import { type RunningServer, startServer } from '../support/server.js';
import { createProfile, describeMachine } from './browser.js';
import { Cluster } from './cluster.js';
import { measureLatency, measureThroughput, warmUp } from './commits.js';
import { measureCpuCost } from './cost/cost.js';
import { formatCostReport } from './cost/report.js';
import {
  type BenchOptions,
  parseOptions,
  type RaftOptions,
  type SystemComparisonOptions,
  UsageError,
  usage,
} from './options.js';
import { compareWithOtherSystems } from './peers/peers.js';
import { formatComparisonJson, formatComparisonReport } from './peers/report.js';
import { benchmarkProtocols } from './protocols/protocols.js';
import { formatProtocolsJson, formatProtocolsReport } from './protocols/report.js';
import { type BaselineResult, measureBaseline } from './quorum.js';
import { measureFailovers } from './raft/failover.js';
import { formatRaftJson, formatRaftReport, type RaftResult, type StorageSetupResult } from './raft/report.js';
import { formatRenderingReport, measureRendering } from './rendering.js';
import type { StorageSetup } from './report-parts.js';
import { median, summariseSamples } from './statistics.js';
import { formatTelemetryReport } from './telemetry/report.js';
import { measureTelemetryOverhead } from './telemetry/telemetry.js';

/** Writes progress to stderr, so that stdout contains only the report. */
function log(text: string): void {
  process.stderr.write(`${text}\n`);
}

async function main(args: readonly string[]): Promise<void> {
  const options = parseOptions(args);
  if (options === null) return void process.stdout.write(`${usage}\n`);
  if (options.what === 'peers') {
    const figures = await compareWithOtherSystems(options, log);
    return void process.stdout.write(
      `${options.json ? formatComparisonJson(figures) : formatComparisonReport(figures)}\n`,
    );
  }
  const profile = await createProfile();
  const server = await startServer();
  try {
    const context = await profile.context();
    process.stdout.write(`${await report(context, server, options)}\n`);
  } finally {
    await profile.close();
    await server.stop();
  }
}

async function report(
  context: BrowserContext,
  server: RunningServer,
  options: Exclude<BenchOptions, SystemComparisonOptions>,
): Promise<string> {
  if (options.what === 'telemetry') {
    const machine = await describeMachine(context);
    const figures = { machine, ...(await measureTelemetryOverhead(context, server.url, options, log)) };
    return options.json ? JSON.stringify(figures, null, 2) : formatTelemetryReport(figures);
  }
  if (options.what === 'cost') {
    const machine = await describeMachine(context);
    const figures = { machine, states: await measureCpuCost(server.url, options, log) };
    return options.json ? JSON.stringify(figures, null, 2) : formatCostReport(figures);
  }
  if (options.what === 'rendering') {
    const machine = await describeMachine(context);
    const figures = { machine, ...(await measureRendering(context, options, log)) };
    return options.json ? JSON.stringify(figures, null, 2) : formatRenderingReport(figures);
  }
  if (options.what === 'protocols') {
    const machine = await describeMachine(context);
    const clusters = await benchmarkProtocols(context, server, options, log);
    const figures = { machine, size: options.size.name, clusters };
    return options.json ? formatProtocolsJson(figures) : formatProtocolsReport(figures);
  }
  const figures = await measureAll(context, server, options);
  return options.json ? formatRaftJson(figures, options) : formatRaftReport(figures);
}

/**
 * Runs the Raft benchmark. A baseline without a protocol is measured before and after it, because the
 * machine's speed varies over time.
 */
async function measureAll(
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

main(process.argv.slice(2)).catch((error: unknown) => {
  if (error instanceof UsageError) log(error.message);
  else console.error(error);
  process.exitCode = 1;
});
