import {
  createDiskMirror,
  type DiskMirror,
  type Effect,
  type Epoch,
  equalBytes,
  getDurableValueAfterWrite,
  type Index,
  type InvariantChecker,
  majority,
  type NodeId,
  type ProcessEvent,
  recordCompletedWrites,
  recordStartedWrites,
  type Violation,
  type WriteId,
  type WrittenValue,
} from '../../../core/index.js';
import { lastIndex } from '../../common/log/index.js';
import type { MultiPaxosMessage, Proposal, SlotProposal, SlotValue } from '../messages.js';
import type { MultiPaxosOptions } from '../options.js';
import {
  getSlotStorageKey,
  isSlotStorageKey,
  type MultiPaxosState,
  promisedBallotStorageKey,
} from '../state.js';
import { type InvariantName, multiPaxosInvariants } from './invariant-definitions.js';

type NodeHistory = {
  readonly mirror: DiskMirror;
  promised: Epoch;
  offset: Index;
  commitIndex: Index;
  appliedIndex: Index;
  dispatchedIndex: Index;
  /**
   * The highest ballot that the node has started, and the node's incarnation (restart count) at that time.
   */
  begun: { readonly ballot: Epoch; readonly incarnation: number };
  incarnation: number;
  /**
   * For each message that the node has sent to itself, the disk write that must complete before it is
   * delivered.
   */
  readonly selfMessageWrites: Map<MultiPaxosMessage, WriteId>;
};
type Vote = { readonly value: SlotValue; readonly voters: Set<NodeId> };
type Finding = readonly [invariant: InvariantName, reason: string];

/**
 * Checks the Multi-Paxos invariants from the nodes' messages and disks. A value counts as chosen once it is
 * on a majority's disks, even if no node knows that yet.
 */
export class MultiPaxosInvariantChecker implements InvariantChecker<MultiPaxosState, MultiPaxosMessage> {
  readonly invariants = multiPaxosInvariants;
  private readonly voters: readonly NodeId[];
  private readonly options: MultiPaxosOptions;
  private readonly nodes = new Map<NodeId, NodeHistory>();
  /**
   * The acceptances that are on the acceptors' disks, by slot and ballot. A slot is pruned once all nodes
   * have compacted it.
   */
  private readonly votes = new Map<Index, Map<Epoch, Vote>>();
  private readonly chosen = new Map<Index, SlotValue>();
  private prunedIndex: Index = 0;

  constructor(voters: readonly NodeId[], options: MultiPaxosOptions) {
    this.voters = voters;
    this.options = options;
    for (const node of voters) this.nodes.set(node, createHistory());
  }

  afterStep(
    node: NodeId,
    state: MultiPaxosState,
    event: ProcessEvent<MultiPaxosMessage>,
    effects: readonly Effect<MultiPaxosMessage>[],
  ): Violation | null {
    const history = this.historyOf(node);
    const written = recordCompletedWrites(history.mirror, asWriteCompletion(node, history, event));
    if (event.type === 'start') resetAfterRestart(history, state);
    if (event.type === 'snapshotInstalled') history.dispatchedIndex = event.index;
    recordStartedWrites(history.mirror, effects);
    const found =
      this.countVotes(node, written) ??
      checkPromise(history, state) ??
      this.checkMessages(node, history, state.promised, effects) ??
      this.checkLog(node, state, effects) ??
      this.checkDelivered(history, effects) ??
      checkIndexes(history, state);
    history.promised = state.promised;
    history.offset = state.log.offset;
    history.commitIndex = state.commitIndex;
    history.appliedIndex = state.appliedIndex;
    this.prune();
    return found === null ? null : { invariant: found[0], node, reason: found[1] };
  }

  afterCrash(node: NodeId): void {
    const history = this.historyOf(node);
    // A write in progress may or may not survive. The next `start` event shows which did.
    history.mirror.pending.length = 0;
    history.selfMessageWrites.clear();
    history.incarnation += 1;
  }

  private historyOf(node: NodeId): NodeHistory {
    const history = this.nodes.get(node) ?? createHistory();
    this.nodes.set(node, history);
    return history;
  }

  /** Counts each proposal that has become durable on an acceptor as a vote. */
  private countVotes(node: NodeId, written: readonly WrittenValue[]): Finding | null {
    for (const { key, value } of written) {
      if (!isSlotStorageKey(key)) continue;
      const { slot, ballot, value: voted } = value as SlotProposal;
      if (slot <= this.prunedIndex) continue;
      const found = this.vote(node, slot, { ballot, value: voted });
      if (found !== null) return found;
    }
    return null;
  }

  private vote(node: NodeId, slot: Index, { ballot, value }: Proposal): Finding | null {
    const ballots = this.votes.get(slot) ?? new Map<Epoch, Vote>();
    this.votes.set(slot, ballots);
    const vote = ballots.get(ballot) ?? { value, voters: new Set() };
    ballots.set(ballot, vote);
    if (!isSame(vote.value, value))
      return ['one-value-per-ballot', `ballot ${ballot} has two values in slot ${slot}`];
    vote.voters.add(node);
    if (vote.voters.size < majority(this.voters.length)) return null;
    const before = this.chosen.get(slot);
    this.chosen.set(slot, value);
    if (before === undefined || isSame(before, value)) return null;
    return ['one-value-chosen', `a second value is chosen in slot ${slot}, at ballot ${ballot}`];
  }

  private checkMessages(
    node: NodeId,
    history: NodeHistory,
    currentPromise: Epoch,
    effects: readonly Effect<MultiPaxosMessage>[],
  ): Finding | null {
    const { mirror, incarnation } = history;
    for (const effect of effects) {
      if (effect.type !== 'send' || !('ballot' in effect.message)) continue;
      const { to, message, after = 0 } = effect;
      if (to === node && after > 0) history.selfMessageWrites.set(message, after);
      const promised =
        (getDurableValueAfterWrite(mirror, after, promisedBallotStorageKey) as Epoch | undefined) ?? 0;
      const { type, ballot } = message;
      if (type === 'promise' || type === 'accepted' || type === 'heartbeatAck' || type === 'prepare') {
        if (promised < ballot)
          return [
            'durable-before-send',
            `${type} of ballot ${ballot} is sent with ballot ${promised} on disk`,
          ];
        if (ballot < currentPromise)
          return ['promise-kept', `${type} of ballot ${ballot}, after ${currentPromise} was promised`];
      }
      if (type === 'prepare') {
        if (ballot <= history.begun.ballot && incarnation !== history.begun.incarnation)
          return ['new-ballot', `${node} reuses ballot ${ballot} after a restart`];
        history.begun = { ballot, incarnation };
      }
      if (type === 'accepted') {
        const found = this.checkAccepted(mirror, message, after);
        if (found !== null) return found;
      }
    }
    return null;
  }

  private checkAccepted(
    mirror: DiskMirror,
    { ballot, slot, count }: Extract<MultiPaxosMessage, { type: 'accepted' }>,
    after: number,
  ): Finding | null {
    for (let at = slot; at < slot + count; at += 1) {
      // A chosen slot cannot change, so its proposal need not still be on disk.
      if (this.chosen.has(at) || at <= this.prunedIndex) continue;
      const held = getDurableValueAfterWrite(mirror, after, getSlotStorageKey(at, this.options.window)) as
        | SlotProposal
        | undefined;
      if (held?.slot !== at || held.ballot !== ballot)
        return ['durable-before-send', `slot ${at} is acknowledged in ballot ${ballot} before it is on disk`];
    }
    return null;
  }

  private checkLog(
    node: NodeId,
    _state: MultiPaxosState,
    effects: readonly Effect<MultiPaxosMessage>[],
  ): Finding | null {
    for (const effect of effects) {
      if (effect.type !== 'persist') continue;
      for (const op of effect.ops) {
        if (op.kind !== 'append' || op.index <= this.prunedIndex) continue;
        const chosen = this.chosen.get(op.index);
        if (chosen === undefined)
          return [
            'chosen-needs-majority',
            `${node} treats slot ${op.index} as chosen, but no majority has accepted it`,
          ];
        if (!isSame(chosen, (op.value as Proposal).value))
          return ['agreement', `${node} has a value other than the chosen one in slot ${op.index}`];
      }
    }
    return null;
  }

  private checkDelivered(
    history: NodeHistory,
    effects: readonly Effect<MultiPaxosMessage>[],
  ): Finding | null {
    for (const effect of effects) {
      if (effect.type !== 'commit') continue;
      for (const { index, command } of effect.entries) {
        if (index !== history.dispatchedIndex + 1)
          return ['agreement', `slot ${index} is delivered after ${history.dispatchedIndex}`];
        history.dispatchedIndex = index;
        if (index <= this.prunedIndex) continue;
        const chosen = this.chosen.get(index);
        if (chosen === undefined || !isSame(chosen, command))
          return ['agreement', `slot ${index} is delivered with a value other than the chosen one`];
      }
    }
    return null;
  }

  private prune(): void {
    let lowest = Number.POSITIVE_INFINITY;
    for (const { offset, mirror } of this.nodes.values()) lowest = Math.min(lowest, offset, mirror.offset);
    for (let slot = this.prunedIndex + 1; slot <= lowest; slot += 1) {
      this.votes.delete(slot);
      this.chosen.delete(slot);
    }
    this.prunedIndex = Math.max(this.prunedIndex, lowest);
  }
}

/**
 * Treats a node's message to itself as a `persisted` (write completed) event. Such a message is delivered
 * only after the node's disk write, so its arrival proves that the write is durable.
 */
function asWriteCompletion(
  node: NodeId,
  { selfMessageWrites }: NodeHistory,
  event: ProcessEvent<MultiPaxosMessage>,
): ProcessEvent<MultiPaxosMessage> {
  if (event.type !== 'deliver' || event.from !== node) return event;
  const write = selfMessageWrites.get(event.message);
  selfMessageWrites.delete(event.message);
  return write === undefined ? event : { type: 'persisted', now: event.now, write };
}

function isSame(a: SlotValue, b: SlotValue): boolean {
  return a === null || b === null ? a === b : equalBytes(a, b);
}

function createHistory(): NodeHistory {
  return {
    mirror: createDiskMirror(),
    promised: 0,
    offset: 0,
    commitIndex: 0,
    appliedIndex: 0,
    dispatchedIndex: 0,
    begun: { ballot: 0, incarnation: 0 },
    incarnation: 0,
    selfMessageWrites: new Map(),
  };
}

/**
 * Resets the checker's record of a node after a restart. A crash may lose unwritten state, so later checks
 * compare only with what the node had on disk.
 */
function resetAfterRestart(history: NodeHistory, state: MultiPaxosState): void {
  history.promised = (history.mirror.values.get(promisedBallotStorageKey) as Epoch | undefined) ?? 0;
  // A ballot that never reached the disk was never sent, so it may be reused.
  if (history.promised < history.begun.ballot) history.begun = { ballot: 0, incarnation: 0 };
  history.commitIndex = 0;
  history.appliedIndex = 0;
  history.dispatchedIndex = state.snapshot?.index ?? 0;
}

function checkPromise(history: NodeHistory, { promised, accepted }: MultiPaxosState): Finding | null {
  if (promised < history.promised)
    return ['promise-kept', `${promised} after ${history.promised} was promised`];
  const above = Object.entries(accepted).find(([, { ballot }]) => ballot > promised);
  if (above === undefined) return null;
  return [
    'promise-kept',
    `slot ${above[0]} is accepted in ballot ${above[1].ballot}, above the promised ballot`,
  ];
}

function checkIndexes(history: NodeHistory, state: MultiPaxosState): Finding | null {
  const { appliedIndex, commitIndex, log } = state;
  const snapshotIndex = state.snapshot?.index ?? 0;
  const last = lastIndex(log);
  if (snapshotIndex > appliedIndex || appliedIndex > commitIndex || commitIndex > last)
    return [
      'index-order',
      `snapshot ${snapshotIndex}, applied ${appliedIndex}, committed ${commitIndex}, last ${last}`,
    ];
  if (commitIndex >= history.commitIndex && appliedIndex >= history.appliedIndex) return null;
  return ['commit-monotonic', `committed ${commitIndex} after ${history.commitIndex}`];
}
