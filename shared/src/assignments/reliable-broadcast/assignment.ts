import * as v from 'valibot';
import { pickRandom, shuffled } from '../../core/index.js';
import {
  BroadcastChecker,
  type BroadcastOptions,
  BroadcastRules,
  broadcastItemFields,
  broadcastRequest,
  deliverOutput,
} from '../common/broadcast.js';
import { listSends, quote } from '../common/rules.js';
import { expectCompletion, sampleBroadcast, scheduleBroadcasts } from '../common/workload.js';
import { type Assignment, type AssignmentTest, defineAssignment } from '../harness/assignment.js';
import { faultStages, type RandomFaultKind, runWithFaults } from '../harness/faults.js';
import { defineFormat, type MessageOf } from '../harness/formats.js';
import type { TestCluster } from '../harness/test-cluster.js';
import type { Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';

const formats = {
  messages: [defineFormat('Data', broadcastItemFields), defineFormat('Ack', { id: v.string() })],
  requests: [broadcastRequest],
  outputs: [deliverOutput],
  timers: null,
};
type Cluster = TestCluster<typeof formats>;
type Test = AssignmentTest<typeof formats>;
type Text = AssignmentsText['reliableBroadcast'];

const deadlineMs = 10_000;
/**
 * Time without messages after which the nodes are considered to have stopped sending. It exceeds the longest
 * retransmission interval that the assignment allows.
 */
const silenceMs = 1_500;
/** The number of relayed copies that counts as a flood in a run without faults. The reference relays at most 64. */
const floodMessages = 2_000;

export function createReliableBroadcastAssignment({
  reliableBroadcast: text,
  broadcast,
  harness,
}: AssignmentsText): Assignment {
  const { title, summary, statement, hints, causes } = text;
  const options: BroadcastOptions<MessageOf<typeof formats>> = {
    text: broadcast,
    causes,
    isDurable: true,
    listItems: (message) => (message.type === 'Data' ? [message] : []),
  };
  const stages = faultStages.map(
    ({ id, faults }): Test => ({
      id,
      title: harness.stages[id],
      runs: faults.length === 0 ? 4 : 20,
      nodeCounts: [3, 5],
      run: (cluster) => runRandomly(cluster, faults, text),
    }),
  );
  const script = (id: keyof Text['tests'], runs: number, run: Test['run']): Test => ({
    id,
    title: text.tests[id],
    runs,
    nodeCounts: [3, 5],
    run,
  });
  return defineAssignment({
    id: 'reliable-broadcast',
    title,
    summary,
    statement,
    hints,
    formats,
    sampleRequests: [{ type: 'broadcast', value: 'pizza' }],
    createChecker: () => new BroadcastChecker(options),
    createRules: (node) => new BroadcastRules(node, options),
    tests: [
      ...stages.slice(0, 1),
      script('one-missed', 4, loseOneBroadcast),
      ...stages.slice(1, -1),
      script('long-partition', 2, isolateOneNode),
      script('sender-crash', 10, (cluster) => crashSenders(cluster, { restartsRelay: false })),
      script('relay-restart', 10, (cluster) => crashSenders(cluster, { restartsRelay: true })),
      ...stages.slice(-1),
    ],
  });
}

function runRandomly(cluster: Cluster, faults: readonly RandomFaultKind[], text: Text): void {
  const findMissingAck = watchAcks(cluster, text);
  const findTraffic = watchTraffic(cluster, text);
  const durationMs = faults.length === 0 ? 40 : 1_000;
  if (faults.length === 0) rejectFlood(cluster, text);
  scheduleBroadcasts(cluster, 4, durationMs);
  runWithFaults(cluster, faults, durationMs);
  expectCompletion(cluster, deadlineMs);
  cluster.runUntil(deadlineMs + silenceMs, () => (findMissingAck() ?? findTraffic()) === null);
  cluster.expectProgress(
    0,
    () => cluster.checker.findPending(cluster.running) ?? findMissingAck() ?? findTraffic(),
  );
}

/** Returns a function that reports a `Data` that has been waiting for its `Ack` for a long time. */
function watchAcks(cluster: Cluster, text: Text): () => Violation | null {
  const waiting = new Map<string, { node: string; from: string; id: string; timeMs: number }>();
  cluster.onStep(({ node, input, actions, timeMs }) => {
    if (input.kind === 'start')
      for (const [key, data] of waiting) if (data.node === node) waiting.delete(key);
    if (input.kind === 'message' && input.message.type === 'Data' && input.from !== node) {
      const key = `${node} ${input.from} ${input.message.id}`;
      if (!waiting.has(key)) waiting.set(key, { node, from: input.from, id: input.message.id, timeMs });
    }
    for (const { to, message } of listSends(actions))
      if (message.type === 'Ack') waiting.delete(`${node} ${to} ${message.id}`);
  });
  return () => {
    const [oldest] = waiting.values();
    if (oldest === undefined || cluster.nowMs - oldest.timeMs < silenceMs / 2) return null;
    const { node, from, id } = oldest;
    return { ...text.noAck(node, from, quote(id)), nodes: [node, from] };
  };
}

/**
 * Returns a function that reports a violation if any node has sent `Data` or `Ack` in the last `silenceMs`.
 */
function watchTraffic(cluster: Cluster, text: Text): () => Violation | null {
  const last = new Map<string, { timeMs: number; violation: Violation }>();
  cluster.onStep(({ node, actions, timeMs }) => {
    for (const { to, message, line } of listSends(actions)) {
      const report = text.endless(node, to, message.type, quote(message.id));
      last.set(message.type, { timeMs, violation: { ...report, nodes: [node, to], line } });
    }
  });
  return () => [...last.values()].find(({ timeMs }) => cluster.nowMs - timeMs < silenceMs)?.violation ?? null;
}

/**
 * Fails the run if the nodes keep relaying the same broadcasts to each other. The test harness would take
 * seconds to reach its own limit.
 */
function rejectFlood(cluster: Cluster, text: Text): void {
  let count = 0;
  cluster.onStep(({ node, input, actions }) => {
    if (input.kind !== 'message' || input.message.type !== 'Data') return;
    for (const { message, line } of listSends(actions))
      if (message.type === 'Data' && message.id === input.message.id && ++count > floodMessages)
        cluster.check({ ...text.flood(node, quote(message.id)), nodes: [node], line });
  });
}

/**
 * Sends three broadcasts, and temporarily drops every copy of the second that is addressed to one node. That
 * node still receives and acknowledges the first and the third.
 */
function loseOneBroadcast(cluster: Cluster): void {
  const [origin = 'n1', victim] = shuffled(cluster.random, cluster.nodes);
  cluster.network.route = ({ to, message }) =>
    to === victim && message.type === 'Data' && message.value === 'bulgogi' ? 'drop' : 'deliver';
  for (const [i, value] of ['pizza', 'bulgogi', 'tacos'].entries())
    cluster.scheduleOptional(20 * i, () => cluster.request(origin, { type: 'broadcast', value }));
  cluster.start();
  cluster.runFor(300);
  cluster.network.clearFaults();
  expectCompletion(cluster, deadlineMs);
}

function isolateOneNode(cluster: Cluster): void {
  scheduleBroadcasts(cluster, 2, 100);
  cluster.start();
  cluster.network.partition([pickRandom(cluster.random, cluster.nodes)]);
  cluster.runFor(8_000);
  cluster.network.heal();
  expectCompletion(cluster, deadlineMs);
}

/**
 * Passes a broadcast along a chain of nodes. Each sender can reach only the next node, and crashes once that
 * node has received the broadcast.
 */
function crashSenders(cluster: Cluster, { restartsRelay }: { restartsRelay: boolean }): void {
  const { random, nodes, network } = cluster;
  const [origin = 'n1', ...relays] = shuffled(random, nodes).slice(0, Math.ceil(nodes.length / 2));
  const [first, second] = [sampleBroadcast(random), sampleBroadcast(random)];
  const reached = new Set<string>();
  cluster.onStep(({ node, input }) => {
    if (input.kind === 'message' && input.message.type === 'Data') reached.add(node);
  });
  network.route = ({ from, to }) => (to === relays[[origin, ...relays].indexOf(from)] ? 'deliver' : 'drop');
  cluster.start();
  cluster.request(origin, first);
  let sender = origin;
  for (const relay of relays) {
    cluster.runUntil(silenceMs, () => reached.has(relay));
    cluster.crash(sender);
    sender = relay;
  }
  cluster.runFor(150);
  if (restartsRelay) cluster.crash(sender);
  network.clearFaults();
  cluster.start([sender]);
  expectCompletion(cluster, deadlineMs);
  // The remaining nodes must not wait for the crashed ones.
  cluster.request(sender, second);
  expectCompletion(cluster, deadlineMs);
}
