import { type NodeId, seedRandom } from '@quorate/protocols/core';
import { encodeOperation } from '@quorate/runtime/store';
import type { StablePeriod } from '../checks/stable-period.js';
import type { VirtualNode } from '../cluster/node.js';
import { type SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';
import type { InjectedFault, ScheduledFault } from './actions.js';
import type { DirectedLink } from './partitions.js';
import { PlaybackFaultInjector } from './playback-fault-injector.js';
import { sampleLogUniform } from './sampling.js';

/**
 * Maximum time to wait for a leadership transfer to start a new epoch, at which point the old leader is
 * isolated.
 */
const maxHandOverMs = 500;
const pollIntervalMs = 0.5;
/** Interval between the writes that are submitted to an isolated leader, in ms. */
const isolatedWriteIntervalMs = 100;
/**
 * Determines when followers are restarted in the fault that tests leases. The delay is the fault's duration
 * divided by this number.
 */
const restartDelayDivisor = 8;
/** The ratio by which a tab's tuned timeout may differ from the value that suits the network. */
const tuningRatio = 1.15;

/**
 * Starts a period without faults in which liveness is checked, or returns null if none is possible. Calls
 * `ended` asynchronously when it is over. No node's timeout is tuned beyond `maxTunedTimeoutMs` during the period.
 */
export type StablePeriodStarter = (
  seed: number,
  maxTunedTimeoutMs: number,
  ended: () => void,
) => StablePeriod | null;

/**
 * Injects scheduled faults into a simulation. The schedule is suspended during the fault-free periods in
 * which liveness is checked.
 */
export class Nemesis {
  /** The scheduled faults that have been injected so far, in order. */
  readonly done: ScheduledFault[] = [];
  private readonly cluster: SeedCluster;
  private readonly actions: readonly ScheduledFault[];
  private readonly beginStablePeriod: StablePeriodStarter;
  private readonly controls: PlaybackFaultInjector;
  /** The nodes whose timeouts may have been lengthened. */
  private readonly tunedNodes = new Set<VirtualNode>();
  /** The minimum timeout that the latest tuning fault has set, or 0. */
  private minTimeoutMs = 0;
  private next = 0;
  private active = true;
  /** The current fault-free (stable) period, or null if none is in progress. */
  private stablePeriod: StablePeriod | null = null;
  /** Total duration of the fault-free (stable) periods that have ended. */
  private totalStableMs = 0;
  /**
   * Callbacks postponed because they fell due during the current fault-free period, each with its offset from
   * the period's start.
   */
  private readonly waiting: { readonly afterMs: number; readonly act: () => void }[] = [];

  /** Creates a fault injector for the scheduled faults in `actions`, which must be sorted by time. */
  constructor(
    cluster: SeedCluster,
    actions: readonly ScheduledFault[],
    beginStablePeriod: StablePeriodStarter = () => null,
  ) {
    this.cluster = cluster;
    this.actions = actions;
    this.beginStablePeriod = beginStablePeriod;
    this.controls = new PlaybackFaultInjector({
      cluster,
      later: (afterMs, callback) => this.later(afterMs, callback),
      isolate: (node, forMs) => this.cut(this.linksOf(node), forMs),
    });
    this.waitForNext();
  }

  get isStable(): boolean {
    return this.stablePeriod !== null;
  }

  /**
   * Starts a fault-free period in which liveness is checked. Scheduled faults wait until it ends. If timeouts have been
   * lengthened, every node gets approximately the latest value, as tabs on one slow network do.
   */
  startStablePeriod(seed: number): void {
    if (this.isStable) return;
    this.stablePeriod = this.beginStablePeriod(seed, this.minTimeoutMs * tuningRatio, () => this.resume());
    if (this.stablePeriod === null) return;
    // A slow leader outside the stable set would hold back the nodes inside it.
    this.resetSpeeds();
    if (this.minTimeoutMs === 0) return;
    const random = seedRandom(seed, 'tuned timeouts');
    for (const node of this.cluster.nodes)
      this.tune(node, this.minTimeoutMs * sampleLogUniform(random, 1 / tuningRatio, tuningRatio));
  }

  private resume(): void {
    this.totalStableMs += this.cluster.scheduler.nowMs - (this.stablePeriod?.begunMs ?? 0);
    this.stablePeriod = null;
    for (const { afterMs, act } of this.waiting.splice(0)) this.later(afterMs, act);
  }

  /**
   * Ends all faults: heals links, resumes paused nodes, and restarts crashed nodes that are not lost
   * permanently.
   */
  stop(): void {
    this.active = false;
    this.resetSpeeds();
    this.cluster.heal();
  }

  private resetSpeeds(): void {
    this.controls.reset();
    for (const node of this.tunedNodes) node.setMinTimeout(0);
    this.tunedNodes.clear();
  }

  private waitForNext(): void {
    const action = this.actions[this.next];
    if (action === undefined) return;
    this.next += 1;
    this.later(action.atMs + this.totalStableMs - this.cluster.scheduler.nowMs, () => {
      this.done.push(action);
      this.cluster.noteAction(action);
      this.inject(action.fault);
      this.waitForNext();
    });
  }

  private later(afterMs: number, act: () => void): void {
    const { scheduler } = this.cluster;
    scheduler.schedule(afterMs, () => {
      if (!this.active) return;
      if (this.stablePeriod === null) act();
      else this.waiting.push({ afterMs: scheduler.nowMs - this.stablePeriod.begunMs, act });
    });
  }

  private inject(fault: InjectedFault): void {
    const { network, leader } = this.cluster;
    switch (fault.type) {
      case 'cut':
        return this.cut(fault.links, fault.forMs);
      case 'cut-leader':
        return leader === null ? undefined : this.cutLeader(leader, fault.forMs);
      case 'transfer-leadership':
        return this.transferLeadership(fault);
      case 'clog':
        network.clog(fault.from, fault.to);
        return this.later(fault.forMs, () => network.unclog(fault.from, fault.to));
      case 'sleep':
        return this.sleep(fault.node === null ? leader : this.cluster.node(fault.node), fault);
      case 'control':
        return this.controls.operate(fault);
      case 'tune-timeouts':
        return this.tuneTimeouts(fault);
      case 'stable-period':
        return this.startStablePeriod(fault.seed);
      default:
        return this.injectAtNode(this.cluster.node(fault.node), fault);
    }
  }

  private cut(links: readonly DirectedLink[], forMs: number): void {
    const { network } = this.cluster;
    for (const [from, to] of links) network.cut(from, to);
    this.later(forMs, () => {
      for (const [from, to] of links) network.uncut(from, to);
    });
  }

  /**
   * Isolates the leader and keeps submitting writes to it, so that its log grows past those of the other
   * nodes.
   */
  private cutLeader(leader: VirtualNode, forMs: number): void {
    this.cut(this.linksOf(leader), forMs);
    if (!this.cluster.hasLog) return;
    for (let value = 0; value < forMs / isolatedWriteIntervalMs; value += 1) {
      const write = encodeOperation({ op: 'put', path: '/pending', value });
      leader.request('propose', write, simulatedRunId, () => {
        // The invariant checkers verify the outcome.
      });
    }
  }

  private tuneTimeouts({
    at,
    minTimeoutMs,
    cutLeaderMs,
  }: Extract<InjectedFault, { readonly type: 'tune-timeouts' }>): void {
    const { leader, nodes } = this.cluster;
    if (leader !== null && cutLeaderMs > 0) this.cut(this.linksOf(leader), cutLeaderMs);
    const followers = nodes.filter((node) => node !== leader);
    for (const node of { all: nodes, leader: leader === null ? [] : [leader], followers }[at])
      this.tune(node, minTimeoutMs);
    this.minTimeoutMs = minTimeoutMs;
  }

  private tune(node: VirtualNode, minTimeoutMs: number): void {
    node.setMinTimeout(minTimeoutMs);
    this.tunedNodes.add(node);
  }

  private sleep(
    node: VirtualNode | null,
    { forMs, offlineMs }: Extract<InjectedFault, { readonly type: 'sleep' }>,
  ): void {
    if (node === null) return;
    this.cut(this.linksOf(node), forMs + offlineMs);
    node.machine.sleep(this.cluster.scheduler.nowMs + forMs);
  }

  /**
   * Starts a leadership transfer, if there is a leader. For a protocol that has leases, calls
   * `challengeLease` instead.
   */
  private transferLeadership({
    to,
    forMs,
  }: Extract<InjectedFault, { readonly type: 'transfer-leadership' }>): void {
    const { leader, nodes } = this.cluster;
    const next = nodes[(nodes.findIndex(({ id }) => id === to) + 1) % nodes.length];
    const successor = leader?.id === to ? next : this.cluster.node(to);
    if (leader === null || successor === undefined) return;
    const epoch = this.cluster.observed(leader.id)?.epoch ?? 0;
    if (this.cluster.hasLeases) return this.challengeLease(leader, successor, epoch, forMs);
    leader.control({ kind: 'transferLeadership', to: successor.id }, simulatedRunId, () => {
      // The invariant checkers verify the outcome.
    });
    this.awaitNewEpoch(successor, epoch, () => this.cut(this.linksOf(leader), forMs));
  }

  /** Calls `then` once `node` has passed `epoch`, unless that takes longer than `maxHandOverMs`. */
  private awaitNewEpoch(node: VirtualNode, epoch: number, then: () => void): void {
    const { scheduler } = this.cluster;
    const untilMs = scheduler.nowMs + maxHandOverMs;
    const poll = (): void => {
      if ((this.cluster.observed(node.id)?.epoch ?? 0) > epoch) then();
      else if (scheduler.nowMs < untilMs) this.later(pollIntervalMs, poll);
    };
    poll();
  }

  /**
   * Tests that followers still honour the leader's lease after a restart. It makes `successor` start an
   * election, isolates the leader, and restarts the other nodes.
   */
  private challengeLease(leader: VirtualNode, successor: VirtualNode, epoch: number, forMs: number): void {
    this.cut(
      [
        [leader.id, successor.id],
        [successor.id, leader.id],
      ],
      maxHandOverMs,
    );
    const restartOthers = (): void => {
      this.cut(this.linksOf(leader), forMs);
      for (const node of this.cluster.nodes) {
        if (node === leader || node === successor || !node.up) continue;
        this.cluster.crash(node, 0);
        node.start();
      }
    };
    this.awaitNewEpoch(successor, epoch, () => this.later(forMs / restartDelayDivisor, restartOthers));
  }

  /** Returns all links to and from the node. */
  private linksOf(node: VirtualNode): DirectedLink[] {
    const others = this.cluster.nodes.filter((other) => other !== node);
    return others.flatMap(({ id }): DirectedLink[] => [
      [node.id, id],
      [id, node.id],
    ]);
  }

  private injectAtNode(node: VirtualNode, fault: Extract<InjectedFault, { readonly node: NodeId }>): void {
    const cluster = this.cluster;
    const untilMs = cluster.scheduler.nowMs + ('forMs' in fault ? fault.forMs : 0);
    switch (fault.type) {
      case 'crash':
        if (!node.up) return;
        cluster.crash(node, fault.survivingWrites);
        return this.later(fault.downMs, () => node.start());
      case 'fail-write':
        node.failNextWrite(fault.survivingWrites, () => this.later(fault.downMs, () => node.start()));
        return;
      case 'stall-disk':
        return node.stallDisk(untilMs);
      case 'drift-clock':
        return node.driftClock(fault.rate, fault.offsetMs, untilMs);
      case 'jump-clock':
        return node.jumpClock(fault.byMs);
      case 'pause':
        return node.pause(untilMs);
      case 'throttle':
        return node.machine.throttle(fault.everyMs, untilMs);
      case 'freeze':
        return node.machine.freeze(untilMs);
      case 'lose-disk':
      case 'leave-down':
        return cluster.remove(node, fault.type === 'lose-disk');
    }
  }
}
