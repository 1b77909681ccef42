import { nextInt, type RandomState } from '@quorate/protocols/core';
import { listSends } from '../common/rules.js';
import { sampleBroadcast } from '../common/workload.js';
import { first, outputs } from '../harness/cause.js';
import type { AssignmentsText } from '../languages.js';
import { deadlineMs, type GossipCluster } from './formats.js';

/** The conditions under which a program and the built-in protocol are measured. */
export const measurementConditions = {
  runs: 3,
  nodeCount: 25,
  latencyMs: 50,
  warmUpMs: 2_000,
  broadcasts: 100,
  intervalMs: 20,
  /** Messages are counted from the first request until the last delivery, but for at least this long. */
  minWindowMs: 3_000,
} as const;

/**
 * The limits that a program must meet: messages per broadcast, and the mean time from a request until the
 * last node delivers the broadcast.
 */
const budget = { messages: 20, latencyMs: 1_000 };

/** The results of HyParView and Plumtree with their default options. `budget.test.ts` measures them. */
export const builtInScores = { messages: 109, latencyMs: 635 };

/** Returns the requests in order, each with the index of the node that receives it. */
export function sampleWorkload(random: RandomState) {
  return Array.from({ length: measurementConditions.broadcasts }, () => ({
    index: nextInt(random, 0, measurementConditions.nodeCount - 1),
    request: sampleBroadcast(random),
  }));
}

export function runBudgetTest(cluster: GossipCluster, text: AssignmentsText['gossip']): void {
  const { broadcasts, intervalMs, warmUpMs, minWindowMs } = measurementConditions;
  const workload = sampleWorkload(cluster.random);
  cluster.network.latencyMs = { min: measurementConditions.latencyMs, max: measurementConditions.latencyMs };
  cluster.start();
  cluster.runFor(warmUpMs);
  const sent = limitMessages(cluster, text);
  const timings = watchLatencies(cluster);
  for (const { index, request } of workload) {
    cluster.request(`n${index + 1}`, request);
    cluster.runFor(intervalMs);
  }
  cluster.runFor(minWindowMs - broadcasts * intervalMs);
  cluster.expectProgress(deadlineMs);

  const latencyMs = [...timings.values()].reduce((sum, timing) => sum + timing.latencyMs, 0) / broadcasts;
  if (latencyMs > budget.latencyMs) {
    const slowest = [...timings.values()].reduce((a, b) => (b.latencyMs > a.latencyMs ? b : a));
    const { id, origin, last } = slowest;
    const report = text.tooSlow(Math.ceil(latencyMs), budget.latencyMs, origin, last, slowest.latencyMs);
    const cause = first('lateDelivery', last, outputs({ id }));
    cluster.check({ ...report, kind: 'liveness', nodes: [origin, last], causes: [cause] });
  }
  cluster.scores.push(
    {
      label: text.messagesScore,
      value: (sent.Gossip + sent.Digest) / broadcasts,
      builtIn: builtInScores.messages,
    },
    { label: text.latencyScore, value: latencyMs, builtIn: builtInScores.latencyMs },
  );
}

/** Counts the messages between nodes from now on, and fails as soon as they exceed the budget. */
function limitMessages(cluster: GossipCluster, text: AssignmentsText['gossip']) {
  const sent = { Gossip: 0, Digest: 0 };
  const maxMessages = budget.messages * measurementConditions.broadcasts;
  cluster.onStep(({ node, actions, timeMs }) => {
    for (const { to, message, line, callerLine } of listSends(actions)) {
      if (to !== node) sent[message.type] += 1;
      if (sent.Gossip + sent.Digest <= maxMessages) continue;
      const report = text.overBudget(
        node,
        maxMessages,
        timeMs - measurementConditions.warmUpMs,
        sent.Gossip,
        sent.Digest,
      );
      cluster.checkStep({ ...report, kind: 'liveness', nodes: [node], line, callerLine });
    }
  });
  return sent;
}

/** Records, for each broadcast, the last node that has delivered it and how long that took. */
function watchLatencies(cluster: GossipCluster) {
  const timings = new Map<
    string,
    { id: string; origin: string; startMs: number; last: string; latencyMs: number }
  >();
  cluster.onStep(({ node, input, actions, timeMs }) => {
    if (input.kind === 'request')
      timings.set(input.request.id, {
        id: input.request.id,
        origin: node,
        startMs: timeMs,
        last: node,
        latencyMs: 0,
      });
    for (const { output } of actions.filter((action) => action.kind === 'output')) {
      const timing = timings.get(output.id);
      if (timing !== undefined)
        timings.set(output.id, { ...timing, last: node, latencyMs: timeMs - timing.startMs });
    }
  });
  return timings;
}
