/* The tests in which every node runs the user's program. */

import { nextBoolean, nextInt, pickRandom, shuffled } from '@quorate/protocols/core';
import { getMajority, listSends } from '../common/rules.js';
import { allowWork, expectCompletion, longOutageMs, sampleTexts, sampleValues } from '../common/workload.js';
import { first, outputs, receivesRequest, setsTimeout } from '../harness/cause.js';
import { type RandomFaultKind, runWithFaults } from '../harness/nemesis.js';
import type { Envelope } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import { getOwner, type PaxosCluster, type PaxosMessage } from './formats.js';

export const deadlineMs = 30_000;

/** Returns a function that sends a node a request, with the next of several values. */
function createClient(
  cluster: PaxosCluster,
  values = sampleTexts(cluster.random, 8),
): (node: string) => void {
  let count = 0;
  return (node) => cluster.request(node, { type: 'propose', value: values[count++] ?? `dish ${count}` });
}

/** Stops the network's faults, and then requires a decision from the proposers and from every other node. */
function expectDecisions(cluster: PaxosCluster, propose: (node: string) => void): void {
  cluster.network.clearFaults();
  cluster.expectProgress(deadlineMs);
  for (const node of cluster.running) {
    propose(node);
    cluster.expectProgress(deadlineMs);
  }
  expectCompletion(cluster, deadlineMs);
}

/** Requires every node to decide. Latency is constant, so only the timeouts can separate competing proposers. */
export function proposeWithoutFaults(
  cluster: PaxosCluster,
  text: AssignmentsText['paxos'],
  proposerCount: number,
): void {
  const { random, nodes, network } = cluster;
  const [proposer = 'n1', ...rivals] = shuffled(random, nodes).slice(0, proposerCount);
  const propose = createClient(cluster, rivals.length === 0 ? shuffled(random, sampleValues) : undefined);
  for (const rival of rivals) cluster.scheduleOptional(nextInt(random, 0, 60), () => propose(rival));
  network.latencyMs = { min: network.latencyMs.max, max: network.latencyMs.max };
  const undecided = new Set(cluster.nodes);
  cluster.onStep(({ node, actions }) => {
    if (actions.some(({ kind }) => kind === 'output')) undecided.delete(node);
  });
  cluster.start();
  propose(proposer);
  expectCompletion(cluster, deadlineMs);
  cluster.expectProgress(deadlineMs, () => {
    const [node] = undecided;
    if (node === undefined) return null;
    return {
      title: text.termination,
      explanation: text.notAnnounced(proposer, node),
      nodes: [proposer, node],
      causes: [first('noReaction', proposer, outputs({ type: 'decide' }))],
    };
  });
}

export function proposeRandomly(cluster: PaxosCluster, faults: readonly RandomFaultKind[]): void {
  const { random, nodes, network } = cluster;
  const propose = createClient(cluster);
  const spreadMs = pickRandom(random, [30, 300, 1_000]);
  for (const node of [...nodes, pickRandom(random, nodes)])
    cluster.scheduleOptional(nextInt(random, 1, spreadMs), () => propose(node));
  // Without announcements, every proposer has to discover the chosen value through a ballot of its own.
  if (nextBoolean(random, 0.7))
    cluster.scheduleOptional(0, () => {
      network.route = ({ message }) => (message.type === 'Decided' ? 'drop' : 'deliver');
    });
  runWithFaults(cluster, faults, spreadMs + pickRandom(random, [200, 1_000]));
  expectDecisions(cluster, propose);
}

/**
 * Lets proposers take turns. In each turn, one of them exchanges up to four rounds of messages with a bare
 * majority. All other messages wait, so a ballot can continue after a higher one has overtaken it.
 */
export function interleaveProposers(cluster: PaxosCluster): void {
  const { random, nodes, network } = cluster;
  const [turns, turnMs] = [10, 6];
  const propose = createClient(cluster);
  const idle = new Set(nodes);
  for (let turn = 0; turn < turns; turn++) {
    const quorum = shuffled(random, nodes).slice(0, getMajority(nodes));
    const [proposer, rounds] = [pickRandom(random, quorum), pickRandom(random, [1, 2, 3, 4, 4, 4])];
    const isInTurn = ({ from, to, message }: Envelope<PaxosMessage>) =>
      message.type !== 'Decided' &&
      getOwner(message.ballot, nodes) === proposer &&
      quorum.includes(from) &&
      quorum.includes(to);
    cluster.scheduleOptional(turn * turnMs, () => {
      const endMs = cluster.nowMs + rounds;
      network.route = (envelope) => (cluster.nowMs < endMs && isInTurn(envelope) ? 'deliver' : 'hold');
      network.release(isInTurn);
      if (idle.delete(proposer)) propose(proposer);
    });
  }
  const { latencyMs } = network;
  network.latencyMs = { min: 1, max: 1 };
  cluster.start();
  cluster.runFor(turns * turnMs);
  network.latencyMs = latencyMs;
  expectDecisions(cluster, propose);
}

/** Blocks phase 1 and then phase 2 while every node proposes. The proposers must keep retrying, and not in step. */
export function isolateProposers(cluster: PaxosCluster, text: AssignmentsText['paxos']): void {
  const { nodes, network } = cluster;
  const propose = createClient(cluster);
  const retryTimes = new Map(nodes.map((node) => [node, new Set<number>()]));
  cluster.onStep(({ node, actions, timeMs }) => {
    if (listSends(actions).some(({ message }) => message.type === 'Prepare'))
      retryTimes.get(node)?.add(timeMs);
  });
  network.route = () => 'drop';
  cluster.start();
  for (const node of nodes) propose(node);
  cluster.runUntil(longOutageMs, allowWork(cluster, 12_000));
  const [earliest = [], ...others] = [...retryTimes.values()].map((times) => [...times].slice(0, 20));
  if (earliest.length === 20 && others.every((times) => times.join() === earliest.join())) {
    const causes = [
      first('timeoutChoice', null, setsTimeout),
      first('timeoutChoice', null, receivesRequest()),
    ] as const;
    cluster.check({ ...text.fixedTimeout, kind: 'liveness', nodes, causes });
  }
  network.route = ({ message }) => (message.type === 'Accept' ? 'drop' : 'deliver');
  cluster.runUntil(deadlineMs, allowWork(cluster, 2_000));
  expectDecisions(cluster, propose);
}

/** Ends a long outage just after the only proposer has retried, so that it must wait for a whole timeout. */
export function healAfterRetry(cluster: PaxosCluster): void {
  const { random, nodes, network } = cluster;
  const [proposer, propose] = [pickRandom(random, nodes), createClient(cluster)];
  let hasRetried = false;
  cluster.onStep(({ node, actions }) => {
    hasRetried ||= node === proposer && listSends(actions).length > 0;
  });
  network.route = () => 'drop';
  cluster.start();
  propose(proposer);
  cluster.runUntil(longOutageMs, allowWork(cluster, 4_000));
  hasRetried = false;
  cluster.runUntil(longOutageMs, () => hasRetried);
  expectDecisions(cluster, propose);
}

/** Crashes a proposer just after it has sent `Accept`. It either restarts with a new request, or stays down. */
export function crashProposer(cluster: PaxosCluster): void {
  const { random, nodes, network } = cluster;
  const [proposer = 'n1', ...others] = shuffled(random, nodes);
  const restarts = nextBoolean(random, 0.4);
  const reached = others.filter(() => nextBoolean(random, 0.3));
  const propose = createClient(cluster);
  let hasSentAccept = false;
  cluster.onStep(({ actions }) => {
    hasSentAccept ||= listSends(actions).some(({ message }) => message.type === 'Accept');
  });
  network.route = ({ to, message }) =>
    message.type === 'Accept' && !reached.includes(to) ? 'drop' : 'deliver';
  cluster.start();
  propose(proposer);
  cluster.expectProgress(deadlineMs, () => (hasSentAccept ? null : cluster.checker.findPending(nodes)));
  cluster.crash(proposer);
  cluster.runFor(1);
  if (restarts) {
    cluster.start();
    propose(proposer);
  } else for (const node of others.slice(getMajority(nodes))) cluster.crash(node);
  expectDecisions(cluster, propose);
}
