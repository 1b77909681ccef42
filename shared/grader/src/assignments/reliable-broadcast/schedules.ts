import { nextBoolean, nextInt, pickRandom, shuffled } from '@quorate/protocols/core';
import { getMajority } from '../common/rules.js';
import {
  allowWork,
  awkwardTexts,
  expectCompletion,
  longOutageMs,
  sampleBroadcast,
  scheduleBroadcasts,
  secondWithSlackMs,
} from '../common/workload.js';
import { type RandomFaultKind, runWithFaults } from '../harness/nemesis.js';
import type { AssignmentsText } from '../languages.js';
import { type BroadcastCluster, deadlineMs } from './formats.js';
import type { LinkMonitor } from './link-monitor.js';

/** The limits in the statement. */
const maxBroadcasts = { total: 300, atOnce: 70 };

export function runRandomly(cluster: BroadcastCluster, faults: readonly RandomFaultKind[]): void {
  const { random, nodes } = cluster;
  const durationMs = faults.length === 0 ? 40 : pickRandom(random, [300, 1_000, 2_000]);
  scheduleBroadcasts(cluster, nextInt(random, 2, Math.ceil(30 / nodes.length)), durationMs);
  runWithFaults(cluster, faults, durationMs);
}

/**
 * Sends a series of broadcasts, and temporarily drops every copy of a different one for each node. Senders
 * receive duplicated acknowledgements for all other peers and ids, including similar ones such as r1 and r10.
 */
export function loseOneBroadcast(cluster: BroadcastCluster): void {
  const { random, nodes, network } = cluster;
  const ids = shuffled(
    random,
    Array.from({ length: 11 }, (_, i) => `r${i + 1}`),
  );
  const origins = shuffled(random, nodes).slice(0, nextInt(random, 1, 2));
  network.route = ({ to, message }) =>
    message.type === 'Data' && message.id === ids[nodes.indexOf(to)] ? 'drop' : 'deliver';
  network.faultRates = { drop: 0, duplicate: 0.3, delay: 0 };
  scheduleBroadcasts(cluster, ids.length, pickRandom(random, [1, 200]), origins);
  cluster.start();
  cluster.runFor(secondWithSlackMs + 400);
}

/** Broadcasts unusual values, which a peer receives only from retransmissions after a restart. */
export function broadcastAwkwardValues(cluster: BroadcastCluster): void {
  const [origin = 'n1', victim = 'n2'] = shuffled(cluster.random, cluster.nodes);
  for (const value of awkwardTexts)
    cluster.scheduleOptional(1, () => cluster.request(origin, { type: 'broadcast', value }));
  cluster.start();
  cluster.network.partition([victim]);
  cluster.runFor(100);
  cluster.expectProgress(deadlineMs, () =>
    cluster.checker.findPending(cluster.nodes.filter((node) => node !== victim)),
  );
  restart(cluster, cluster.nodes);
}

export function isolateOneNode(cluster: BroadcastCluster): void {
  scheduleBroadcasts(cluster, 1, 100);
  cluster.start();
  cluster.network.partition([pickRandom(cluster.random, cluster.nodes)]);
  cluster.runUntil(longOutageMs, allowWork(cluster, 15_000));
}

/** Partitions one node while the others receive a burst of requests. */
export function buildBacklog(cluster: BroadcastCluster): void {
  const [victim = 'n1', ...others] = shuffled(cluster.random, cluster.nodes);
  scheduleBroadcasts(cluster, maxBroadcasts.atOnce, 200, others);
  cluster.start();
  cluster.network.partition([victim]);
  cluster.runFor(250);
}

/** Loses both ends of two bursts. The copies for a node that stays down must not crowd out their retransmission. */
export function loseWithinBacklog(cluster: BroadcastCluster): void {
  const { random, nodes, network } = cluster;
  const running = shuffled(random, nodes).slice(1);
  cluster.start(running);
  let before = 0;
  for (const count of [maxBroadcasts.atOnce, 40]) {
    const lost = [`r${before + 1}`, `r${before + count}`];
    before += count;
    scheduleBroadcasts(cluster, count, 200, running.slice(0, 1));
    network.route = ({ message }) => (lost.includes(message.id) ? 'drop' : 'deliver');
    cluster.runFor(250);
    network.clearFaults();
    cluster.expectProgress(deadlineMs);
  }
  // The last node has missed more than one burst, so it gets extra time to catch up.
  cluster.start();
  cluster.runFor(deadlineMs);
}

/**
 * Delays the copies of the first broadcast, while further requests keep arriving. Those copies arrive long after
 * a retransmission has replaced them, when a node may have discarded the id.
 */
export function delayDuplicates(cluster: BroadcastCluster): void {
  const { random, nodes, network } = cluster;
  const origin = pickRandom(random, nodes);
  let remaining = maxBroadcasts.total;
  const broadcast = (count: number, intervalMs: number) => {
    for (let i = 0; i < count; i++) {
      cluster.request(origin, sampleBroadcast(random));
      remaining -= 1;
      cluster.runFor(intervalMs);
    }
  };
  let repeatOldest: (() => void) | undefined;
  cluster.onStep(({ node, input }) => {
    if (input.kind === 'message' && node !== origin)
      repeatOldest ??= () => cluster.sendAs(input.from, node, input.message);
  });
  network.route = ({ message }) => (message.id === 'r1' ? 'hold' : 'deliver');
  cluster.start();
  broadcast(40, 40);
  network.route = () => 'deliver';
  const isSpent = allowWork(cluster, 12_000);
  while (remaining > 1) {
    cluster.expectProgress(deadlineMs);
    // A run's work is limited per second, so a program with a large state gets more time.
    broadcast(Math.min(5, remaining - 1), isSpent() ? 150 : 20);
  }
  cluster.runUntil(longOutageMs, allowWork(cluster, 4_000));
  broadcast(1, 100);
  repeatOldest?.();
}

function restart(cluster: BroadcastCluster, nodes: readonly string[]): void {
  for (const node of nodes) cluster.crash(node);
  cluster.runFor(1);
  cluster.start(nodes);
}

/**
 * Passes a broadcast along a chain of nodes. Each sender reaches only one peer, and crashes once that peer has
 * received the broadcast. The last node of the chain may then restart before it reaches any other.
 */
export function crashSenders(
  cluster: BroadcastCluster,
  monitor: LinkMonitor,
  text: AssignmentsText['reliableBroadcast'],
  { restarts }: { restarts: boolean },
): void {
  const { random, nodes, network } = cluster;
  const crashCount = nextInt(random, restarts ? 0 : 1, Math.floor((nodes.length - 1) / 2));
  const [origin = 'n1', ...relays] = shuffled(random, nodes).slice(0, crashCount + 1);
  const allowsReplies = nextBoolean(random, 0.5);
  const chain = [origin, ...relays];
  const isNext = (from: string, to: string) => to === relays[chain.indexOf(from)];
  network.route = ({ from, to }) =>
    isNext(from, to) || (allowsReplies && isNext(to, from)) ? 'deliver' : 'drop';
  network.faultRates = { drop: 0, duplicate: pickRandom(random, [0, 1]), delay: 0 };
  cluster.start();
  const id = cluster.request(origin, sampleBroadcast(random));
  const pause = () => {
    if (nextBoolean(random, 0.6)) cluster.runFor(pickRandom(random, [30, 150, 1_100]));
  };
  let sender = origin;
  for (const relay of relays) {
    cluster.runUntil(2 * secondWithSlackMs, () => monitor.hasReceived(relay, id));
    pause();
    cluster.crash(sender);
    sender = relay;
  }
  const hasOnlyCopy = monitor.hasReceived(sender, id);
  for (let i = restarts ? nextInt(random, 1, 3) : 0; i > 0; i--) {
    restart(cluster, [sender]);
    pause();
  }
  network.clearFaults();
  expectCompletion(cluster, deadlineMs);
  // The remaining nodes must not wait for the crashed ones.
  cluster.request(sender, sampleBroadcast(random));
  expectCompletion(cluster, deadlineMs);
  cluster.assume(hasOnlyCopy, text.notRelayed(sender));
}

/** Keeps the largest possible minority down while the other nodes broadcast over a lossy network. */
export function broadcastWithBareMajority(cluster: BroadcastCluster): void {
  const { random, nodes, network } = cluster;
  const majority = shuffled(random, nodes).slice(0, getMajority(nodes));
  scheduleBroadcasts(cluster, Math.ceil(200 / (nodes.length * nodes.length)), 300, majority);
  network.faultRates = { drop: 0.5, duplicate: 0.2, delay: 0 };
  cluster.start(majority);
  cluster.runFor(300);
  network.clearFaults();
  expectCompletion(cluster, deadlineMs);
}
