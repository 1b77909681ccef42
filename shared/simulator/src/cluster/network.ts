import { type NodeId, nextBoolean, nextFloat, type RandomState } from '@quorate/protocols/core';
import { isRuntimeFrame } from '@quorate/runtime/wire';
import { sampleUniform } from '../faults/sampling.js';
import type { ClusterNetwork, NetworkContext } from './virtual-cluster.js';

/** The fault model of the virtual network. Probabilities are from 0 to 1 and times are in ms. */
export type NetworkConditions = {
  readonly lossChance: number;
  readonly duplicateChance: number;
  readonly delayMinMs: number;
  readonly delayMaxMs: number;
  /** Probability that a frame takes ten times as long, so that later frames overtake it. */
  readonly straggleChance: number;
  /** If set, frames on a link stay in order, as on a data channel. */
  readonly isOrdered?: true;
};

export const perfectNetwork: NetworkConditions = {
  lossChance: 0,
  duplicateChance: 0,
  delayMinMs: 0.5,
  delayMaxMs: 1.5,
  straggleChance: 0,
};

/**
 * The reason why a frame was not delivered: random loss, a cut link, a receiver that is down, or a full
 * buffer.
 */
export type FrameLossReason = 'drop' | 'cut' | 'no-link' | 'overflow';

/** Maximum number of frames that a stalled (clogged) link buffers. Further frames are dropped. */
const maxCloggedFrames = 10_000;

/** A directed link between two nodes. */
type Link = {
  /** Number of faults that currently cut this link. It is a count because faults can overlap. */
  cuts: number;
  clogs: number;
  readonly held: Uint8Array[];
  /** Number of frames sent on the link so far. */
  sent: number;
  /** Arrival time of the latest frame sent on this link, used to keep frames in order. */
  lastAtMs: number;
  /** A factor from 0 to 2 that scales this link's loss probability and delay. */
  readonly quality: number;
};

export type NetworkOptions = NetworkContext & {
  readonly random: RandomState;
  /**
   * A separate random generator for frames that are not protocol messages. With it, sending such frames does
   * not change which protocol messages are lost or delayed. Defaults to `random`.
   */
  readonly auxiliaryRandom?: RandomState;
  readonly nodes: readonly NodeId[];
  readonly onLoss?: (from: NodeId, to: NodeId, frame: Uint8Array, why: FrameLossReason) => void;
};

/**
 * Simulates the directed links between nodes. Frames may be lost, duplicated, delayed, reordered or held
 * back.
 */
export class VirtualNetwork implements ClusterNetwork {
  conditions: NetworkConditions = perfectNetwork;
  private readonly options: NetworkOptions;
  /** If set, this predicate alone decides which links are cut, and cuts made with `cut` are ignored. */
  private cutOverride: ((from: NodeId, to: NodeId) => boolean) | null = null;
  private readonly links = new Map<NodeId, Map<NodeId, Link>>();

  constructor(options: NetworkOptions) {
    this.options = options;
    for (const from of options.nodes) {
      const links = new Map<NodeId, Link>();
      for (const to of options.nodes) {
        links.set(to, newLink(options.random));
      }
      this.links.set(from, links);
    }
  }

  /** Adds a node with links to and from all others. */
  join(node: NodeId): void {
    const { auxiliaryRandom = this.options.random } = this.options;
    const own = new Map<NodeId, Link>();
    for (const [other, links] of this.links) {
      links.set(node, newLink(auxiliaryRandom));
      own.set(other, newLink(auxiliaryRandom));
    }
    this.links.set(node, own);
  }

  send(from: NodeId, to: NodeId, frame: Uint8Array): void {
    const link = this.link(from, to);
    link.sent += 1;
    const { onLoss } = this.options;
    const random = this.randomFor(frame);
    const { lossChance, duplicateChance } = this.conditions;
    if (nextBoolean(random, lossChance * link.quality)) return onLoss?.(from, to, frame, 'drop');
    this.scheduleArrival(link, from, to, frame);
    if (nextBoolean(random, duplicateChance)) this.scheduleArrival(link, from, to, frame);
  }

  cut(from: NodeId, to: NodeId): void {
    this.link(from, to).cuts += 1;
    this.options.onCutsChange();
  }

  /** Undoes one call of `cut`. The link works again once all of its cuts are undone. */
  uncut(from: NodeId, to: NodeId): void {
    const link = this.link(from, to);
    link.cuts = Math.max(0, link.cuts - 1);
    this.options.onCutsChange();
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.cutOverride?.(from, to) ?? this.link(from, to).cuts > 0;
  }

  /** Returns whether neither direction between two nodes is cut. */
  isConnected(a: NodeId, b: NodeId): boolean {
    return a === b || !(this.isCut(a, b) || this.isCut(b, a));
  }

  /**
   * Lets `isCut` alone decide which links are cut, and releases the frames buffered on stalled links. Passing
   * null restores the cuts made with `cut`.
   */
  overrideCuts(isCut: ((from: NodeId, to: NodeId) => boolean) | null): void {
    this.cutOverride = isCut;
    if (isCut !== null) this.unclogAll();
    this.options.onCutsChange();
  }

  /** Returns the number of frames sent on a link so far, including lost ones. */
  sent(from: NodeId, to: NodeId): number {
    return this.link(from, to).sent;
  }

  /** Makes the link buffer all frames until it is unclogged, when they are delivered at once. */
  clog(from: NodeId, to: NodeId): void {
    this.link(from, to).clogs += 1;
  }

  unclog(from: NodeId, to: NodeId): void {
    const link = this.link(from, to);
    link.clogs = Math.max(0, link.clogs - 1);
    if (link.clogs > 0) return;
    for (const frame of link.held.splice(0)) this.arrive(link, from, to, frame);
  }

  /** Ends all network faults: no link is cut or stalled, and no frame is lost or duplicated. */
  heal(): void {
    this.conditions = perfectNetwork;
    this.cutOverride = null;
    for (const links of this.links.values()) for (const link of links.values()) link.cuts = 0;
    this.unclogAll();
    this.options.onCutsChange();
  }

  private unclogAll(): void {
    for (const [from, links] of this.links) {
      for (const [to, link] of links) {
        link.clogs = 1;
        this.unclog(from, to);
      }
    }
  }

  private link(from: NodeId, to: NodeId): Link {
    const link = this.links.get(from)?.get(to);
    if (link === undefined) throw new RangeError(`there is no link from ${from} to ${to}`);
    return link;
  }

  private randomFor(frame: Uint8Array): RandomState {
    const { random, auxiliaryRandom = random } = this.options;
    return isRuntimeFrame(frame) ? auxiliaryRandom : random;
  }

  private scheduleArrival(link: Link, from: NodeId, to: NodeId, frame: Uint8Array): void {
    const { scheduler } = this.options;
    const random = this.randomFor(frame);
    const { delayMinMs, delayMaxMs, straggleChance, isOrdered = false } = this.conditions;
    const delayMs = delayMinMs + nextFloat(random) * (delayMaxMs - delayMinMs) * link.quality;
    const straggles = nextBoolean(random, straggleChance);
    const freeMs = straggles ? delayMs * 10 : delayMs;
    const afterMs = isOrdered ? Math.max(freeMs, link.lastAtMs - scheduler.nowMs) : freeMs;
    if (isOrdered) link.lastAtMs = scheduler.nowMs + afterMs;
    scheduler.schedule(afterMs, () => this.arrive(link, from, to, frame));
  }

  private arrive(link: Link, from: NodeId, to: NodeId, frame: Uint8Array): void {
    const { deliver, onLoss } = this.options;
    // A cut also drops the frames in transit.
    if (this.isCut(from, to)) onLoss?.(from, to, frame, 'cut');
    else if (link.clogs === 0) {
      if (!deliver(from, to, frame)) onLoss?.(from, to, frame, 'no-link');
    } else if (link.held.length < maxCloggedFrames) link.held.push(frame);
    else onLoss?.(from, to, frame, 'overflow');
  }
}

function newLink(random: RandomState): Link {
  return { cuts: 0, clogs: 0, held: [], sent: 0, lastAtMs: 0, quality: sampleUniform(random, 0, 2) };
}
