import {
  hasSequenceNumber,
  type SequenceNumberSet,
} from '@quorate/protocols/common/broadcast/sequence-set.js';
import {
  type DeliveredBroadcast,
  type DiskContents,
  type DiskOp,
  defineInvariants,
  type Effect,
  emptyDisk,
  formatBroadcastId,
  isDeliveredBroadcast,
  isRecoveredDeliveries,
  majority,
  type NodeId,
  type ProcessEvent,
  type Violation,
  type WriteId,
} from '@quorate/protocols/core';
import type { OriginSequenceNumbers, ReliableMessage } from '@quorate/protocols/reliable/messages.js';
import type { ReliableBroadcastOptions } from '@quorate/protocols/reliable/options.js';
import { parsePersistedState } from '@quorate/protocols/reliable/recovery.js';
import {
  createOriginState,
  getOwnProperty,
  type LogEntry,
  type OriginState,
  type ReliableBroadcastState,
} from '@quorate/protocols/reliable/state.js';
import { applyEntryToSummary, getEntryOrigin } from '@quorate/protocols/reliable/store.js';
import { BroadcastChecker, commonInvariantDescriptions } from '../common/broadcast-checker.js';

const descriptions = {
  ...commonInvariantDescriptions,
  validity: 'A surviving node eventually delivers every broadcast that it accepted.',
  agreement:
    'If a surviving node delivers a message, all surviving nodes deliver it, unless it was dropped from full stores.',
  'uniform-agreement':
    'If any node delivers a message, even one that later crashes permanently, all surviving nodes deliver it, unless it was dropped from full stores.',
  'delivery-needs-majority':
    'With uniform delivery, a message is delivered only after a majority of the voters has it on disk.',
  'delivery-needs-disk':
    'A delivery is on disk before it is indicated, so that a restart does not repeat it.',
  'durable-before-send': 'A node sends or acknowledges a message only after it is on disk.',
  'fifo-order':
    'With FIFO order, the broadcasts of one origin are delivered in the order in which they were sent.',
  'missed-needs-dropped': 'A node abandons a message only if another node has dropped it from a full store.',
} as const;

/**
 * Checks the properties of reliable broadcast for nodes that crash and recover. It also checks uniform
 * agreement and FIFO order if they are enabled (Cachin et al., modules 3.2, 3.3, 3.6 and 3.8).
 */
export class ReliableChecker extends BroadcastChecker<ReliableBroadcastState, ReliableMessage> {
  readonly invariants = defineInvariants(descriptions);
  private readonly options: ReliableBroadcastOptions;
  private readonly voters: readonly NodeId[];
  private readonly mirrors = new Map<NodeId, NodeDiskModel>();
  /** The sequence numbers of the messages that any node has evicted from its store, by original sender. */
  private readonly dropped = new Map<NodeId, Set<number>>();
  /**
   * For each node and sender, the highest sequence number that has been scanned for evicted messages. The
   * next scan starts after it.
   */
  private readonly notedUpTo = new Map<string, number>();
  /** The messages that each node has declared permanently lost, as `origin/sequence`. */
  private readonly missed = new Map<NodeId, Set<string>>();
  /** For each node, the last sequence number that it delivered from each origin. */
  private readonly last = new Map<NodeId, Map<NodeId, number>>();

  constructor(voters: readonly NodeId[], options: ReliableBroadcastOptions) {
    super(voters, true);
    this.voters = voters;
    this.options = options;
  }

  protected checkStep(
    node: NodeId,
    state: ReliableBroadcastState,
    event: ProcessEvent<ReliableMessage>,
    effects: readonly Effect<ReliableMessage>[],
  ): Violation | null {
    const mirror = this.mirrorOf(node);
    applyCompletedWrites(mirror, event);
    this.noteDropped(node, state, effects);
    let violation = event.type === 'start' ? this.checkMissedOnDisk(node, event.disk) : null;
    for (const effect of effects) violation ??= this.checkEffect(node, mirror, effect);
    recordPendingWrites(mirror, effects);
    return violation;
  }

  override afterDiskLoss(node: NodeId): void {
    super.afterDiskLoss(node);
    // The node counts its own broadcasts as delivered and dropped.
    const upTo = this.mirrorOf(node).origins[node]?.have.upTo ?? 0;
    this.last.set(node, new Map([[node, upTo]]));
    this.dropped.set(node, new Set(Array.from({ length: upTo }, (_, i) => i + 1)));
  }

  atQuiescence(remaining: readonly NodeId[]): Violation | null {
    const { uniform } = this.options;
    const delivered = new Set<string>();
    for (const [node, member] of this.members) {
      if (!uniform && !remaining.includes(node)) continue;
      for (const name of member.delivered.keys()) delivered.add(name);
    }
    for (const [name, { id, acceptedIn }] of this.known) {
      const mustHave = acceptedIn !== null && remaining.includes(id.origin);
      if (mustHave && !this.memberOf(id.origin).delivered.has(name)) {
        return {
          invariant: 'validity',
          node: id.origin,
          reason: `it never delivered ${name}, which it had accepted`,
        };
      }
      if (!delivered.has(name)) continue;
      for (const node of remaining) {
        if (this.memberOf(node).delivered.has(name)) continue;
        if (this.missed.get(node)?.has(`${id.origin}/${id.sequence}`)) continue;
        const invariant = uniform ? 'uniform-agreement' : 'agreement';
        return { invariant, node, reason: `it never delivered ${name}, which another node delivered` };
      }
    }
    return null;
  }

  private checkEffect(
    node: NodeId,
    mirror: NodeDiskModel,
    effect: Effect<ReliableMessage>,
  ): Violation | null {
    switch (effect.type) {
      case 'send':
        return checkSentIsDurable(node, mirror, effect.message);
      case 'indicate':
        if (isDeliveredBroadcast(effect.output)) return this.checkDelivery(node, mirror, effect.output);
        return isRecoveredDeliveries(effect.output) ? this.recover(node, effect.output.deliveries) : null;
      case 'note':
        return effect.code === 'broadcast-missed' ? this.checkMissed(node, effect.data) : null;
      default:
        return null;
    }
  }

  private checkDelivery(node: NodeId, mirror: NodeDiskModel, delivery: DeliveredBroadcast): Violation | null {
    const { origin, sequence } = delivery;
    const name = formatBroadcastId(delivery);
    const delivered = mirror.origins[origin]?.delivered;
    if (delivered === undefined || !(sequence <= delivered.upTo || delivered.ahead.includes(sequence))) {
      return {
        invariant: 'delivery-needs-disk',
        node,
        reason: `it delivers ${name} before the delivery is on disk`,
      };
    }
    const holders = this.voters.filter((voter) => hasMessageOnDisk(this.mirrorOf(voter), origin, sequence));
    if (this.options.uniform && holders.length < majority(this.voters.length)) {
      const reason = `it delivers ${name}, which only (${holders.join(', ')}) have on disk`;
      return { invariant: 'delivery-needs-majority', node, reason };
    }
    return this.checkOrder(node, delivery);
  }

  private checkOrder(node: NodeId, { origin, sequence }: DeliveredBroadcast): Violation | null {
    const last = this.lastOf(node);
    const before = last.get(origin) ?? 0;
    last.set(origin, sequence);
    if (!this.options.fifo) return null;
    for (let between = before + 1; between < sequence; between++) {
      if (this.missed.get(node)?.has(`${origin}/${between}`)) continue;
      return {
        invariant: 'fifo-order',
        node,
        reason: `it delivers ${sequence} of ${origin} before ${between}`,
      };
    }
    if (sequence > before) return null;
    return { invariant: 'fifo-order', node, reason: `it delivers ${sequence} of ${origin} after ${before}` };
  }

  private recover(node: NodeId, deliveries: readonly DeliveredBroadcast[]): Violation | null {
    const last = this.lastOf(node);
    for (const delivery of deliveries) {
      const violation = this.recordRecoveredDelivery(node, delivery);
      if (violation !== null) return violation;
      last.set(delivery.origin, Math.max(last.get(delivery.origin) ?? 0, delivery.sequence));
    }
    return null;
  }

  /**
   * Checks that the messages that a restarted node's disk marks as lost really were lost. The disk is read
   * because the node may have crashed before reporting the loss.
   */
  private checkMissedOnDisk(node: NodeId, disk: DiskContents): Violation | null {
    for (const entry of parsePersistedState(disk, this.options.uniform).entries) {
      const violation = entry.kind === 'missed' ? this.checkMissed(node, entry) : null;
      if (violation !== null) return violation;
    }
    return null;
  }

  private checkMissed(
    node: NodeId,
    { origin, first, last }: { readonly [key: string]: string | number | boolean | null },
  ): Violation | null {
    const missed = this.missed.get(node) ?? new Set();
    this.missed.set(node, missed);
    for (let sequence = Number(first); sequence <= Number(last); sequence++) {
      missed.add(`${origin}/${sequence}`);
      if (this.dropped.get(String(origin))?.has(sequence)) continue;
      const reason = `it abandons ${sequence} of ${origin}, which no node has dropped`;
      return { invariant: 'missed-needs-dropped', node, reason };
    }
    return null;
  }

  /** Records the messages that a node drops when it compacts its log. */
  private noteDropped(
    node: NodeId,
    state: ReliableBroadcastState,
    effects: readonly Effect<ReliableMessage>[],
  ): void {
    const drops = effects.some(
      (effect) => effect.type === 'persist' && effect.ops.some(({ kind }) => kind === 'compactTo'),
    );
    if (!drops) return;
    for (const [name, { dropped }] of Object.entries({ ...state.retiredOrigins, ...state.origins })) {
      const all = this.dropped.get(name) ?? new Set();
      this.dropped.set(name, all);
      const noted = this.notedUpTo.get(`${node} ${name}`) ?? 0;
      for (let sequence = noted + 1; sequence <= dropped.have.upTo; sequence++) all.add(sequence);
      this.notedUpTo.set(`${node} ${name}`, dropped.have.upTo);
      for (const sequence of dropped.have.ahead) all.add(sequence);
    }
  }

  private mirrorOf(node: NodeId): NodeDiskModel {
    const mirror = this.mirrors.get(node) ?? createNodeDiskModel(this.options.uniform);
    this.mirrors.set(node, mirror);
    return mirror;
  }

  private lastOf(node: NodeId): Map<NodeId, number> {
    const last = this.last.get(node) ?? new Map();
    this.last.set(node, last);
    return last;
  }
}

function checkSentIsDurable(node: NodeId, mirror: NodeDiskModel, message: ReliableMessage): Violation | null {
  const broken = (what: string): Violation => ({
    invariant: 'durable-before-send',
    node,
    reason: `it ${what}, which its disk does not hold yet`,
  });
  switch (message.type) {
    case 'broadcast':
    case 'relay': {
      const early = message.messages.find(
        ({ origin, sequence }) => !hasMessageOnDisk(mirror, origin, sequence),
      );
      return early === undefined ? null : broken(`sends ${formatBroadcastId(early)}`);
    }
    case 'acknowledge':
    case 'digest':
    case 'dropped': {
      const early = message.holdings.find(
        (holding: OriginSequenceNumbers) => !hasAllMessagesOnDisk(mirror, holding.origin, holding),
      );
      return early === undefined
        ? null
        : broken(`acknowledges messages of ${early.origin} up to ${early.upTo} or beyond`);
    }
  }
}

/** The checker's model of one node's disk, built from the node's writes and their completion events. */
type NodeDiskModel = {
  readonly isUniform: boolean;
  origins: { [origin: NodeId]: OriginState };
  /** The writes that have been issued but have not completed. */
  readonly pending: { readonly write: WriteId; readonly ops: readonly DiskOp[] }[];
};

function createNodeDiskModel(isUniform: boolean): NodeDiskModel {
  return { isUniform, origins: parsePersistedState(emptyDisk, isUniform).origins, pending: [] };
}

/**
 * Updates the model of a node's disk with the writes that this event reports as complete. Call it before
 * checking the node's reaction to the event.
 */
function applyCompletedWrites(mirror: NodeDiskModel, event: ProcessEvent<unknown>): void {
  if (event.type === 'start') return restart(mirror, event.disk);
  if (event.type !== 'persisted') return;
  while (mirror.pending[0] !== undefined && mirror.pending[0].write <= event.write) {
    for (const op of mirror.pending.shift()?.ops ?? [])
      if (op.kind === 'append') apply(mirror, op.value as LogEntry);
  }
}

function recordPendingWrites(mirror: NodeDiskModel, effects: readonly Effect<unknown>[]): void {
  for (const effect of effects) {
    if (effect.type === 'persist') mirror.pending.push({ write: effect.write, ops: effect.ops });
  }
}

/**
 * Returns whether each of these messages has at some time been written to the node's disk, or recorded there
 * as lost.
 */
function hasAllMessagesOnDisk(
  { origins }: NodeDiskModel,
  name: NodeId,
  { upTo, ahead }: Readonly<SequenceNumberSet>,
): boolean {
  const have = getOwnProperty(origins, name)?.have ?? { upTo: 0, ahead: [] };
  return upTo <= have.upTo && ahead.every((sequence) => hasSequenceNumber(have, sequence));
}

/**
 * Returns whether this message has at some time been written to the node's disk, or recorded there as lost.
 */
function hasMessageOnDisk({ origins }: NodeDiskModel, name: NodeId, sequence: number): boolean {
  const have = getOwnProperty(origins, name)?.have;
  return have !== undefined && hasSequenceNumber(have, sequence);
}

function restart(mirror: NodeDiskModel, disk: DiskContents): void {
  mirror.pending.length = 0;
  mirror.origins = parsePersistedState(disk, mirror.isUniform).origins;
}

function apply(mirror: NodeDiskModel, entry: LogEntry): void {
  const origin = getOwnProperty(mirror.origins, getEntryOrigin(entry)) ?? createOriginState();
  mirror.origins[getEntryOrigin(entry)] = origin;
  applyEntryToSummary(entry, mirror.isUniform, origin);
}
