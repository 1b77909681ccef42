import { nextChance, pick, type RandomState, seedRandom, serverInstance } from '../core/index.js';
import type { ManualStep } from '../runtime/index.js';
import type { InjectedFault } from './actions.js';
import type { VirtualNode } from './node.js';
import { sampleLogUniform, sampleUniform } from './sampling.js';
import { type SimulatedCluster, simulatedRun } from './world.js';

/** The state of a run's controls, as the room document holds it. */
type Settings = { readonly speed: number; readonly isPaused: boolean; readonly isStopped: boolean };

const normal: Settings = { speed: 1, isPaused: false, isStopped: false };

/** How long a node that misses a command stays behind: long enough for the others to replace a leader. */
const missedMs = 4_000;
/** Manual steps during one pause, over all nodes. */
const stepsPerPause = 40;

export type ControlFaultsContext = {
  readonly world: SimulatedCluster;
  /** Schedules a callback that is dropped when the faults end. */
  readonly later: (afterMs: number, callback: () => void) => void;
  /** Partitions a node from all others for a while. */
  readonly isolate: (node: VirtualNode, forMs: number) => void;
};

/**
 * Operates the product's own controls as faults: speed changes, pauses with manual steps, and stops. Each node receives a command at once, late
 * or never, and like a real tab it ignores one that is older than what it has. No invariant is relaxed for these faults.
 */
export class ControlFaults {
  readonly #context: ControlFaultsContext;
  /** The newest command that each node has applied. */
  readonly #applied = new Map<VirtualNode, Settings & { readonly version: number }>();
  #isBusy = false;
  #latest = { ...normal, version: 0 };

  constructor(context: ControlFaultsContext) {
    this.#context = context;
  }

  /**
   * Sends a command now, and the command that reverts it after `forMs`. Nodes that miss the second one catch up only after `missedMs`. Does
   * nothing while an earlier command is in effect: overlapping ones would keep the cluster leaderless, which tests little.
   */
  operate({ command, speed, forMs, seed }: Extract<InjectedFault, { readonly type: 'control' }>): void {
    if (this.#isBusy) return;
    this.#isBusy = true;
    const { world, later } = this.#context;
    const random = seedRandom(seed, 'controls');
    const begin = {
      speed: { speed },
      pause: { isPaused: true },
      stop: { isStopped: true },
    }[command];
    const { leader, nodes } = world;
    this.#broadcast(random, begin, leader !== null && nextChance(random, 0.25) ? [leader] : nodes);
    later(forMs, () => this.#revert(random));
    later(forMs + missedMs, () => {
      this.reset();
      this.#isBusy = false;
    });
    if (nextChance(random, 0.25))
      later(sampleUniform(random, 0, forMs), () =>
        this.#broadcast(random, { speed: pick(random, [1, speed]) }, nodes),
      );
    if (command !== 'pause') return;
    // Steps continue after the resume, for the nodes that missed it.
    for (let i = 0; i < stepsPerPause; i++)
      later(sampleUniform(random, 0, forMs + missedMs / 2), () => this.#step(random));
  }

  /** Returns every node to real time at once and discards the commands in transit. */
  reset(): void {
    this.#latest = { ...normal, version: this.#latest.version + 1 };
    for (const node of this.#applied.keys()) this.#apply(node, this.#latest);
  }

  #broadcast(random: RandomState, change: Partial<Settings>, receivers: readonly VirtualNode[]): void {
    const settings = { ...this.#latest, ...change, version: this.#latest.version + 1 };
    this.#latest = settings;
    for (const node of receivers) {
      if (nextChance(random, 0.05)) continue;
      const lagMs = nextChance(random, 0.85) ? 0 : sampleLogUniform(random, 1, 2_000);
      this.#context.later(lagMs, () => this.#apply(node, settings));
    }
  }

  /** Leases are most at risk when the leader stays slow or paused while the others return to real time, and it then loses its links. */
  #revert(random: RandomState): void {
    const { world, later, isolate } = this.#context;
    const leader = nextChance(random, 0.75) ? world.leader : null;
    this.#broadcast(
      random,
      normal,
      world.nodes.filter((node) => node !== leader),
    );
    if (leader === null) return;
    later(pick(random, [0, sampleUniform(random, 0, 1_000)]), () => {
      isolate(leader, sampleUniform(random, 500, missedMs));
      if (nextChance(random, 0.5)) this.#reloadAllBut(leader);
    });
  }

  /** A reloaded tab restarts with the newest settings, while its lease grant may still be outstanding. */
  #reloadAllBut(leader: VirtualNode): void {
    const { world } = this.#context;
    for (const node of world.nodes) {
      if (node === leader || !node.up) continue;
      world.crash(node, 0);
      this.#apply(node, this.#latest);
      if (!this.#latest.isStopped) node.start();
    }
  }

  #apply(node: VirtualNode, settings: Settings & { readonly version: number }): void {
    const before = this.#applied.get(node);
    if (before !== undefined && before.version >= settings.version) return;
    this.#applied.set(node, settings);
    node.setSpeed(settings.speed, settings.isPaused);
    if (settings.isStopped && node.up) {
      // A stopped run keeps its disk, as when a tab leaves a group and later returns to it.
      node.runtime?.stopRun(simulatedRun);
      this.#context.world.crash(node, Number.POSITIVE_INFINITY);
    } else if (!settings.isStopped && before?.isStopped === true) node.start();
  }

  /** Delivers or drops one waiting message, or fires one timer, at a paused node. */
  #step(random: RandomState): void {
    const paused = this.#context.world.nodes.filter((node) => this.#applied.get(node)?.isPaused);
    if (paused.length === 0) return;
    pick(random, paused).step(simulatedRun, (run): ManualStep | null => {
      const messages = run.waitingMessages();
      const timers = Object.keys(run.instance(serverInstance)?.timers() ?? {});
      if (messages.length > 0 && nextChance(random, 0.8))
        return { kind: nextChance(random, 0.9) ? 'deliver' : 'lose', message: pick(random, messages) };
      return timers.length === 0
        ? null
        : { kind: 'fire', instance: serverInstance, timer: pick(random, timers) };
    });
  }
}
