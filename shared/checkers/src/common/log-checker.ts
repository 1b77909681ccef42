import type { CommittedEntry, LogApplyProgress } from '@quorate/protocols/common/log/apply-state.js';
import { type Log, lastIndex } from '@quorate/protocols/common/log/log.js';
import {
  type Effect,
  equalBytes,
  type Index,
  type Invariant,
  type InvariantChecker,
  type NodeId,
  type ProcessEvent,
  type Violation,
} from '@quorate/protocols/core';
import {
  createDiskMirror,
  type DiskMirror,
  recordCompletedWrites,
  recordStartedWrites,
  type WrittenValue,
} from '../core/index.js';

/** A violated invariant and the reason. */
export type Finding<Name extends string = string> = readonly [invariant: Name, reason: string];

/** Stands for the unknown leader that wrote entries before the run began. */
export const earlierLeader: NodeId = 'an earlier leader';

/** The checker's record of one node: a model of its disk, and its log indexes after its previous step. */
export type LogHistory = {
  readonly mirror: DiskMirror;
  offset: Index;
  lastIndex: Index;
  commitIndex: Index;
  appliedIndex: Index;
  dispatchedIndex: Index;
};

/**
 * A step of one node, as passed to the invariant checks. `history` describes the node before the step, but
 * its model of the disk is already up to date.
 */
export type CheckedStep<State, Message, History> = {
  readonly node: NodeId;
  readonly history: LogHistory & History;
  readonly state: State;
  readonly event: ProcessEvent<Message>;
  readonly effects: readonly Effect<Message>[];
  /** The values that `event` has reported as durable. */
  readonly written: readonly WrittenValue[];
};

/** What `LogChecker` needs to know about a protocol. */
export type LogCheckerSpec = {
  /** The protocol's invariants, including `logInvariantDescriptions` and the one named by `agreement`. */
  readonly invariants: readonly Invariant[];
  /** The protocol's name for the invariant that all nodes apply the same entries in the same order. */
  readonly agreement: string;
  /** True if a committed entry has the same epoch on every node. In Multi-Paxos it does not. */
  readonly comparesEpochs: boolean;
  /**
   * True if spare nodes may wait with empty logs until they are added to the cluster. The checker then
   * ignores empty logs when it decides which compacted entries to forget.
   */
  readonly hasSpareNodes: boolean;
};

/**
 * Checks the invariants that every replicated log shares: agreement, `index-order` and `commit-monotonic`. A
 * protocol extends it with its own invariants, which are checked first. The cost of a step depends on the
 * entries that it commits, not on the log's length.
 */
export abstract class LogChecker<State extends LogApplyProgress<unknown>, Message, History>
  implements InvariantChecker<State, Message>
{
  readonly invariants: readonly Invariant[];
  protected readonly voters: readonly NodeId[];
  protected readonly nodes = new Map<NodeId, LogHistory & History>();
  /** All nodes have compacted their logs up to this index, so the checker has forgotten those entries. */
  protected prunedIndex: Index = 0;
  /** The nodes that have been restarted with an empty disk, and may therefore contradict their earlier promises. */
  protected readonly lostDisks = new Set<NodeId>();
  private readonly spec: LogCheckerSpec;
  /** The entry that was first applied at each index. */
  private readonly applied = new Map<Index, CommittedEntry>();

  constructor(voters: readonly NodeId[], spec: LogCheckerSpec) {
    this.invariants = spec.invariants;
    this.voters = voters;
    this.spec = spec;
    for (const node of voters) this.historyOf(node);
  }

  afterStep(
    node: NodeId,
    state: State,
    event: ProcessEvent<Message>,
    effects: readonly Effect<Message>[],
  ): Violation | null {
    const history = this.historyOf(node);
    const log = this.getLog(state);
    const written = recordCompletedWrites(history.mirror, event);
    recordStartedWrites(history.mirror, effects);
    if (event.type === 'start') {
      // The commit index is volatile, and the store starts again from the snapshot.
      history.commitIndex = state.commitIndex;
      history.appliedIndex = state.appliedIndex;
      history.dispatchedIndex = state.snapshot?.index ?? 0;
    }
    if (event.type === 'snapshotInstalled') history.dispatchedIndex = event.index;
    const found =
      this.checkStep({ node, history, state, event, effects, written }) ??
      this.checkAgreement(history, effects) ??
      checkIndexes(history, state, lastIndex(log));
    history.offset = log.offset;
    history.lastIndex = lastIndex(log);
    history.commitIndex = state.commitIndex;
    history.appliedIndex = state.appliedIndex;
    if (history.offset > this.prunedIndex) this.prune();
    return found === null ? null : { invariant: found[0], node, reason: found[1] };
  }

  afterCrash(node: NodeId): void {
    // A write in progress may or may not survive. The next `start` event shows which did.
    this.historyOf(node).mirror.pending.length = 0;
  }

  afterDiskLoss(node: NodeId): void {
    this.lostDisks.add(node);
  }

  protected abstract getLog(state: State): Log<unknown, unknown>;

  /** Returns the protocol's own part of the record of a node that has not started yet. */
  protected abstract createHistory(): History;

  /** Checks the protocol's own invariants, and updates its own part of the node's history. */
  protected abstract checkStep(step: CheckedStep<State, Message, History>): Finding | null;

  /** Discards what the protocol's checks have recorded about an index that all nodes have compacted. */
  protected abstract forget(index: Index): void;

  protected historyOf(node: NodeId): LogHistory & History {
    let history = this.nodes.get(node);
    if (history === undefined) {
      const indexes = { offset: 0, lastIndex: 0, commitIndex: 0, appliedIndex: 0, dispatchedIndex: 0 };
      history = { mirror: createDiskMirror(), ...indexes, ...this.createHistory() };
      this.nodes.set(node, history);
    }
    return history;
  }

  private checkAgreement(history: LogHistory, effects: readonly Effect<Message>[]): Finding | null {
    const { agreement, comparesEpochs } = this.spec;
    for (const effect of effects) {
      if (effect.type !== 'commit') continue;
      for (const { index, epoch, command } of effect.entries) {
        if (index !== history.dispatchedIndex + 1)
          return [agreement, `entry ${index} is applied after ${history.dispatchedIndex}`];
        history.dispatchedIndex = index;
        const first = this.applied.get(index);
        if (first === undefined) this.applied.set(index, { epoch, command });
        else if (comparesEpochs && first.epoch !== epoch)
          return [agreement, `entry ${index} is applied with both epoch ${first.epoch} and epoch ${epoch}`];
        else if (!isSameCommand(first.command, command))
          return [agreement, `entry ${index} is applied with two different commands`];
      }
    }
    return null;
  }

  private prune(): void {
    let lowest = Number.POSITIVE_INFINITY;
    for (const { offset, lastIndex: last, mirror } of this.nodes.values())
      if (last > 0 || !this.spec.hasSpareNodes) lowest = Math.min(lowest, offset, mirror.offset);
    while (this.prunedIndex < lowest) {
      this.prunedIndex += 1;
      this.applied.delete(this.prunedIndex);
      this.forget(this.prunedIndex);
    }
  }
}

/** Compares two commands. Null stands for a no-op. */
export function isSameCommand(a: Uint8Array | null, b: Uint8Array | null): boolean {
  return a === null || b === null ? a === b : equalBytes(a, b);
}

function checkIndexes(before: LogHistory, state: LogApplyProgress<unknown>, last: Index): Finding | null {
  const { appliedIndex, commitIndex } = state;
  const snapshotIndex = state.snapshot?.index ?? 0;
  if (snapshotIndex > appliedIndex || appliedIndex > commitIndex || commitIndex > last)
    return [
      'index-order',
      `snapshot ${snapshotIndex}, applied ${appliedIndex}, committed ${commitIndex}, last ${last}`,
    ];
  if (commitIndex >= before.commitIndex && appliedIndex >= before.appliedIndex) return null;
  const from = `committed ${before.commitIndex}, applied ${before.appliedIndex}`;
  return ['commit-monotonic', `from ${from} to committed ${commitIndex}, applied ${appliedIndex}`];
}
