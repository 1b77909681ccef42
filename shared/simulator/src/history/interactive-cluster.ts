import { type NodeId, nextFloat, type RunId, seedRandom } from '@quorate/protocols/core';
import { type PauseTrigger, realTimeTraceOptions } from '@quorate/runtime';
import {
  addManualChoice,
  type ByzantineBehaviourName,
  type ByzantineStrategy,
  type ContestedSlot,
  type ManualChoice,
  type ManualPlay,
  requireSupportedBehaviours,
} from '@quorate/runtime/faults';
import { listPartitionCuts, type Situation } from '@quorate/runtime/situation';
import type { TraceEvent } from '@quorate/runtime/trace';
import { createIdealisedCrypto, type SimulatedIdentity } from '../cluster/crypto.js';
import { perfectNetwork, VirtualNetwork } from '../cluster/network.js';
import type { VirtualNode } from '../cluster/node.js';
import { type ClusterListeners, VirtualCluster } from '../cluster/virtual-cluster.js';
import type { SimulatedProtocol } from '../verification.js';

/** Interval between trace flushes in slow motion, in ms. It is short enough for smooth animation. */
const slowTraceEveryMs = 33;

export type InteractiveClusterOptions = {
  /** The room code and the run's id. Every signature covers both. */
  readonly room: string;
  readonly run: RunId;
  readonly protocol: SimulatedProtocol;
  /** The result of `protocol.parseOptions`. */
  readonly protocolOptions: unknown;
  readonly identities: readonly SimulatedIdentity[];
  /** The initial voters. */
  readonly voters: readonly NodeId[];
  /** The state and faults from which the run starts, paused. Each of `voters` plays the line at its position. */
  readonly situation?: Situation | undefined;
  readonly seed: number;
  /** The initial speed. The default is 1, which is real time. */
  readonly speed?: number;
  /** The `wallMs` of trace events at virtual time 0. The default is 0. */
  readonly startWallMs?: number;
};

/**
 * A Byzantine strategy assigned to a node. After it ends, it stays listed only if it was revealed to users.
 */
export type ByzantineBehaviour = {
  readonly node: NodeId;
  readonly strategy: ByzantineBehaviourName;
  /** The player's choices, if the node is played by hand. */
  readonly play?: ManualPlay;
  /** Colluding nodes with the same plan number act together. */
  readonly plan: number;
  readonly revealed: boolean;
  readonly ended: boolean;
};

/**
 * A running cluster that resembles tabs on a good local network: links are ordered and lossless, and messages
 * and disk flushes take a millisecond or two. Unlike a tab, a node that crashes reports that in its trace.
 */
export class InteractiveCluster extends VirtualCluster<VirtualNetwork> {
  isStopped = false;
  behaviours: readonly ByzantineBehaviour[] = [];
  private readonly lastEvents = new Map<NodeId, TraceEvent>();

  constructor(
    { room, identities, speed = 1, startWallMs = 0, ...options }: InteractiveClusterOptions,
    listeners: ClusterListeners,
  ) {
    const { seed, voters, situation } = options;
    const nodes = identities.map(({ id }) => id);
    const unpack = (node: NodeId, signature: Uint8Array) => ({
      publicKey: identities.find(({ id }) => id === node)?.publicKey,
      signature,
    });
    const wallMs = (): number => startWallMs + this.scheduler.nowMs;
    super({
      ...options,
      ...listeners,
      nodes,
      servers: voters,
      onTrace: (events) => {
        const last = events.at(-1);
        if (last === undefined) return;
        this.lastEvents.set(last.node, last);
        listeners.onTrace?.(events);
      },
      onCrash: (node) => this.traceCrash(node, wallMs()),
      createNetwork: (context) =>
        new VirtualNetwork({ ...context, nodes, random: seedRandom(seed, 'network') }),
      flushMs: (random) => 0.5 + 2 * nextFloat(random),
      configureNode: (node) => ({
        ...node,
        traceEveryMs: (speed) => (speed < 1 ? slowTraceEveryMs : realTimeTraceOptions.traceEveryMs),
      }),
      configureRuntime: ({ ports, ...runtime }) => ({
        ...runtime,
        room,
        wallMs,
        ports: { ...ports, crypto: { ...createIdealisedCrypto(runtime.self), unpack } },
      }),
    });
    this.network.conditions = { ...perfectNetwork, isOrdered: true };
    this.setPlayback(speed, situation !== undefined);
    if (situation !== undefined) this.injectFaults(situation);
    for (const node of this.nodes) node.start();
  }

  /** Applies a situation's partition and Byzantine nodes. The text names those nodes, so they are no secret. */
  private injectFaults(situation: Situation): void {
    const { voters } = this.options;
    this.setFaults(listPartitionCuts(situation, voters).map((fault, i) => ({ id: `situation-${i}`, fault })));
    for (const [line, node] of voters.entries()) {
      const strategy = situation.nodes[line]?.byzantine ?? null;
      if (strategy === null) continue;
      this.addStrategy(node, strategy, 0);
      this.reveal(node);
    }
  }

  /** Makes every node emit its buffered trace events and its current state. */
  flushTraces(): void {
    for (const { runtime } of this.nodes) runtime?.flushTrace();
  }

  override crash(node: VirtualNode): void {
    node.runtime?.flushTrace();
    super.crash(node);
  }

  setPaused(isPaused: boolean): void {
    this.setPlayback(this.speed, isPaused);
  }

  /** Resumes the cluster until the next event of this kind. Entries that are already committed do not count. */
  runUntilEvent(event: PauseTrigger): void {
    const afterIndex = Math.max(...this.nodes.map(({ id }) => this.observed(id)?.commitIndex ?? 0));
    const breakpoint = { action: 'pause', on: { event, afterIndex }, untilResume: true } as const;
    this.setPaused(false);
    this.setBreakpoints([...this.breakpoints, { id: `until-${this.monitor.steps}-${event}`, breakpoint }]);
  }

  /** Adds a Byzantine strategy to a node. Throws a `RangeError` if the protocol does not support it. */
  addStrategy(node: NodeId, strategy: ByzantineStrategy, plan: number): void {
    requireSupportedBehaviours(this.options.protocol, [strategy]);
    const isActive = (each: ByzantineBehaviour) =>
      each.node === node && each.strategy === strategy && !each.ended;
    const revealed = this.behaviours.find(isActive)?.revealed ?? false;
    // A player who withholds every message would leave the strategy nothing to alter.
    const others = this.behaviours
      .filter((each) => !isActive(each))
      .map((each) => (each.node === node && each.play?.holdsAll ? { ...each, ended: true } : each));
    this.setBehaviours([...others, { node, strategy, plan, revealed, ended: false }]);
  }

  /**
   * Lets a person play a node by hand, in place of its other behaviours, or replaces their choices. Throws a
   * `RangeError` if the protocol does not support that.
   */
  play(node: NodeId, play: ManualPlay): void {
    const isReplaced = (each: ByzantineBehaviour) => each.node === node && each.strategy === 'manual';
    const others = this.behaviours
      .map((each) => (each.node === node ? { ...each, ended: true } : each))
      .filter((each) => !isReplaced(each) && (each.revealed || !each.ended));
    this.addPlayers(others, [node], play);
  }

  /** Replaces the nodes that are played by hand. Throws a `RangeError` if the protocol does not support that. */
  dealRoles(players: readonly NodeId[], slot: ContestedSlot): void {
    const others = this.behaviours.filter(({ play }) => play === undefined);
    this.addPlayers(others, [...new Set(players)], { slot, choices: [] });
  }

  private addPlayers(
    others: readonly ByzantineBehaviour[],
    players: readonly NodeId[],
    play: ManualPlay,
  ): void {
    requireSupportedBehaviours(this.options.protocol, ['manual']);
    const role = { strategy: 'manual', plan: 0, play, revealed: true, ended: false } as const;
    this.setBehaviours([...others, ...players.map((node) => ({ ...role, node }))]);
  }

  /** Records a choice for a node that is played by hand. It has no effect on any other node. */
  choose(node: NodeId, choice: ManualChoice): void {
    this.setBehaviours(
      this.behaviours.map((each) =>
        each.node === node && each.play !== undefined
          ? { ...each, play: addManualChoice(each.play, choice) }
          : each,
      ),
    );
  }

  /** Ends the selected Byzantine behaviours. Only those that have been revealed stay listed. */
  endBehaviours(isSelected: (behaviour: ByzantineBehaviour) => boolean): void {
    const updated = this.behaviours.map((each) => (isSelected(each) ? { ...each, ended: true } : each));
    this.setBehaviours(updated.filter(({ ended, revealed }) => revealed || !ended));
  }

  /** Marks a node's active Byzantine behaviours as revealed to users, and removes those that have ended. */
  reveal(node: NodeId): void {
    this.behaviours = this.behaviours.flatMap((each) =>
      each.node !== node ? each : each.ended ? [] : { ...each, revealed: true },
    );
  }

  /** Removes all faults, breakpoints and Byzantine behaviour, resumes the cluster and restarts crashed nodes. */
  clearFaults(): void {
    this.setFaults([]);
    this.endBehaviours(() => true);
    this.setBreakpoints([]);
    this.setPaused(false);
    for (const node of this.nodes) node.start();
  }

  /** Stops the protocol on every node. */
  stop(): void {
    this.isStopped = true;
    for (const { runtime } of this.nodes) runtime?.stopRun(this.options.run);
  }

  /**
   * Applies the Byzantine behaviours to the nodes. As in a live room, colluding nodes attack only once there
   * are more of them than the protocol tolerates, because a premature attack would spoil later ones.
   */
  private setBehaviours(behaviours: readonly ByzantineBehaviour[]): void {
    this.behaviours = behaviours;
    const { protocol, voters } = this.options;
    const tolerated = protocol.faultModel.maxByzantineNodes?.(voters.length) ?? 0;
    const active = behaviours.filter(({ ended }) => !ended);
    const colluding = active.filter(({ strategy }) => strategy === 'colluding');
    for (const { id } of this.nodes) {
      const own = active.filter(({ node }) => node === id);
      const plan = (colluding.find(({ node }) => node === id) ?? own.at(-1))?.plan ?? 0;
      const partners = colluding.flatMap((each) => (each.plan === plan ? each.node : [])).sort();
      const colluders = partners.includes(id) ? partners : [id];
      const strategies = own
        .map(({ strategy }) => strategy)
        .filter((strategy) => strategy !== 'colluding' || colluders.length > tolerated);
      const play = own.find(({ strategy }) => strategy === 'manual')?.play;
      const spec = strategies.length === 0 ? null : { strategies, plan, colluders, ...(play && { play }) };
      // Setting the same behaviour again would reset an attack that is in progress.
      if (JSON.stringify(spec) !== JSON.stringify(this.byzantineNodes.get(id) ?? null))
        this.setByzantine(id, spec);
    }
  }

  private traceCrash(node: NodeId, wallMs: number): void {
    const last = this.lastEvents.get(node);
    if (last === undefined) return;
    const { incarnation, seq, count, run, clock, atMs } = last;
    const envelope = { node, incarnation, seq: seq + 1, count: count + 1, run, clock, atMs, wallMs };
    this.options.onTrace?.([{ ...envelope, instance: '', type: 'crashed', why: '' }]);
  }
}
