import { computed } from '@preact/signals';
import type { NodeId } from '@quorate/protocols/core';
import type { Cluster } from '../../cluster/cluster.js';
import { runInRealTime } from '../../cluster/real-time.js';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { SimulatedRun } from '../../cluster/simulated/simulated-run.js';
import { withoutControl } from '../../cluster/without-control.js';
import type { Scheduler } from '../../net/index.js';
import { exampleValues } from '../../ui/text/example-values.js';

const nodes = { names: ['Jun', 'Minji', 'Lea', 'Ada', 'Tomás'], seed: 1 };
/** At this speed, a crashed leader is replaced in about five seconds. */
const speed = 1 / 20;
/** Virtual time that passes before the cluster is shown, in which it elects a leader. */
const warmUpMs = 14_000;
const commitMs = 3_000;

/** The simulated Raft cluster on the home page. It starts paused, with a leader and two committed commands. */
export class DemoCluster {
  /** The cluster for the screens to display. None of its nodes is the user's own. */
  readonly displayed: Cluster;
  readonly #cluster: SimulatedCluster;
  readonly #run: SimulatedRun;

  constructor() {
    const setup = { run: 'demo', protocol: 'raft', options: {}, speed };
    const run = new SimulatedRun(nodes, setup, { isRewindable: false });
    const cluster = new SimulatedCluster({ ...nodes, run });
    cluster.advance(warmUpMs);
    for (const value of [exampleValues.peek().pizza, exampleValues.peek().tea]) {
      cluster.control
        .broadcast(cluster.ownNode, value)
        .catch((cause: unknown) => console.warn('The demo’s command failed:', cause));
      cluster.advance(commitMs);
    }
    this.#cluster = cluster;
    this.#run = run;
    this.#perform('pause');
    this.displayed = {
      ...withoutControl(cluster),
      nodes: computed(() => cluster.nodes.value.map((node) => ({ ...node, self: false }))),
    };
  }

  /** Runs the cluster in real time. Returns a function that pauses it. */
  play(scheduler: Pick<Scheduler, 'now' | 'after'>): () => void {
    this.#perform('resume');
    const stop = runInRealTime(scheduler, (ms) => this.#cluster.advance(ms));
    return () => {
      stop();
      // The screens stop drawing only if the run is paused.
      this.#perform('pause');
    };
  }

  /** Crashes a running node, or restarts a crashed one. */
  toggleNode(node: NodeId): Promise<void> {
    const { control, nodes } = this.#cluster;
    const isCrashed = nodes.peek().some(({ id, nodeState }) => id === node && nodeState === 'crashed');
    return isCrashed ? control.restart(node) : control.crash(node);
  }

  #perform(type: 'pause' | 'resume'): void {
    this.#run.history.perform({ type });
    // The cluster reports new trace events when it advances.
    this.#cluster.advance(0);
  }
}
