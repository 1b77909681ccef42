import { seedRandom } from '@quorate/protocols/core';
import { defaultOptions } from '@quorate/protocols/gossip/options.js';
import { mean } from '@quorate/protocols/testing/gossip/experiment.js';
import {
  type BroadcastStats,
  SimulatedGossipNetwork,
} from '@quorate/protocols/testing/gossip/gossip-network.js';
import { expect, it } from 'vitest';
import { builtInScores, measurementConditions, sampleWorkload } from './budget.js';
import { deadlineMs } from './formats.js';

/** Runs the built-in protocol with the same network, requests and counting window as the `budget` test. */
function measureBuiltIn(seed: number) {
  const { nodeCount, latencyMs, broadcasts, intervalMs, warmUpMs, minWindowMs } = measurementConditions;
  const network = new SimulatedGossipNetwork({
    nodes: nodeCount,
    seed,
    options: defaultOptions,
    latencyMinMs: latencyMs,
    latencyMaxMs: latencyMs,
    detectionMs: 1_000,
    joinEveryMs: 0,
    isOpen: true,
  });
  const countMessages = () => Object.values(network.counts).reduce((sum, count) => sum + count);
  network.runFor(warmUpMs);
  const warmUpMessages = countMessages();
  const workload = sampleWorkload(seedRandom(seed, 'budget'));
  let incomplete: BroadcastStats[] = [];
  let totalLatencyMs = 0;
  for (let ms = 0; ms < (incomplete.length > 0 ? deadlineMs : minWindowMs); ms++) {
    const next = ms % intervalMs === 0 ? workload.shift() : undefined;
    if (next !== undefined) incomplete.push(network.broadcast(network.nodes[next.index]));
    network.runFor(1);
    totalLatencyMs += incomplete.length;
    incomplete = incomplete.filter(({ delivered }) => delivered < nodeCount);
  }
  expect(incomplete).toEqual([]);
  return {
    messages: (countMessages() - warmUpMessages) / broadcasts,
    latencyMs: totalLatencyMs / broadcasts,
  };
}

it('shows the scores that the built-in protocol achieves with the default seeds', () => {
  const results = Array.from({ length: measurementConditions.runs }, (_, i) => measureBuiltIn(i + 1));
  expect(builtInScores).toEqual({
    messages: Math.round(mean(results.map(({ messages }) => messages))),
    latencyMs: Math.round(mean(results.map(({ latencyMs }) => latencyMs))),
  });
});
