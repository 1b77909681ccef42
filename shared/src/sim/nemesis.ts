import type { NodeId } from '../core/index.js';
import { encodeOperation } from '../store/index.js';
import type { FaultAction, FaultDeed } from './actions.js';
import { Controls } from './controls.js';
import type { VirtualNode } from './node.js';
import type { LinkName } from './partitions.js';
import { simulatedRun, type World } from './world.js';

/**
 * How long, and (below) how often, a leadership transfer is polled, so that the cut happens before the old
 * leader learns of the new epoch.
 */
const handOverMaxMs = 500;
const lookEveryMs = 0.5;
/** Interval that determines how many writes are submitted to an isolated leader. */
const inVainEveryMs = 100;
/**
 * The other nodes restart after the isolation time divided by this number, which is at most a few election
 * timeouts.
 */
const usurpedAfter = 8;

/**
 * Starts a stable period, or returns false if none is possible. Calls `ended` asynchronously when it is over.
 */
export type BeginLull = (seed: number, ended: () => void) => boolean;

/**
 * Injects a schedule of faults into a simulation until it is stopped. The schedule is suspended during stable
 * periods.
 */
export class Nemesis {
  /** The actions performed so far, in order. */
  readonly done: FaultAction[] = [];
  readonly #world: World;
  readonly #actions: readonly FaultAction[];
  readonly #beginLull: BeginLull;
  readonly #controls: Controls;
  #next = 0;
  #active = true;
  /** Start time of the current stable period, or null. */
  #lullAtMs: number | null = null;
  /** Total duration of earlier stable periods. */
  #lullsMs = 0;
  /** Callbacks that fell due during the stable period, each with its offset from the period's start. */
  readonly #waiting: { readonly afterMs: number; readonly act: () => void }[] = [];

  /** `actions` must be sorted by time. */
  constructor(world: World, actions: readonly FaultAction[], beginLull: BeginLull = () => false) {
    this.#world = world;
    this.#actions = actions;
    this.#beginLull = beginLull;
    this.#controls = new Controls({
      world,
      later: (afterMs, callback) => this.#later(afterMs, callback),
      isolate: (node, forMs) => this.#cut(this.#linksOf(node), forMs),
    });
    this.#waitForNext();
  }

  get isLull(): boolean {
    return this.#lullAtMs !== null;
  }

  /** Starts a stable period and injects no faults until it ends. */
  lull(seed: number): void {
    const { scheduler } = this.#world;
    if (this.isLull || !this.#beginLull(seed, () => this.#goOn())) return;
    this.#lullAtMs = scheduler.nowMs;
    // A slow leader outside the stable set would hold back the nodes inside it.
    this.#controls.reset();
  }

  #goOn(): void {
    this.#lullsMs += this.#world.scheduler.nowMs - (this.#lullAtMs ?? 0);
    this.#lullAtMs = null;
    for (const { afterMs, act } of this.#waiting.splice(0)) this.#later(afterMs, act);
  }

  /**
   * Ends all faults: heals links, resumes paused nodes, and restarts crashed nodes that are not lost
   * permanently.
   */
  stop(): void {
    this.#active = false;
    this.#controls.reset();
    this.#world.heal();
  }

  #waitForNext(): void {
    const action = this.#actions[this.#next];
    if (action === undefined) return;
    this.#next += 1;
    this.#later(action.atMs + this.#lullsMs - this.#world.scheduler.nowMs, () => {
      this.done.push(action);
      this.#world.noteAction(action);
      this.#carryOut(action.deed);
      this.#waitForNext();
    });
  }

  #later(afterMs: number, act: () => void): void {
    const { scheduler } = this.#world;
    scheduler.schedule(afterMs, () => {
      if (!this.#active) return;
      if (this.#lullAtMs === null) act();
      else this.#waiting.push({ afterMs: scheduler.nowMs - this.#lullAtMs, act });
    });
  }

  #carryOut(deed: FaultDeed): void {
    const { network, leader } = this.#world;
    switch (deed.type) {
      case 'cut':
        return this.#cut(deed.links, deed.forMs);
      case 'cut-leader':
        return leader === null ? undefined : this.#cutLeader(leader, deed.forMs);
      case 'hand-over':
        return this.#handOver(deed);
      case 'clog':
        network.clog(deed.from, deed.to);
        return this.#later(deed.forMs, () => network.unclog(deed.from, deed.to));
      case 'sleep':
        return this.#sleep(deed.node === null ? leader : this.#world.node(deed.node), deed);
      case 'control':
        return this.#controls.operate(deed);
      case 'lull':
        return this.lull(deed.seed);
      default:
        return this.#strike(this.#world.node(deed.node), deed);
    }
  }

  #cut(links: readonly LinkName[], forMs: number): void {
    const { network } = this.#world;
    for (const [from, to] of links) network.cut(from, to);
    this.#later(forMs, () => {
      for (const [from, to] of links) network.mend(from, to);
    });
  }

  /**
   * Isolates the leader and keeps submitting writes to it, so that its log grows past those of the other
   * nodes.
   */
  #cutLeader(leader: VirtualNode, forMs: number): void {
    this.#cut(this.#linksOf(leader), forMs);
    if (!this.#world.hasLog) return;
    for (let value = 0; value < forMs / inVainEveryMs; value += 1) {
      const write = encodeOperation({ op: 'put', path: '/in-vain', value });
      leader.request('propose', write, simulatedRun, () => {
        // The invariant checkers verify the outcome.
      });
    }
  }

  #sleep(
    node: VirtualNode | null,
    { forMs, offlineMs }: Extract<FaultDeed, { readonly type: 'sleep' }>,
  ): void {
    if (node === null) return;
    this.#cut(this.#linksOf(node), forMs + offlineMs);
    node.machine.sleep(this.#world.scheduler.nowMs + forMs);
  }

  /**
   * Starts a leadership transfer, if there is a leader. If the protocol has leases but no transfer, another
   * node challenges the lease instead.
   */
  #handOver({ to, forMs }: Extract<FaultDeed, { readonly type: 'hand-over' }>): void {
    const { leader, nodes, scheduler } = this.#world;
    const next = nodes[(nodes.findIndex(({ id }) => id === to) + 1) % nodes.length];
    const heir = leader?.id === to ? next : this.#world.node(to);
    if (leader === null || heir === undefined) return;
    const reign = this.#world.observed(leader.id)?.reign ?? 0;
    if (this.#world.isTakenOver) return this.#usurp(leader, heir, reign, forMs);
    leader.control({ kind: 'transferLeadership', to: heir.id }, simulatedRun, () => {
      // The invariant checkers verify the outcome.
    });
    const untilMs = scheduler.nowMs + handOverMaxMs;
    const look = (): void => {
      const isOver = (this.#world.observed(heir.id)?.reign ?? 0) > reign;
      if (isOver) this.#cut(this.#linksOf(leader), forMs);
      else if (scheduler.nowMs < untilMs) this.#later(lookEveryMs, look);
    };
    look();
  }

  /**
   * Cuts the successor off from the leader, which keeps its quorum. Some time after the successor has started
   * an unsuccessful epoch, isolates the leader and restarts the other nodes, which must still honour the
   * lease that they granted.
   */
  #usurp(leader: VirtualNode, heir: VirtualNode, reign: number, forMs: number): void {
    const { nodes, scheduler } = this.#world;
    this.#cut(
      [
        [leader.id, heir.id],
        [heir.id, leader.id],
      ],
      handOverMaxMs,
    );
    const untilMs = scheduler.nowMs + handOverMaxMs;
    const restartOthers = (): void => {
      this.#cut(this.#linksOf(leader), forMs);
      for (const node of nodes) {
        if (node === leader || node === heir || !node.up) continue;
        this.#world.crash(node, 0);
        node.start();
      }
    };
    const look = (): void => {
      const hasTried = (this.#world.observed(heir.id)?.reign ?? 0) > reign;
      if (hasTried) this.#later(forMs / usurpedAfter, restartOthers);
      else if (scheduler.nowMs < untilMs) this.#later(lookEveryMs, look);
    };
    look();
  }

  /** Returns all links to and from the node. */
  #linksOf(node: VirtualNode): LinkName[] {
    const others = this.#world.nodes.filter((other) => other !== node);
    return others.flatMap(({ id }): LinkName[] => [
      [node.id, id],
      [id, node.id],
    ]);
  }

  #strike(node: VirtualNode, deed: Extract<FaultDeed, { readonly node: NodeId }>): void {
    const world = this.#world;
    const untilMs = world.scheduler.nowMs + ('forMs' in deed ? deed.forMs : 0);
    switch (deed.type) {
      case 'crash':
        if (!node.up) return;
        world.crash(node, deed.survivingWrites);
        return this.#later(deed.downMs, () => node.start());
      case 'fail-write':
        node.failNextWrite(deed.survivingWrites, () => this.#later(deed.downMs, () => node.start()));
        return;
      case 'stall-disk':
        return node.stallDisk(untilMs);
      case 'drift-clock':
        return node.driftClock(deed.rate, deed.offsetMs, untilMs);
      case 'jump-clock':
        return node.jumpClock(deed.byMs);
      case 'pause':
        return node.pause(untilMs);
      case 'throttle':
        return node.machine.throttle(deed.everyMs, untilMs);
      case 'freeze':
        return node.machine.freeze(untilMs);
      case 'lose-disk':
      case 'leave-down':
        return world.remove(node, deed.type === 'lose-disk');
    }
  }
}
