import {
  nextBoolean,
  pickRandom,
  type RandomState,
  seedRandom,
  serverInstanceName,
} from '@quorate/protocols/core';
import type { ManualStep } from '@quorate/runtime';
import type { VirtualNode } from '../cluster/node.js';
import { type SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';
import type { InjectedFault } from './actions.js';
import { sampleLogUniform, sampleUniform } from './sampling.js';

/**
 * The playback settings that the host chooses for a cluster: its speed, and whether it is paused or stopped.
 */
type Settings = { readonly speed: number; readonly isPaused: boolean; readonly isStopped: boolean };

const normal: Settings = { speed: 1, isPaused: false, isStopped: false };

/**
 * How long a node keeps its old settings after missing a speed, pause or stop command. The other nodes can
 * elect a new leader in this time.
 */
const missedMs = 4_000;
/**
 * Number of manual steps (delivering or dropping a message, or firing a timer) attempted during one pause,
 * over all nodes.
 */
const stepsPerPause = 40;

export type PlaybackFaultDependencies = {
  readonly cluster: SeedCluster;
  /** Schedules a callback. It does not run if fault injection has ended by then. */
  readonly later: (afterMs: number, callback: () => void) => void;
  /** Partitions a node from all others for a while. */
  readonly isolate: (node: VirtualNode, forMs: number) => void;
};

/**
 * Injects speed changes, pauses and stops as faults. Each node receives such a command at once, late or
 * never, so that the nodes' clocks disagree. All invariants must still hold.
 */
export class PlaybackFaultInjector {
  private readonly context: PlaybackFaultDependencies;
  /** The newest speed, pause and stop settings that each node has applied. */
  private readonly applied = new Map<VirtualNode, Settings & { readonly version: number }>();
  private isBusy = false;
  /**
   * The random generator of every command so far, kept in a field so that checkpoints save them. A frozen node
   * may sample the manual steps of one command after the next command has begun.
   */
  private readonly generators: RandomState[] = [];
  private latest = { ...normal, version: 0 };

  constructor(context: PlaybackFaultDependencies) {
    this.context = context;
  }

  /**
   * Sends a speed, pause or stop command to the nodes, and reverts it after `forMs`. Does nothing while an
   * earlier command is in effect, because overlapping commands would keep the cluster leaderless.
   */
  operate({ command, speed, forMs, seed }: Extract<InjectedFault, { readonly type: 'control' }>): void {
    if (this.isBusy) return;
    this.isBusy = true;
    const { cluster, later } = this.context;
    const random = seedRandom(seed, 'controls');
    this.generators.push(random);
    const begin = {
      speed: { speed },
      pause: { isPaused: true },
      stop: { isStopped: true },
    }[command];
    const { leader, nodes } = cluster;
    this.broadcast(random, begin, leader !== null && nextBoolean(random, 0.25) ? [leader] : nodes);
    later(forMs, () => this.revert(random));
    later(forMs + missedMs, () => {
      this.reset();
      this.isBusy = false;
    });
    if (nextBoolean(random, 0.25))
      later(sampleUniform(random, 0, forMs), () =>
        this.broadcast(random, { speed: pickRandom(random, [1, speed]) }, nodes),
      );
    if (command !== 'pause') return;
    // Steps continue after the resume, for the nodes that missed it.
    for (let i = 0; i < stepsPerPause; i++)
      later(sampleUniform(random, 0, forMs + missedMs / 2), () => this.step(random));
  }

  /**
   * Returns every node to normal speed at once, neither paused nor stopped. Commands still in transit will be
   * ignored.
   */
  reset(): void {
    this.latest = { ...normal, version: this.latest.version + 1 };
    for (const node of this.applied.keys()) this.apply(node, this.latest);
  }

  private broadcast(random: RandomState, change: Partial<Settings>, receivers: readonly VirtualNode[]): void {
    const settings = { ...this.latest, ...change, version: this.latest.version + 1 };
    this.latest = settings;
    for (const node of receivers) {
      if (nextBoolean(random, 0.05)) continue;
      const lagMs = nextBoolean(random, 0.85) ? 0 : sampleLogUniform(random, 1, 2_000);
      this.context.later(lagMs, () => this.apply(node, settings));
    }
  }

  /**
   * Sends the command that restores normal speed. Usually withholds it from the leader and then isolates the
   * leader. This tests leases, because the leader's clock then lags behind the others.
   */
  private revert(random: RandomState): void {
    const { cluster, later, isolate } = this.context;
    const leader = nextBoolean(random, 0.75) ? cluster.leader : null;
    this.broadcast(
      random,
      normal,
      cluster.nodes.filter((node) => node !== leader),
    );
    if (leader === null) return;
    later(pickRandom(random, [0, sampleUniform(random, 0, 1_000)]), () => {
      isolate(leader, sampleUniform(random, 500, missedMs));
      if (nextBoolean(random, 0.5)) this.reloadAllBut(leader);
    });
  }

  /**
   * Restarts every running node except the leader, as a page reload would. This tests that they still honour
   * the lease that they granted before the restart.
   */
  private reloadAllBut(leader: VirtualNode): void {
    const { cluster } = this.context;
    for (const node of cluster.nodes) {
      if (node === leader || !node.up) continue;
      cluster.crash(node, 0);
      this.apply(node, this.latest);
      if (!this.latest.isStopped) node.start();
    }
  }

  private apply(node: VirtualNode, settings: Settings & { readonly version: number }): void {
    const before = this.applied.get(node);
    if (before !== undefined && before.version >= settings.version) return;
    this.applied.set(node, settings);
    node.setSpeed(settings.speed, settings.isPaused);
    if (settings.isStopped && node.up) {
      // A stopped run keeps its disk, as when a tab leaves a group and later returns to it.
      node.runtime?.stopRun(simulatedRunId);
      this.context.cluster.crash(node, Number.POSITIVE_INFINITY);
    } else if (!settings.isStopped && before?.isStopped === true) node.start();
  }

  /** Delivers or drops one waiting message, or fires one timer, at a paused node. */
  private step(random: RandomState): void {
    const paused = this.context.cluster.nodes.filter((node) => this.applied.get(node)?.isPaused);
    if (paused.length === 0) return;
    pickRandom(random, paused).step(simulatedRunId, (run): ManualStep | null => {
      const messages = run.waitingMessages();
      const timers = Object.keys(run.instance(serverInstanceName)?.timers() ?? {});
      if (messages.length > 0 && nextBoolean(random, 0.8))
        return { kind: nextBoolean(random, 0.9) ? 'deliver' : 'lose', message: pickRandom(random, messages) };
      return timers.length === 0
        ? null
        : { kind: 'fire', instance: serverInstanceName, timer: pickRandom(random, timers) };
    });
  }
}
