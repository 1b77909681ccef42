import os from 'node:os';
import type { BrowserContext, Page } from '@playwright/test';
import { recordConnections } from '../../support/connections.js';
import { generousRaftTimeouts, openTab, type Tab } from '../../support/tabs.js';
import { Cluster } from '../cluster.js';
import { measureLatency, warmUp } from '../commits.js';
import type { BenchSampleSizes, TelemetryOptions } from '../options.js';
import { log } from '../report-parts.js';
import { type SampleSummary, summariseSamples } from '../statistics.js';
import { readTrafficStats, type TrafficCount } from '../traffic.js';

/**
 * The commit latency and load measured in one configuration of the benchmark, such as with or without
 * spectators.
 */
export type TelemetryScenarioResult = {
  readonly name: string;
  readonly commits: SampleSummary & { readonly elections: number };
  /** Utilisation of all the machine's cores, from 0 to 1. */
  readonly busy: number;
  /** CPU time of the main thread of the leader's page, as a fraction of the elapsed time. */
  readonly leaderBusy: number;
  /**
   * Mean telemetry traffic that each voting node sends per second, measured on the low-priority data channel.
   */
  readonly bulk: TrafficCount;
  readonly other: TrafficCount;
  readonly links: number;
};

export type TelemetryBenchmarkResult = {
  readonly tabs: number;
  readonly spectators: number;
  readonly size: string;
  readonly states: readonly TelemetryScenarioResult[];
};

/** Time for newly opened spectators to set up links, catch up on history and compile code. */
const settleMs = 15_000;
/** Number of pages opened concurrently. More would delay the cluster's heartbeats. */
const openAtOnce = 4;
/** How long a spectator may take to see the leader on a saturated machine. */
const leaderTimeoutMs = 240_000;

/**
 * Measures commit latency at the leader in five states:
 * - no spectators
 * - spectators in another room, which shows the cost of the pages alone
 * - spectators in this room
 * - the same spectators with rendering disabled
 * - no spectators again
 *
 * Election timeouts are long, because a saturated machine would otherwise keep changing leaders.
 */
export async function measureTelemetryOverhead(
  context: BrowserContext,
  url: string,
  { tabs, spectators, size }: TelemetryOptions,
): Promise<TelemetryBenchmarkResult> {
  await recordConnections(context);
  const cluster = await Cluster.open(context, url, tabs);
  const leader = await cluster.start('raft', generousRaftTimeouts);
  await warmUp(leader, size);
  const states: TelemetryScenarioResult[] = [];
  const measure = async (name: string): Promise<void> => {
    states.push(await measureState(name, cluster, size));
    const last = states.at(-1);
    log(`${name}: ${last?.commits.p50.toFixed(1)} ms, p95 ${last?.commits.p95.toFixed(1)} ms`);
  };
  await measure('no spectators');

  const elsewhere = await openTab(context, `${url}/?host=1&name=elsewhere`);
  const strangers = await openSpectators(context, url, await elsewhere.code(), spectators);
  await elsewhere.page.waitForTimeout(settleMs);
  await measure(`${spectators} spectators in another room`);
  await Promise.all([elsewhere, ...strangers].map((tab) => tab.close()));

  const watching = await openSpectators(context, url, await leader.code(), spectators);
  log(`${spectators} spectators are open`);
  const timeout = leaderTimeoutMs;
  for (const { page } of watching)
    await page.waitForFunction(() => window.quorate.status().leader !== null, undefined, { timeout });
  await leader.page.waitForTimeout(settleMs);
  await measure(`${spectators} spectators`);

  for (const { page } of watching) await stopDrawing(page);
  await measure(`${spectators} spectators, not rendering`);

  await Promise.all(watching.map((tab) => tab.close()));
  await leader.page.waitForTimeout(settleMs);
  await measure('no spectators again');
  await cluster.close();
  return { tabs, spectators, size: size.name, states };
}

async function openSpectators(
  context: BrowserContext,
  url: string,
  code: string,
  count: number,
): Promise<readonly Tab[]> {
  const tabs: Tab[] = [];
  while (tabs.length < count) {
    const opening = Array.from({ length: Math.min(openAtOnce, count - tabs.length) }, () =>
      openTab(context, `${url}/?room=${code}&watch=1`),
    );
    tabs.push(...(await Promise.all(opening)));
  }
  return tabs;
}

/** Disables rendering. The page keeps receiving and processing events. */
async function stopDrawing(page: Page): Promise<void> {
  await page.evaluate(() => {
    window.requestAnimationFrame = () => 0;
  });
}

async function measureState(
  name: string,
  cluster: Cluster,
  size: BenchSampleSizes,
): Promise<TelemetryScenarioResult> {
  const leader = await cluster.leader();
  const session = await leader.page.context().newCDPSession(leader.page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const workedMs = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1_000 * (metrics.find((metric) => metric.name === 'TaskDuration')?.value ?? 0);
  };
  const readCounters = async () => ({
    atMs: performance.now(),
    cores: readCpuCoreTimes(),
    workedMs: await workedMs(),
    sent: await Promise.all(cluster.tabs.map((tab) => readTrafficStats(tab))),
  });
  const before = await readCounters();
  const { tookMs, elections } = await measureLatency(leader, size);
  const after = await readCounters();
  await session.detach();
  const tookAllMs = after.atMs - before.atMs;
  const rate = (
    of: (sent: { readonly bulk: TrafficCount; readonly other: TrafficCount }) => number,
  ): number => {
    const sum = (all: typeof before.sent): number => all.reduce((total, sent) => total + of(sent), 0);
    return (1_000 * (sum(after.sent) - sum(before.sent))) / cluster.tabs.length / tookAllMs;
  };
  const { tabs } = await leader.room();
  return {
    name,
    commits: { ...summariseSamples(tookMs), elections },
    busy: (after.cores.busyMs - before.cores.busyMs) / (after.cores.allMs - before.cores.allMs),
    leaderBusy: (after.workedMs - before.workedMs) / tookAllMs,
    bulk: { bytes: rate(({ bulk }) => bulk.bytes), messages: rate(({ bulk }) => bulk.messages) },
    other: { bytes: rate(({ other }) => other.bytes), messages: rate(({ other }) => other.messages) },
    links: tabs.filter(({ link }) => link === 'direct').length,
  };
}

/** Returns the busy and total time of all the machine's cores since boot. */
export function readCpuCoreTimes(): { readonly busyMs: number; readonly allMs: number } {
  let busyMs = 0;
  let allMs = 0;
  for (const { times } of os.cpus()) {
    const { user, nice, sys, irq, idle } = times;
    busyMs += user + nice + sys + irq;
    allMs += user + nice + sys + irq + idle;
  }
  return { busyMs, allMs };
}
