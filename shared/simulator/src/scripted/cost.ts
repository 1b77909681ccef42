import { assert, type CostModel, type NodeId } from '@quorate/protocols/core';
import { listProtocolNames, type ProtocolName } from '@quorate/protocols/manifest';
import { simulatedProtocols } from '../simulated.js';
import { openCostMeasurementCluster, takeMessageAndWriteCounts } from './quiet-cluster.js';
import type { ScriptedAnswer, ScriptedCluster } from './scripted-cluster.js';

/**
 * The messages, delays and disk writes needed to commit one command, summed over all nodes. Only messages
 * between different nodes count.
 */
export type CommandCost = {
  /** The latency from a request to its answer, counted in one-way message delays. */
  readonly delays: number;
  /** Number of messages sent before the client gets its answer. `bytes` is their total size. */
  readonly messages: number;
  readonly bytes: number;
  /**
   * Number of messages sent after the client has its answer, through which the other nodes learn of the
   * commit.
   */
  readonly messagesAfter: number;
  /** Number of separate durable writes. */
  readonly writes: number;
};

/** A protocol whose cost is measured, and the cluster sizes at which that is done. */
export type MeasuredProtocol = CostModel & {
  readonly name: ProtocolName;
  readonly sizes: readonly number[];
  /** The cluster size for the measurement under load, or null if the protocol decides only one value. */
  readonly sizeUnderLoad: number | null;
};

/** Returns the protocols that have a cost model. */
export function listMeasuredProtocols(): readonly MeasuredProtocol[] {
  return listProtocolNames().flatMap((name) => {
    const { kind, cost, faultModel } = simulatedProtocols[name];
    if (cost === undefined) return [];
    // Tolerating a Byzantine node takes four nodes.
    const [sizes, size] = faultModel.maxByzantineNodes === undefined ? [[3, 4, 5, 7], 5] : [[4, 5, 7], 4];
    return [{ ...cost, name, sizes, sizeUnderLoad: kind === 'decision' ? null : size }];
  });
}

const commands = 9;
const messageMs = 1;
/** Maximum wait for an answer, and the time allowed for follow-up messages, in ms. */
const [answerMs, settleMs] = [200_000, 30];

/**
 * Measures the cost of a single command in virtual time, submitted at the leader's node or at another.
 * Messages take 1 ms and writes take none, so the latency equals the number of message delays.
 */
export function measureSingleCommandCost(
  protocol: ProtocolName,
  nodes: number,
  client: 'leader' | 'other',
): CommandCost {
  const costs: CommandCost[] = [];
  let cluster = openCluster(protocol, nodes, client, 1);
  // A protocol that decides only once needs a new cluster for each command.
  for (let i = 1; i <= commands; i += 1) {
    costs.push(cluster.run());
    if (simulatedProtocols[protocol].kind === 'decision')
      cluster = openCluster(protocol, nodes, client, i + 1);
  }
  const median = (of: (cost: CommandCost) => number): number =>
    costs.map(of).sort((a, b) => a - b)[(commands - 1) / 2] ?? Number.NaN;
  return {
    delays: median(({ delays }) => delays),
    messages: median(({ messages }) => messages),
    bytes: median(({ bytes }) => bytes),
    messagesAfter: median(({ messagesAfter }) => messagesAfter),
    writes: median(({ writes }) => writes),
  };
}

function openCluster(
  protocol: ProtocolName,
  nodes: number,
  client: 'leader' | 'other',
  seed: number,
): { readonly run: () => CommandCost } {
  const { cluster, ids } = openCostMeasurementCluster(protocol, nodes, seed);
  const at = ids[client === 'leader' ? 0 : 1];
  assert(at !== undefined, 'a cluster has more than one node');
  if (simulatedProtocols[protocol].kind === 'decision') return { run: () => costOf(cluster, at, 'propose') };
  // Leave out the first command, for which the client may have to find the leader.
  costOf(cluster, at, 'put');
  return { run: () => costOf(cluster, at, 'put') };
}

function costOf(cluster: ScriptedCluster, client: NodeId, what: 'put' | 'propose'): CommandCost {
  takeMessageAndWriteCounts(cluster);
  const beganMs = cluster.nowMs;
  let answer: ScriptedAnswer | null = null;
  const done = (given: ScriptedAnswer): void => {
    answer = given;
  };
  if (what === 'put') cluster.request(client, { op: 'put', path: '/x', value: 'one' }, done);
  else cluster.submitValue(client, 'propose', 'one', done);
  cluster.run(beganMs + answerMs, () => answer !== null);
  const answeredMs = cluster.nowMs;
  cluster.run(answeredMs + settleMs);
  const { sent, answers, writes } = takeMessageAndWriteCounts(cluster);
  // Messages sent together with the reply to a remote client only inform other nodes, so they count as after
  // the answer.
  const before = sent.filter(
    ({ wallMs, message }) =>
      wallMs < answeredMs - (answers.size === 0 || answers.has(message) ? 0 : messageMs),
  );
  return {
    delays: answeredMs - beganMs,
    messages: before.length,
    bytes: before.reduce((sum, { bytes }) => sum + bytes, 0),
    messagesAfter: sent.length - before.length,
    writes,
  };
}
