import { type AnyProtocol, type NodeId, nextFloat, type RunId, seedRandom } from '../../core/index.js';
import { realTimeTraceOptions } from '../../runtime/index.js';
import { createIdealisedCrypto, type SimulatedIdentity } from '../cluster/crypto.js';
import { perfectNetwork, VirtualNetwork } from '../cluster/network.js';
import { type ClusterListeners, VirtualCluster } from '../cluster/virtual-cluster.js';

/** Interval between trace flushes in slow motion, in ms. It is short enough for smooth animation. */
const slowTraceEveryMs = 33;

export type InteractiveClusterOptions = {
  /** The room code and the run's id. Every signature covers both. */
  readonly room: string;
  readonly run: RunId;
  readonly protocol: AnyProtocol;
  /** The result of `protocol.parseOptions`. */
  readonly protocolOptions: unknown;
  readonly identities: readonly SimulatedIdentity[];
  /** The initial voters. */
  readonly voters: readonly NodeId[];
  /** The nodes that run a server, by default the voters. The others are only clients. */
  readonly servers?: readonly NodeId[];
  readonly seed: number;
};

/**
 * Creates and starts a cluster that resembles tabs on a good local network: links are ordered and lossless,
 * and messages and disk flushes take a millisecond or two.
 */
export function startInteractiveCluster(
  { room, identities, ...options }: InteractiveClusterOptions,
  listeners: ClusterListeners,
): VirtualCluster {
  const { seed, voters, servers = voters } = options;
  const nodes = identities.map(({ id }) => id);
  const publicKey = (node: NodeId) => identities.find(({ id }) => id === node)?.publicKey;
  const cluster = new VirtualCluster({
    ...options,
    ...listeners,
    nodes,
    servers,
    createNetwork: (context) =>
      new VirtualNetwork({ ...context, nodes, random: seedRandom(seed, 'network') }),
    flushMs: (random) => 0.5 + 2 * nextFloat(random),
    configureNode: (node) => ({
      ...node,
      traceEveryMs: (speed) => (speed < 1 ? slowTraceEveryMs : realTimeTraceOptions.traceEveryMs),
    }),
    configureRuntime: ({ ports, ...runtime }) => ({
      ...runtime,
      room,
      ports: { ...ports, crypto: { ...createIdealisedCrypto(runtime.self), publicKey } },
    }),
  });
  cluster.network.conditions = { ...perfectNetwork, isOrdered: true };
  for (const node of cluster.nodes) node.start();
  return cluster;
}
