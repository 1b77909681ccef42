import { nextBoolean, nextInt, pickRandom, seedRandom, shuffled } from '../../core/index.js';
import type { Formats } from './formats.js';
import type { TestCluster } from './test-cluster.js';

/**
 * A kind of fault that a test injects at random. `messages` covers loss, duplication and reordering. With
 * `crashes`, nodes crash and then restart from their disks.
 */
export type RandomFaultKind = 'messages' | 'partitions' | 'crashes';

/**
 * The standard sequence of tests for an assignment, in which each test adds one kind of fault. The ids are
 * keys of `HarnessText.stages`.
 */
export const faultStages = [
  { id: 'no-faults', faults: [] },
  { id: 'message-faults', faults: ['messages'] },
  { id: 'partitions', faults: ['messages', 'partitions'] },
  { id: 'crashes', faults: ['messages', 'partitions', 'crashes'] },
] as const;

/** Starts all nodes and runs them under random faults. Afterwards, all nodes are running and connected. */
export function runWithFaults<F extends Formats>(
  cluster: TestCluster<F>,
  kinds: readonly RandomFaultKind[],
  durationMs: number,
): void {
  // Runs differ in which faults are frequent, because one kind of fault can mask the effects of another.
  const sampleRate = () => pickRandom(cluster.random, [0.02, 0.1, 0.25]);
  if (kinds.includes('messages'))
    cluster.network.faultRates = { drop: sampleRate(), duplicate: sampleRate(), delay: sampleRate() };
  if (kinds.includes('partitions')) schedulePartitions(cluster, durationMs);
  if (kinds.includes('crashes')) scheduleCrashes(cluster, durationMs);
  cluster.start();
  cluster.runFor(durationMs);
  cluster.network.clearFaults();
  cluster.start();
}

function schedulePartitions<F extends Formats>(cluster: TestCluster<F>, durationMs: number): void {
  const { random, nodes, network } = cluster;
  for (let startMs = nextInt(random, 0, durationMs / 4); startMs < durationMs; ) {
    const side = shuffled(random, nodes)
      .slice(0, nextInt(random, 1, Math.floor(nodes.length / 2)))
      .sort();
    const lengthMs = Math.min(nextInt(random, 200, 800), durationMs - startMs);
    cluster.scheduleOptional(startMs, () => {
      network.partition(side);
      cluster.schedule(lengthMs, () => network.heal());
    });
    startMs += lengthMs + nextInt(random, 1, 400);
  }
}

function scheduleCrashes<F extends Formats>(cluster: TestCluster<F>, durationMs: number): void {
  const { random, nodes, recorder } = cluster;
  const endMs = cluster.nowMs + durationMs;
  const crashFor = (node: string, downtimeMs: number): void => {
    cluster.crash(node);
    cluster.schedule(Math.min(downtimeMs, endMs - cluster.nowMs), () => cluster.start([node]));
  };
  for (let i = nextInt(random, 1, nodes.length); i > 0; i--) {
    const [node, downtimeMs] = [pickRandom(random, nodes), nextInt(random, 1, 600)];
    cluster.scheduleOptional(nextInt(random, 0, durationMs - 1), () => crashFor(node, downtimeMs));
  }

  // State that was not saved matters most just after a node has sent a message that depends on it. Counting by
  // message type keeps frequent messages, such as heartbeats, from attracting most of these crashes.
  const chance = pickRandom(random, [0.1, 0.3]);
  const counts = new Map<string, number>();
  cluster.onStep(({ node, actions }) => {
    const send = actions.find((action) => action.kind === 'send');
    if (send === undefined || cluster.nowMs >= endMs) return;
    const name = `${node}!${send.message.type}`;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    const choice = `${name}#${count}`;
    if (nextBoolean(seedRandom(recorder.spec.seed, choice), chance / count) && recorder.allows(choice))
      crashFor(node, 1);
  });
}
