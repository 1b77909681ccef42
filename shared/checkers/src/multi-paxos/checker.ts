import {
  type Effect,
  type Epoch,
  type Index,
  majority,
  type NodeId,
  type ProcessEvent,
  type Violation,
  type WriteId,
} from '@quorate/protocols/core';
import type {
  MultiPaxosMessage,
  Proposal,
  SlotProposal,
  SlotValue,
} from '@quorate/protocols/multi-paxos/messages.js';
import type { MultiPaxosOptions } from '@quorate/protocols/multi-paxos/options.js';
import {
  getSlotStorageKey,
  isSlotStorageKey,
  type MultiPaxosState,
  promisedBallotStorageKey,
} from '@quorate/protocols/multi-paxos/state.js';
import { type CheckedStep, isSameCommand, LogChecker, type LogHistory } from '../common/log-checker.js';
import { type DiskMirror, getDurableValueAfterWrite, type WrittenValue } from '../core/index.js';
import { type InvariantFinding, multiPaxosInvariants } from './invariants.js';

type MultiPaxosHistory = {
  promised: Epoch;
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
type NodeHistory = LogHistory & MultiPaxosHistory;
type Vote = { readonly value: SlotValue; readonly voters: Set<NodeId> };

/**
 * Checks the Multi-Paxos invariants from the nodes' messages and disks. A value counts as chosen once it is
 * on a majority's disks, even if no node knows that yet.
 */
export class MultiPaxosInvariantChecker extends LogChecker<
  MultiPaxosState,
  MultiPaxosMessage,
  MultiPaxosHistory
> {
  private readonly options: MultiPaxosOptions;
  /**
   * The acceptances that are on the acceptors' disks, by slot and ballot. A slot is pruned once all nodes
   * have compacted it.
   */
  private readonly votes = new Map<Index, Map<Epoch, Vote>>();
  private readonly chosen = new Map<Index, SlotValue>();

  constructor(voters: readonly NodeId[], options: MultiPaxosOptions) {
    super(voters, {
      invariants: multiPaxosInvariants,
      agreement: 'agreement',
      comparesEpochs: false,
      hasSpareNodes: false,
    });
    this.options = options;
  }

  override afterStep(
    node: NodeId,
    state: MultiPaxosState,
    event: ProcessEvent<MultiPaxosMessage>,
    effects: readonly Effect<MultiPaxosMessage>[],
  ): Violation | null {
    return super.afterStep(node, state, asWriteCompletion(node, this.historyOf(node), event), effects);
  }

  override afterCrash(node: NodeId): void {
    super.afterCrash(node);
    const history = this.historyOf(node);
    history.selfMessageWrites.clear();
    history.incarnation += 1;
  }

  protected getLog({ log }: MultiPaxosState): MultiPaxosState['log'] {
    return log;
  }

  protected createHistory(): MultiPaxosHistory {
    return {
      promised: 0,
      begun: { ballot: 0, incarnation: 0 },
      incarnation: 0,
      selfMessageWrites: new Map(),
    };
  }

  protected checkStep(
    step: CheckedStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosHistory>,
  ): InvariantFinding | null {
    const { node, history, state, event, effects, written } = step;
    if (event.type === 'start') resetAfterRestart(history);
    const found =
      this.countVotes(node, written) ??
      checkPromise(history, state) ??
      this.checkMessages(node, history, state.promised, effects) ??
      this.checkLog(node, effects) ??
      this.checkDelivered(effects);
    history.promised = state.promised;
    return found;
  }

  protected forget(slot: Index): void {
    this.votes.delete(slot);
    this.chosen.delete(slot);
  }

  /** Counts each proposal that has become durable on an acceptor as a vote. */
  private countVotes(node: NodeId, written: readonly WrittenValue[]): InvariantFinding | null {
    for (const { key, value } of written) {
      if (!isSlotStorageKey(key)) continue;
      const { slot, ballot, value: voted } = value as SlotProposal;
      if (slot <= this.prunedIndex) continue;
      const found = this.vote(node, slot, { ballot, value: voted });
      if (found !== null) return found;
    }
    return null;
  }

  private vote(node: NodeId, slot: Index, { ballot, value }: Proposal): InvariantFinding | null {
    const ballots = this.votes.get(slot) ?? new Map<Epoch, Vote>();
    this.votes.set(slot, ballots);
    const vote = ballots.get(ballot) ?? { value, voters: new Set() };
    ballots.set(ballot, vote);
    if (!isSameCommand(vote.value, value))
      return ['one-value-per-ballot', `ballot ${ballot} has two values in slot ${slot}`];
    vote.voters.add(node);
    if (vote.voters.size < majority(this.voters.length)) return null;
    const before = this.chosen.get(slot);
    this.chosen.set(slot, value);
    if (before === undefined || isSameCommand(before, value)) return null;
    return ['one-value-chosen', `a second value is chosen in slot ${slot}, at ballot ${ballot}`];
  }

  private checkMessages(
    node: NodeId,
    history: NodeHistory,
    currentPromise: Epoch,
    effects: readonly Effect<MultiPaxosMessage>[],
  ): InvariantFinding | null {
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
  ): InvariantFinding | null {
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

  private checkLog(node: NodeId, effects: readonly Effect<MultiPaxosMessage>[]): InvariantFinding | null {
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
        if (!isSameCommand(chosen, (op.value as Proposal).value))
          return ['agreement', `${node} has a value other than the chosen one in slot ${op.index}`];
      }
    }
    return null;
  }

  private checkDelivered(effects: readonly Effect<MultiPaxosMessage>[]): InvariantFinding | null {
    for (const effect of effects) {
      if (effect.type !== 'commit') continue;
      for (const { index, command } of effect.entries) {
        if (index <= this.prunedIndex) continue;
        const chosen = this.chosen.get(index);
        if (chosen === undefined || !isSameCommand(chosen, command))
          return ['agreement', `slot ${index} is delivered with a value other than the chosen one`];
      }
    }
    return null;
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

/**
 * Resets the checker's record of a node after a restart. A crash may lose unwritten state, so later checks
 * compare only with what the node had on disk.
 */
function resetAfterRestart(history: NodeHistory): void {
  history.promised = (history.mirror.values.get(promisedBallotStorageKey) as Epoch | undefined) ?? 0;
  // A ballot that never reached the disk was never sent, so it may be reused.
  if (history.promised < history.begun.ballot) history.begun = { ballot: 0, incarnation: 0 };
}

function checkPromise(
  history: NodeHistory,
  { promised, accepted }: MultiPaxosState,
): InvariantFinding | null {
  if (promised < history.promised)
    return ['promise-kept', `${promised} after ${history.promised} was promised`];
  const above = Object.entries(accepted).find(([, { ballot }]) => ballot > promised);
  if (above === undefined) return null;
  return [
    'promise-kept',
    `slot ${above[0]} is accepted in ballot ${above[1].ballot}, above the promised ballot`,
  ];
}
