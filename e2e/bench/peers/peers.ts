import path from 'node:path';
import process from 'node:process';
import type { BrowserContext } from '@playwright/test';
import type { Json } from '../../../client/src/api/types.js';
import { root } from '../../support/root.js';
import { startServer } from '../../support/server.js';
import { patient, type Tab } from '../../support/tabs.js';
import { describeMachine } from '../browser.js';
import { Cluster } from '../cluster.js';
import { measureLatency, measureThroughput, warmUp } from '../commits.js';
import type { BenchSize, PeersOptions } from '../options.js';
import { type DurableFigures, measureDurable } from '../quorum.js';
import { summarise } from '../statistics.js';
import { startChromium } from './chromium.js';
import { startEtcd } from './etcd.js';
import { find, Processes } from './processes.js';
import type { PeersFigures } from './report.js';
import { measurePeer, type Peer, type WriteFigures } from './writes.js';
import { startZookeeper } from './zookeeper.js';

/**
 * Timeouts close to those of the compared system, or as long as allowed, so that a slow machine is not
 * mistaken for a failed leader.
 */
const ours = {
  raft: { name: 'Raft', options: patient },
  zab: { name: 'ZAB', options: { tickMs: 250, syncLimit: 20, initLimit: 100 } },
} as const satisfies { readonly [protocol: string]: { readonly name: string; readonly options: Json } };

type Say = (text: string) => void;

/**
 * Compares Raft with etcd and ZAB with ZooKeeper, and measures the bare replication loop before and after.
 * Only one system runs at a time. Throws `UsageError` if a required program is missing.
 */
export async function measurePeers({ tabs, size }: PeersOptions, say: Say): Promise<PeersFigures> {
  const etcd = find('etcd', '/usr/bin', 'etcd-server');
  const java = find('java', '/usr/bin', 'default-jre-headless');
  const classes = ['zookeeper.jar', 'slf4j-simple.jar'].map((jar) =>
    find(jar, '/usr/share/java', 'zookeeper'),
  );
  const processes = new Processes(path.join(root, 'e2e', 'dist'));
  const server = await startServer();
  process.once('exit', () => void server.stop());
  const inBrowser = async <Result>(
    measure: (context: BrowserContext) => Promise<Result>,
  ): Promise<Result> => {
    const result = await measure(await startChromium(processes));
    await processes.stop();
    return result;
  };
  const measureCluster = async (protocol: keyof typeof ours): Promise<WriteFigures> =>
    told(await inBrowser((context) => measureOurs(context, server.url, protocol, tabs, size)), say);
  const measureBeside = async (starting: Promise<Peer>): Promise<WriteFigures> => {
    const figures = await measurePeer(await starting, size);
    await processes.stop();
    return told(figures, say);
  };
  try {
    const machine = await inBrowser(describeMachine);
    const before = await inBrowser((context) => measureDurable(context, tabs, size));
    const raft = await measureCluster('raft');
    const besideRaft = await measureBeside(startEtcd(processes, etcd, tabs));
    const zab = await measureCluster('zab');
    const besideZab = await measureBeside(startZookeeper(processes, { java, classes }, tabs));
    const after = await inBrowser((context) => measureDurable(context, tabs, size));
    const pairs = [
      { ours: raft, peer: besideRaft },
      { ours: zab, peer: besideZab },
    ];
    return { machine, tabs, size: size.name, bare: told(pooled(before, after), say), pairs };
  } finally {
    await server.stop();
    processes.end();
  }
}

function told(figures: WriteFigures, say: Say): WriteFigures {
  const { name, latency, perSecond } = figures;
  say(`${name}: ${latency.p50.toFixed(1)} ms, ${Math.round(perSecond)}/s`);
  return figures;
}

function pooled(before: DurableFigures, after: DurableFigures): WriteFigures {
  return {
    name: 'bare loop',
    latency: summarise([...before.tookMs, ...after.tookMs]),
    perSecond: (before.valuesPerSecond + after.valuesPerSecond) / 2,
    elections: 0,
  };
}

/** Measures a Quorate protocol from the leader's tab, which is in the foreground. */
async function measureOurs(
  context: BrowserContext,
  url: string,
  protocol: keyof typeof ours,
  tabs: number,
  size: BenchSize,
): Promise<WriteFigures> {
  const { name, options } = ours[protocol];
  const cluster = await Cluster.open(context, url, tabs);
  await cluster.start(protocol, options);
  await warmUp(await leaderInFront(cluster), size);
  const { tookMs, elections } = await measureLatency(await leaderInFront(cluster), size);
  const { perSecond } = await measureThroughput(await leaderInFront(cluster), size);
  await cluster.close();
  return { name, latency: summarise(tookMs), perSecond, elections };
}

async function leaderInFront(cluster: Cluster): Promise<Tab> {
  const leader = await cluster.leader();
  await leader.page.bringToFront();
  for (const { page } of cluster.tabs) {
    const state = page === leader.page ? 'visible' : 'hidden';
    await page.waitForFunction((wanted) => document.visibilityState === wanted, state, { polling: 50 });
  }
  return leader;
}
