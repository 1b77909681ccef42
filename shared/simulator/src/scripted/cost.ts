import { assert, clientInstanceName, type NodeId, type OptionOverrides } from '@quorate/protocols/core';
import { listProtocolNames, type ProtocolName } from '@quorate/protocols/manifest';
import type { MessageId, TraceEvent } from '@quorate/runtime/trace';
import { simulatedProtocols } from '../simulated.js';
import { type ScriptedAnswer, ScriptedCluster } from './scripted-cluster.js';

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

/** Describes how to measure the cost of one command, and what result to expect (see docs/costs.md). */
type CostModel = {
  /** Returns the number of messages that, according to the paper, are sent before the client gets its reply. */
  messagesPerCommand(nodes: number): number;
  /** The number of message delays until the reply, for a client on the leader's node and on another node. */
  readonly delays: readonly [atLeader: number, elsewhere: number];
  /** Options that slow the protocol's timers down as far as possible, so that few heartbeats are counted. */
  readonly quietOptions: OptionOverrides;
  /** Options that let concurrent commands share their messages, if the defaults do not. */
  readonly batchingOptions?: OptionOverrides;
};

const slowElections = { heartbeatMs: 10_000, electionTimeoutMinMs: 30_000, electionTimeoutMaxMs: 60_000 };

const costModels: Readonly<Partial<Record<ProtocolName, CostModel>>> = {
  // The count covers both phases, and assumes that each acceptor notifies every learner.
  paxos: { messagesPerCommand: (n) => (n - 1) * (n + 3), delays: [4, 4], quietOptions: {} },
  'multi-paxos': { messagesPerCommand: (n) => 2 * (n - 1), delays: [2, 4], quietOptions: slowElections },
  raft: { messagesPerCommand: (n) => 2 * (n - 1), delays: [2, 4], quietOptions: slowElections },
  zab: { messagesPerCommand: (n) => 2 * (n - 1), delays: [2, 4], quietOptions: { tickMs: 250 } },
  pbft: {
    messagesPerCommand: (n) => (n - 1) * (2 * n + 1),
    delays: [4, 5],
    quietOptions: { statusMs: 5_000, viewTimeoutMs: 60_000, viewTimeoutMaxMs: 60_000 },
    batchingOptions: { oneEntryPerCommand: false, requestsPerBatchMax: 64 },
  },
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
    const { kind, faultModel } = simulatedProtocols[name];
    const cost = costModels[name];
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
  const isDecision = simulatedProtocols[protocol].kind === 'decision';
  const costs: CommandCost[] = [];
  // A protocol that decides only once needs a new cluster for each command.
  for (let seed = 1; costs.length < commands; seed += 1) {
    const { cluster, ids } = openCostMeasurementCluster(protocol, nodes, seed);
    const at = ids[client === 'leader' ? 0 : 1];
    assert(at !== undefined, 'a cluster has more than one node');
    if (isDecision) costs.push(costOf(cluster, at, 'propose'));
    else {
      // Leave out the first command, for which the client may have to find the leader.
      costOf(cluster, at, 'put');
      while (costs.length < commands) costs.push(costOf(cluster, at, 'put'));
    }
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

const loadCommands = 200;

/**
 * Measures the average cost per command, summed over all nodes, with `concurrency` commands in flight in
 * virtual time. The nodes' clients take turns. Messages sent after the answers are included.
 */
export function measureCommandCostUnderLoad(
  protocol: ProtocolName,
  nodes: number,
  concurrency: number,
): Pick<CommandCost, 'messages' | 'bytes' | 'writes'> {
  const { cluster, ids } = openCostMeasurementCluster(
    protocol,
    nodes,
    1,
    costModels[protocol]?.batchingOptions,
  );
  // Leave out each client's first command, for which it may have to find the leader.
  submitCommands(cluster, ids, nodes, nodes);
  takeMessageAndWriteCounts(cluster);
  submitCommands(cluster, ids, loadCommands, concurrency);
  const { sent, writes } = takeMessageAndWriteCounts(cluster);
  return {
    messages: sent.length / loadCommands,
    bytes: sent.reduce((sum, { bytes }) => sum + bytes, 0) / loadCommands,
    writes: writes / loadCommands,
  };
}

function submitCommands(
  cluster: ScriptedCluster,
  ids: readonly NodeId[],
  count: number,
  concurrency: number,
): void {
  let [asked, answered] = [0, 0];
  const ask = (): void => {
    const id = ids[asked % ids.length];
    if (id === undefined || asked === count) return;
    asked += 1;
    cluster.request(id, { op: 'put', path: '/x', value: 'one' }, ({ ok }) => {
      assert(ok, 'a cluster without faults executes every command');
      answered += 1;
      ask();
    });
  };
  for (let i = 0; i < concurrency; i += 1) ask();
  cluster.run(cluster.nowMs + answerMs, () => answered === count);
  assert(answered === count, 'every command is answered');
  cluster.run(cluster.nowMs + settleMs);
}

/** Time allowed for all links to come up, and for an election, in ms. */
const [connectMs, electionMs] = [1_000, 200_000];

/**
 * Opens a cluster for cost measurements, with 1 ms messages, instant writes and rare heartbeats. Returns its
 * nodes with the leader first.
 */
function openCostMeasurementCluster(
  protocol: ProtocolName,
  nodes: number,
  seed: number,
  extraOptions: OptionOverrides = {},
): { readonly cluster: ScriptedCluster; readonly ids: readonly NodeId[] } {
  const { kind } = simulatedProtocols[protocol];
  const cost = costModels[protocol];
  assert(cost !== undefined, 'a measured protocol has a cost model');
  const options = { ...cost.quietOptions, ...extraOptions };
  const cluster = new ScriptedCluster(simulatedProtocols[protocol], { nodes, seed, options });
  const { ids } = cluster;
  for (const node of ids) cluster.setWriteDuration(node, 0);
  cluster.run(connectMs);
  // A single-decision protocol has no leader before a value is proposed.
  if (kind === 'decision') return { cluster, ids };
  const leads = (node: NodeId): boolean => cluster.inspect(node).observation?.leader === node;
  cluster.run(electionMs, () => ids.some(leads));
  const leader = ids.find(leads);
  assert(leader !== undefined, 'a cluster without faults has a leader');
  return { cluster, ids: [leader, ...ids.filter((id) => id !== leader)] };
}

/**
 * Returns what happened since the last call: the messages sent between nodes, the ids of the messages
 * delivered to clients, and the number of disk writes.
 */
function takeMessageAndWriteCounts(cluster: ScriptedCluster): {
  readonly sent: readonly Extract<TraceEvent, { type: 'sent' }>[];
  readonly answers: ReadonlySet<MessageId>;
  readonly writes: number;
} {
  const events = cluster.takeEvents();
  return {
    sent: events.flatMap((event) => (event.type === 'sent' && event.to !== event.node ? [event] : [])),
    answers: new Set(
      events.flatMap((event) =>
        event.type === 'delivered' && event.instance === clientInstanceName ? [event.message] : [],
      ),
    ),
    writes: events.filter(({ type }) => type === 'persisted').length,
  };
}
