import {
  beginWrites,
  completeWrites,
  createMirror,
  type DiskMirror,
  type Effect,
  equalBytes,
  type Index,
  type InvariantChecker,
  majority,
  type NodeId,
  type ProcessEvent,
  type Reign,
  type Violation,
  valueHeldBy,
  type WriteId,
  type WrittenValue,
} from '../../core/index.js';
import { lastIndex } from '../log/index.js';
import type { MultiPaxosMessage, Proposal, SlotProposal, Value } from './messages.js';
import type { MultiPaxosOptions } from './options.js';
import { type RuleName, rules } from './rules.js';
import { isSlotKey, type MultiPaxosState, promisedKey, slotKey } from './state.js';

type Memory = {
  readonly mirror: DiskMirror;
  promised: Reign;
  offset: Index;
  commitIndex: Index;
  appliedIndex: Index;
  handedIndex: Index;
  /** The highest ballot that the node has started, and the incarnation that started it. */
  begun: { readonly ballot: Reign; readonly life: number };
  life: number;
  /** The write that each of the node's messages to itself waits for. */
  readonly ownWords: Map<MultiPaxosMessage, WriteId>;
};
type Vote = { readonly value: Value; readonly voters: Set<NodeId> };
type Found = readonly [rule: RuleName, why: string];

/**
 * Checks the Multi-Paxos invariants from the nodes' messages and disks. A value counts as chosen once it is
 * on a majority's disks, even if no node knows that yet.
 */
export class MultiPaxosChecker implements InvariantChecker<MultiPaxosState, MultiPaxosMessage> {
  readonly rules = rules;
  readonly #voters: readonly NodeId[];
  readonly #options: MultiPaxosOptions;
  readonly #nodes = new Map<NodeId, Memory>();
  /** The votes by slot and ballot. A slot is pruned once all nodes have compacted it. */
  readonly #votes = new Map<Index, Map<Reign, Vote>>();
  readonly #chosen = new Map<Index, Value>();
  #forgotten: Index = 0;

  constructor(voters: readonly NodeId[], options: MultiPaxosOptions) {
    this.#voters = voters;
    this.#options = options;
    for (const node of voters) this.#nodes.set(node, freshMemory());
  }

  afterStep(
    node: NodeId,
    state: MultiPaxosState,
    event: ProcessEvent<MultiPaxosMessage>,
    effects: readonly Effect<MultiPaxosMessage>[],
  ): Violation | null {
    const memory = this.#memoryOf(node);
    const written = completeWrites(memory.mirror, writtenBy(node, memory, event));
    if (event.type === 'start') forgetVolatile(memory, state);
    if (event.type === 'snapshotInstalled') memory.handedIndex = event.index;
    beginWrites(memory.mirror, effects);
    const found =
      this.#countVotes(node, written) ??
      checkPromise(memory, state) ??
      this.#checkWords(node, memory, state.promised, effects) ??
      this.#checkLog(node, state, effects) ??
      this.#checkDelivered(memory, effects) ??
      checkIndexes(memory, state);
    memory.promised = state.promised;
    memory.offset = state.log.offset;
    memory.commitIndex = state.commitIndex;
    memory.appliedIndex = state.appliedIndex;
    this.#forget();
    return found === null ? null : { rule: found[0], node, why: found[1] };
  }

  afterCrash(node: NodeId): void {
    const memory = this.#memoryOf(node);
    // A write in progress may or may not survive. The next `start` event shows which did.
    memory.mirror.pending.length = 0;
    memory.ownWords.clear();
    memory.life += 1;
  }

  #memoryOf(node: NodeId): Memory {
    const memory = this.#nodes.get(node) ?? freshMemory();
    this.#nodes.set(node, memory);
    return memory;
  }

  /** Counts each proposal that has become durable on an acceptor as a vote. */
  #countVotes(node: NodeId, written: readonly WrittenValue[]): Found | null {
    for (const { key, value } of written) {
      if (!isSlotKey(key)) continue;
      const { slot, ballot, value: voted } = value as SlotProposal;
      if (slot <= this.#forgotten) continue;
      const found = this.#vote(node, slot, { ballot, value: voted });
      if (found !== null) return found;
    }
    return null;
  }

  #vote(node: NodeId, slot: Index, { ballot, value }: Proposal): Found | null {
    const ballots = this.#votes.get(slot) ?? new Map<Reign, Vote>();
    this.#votes.set(slot, ballots);
    const vote = ballots.get(ballot) ?? { value, voters: new Set() };
    ballots.set(ballot, vote);
    if (!isSame(vote.value, value))
      return ['one-value-a-ballot', `ballot ${ballot} has two values in slot ${slot}`];
    vote.voters.add(node);
    if (vote.voters.size < majority(this.#voters.length)) return null;
    const before = this.#chosen.get(slot);
    this.#chosen.set(slot, value);
    if (before === undefined || isSame(before, value)) return null;
    return ['one-value-chosen', `a second value is chosen in slot ${slot}, at ballot ${ballot}`];
  }

  #checkWords(
    node: NodeId,
    memory: Memory,
    kept: Reign,
    effects: readonly Effect<MultiPaxosMessage>[],
  ): Found | null {
    const { mirror, life } = memory;
    for (const effect of effects) {
      if (effect.type !== 'send' || !('ballot' in effect.message)) continue;
      const { to, message, after = 0 } = effect;
      if (to === node && after > 0) memory.ownWords.set(message, after);
      const promised = (valueHeldBy(mirror, after, promisedKey) as Reign | undefined) ?? 0;
      const { type, ballot } = message;
      if (type === 'promise' || type === 'accepted' || type === 'heard' || type === 'prepare') {
        if (promised < ballot)
          return ['promise-needs-disk', `${type} of ballot ${ballot} is sent with ballot ${promised} on disk`];
        if (ballot < kept) return ['promise-kept', `${type} of ballot ${ballot}, after ${kept} was promised`];
      }
      if (type === 'prepare') {
        if (ballot <= memory.begun.ballot && life !== memory.begun.life)
          return ['new-ballot', `${node} reuses ballot ${ballot} after a restart`];
        memory.begun = { ballot, life };
      }
      if (type === 'accepted') {
        const found = this.#checkAccepted(mirror, message, after);
        if (found !== null) return found;
      }
    }
    return null;
  }

  #checkAccepted(
    mirror: DiskMirror,
    { ballot, slot, count }: Extract<MultiPaxosMessage, { type: 'accepted' }>,
    after: number,
  ): Found | null {
    for (let at = slot; at < slot + count; at += 1) {
      // A chosen slot cannot change, so its proposal need not still be on disk.
      if (this.#chosen.has(at) || at <= this.#forgotten) continue;
      const held = valueHeldBy(mirror, after, slotKey(at, this.#options.window)) as SlotProposal | undefined;
      if (held?.slot !== at || held.ballot !== ballot)
        return ['promise-needs-disk', `slot ${at} is acknowledged in ballot ${ballot} before it is on disk`];
    }
    return null;
  }

  #checkLog(
    node: NodeId,
    _state: MultiPaxosState,
    effects: readonly Effect<MultiPaxosMessage>[],
  ): Found | null {
    for (const effect of effects) {
      if (effect.type !== 'persist') continue;
      for (const op of effect.ops) {
        if (op.kind !== 'append' || op.index <= this.#forgotten) continue;
        const chosen = this.#chosen.get(op.index);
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

  #checkDelivered(memory: Memory, effects: readonly Effect<MultiPaxosMessage>[]): Found | null {
    for (const effect of effects) {
      if (effect.type !== 'commit') continue;
      for (const { index, command } of effect.entries) {
        if (index !== memory.handedIndex + 1)
          return ['agreement', `slot ${index} is delivered after ${memory.handedIndex}`];
        memory.handedIndex = index;
        if (index <= this.#forgotten) continue;
        const chosen = this.#chosen.get(index);
        if (chosen === undefined || !isSame(chosen, command))
          return ['agreement', `slot ${index} is delivered with a value other than the chosen one`];
      }
    }
    return null;
  }

  #forget(): void {
    let lowest = Number.POSITIVE_INFINITY;
    for (const { offset, mirror } of this.#nodes.values()) lowest = Math.min(lowest, offset, mirror.offset);
    for (let slot = this.#forgotten + 1; slot <= lowest; slot += 1) {
      this.#votes.delete(slot);
      this.#chosen.delete(slot);
    }
    this.#forgotten = Math.max(this.#forgotten, lowest);
  }
}

/**
 * Converts a node's message to itself into a `persisted` event, because its delivery proves that the write is
 * durable.
 */
function writtenBy(
  node: NodeId,
  { ownWords }: Memory,
  event: ProcessEvent<MultiPaxosMessage>,
): ProcessEvent<MultiPaxosMessage> {
  if (event.type !== 'deliver' || event.from !== node) return event;
  const write = ownWords.get(event.message);
  ownWords.delete(event.message);
  return write === undefined ? event : { type: 'persisted', now: event.now, write };
}

function isSame(a: Value, b: Value): boolean {
  return a === null || b === null ? a === b : equalBytes(a, b);
}

function freshMemory(): Memory {
  return {
    mirror: createMirror(),
    promised: 0,
    offset: 0,
    commitIndex: 0,
    appliedIndex: 0,
    handedIndex: 0,
    begun: { ballot: 0, life: 0 },
    life: 0,
    ownWords: new Map(),
  };
}

/** Resets a node's history after a restart. Monotonicity is then checked against the durable state only. */
function forgetVolatile(memory: Memory, state: MultiPaxosState): void {
  memory.promised = (memory.mirror.values.get(promisedKey) as Reign | undefined) ?? 0;
  // A ballot that never reached the disk was never sent, so it may be reused.
  if (memory.promised < memory.begun.ballot) memory.begun = { ballot: 0, life: 0 };
  memory.commitIndex = 0;
  memory.appliedIndex = 0;
  memory.handedIndex = state.snapshot?.index ?? 0;
}

function checkPromise(memory: Memory, { promised, accepted }: MultiPaxosState): Found | null {
  if (promised < memory.promised)
    return ['promise-kept', `${promised} after ${memory.promised} was promised`];
  const above = Object.entries(accepted).find(([, { ballot }]) => ballot > promised);
  if (above === undefined) return null;
  return ['promise-kept', `slot ${above[0]} is accepted in ballot ${above[1].ballot}, above the promised ballot`];
}

function checkIndexes(memory: Memory, state: MultiPaxosState): Found | null {
  const { appliedIndex, commitIndex, log } = state;
  const snapshotIndex = state.snapshot?.index ?? 0;
  const last = lastIndex(log);
  if (snapshotIndex > appliedIndex || appliedIndex > commitIndex || commitIndex > last)
    return [
      'index-order',
      `snapshot ${snapshotIndex}, applied ${appliedIndex}, committed ${commitIndex}, last ${last}`,
    ];
  if (commitIndex >= memory.commitIndex && appliedIndex >= memory.appliedIndex) return null;
  return ['commit-never-back', `committed ${commitIndex} after ${memory.commitIndex}`];
}
