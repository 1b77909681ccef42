import type { NodeId } from '../core/index.js';
import { encodeOperation } from '../store/index.js';
import type { FaultAction, FaultDeed } from './actions.js';
import { Controls } from './controls.js';
import type { VirtualNode } from './node.js';
import type { LinkName } from './partitions.js';
import { simulatedRun, type World } from './world.js';

/** So long a leader that was asked to hand over is watched, and so often: the cut comes before the news. */
const handOverMaxMs = 500;
const lookEveryMs = 0.5;
/** Of a leader that is cut off: one write for each so long. */
const inVainEveryMs = 100;
/** What share of the time for which the old leader is cut off passes before the others restart: some election timeouts at most. */
const usurpedAfter = 8;

/** Begins a lull, or answers false where none can be; `ended` is called at its end, never at once. */
export type BeginLull = (seed: number, ended: () => void) => boolean;

/** Carries out a schedule of fault actions on a world, until it is called off. While a lull lasts, its time stands still. */
export class Nemesis {
  /** What has been done so far, in order. */
  readonly done: FaultAction[] = [];
  readonly #world: World;
  readonly #actions: readonly FaultAction[];
  readonly #beginLull: BeginLull;
  readonly #controls: Controls;
  #next = 0;
  #active = true;
  /** When the lull under way began; null for none. */
  #lullAtMs: number | null = null;
  /** What earlier lulls took. */
  #lullsMs = 0;
  /** What was due during the lull, each so long after its begin. */
  readonly #waiting: { readonly afterMs: number; readonly act: () => void }[] = [];

  /** `actions` in the order of time. */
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

  /** Leaves as many nodes in peace as it takes, and does nothing until they have answered. */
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

  /** No more faults: what is cut is mended, who stands still goes on, who is down and not gone for good comes back. */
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

  /** Its user writes on, though nobody answers: the old leader's log grows past those of the others, who go on without it. */
  #cutLeader(leader: VirtualNode, forMs: number): void {
    this.#cut(this.#linksOf(leader), forMs);
    if (!this.#world.hasLog) return;
    for (let value = 0; value < forMs / inVainEveryMs; value += 1) {
      const write = encodeOperation({ op: 'put', path: '/in-vain', value });
      leader.request('propose', write, simulatedRun, () => {
        // What becomes of it is for the checkers to judge.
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

  /** Nothing while nobody leads. Where leaders hold leases and hand nothing over, somebody else tries to take it. */
  #handOver({ to, forMs }: Extract<FaultDeed, { readonly type: 'hand-over' }>): void {
    const { leader, nodes, scheduler } = this.#world;
    const next = nodes[(nodes.findIndex(({ id }) => id === to) + 1) % nodes.length];
    const heir = leader?.id === to ? next : this.#world.node(to);
    if (leader === null || heir === undefined) return;
    const reign = this.#world.observed(leader.id)?.reign ?? 0;
    if (this.#world.isTakenOver) return this.#usurp(leader, heir, reign, forMs);
    leader.control({ kind: 'transferLeadership', to: heir.id }, simulatedRun, () => {
      // Whether it came to that is for the checkers to judge.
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
   * The heir no longer hears the leader, whom the others help. Some time after it has begun a reign in vain they all restart, and hear the leader
   * no more either: what they had promised it they must keep all the same.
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

  /** In both directions. */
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
