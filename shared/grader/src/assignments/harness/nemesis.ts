import { nextBoolean, nextInt, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';
import type { Formats } from './formats.js';
import type { TestCluster } from './test-cluster.js';
import type { Envelope, Step } from './types.js';

/**
 * A kind of fault that a test injects at random. `messages` covers loss, duplication and reordering, and
 * `partitions` includes one-way and non-transitive ones. With `crashes`, nodes restart from their disks.
 */
export type RandomFaultKind = 'messages' | 'partitions' | 'crashes';

/** Injects one fault at or around a node. */
type Injector = (node: string, random: RandomState) => void;

/** The interval at which a fault may start without a step to trigger it. */
const tickMs = 50;

/**
 * Injects random faults until `endMs`. Each run enables only some of them, at rates of its own, because one fault
 * can mask the effects of another (Groce et al., "Swarm Testing", 2012).
 */
export class Nemesis<F extends Formats> {
  private readonly stepCounts = new Map<string, number>();
  private partitionCount = 0;

  constructor(
    private readonly cluster: TestCluster<F>,
    private readonly kinds: readonly RandomFaultKind[],
    private readonly endMs: number,
  ) {}

  start(): void {
    const { cluster, kinds, endMs } = this;
    const { random, recorder, nodes } = cluster;
    const sampleRate = () => pickRandom(random, [0, 0.02, 0.1, 0.25]);
    if (kinds.includes('messages'))
      cluster.network.faultRates = { drop: sampleRate(), duplicate: sampleRate(), delay: sampleRate() };
    const enabled = kinds.flatMap((kind) =>
      shuffled(random, this.listInjectors(kind)).slice(0, nextInt(random, 1, 3)),
    );
    const inject = (choice: string, chance: number, targets: readonly string[]): void => {
      const own = recorder.createRandom(choice);
      if (nextBoolean(own, chance) && recorder.allows(choice))
        pickRandom(own, enabled)(pickRandom(own, targets), own);
    };

    const tickChance = pickRandom(random, [0.05, 0.1, 0.2]);
    for (let timeMs = cluster.nowMs + 1; timeMs < endMs; timeMs += tickMs)
      cluster.schedule(timeMs - cluster.nowMs, () => inject(`@${timeMs}`, tickChance, nodes));

    // A fault matters most just as a node votes, wins or commits. Counting the steps of each kind keeps frequent
    // ones, such as heartbeats, from attracting most of the faults.
    const stepChance = pickRandom(random, [0.4, 0.8, 1.6]) / Math.max(3, nodes.length);
    cluster.beforeSend((step) => {
      const kind = cluster.nowMs < endMs ? classifyStep(step) : null;
      if (kind === null) return;
      const count = (this.stepCounts.get(kind) ?? 0) + 1;
      this.stepCounts.set(kind, count);
      inject(`${kind}#${count}@${endMs}`, stepChance / count, [step.node]);
    });
  }

  /** An injector that is listed twice is twice as likely. */
  private listInjectors(kind: RandomFaultKind): readonly Injector[] {
    const { nodes, network, messageTypes } = this.cluster;
    const partition: Injector = (node, random) => this.partition(this.pickSide(node, random), random);
    const restart: Injector = (node) => this.crash([node], 1);
    const redeliver: Injector = (node, random) =>
      network.redeliver(node, nextInt(random, 1, nodes.length), random);
    const blockType: Injector = (node, random) => {
      const [type] = shuffled(random, messageTypes);
      const isLocal = nextBoolean(random, 0.7);
      this.block(
        random,
        ({ from, to, message }) => message.type === type && (!isLocal || from === node || to === node),
      );
    };
    const blockOneWay: Injector = (node, random) => {
      const side = this.pickSide(node, random);
      const isOutgoing = nextBoolean(random, 0.5);
      this.block(
        random,
        ({ from, to }) => side.includes(from) === isOutgoing && side.includes(to) !== isOutgoing,
      );
    };
    const blockSomeLinks: Injector = (node, random) => {
      const peers = nodes.filter(() => nextBoolean(random, 0.6));
      this.block(
        random,
        ({ from, to }) => (from === node && peers.includes(to)) || (to === node && peers.includes(from)),
      );
    };
    const stop: Injector = (node, random) => this.crash([node], nextInt(random, 20, 600));
    const restartAll: Injector = (node, random) =>
      this.crash(nextBoolean(random, 0.3) ? nodes : this.pickSide(node, random), nextInt(random, 1, 20));
    return {
      messages: [redeliver, redeliver, blockType],
      partitions: [partition, partition, partition, blockOneWay, blockSomeLinks],
      crashes: [restart, restart, restart, stop, restartAll],
    }[kind];
  }

  /** Returns a node and some of its peers, together at most half of the cluster. */
  private pickSide(node: string, random: RandomState): string[] {
    const { nodes } = this.cluster;
    const peers = shuffled(random, nodes).filter((id) => id !== node);
    const side = [node, ...peers].slice(0, nextInt(random, 1, Math.floor(nodes.length / 2)));
    return nodes.filter((id) => side.includes(id));
  }

  private partition(side: readonly string[], random: RandomState): void {
    const { network } = this.cluster;
    const number = ++this.partitionCount;
    network.partition(side);
    this.scheduleRepair(nextInt(random, 200, 800), () => {
      if (number === this.partitionCount) network.heal();
    });
  }

  private block(random: RandomState, matches: (envelope: Envelope) => boolean): void {
    const { network, nowMs } = this.cluster;
    const kind = this.kinds.includes('messages') && nextBoolean(random, 0.5) ? 'delay' : 'drop';
    network.block({ kind, matches, untilMs: Math.min(this.endMs, nowMs + nextInt(random, 100, 800)) });
  }

  /** Crashes nodes once the current step has sent its messages. */
  private crash(nodes: readonly string[], downtimeMs: number): void {
    const { cluster } = this;
    cluster.schedule(0, () => {
      const running = cluster.running.filter((id) => nodes.includes(id));
      for (const id of running) cluster.crash(id);
      this.scheduleRepair(downtimeMs, () => cluster.start(running));
    });
  }

  private scheduleRepair(afterMs: number, repair: () => void): void {
    this.cluster.schedule(Math.min(afterMs, this.endMs - this.cluster.nowMs), repair);
  }
}

/** Names a step by its node, its input and its first visible action. Returns null if it has no such action. */
function classifyStep({ node, input, actions }: Step): string | null {
  const effect =
    actions.find((action) => action.kind === 'output')?.output ??
    actions.find((action) => action.kind === 'send')?.message;
  return effect === undefined ? null : `${node}!${input.kind}!${effect.type}`;
}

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
  if (kinds.length > 0) new Nemesis(cluster, kinds, cluster.nowMs + durationMs).start();
  cluster.start();
  cluster.runFor(durationMs);
  cluster.network.clearFaults();
  cluster.start();
}
