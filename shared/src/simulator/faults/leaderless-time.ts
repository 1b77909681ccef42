import { majority, nextFloat, seedRandom } from '../../core/index.js';
import { protocols } from '../../registry.js';
import { encodeOperation } from '../../store/index.js';
import { perfectNetwork } from '../cluster/network.js';
import { createSimulatedNodeIds, SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';

export type LeaderlessTimeOptions = {
  /** The lower end of the range from which election timeouts are sampled, in ms. */
  readonly minMs: number;
  readonly maxMs: number;
  /** Mean one-way message delay. A round trip is what the paper calls the broadcast time. */
  readonly messageMs: number;
};

const servers = 5;
/**
 * Delay between the starts of consecutive servers. If they started together with equal timeouts, they would
 * rarely elect a first leader.
 */
const startEveryMs = 20;
const retrySeedOffset = 1_000_000;
/** Maximum time to wait for a leader. */
const maxDowntimeMs = 10_000;

/**
 * Measures how long five Raft servers have no leader after their leader stops, in ms. This is one trial of
 * Figure 16 in the Raft paper. As in the paper, some servers lack the last entry and cannot be elected.
 */
export function measureLeaderlessTime(downtime: LeaderlessTimeOptions, seed: number): number {
  const cluster = openCluster(downtime, seed);
  const advance = (forMs: number, done?: () => boolean): void => {
    cluster.run(cluster.scheduler.nowMs + forMs, Number.POSITIVE_INFINITY, done);
    if (cluster.violation !== null)
      throw new Error(`${cluster.violation.invariant}: ${cluster.violation.reason}`);
  };
  for (const node of cluster.nodes) {
    node.start();
    advance(startEveryMs);
  }
  advance(maxDowntimeMs, () => cluster.leader !== null);
  const { leader } = cluster;
  // With equal timeouts, even the first election may never succeed.
  if (leader === null) return measureLeaderlessTime(downtime, seed + retrySeedOffset);
  // A server receives only heartbeats until its previous reply has arrived.
  const late = cluster.nodes.filter((node) => node !== leader).slice(majority(servers) - 1);
  const write = (value: number): void => {
    let isDone = false;
    const command = encodeOperation({ op: 'put', path: '/x', value });
    leader.request('propose', command, simulatedRunId, () => {
      isDone = true;
    });
    advance(maxDowntimeMs, () => isDone);
  };
  write(1);
  for (const { id } of late) cluster.network.clog(id, leader.id);
  write(2);
  write(3);
  advance((2 + nextFloat(seedRandom(seed, 'downtime'))) * (downtime.minMs / 2));
  leader.machine.freeze(Number.MAX_SAFE_INTEGER);
  const beganMs = cluster.scheduler.nowMs;
  advance(maxDowntimeMs, () => cluster.leader !== leader);
  return cluster.leader === leader ? maxDowntimeMs : cluster.scheduler.nowMs - beganMs;
}

/** Configures Raft as in the paper, without PreVote or CheckQuorum. */
function openCluster({ minMs, maxMs, messageMs }: LeaderlessTimeOptions, seed: number): SeedCluster {
  const protocol = protocols.raft;
  const nodes = createSimulatedNodeIds(servers);
  const options = protocol.parseOptions({ preVote: false, checkQuorum: false, inflightMessagesMax: 1 });
  // Bypass option parsing, because these timeouts are below the minimum for real disks.
  const timeouts = { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs: minMs / 2 };
  return new SeedCluster({
    protocol,
    nodes,
    voters: nodes,
    seed,
    network: {
      ...perfectNetwork,
      delayMinMs: (2 / 3) * messageMs,
      delayMaxMs: (4 / 3) * messageMs,
      isOrdered: true,
    },
    diskLatencyMaxMs: 0,
    protocolOptions: { ...(options as object), ...timeouts },
    transcript: null,
  });
}
