import { nextInt, shuffled } from '../../core/index.js';
import { BroadcastChecker, type BroadcastOptions, BroadcastRules } from '../common/broadcast.js';
import { quote } from '../common/rules.js';
import { expectCompletion, sampleBroadcast, scheduleBroadcasts } from '../common/workload.js';
import { type Assignment, type AssignmentTest, defineAssignment } from '../harness/assignment.js';
import { faultStages, runWithFaults } from '../harness/faults.js';
import type { MessageOf } from '../harness/formats.js';
import type { AssignmentsText } from '../languages.js';
import { measurementConditions, runBudgetTest } from './budget.js';
import { deadlineMs, formats, type GossipCluster } from './formats.js';

export function createGossipAssignment({ gossip: text, broadcast, harness }: AssignmentsText): Assignment {
  const { title, summary, statement, hints, notRepaired } = text;
  const options: BroadcastOptions<MessageOf<typeof formats>> = {
    text: broadcast,
    causes: { notSent: notRepaired, lost: notRepaired, restarted: notRepaired },
    isDurable: false,
    listItems: (message) => (message.type === 'Gossip' ? message.items : []),
  };
  const stages = faultStages
    .filter(({ id }) => id !== 'crashes')
    .map(
      ({ id, faults }): AssignmentTest<typeof formats> => ({
        id,
        title: harness.stages[id],
        runs: faults.length === 0 ? 4 : 10,
        nodeCounts: faults.length === 0 ? [5] : [5, 25],
        run(cluster) {
          const durationMs = faults.length === 0 ? 40 : 1_000;
          scheduleBroadcasts(cluster, 5, durationMs);
          runWithFaults(cluster, faults, durationMs);
          expectCompletion(cluster, deadlineMs);
        },
      }),
    );
  return defineAssignment({
    id: 'gossip',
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
      {
        id: 'anti-entropy',
        title: text.antiEntropy,
        runs: 4,
        nodeCounts: [5],
        run: (cluster) => exchangeDigests(cluster, text),
      },
      ...stages.slice(1),
      { id: 'crashes', title: text.crashes, runs: 10, nodeCounts: [5, 25], run: crashMinority },
      {
        id: 'budget',
        title: text.budget,
        runs: measurementConditions.runs,
        nodeCounts: [measurementConditions.nodeCount],
        run: (cluster) => runBudgetTest(cluster, text),
      },
    ],
  });
}

/**
 * Tests anti-entropy. The test acts as a peer that has missed a broadcast and does not push its own item, so
 * the nodes can only converge by exchanging digests.
 */
function exchangeDigests(cluster: GossipCluster, text: AssignmentsText['gossip']): void {
  const [node = 'n1', peer = 'n2'] = shuffled(cluster.random, cluster.nodes);
  const request = sampleBroadcast(cluster.random);
  const item = { id: 'r0', value: 'paella' };
  cluster.scripted.set(peer, () => undefined);
  cluster.start();
  const [missingId, knownId] = [cluster.request(node, request), cluster.request(node, request)];
  expectCompletion(cluster, deadlineMs);
  cluster.runFor(3_000);

  let [wasAnswered, wasAsked] = [false, false];
  cluster.scripted.set(peer, ({ from, message }) => {
    if (message.type === 'Gossip')
      wasAnswered ||= from === node && message.items.some(({ id }) => id === missingId);
    else if (!message.ids.includes(item.id)) {
      wasAsked = true;
      cluster.sendAs(peer, from, { type: 'Gossip', items: [item] });
    }
  });
  // Both nodes have two items, so comparing only their numbers finds no difference.
  cluster.sendAs(peer, node, { type: 'Digest', ids: [item.id, knownId] });
  cluster.expectProgress(deadlineMs, () => {
    if (!wasAnswered) return { ...text.unanswered(node, peer, quote(missingId)), nodes: [node, peer] };
    return wasAsked ? null : { ...text.neverAsked(peer), nodes: [peer] };
  });
  expectCompletion(cluster, deadlineMs);
}

/** Crashes two fifths of the nodes permanently while messages are being lost. */
function crashMinority(cluster: GossipCluster): void {
  const { random, nodes, network } = cluster;
  for (const node of shuffled(random, nodes).slice(0, (2 * nodes.length) / 5))
    cluster.scheduleOptional(nextInt(random, 1, 500), () => cluster.crash(node));
  scheduleBroadcasts(cluster, 6, 800);
  network.faultRates = { drop: 0.3, duplicate: 0, delay: 0 };
  cluster.start();
  cluster.runFor(1_000);
  network.clearFaults();
  expectCompletion(cluster, deadlineMs);
}
