import { nextInt, pickRandom, shuffled } from '@quorate/protocols/core';
import { BroadcastChecker, type BroadcastOptions, BroadcastRules } from '../common/broadcast.js';
import { expectCompletion, scheduleBroadcasts } from '../common/workload.js';
import { type Assignment, createTestFactory, defineAssignment } from '../harness/assignment.js';
import type { MessageOf } from '../harness/formats.js';
import { faultStages, type RandomFaultKind, runWithFaults } from '../harness/nemesis.js';
import type { AssignmentsText } from '../languages.js';
import { answerDigests, askEveryPeer, catchUp, watchDigests } from './anti-entropy.js';
import { measurementConditions, runBudgetTest } from './budget.js';
import { deadlineMs, formats, type GossipCluster } from './formats.js';

type Script = (cluster: GossipCluster, text: AssignmentsText['gossip']) => void;

export function createGossipAssignment({ gossip: text, broadcast, harness }: AssignmentsText): Assignment {
  const { notRepaired } = text;
  const options: BroadcastOptions<MessageOf<typeof formats>> = {
    text: broadcast,
    advice: { notSent: notRepaired, lost: notRepaired, restarted: notRepaired },
    isDurable: false,
    listItems: (message) => (message.type === 'Gossip' ? message.items : []),
    describeCarrier: (id) => ({ type: 'Gossip', items: [{ id }] }),
  };
  const titles = { ...harness.stages, ...text.tests };
  const test = createTestFactory(titles, (cluster: GossipCluster, script: Script, id) => {
    // The first test checks only deliveries, so that a student can pass it before writing anti-entropy.
    if (id !== 'no-faults') watchDigests(cluster, text);
    script(cluster, text);
  });
  return defineAssignment(text, {
    id: 'gossip',
    formats,
    sampleRequests: [{ type: 'broadcast', value: 'pizza' }],
    createChecker: (_nodes, isLive) => new BroadcastChecker(options, isLive),
    createRules: (node, _nodes, isLive) => new BroadcastRules(node, options, isLive),
    tests: [
      test('no-faults', 4, [5], (cluster) => runRandomly(cluster, [])),
      test('anti-entropy', 16, [5], answerDigests),
      test('peer-choice', 10, [5, 25], askEveryPeer),
      test('catch-up', 1, [5], catchUp),
      ...faultStages
        .slice(1, -1)
        .map(({ id, faults }) => test(id, 10, [5, 25], (cluster) => runRandomly(cluster, faults))),
      test('crashes', 10, [5, 25], crashMinority),
      test('budget', measurementConditions.runs, [measurementConditions.nodeCount], runBudgetTest),
    ],
  });
}

function runRandomly(cluster: GossipCluster, faults: readonly RandomFaultKind[]): void {
  const durationMs = faults.length === 0 ? 40 : pickRandom(cluster.random, [300, 1_000, 3_000]);
  scheduleBroadcasts(cluster, nextInt(cluster.random, 4, 12), durationMs);
  runWithFaults(cluster, faults, durationMs);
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
