import {
  type DiskContents,
  type Effect,
  type Epoch,
  equalBytes,
  evictOldest,
  type Index,
  majority,
  type NodeId,
} from '@quorate/protocols/core';
import { getZxidAtIndex, type Transaction } from '@quorate/protocols/zab/history.js';
import type { ZabMessage } from '@quorate/protocols/zab/messages.js';
import type { PersistedEpochs, ZabState } from '@quorate/protocols/zab/state.js';
import { epochsDiskKey } from '@quorate/protocols/zab/step.js';
import { compareZxids, formatZxid, initialZxid, nextZxid, type Zxid } from '@quorate/protocols/zab/zxid.js';
import { type CheckedStep, earlierLeader, LogChecker, type LogHistory } from '../common/log-checker.js';
import {
  type DiskMirror,
  getDurableLastIndexAfterWrite,
  getDurableValueAfterWrite,
  type WrittenValue,
} from '../core/index.js';
import { type InvariantFinding, invariants } from './invariants.js';

const noEpochs: PersistedEpochs = { acceptedEpoch: 0, acceptedFrom: null, currentEpoch: 0 };

/** A node's epochs and role before the step being checked. */
type ZabHistory = {
  epochs: PersistedEpochs;
  isLeader: boolean;
  /** The epoch that the node is leading, or 0 if it is not a leader or is still in the discovery phase. */
  leadingEpoch: Epoch;
};
type NodeHistory = LogHistory & ZabHistory;
type LoggedTransaction = { readonly transaction: Transaction; readonly before: Zxid };

/**
 * Checks ZAB's safety invariants after each step. The cost depends on the transactions that the step appends
 * or commits, not on the history's length.
 */
export class ZabChecker extends LogChecker<ZabState, ZabMessage, ZabHistory> {
  private readonly leaders = new Map<Epoch, NodeId>();
  /** The leader to which each node has promised each recent epoch. */
  private readonly promised = new Map<string, NodeId>();
  /**
   * Every transaction that has appeared in any history, by index. An index is pruned once all nodes have
   * compacted it.
   */
  private readonly logged = new Map<Index, LoggedTransaction[]>();
  /** The last durable index of each node in each recent epoch. */
  private readonly durableIndexes = new Map<Epoch, Map<NodeId, Index>>();
  /** The highest transaction that any leader has committed, and the epoch in which it was committed. */
  private highestCommit: { readonly index: Index; readonly zxid: Zxid; readonly epoch: Epoch } = {
    index: 0,
    zxid: initialZxid,
    epoch: 0,
  };

  constructor(voters: readonly NodeId[]) {
    super(voters, { invariants, agreement: 'agreement', comparesEpochs: true, hasSpareNodes: false });
  }

  assumeHistory(_node: NodeId, { log }: DiskContents): void {
    let before = initialZxid;
    for (const { index, value } of log) {
      const transaction = value as Transaction;
      this.logged.set(index, [...(this.logged.get(index) ?? []), { transaction, before }]);
      this.leaders.set(transaction.zxid.epoch, earlierLeader);
      before = transaction.zxid;
    }
  }

  protected getLog({ history }: ZabState): ZabState['history'] {
    return history;
  }

  protected createHistory(): ZabHistory {
    return { epochs: noEpochs, isLeader: false, leadingEpoch: 0 };
  }

  protected checkStep(step: CheckedStep<ZabState, ZabMessage, ZabHistory>): InvariantFinding | null {
    const { node, history: tracked, state, event, effects, written } = step;
    this.recordDurableIndex(node, tracked);
    if (event.type === 'start') {
      // After a restart, the epochs are compared only with what the node had on disk.
      tracked.epochs = epochsOn(tracked.mirror);
      tracked.isLeader = false;
    }
    const found =
      this.checkPromised(node, written) ??
      checkEpochs(tracked, state) ??
      this.checkAppends(node, state, effects) ??
      this.checkQuorum(node, tracked, state) ??
      this.checkLeader(node, tracked, state) ??
      checkSentEpochs(state, effects) ??
      checkDurableBeforeSend(tracked.mirror, effects) ??
      this.checkCommit(node, tracked, state);
    const { role } = state;
    tracked.epochs = state.epochs;
    tracked.isLeader = role.name === 'leading' && role.phase === 'broadcast';
    tracked.leadingEpoch = role.name === 'leading' && role.phase !== 'discovery' ? role.epoch : 0;
    return found;
  }

  protected forget(index: Index): void {
    this.logged.delete(index);
  }

  /**
   * Checks that each epoch is promised to only one leader. A promise counts once it is durable, because it is
   * not sent earlier.
   */
  private checkPromised(node: NodeId, written: readonly WrittenValue[]): InvariantFinding | null {
    for (const { key, value } of written) {
      if (key !== epochsDiskKey) continue;
      const { acceptedEpoch, acceptedFrom } = value as PersistedEpochs;
      if (acceptedFrom === null) continue;
      const name = `${node} ${acceptedEpoch}`;
      const other = this.promised.get(name) ?? acceptedFrom;
      this.promised.set(name, acceptedFrom);
      evictOldest(this.promised, maxPromises);
      if (other !== acceptedFrom && !this.lostDisks.has(node))
        return [
          'one-promise-per-epoch',
          `epoch ${acceptedEpoch} is promised to ${other} and ${acceptedFrom}`,
        ];
    }
    return null;
  }

  /** Checks that a leader enters phase 2 only with the promises of a quorum. */
  private checkQuorum(node: NodeId, tracked: NodeHistory, { role }: ZabState): InvariantFinding | null {
    if (role.name !== 'leading' || role.phase === 'discovery' || tracked.leadingEpoch === role.epoch)
      return null;
    const { epoch } = role;
    const promised = this.voters.filter((voter) => this.promised.get(`${voter} ${epoch}`) === node);
    if (promised.length >= majority(this.voters.length)) return null;
    return ['epoch-needs-quorum', `only (${promised.join(', ')}) have promised epoch ${epoch} to ${node}`];
  }

  private checkLeader(node: NodeId, tracked: NodeHistory, state: ZabState): InvariantFinding | null {
    const { role, history } = state;
    if (role.name !== 'leading' || role.phase !== 'broadcast' || tracked.isLeader) return null;
    const { epoch, initialIndex } = role;
    const other = this.leaders.get(epoch) ?? node;
    if (other !== node)
      return ['one-leader-per-epoch', `${other} and ${node} are both leaders of epoch ${epoch}`];
    this.leaders.set(epoch, node);
    const holders = this.holdersOf(epoch, initialIndex);
    if (holders.length < majority(this.voters.length)) {
      const who = holders.join(', ');
      return [
        'epoch-needs-quorum',
        `only (${who}) have adopted epoch ${epoch} with its history up to ${initialIndex}`,
      ];
    }
    const { index, zxid, epoch: counted } = this.highestCommit;
    if (counted >= epoch || index <= history.offset) return null;
    const held = getZxidAtIndex(history, index);
    if (held !== null && compareZxids(held, zxid) === 0) return null;
    const what = `${formatZxid(zxid)}, which was committed in epoch ${counted}`;
    return ['primary-integrity', `${node} leads epoch ${epoch} without ${what}`];
  }

  /**
   * Records how much of a node's history is on disk in its current epoch. The record is kept after the node
   * moves to a later epoch, because the old leader may still commit using its acknowledgement.
   */
  private recordDurableIndex(node: NodeId, { mirror }: NodeHistory): void {
    const { acceptedEpoch, currentEpoch } = epochsOn(mirror);
    // Transactions received after promising a later epoch belong to the later leader.
    if (currentEpoch === 0 || currentEpoch !== acceptedEpoch) return;
    let held = this.durableIndexes.get(currentEpoch);
    if (held === undefined) {
      held = new Map();
      this.durableIndexes.set(currentEpoch, held);
      evictOldest(this.durableIndexes, maxEpochs);
    }
    held.set(node, Math.max(held.get(node) ?? 0, getDurableLastIndexAfterWrite(mirror, 0)));
  }

  /** Returns the voters whose history was durable up to `index` while they were in `epoch`. */
  private holdersOf(epoch: Epoch, index: Index): readonly NodeId[] {
    const held = this.durableIndexes.get(epoch);
    return this.voters.filter((voter) => (held?.get(voter) ?? -1) >= index);
  }

  private checkAppends(
    node: NodeId,
    state: ZabState,
    effects: readonly Effect<ZabMessage>[],
  ): InvariantFinding | null {
    for (const effect of effects) {
      if (effect.type !== 'persist') continue;
      let before: Zxid | null = null;
      for (const op of effect.ops) {
        if (op.kind !== 'append') continue;
        const transaction = op.value as Transaction;
        const found = this.checkAppended(
          node,
          state,
          op.index,
          transaction,
          before ?? getZxidAtIndex(state.history, op.index - 1) ?? initialZxid,
        );
        if (found !== null) return found;
        before = transaction.zxid;
      }
    }
    return null;
  }

  /**
   * Checks prefix consistency by induction: transactions with the same zxid and index must have the same
   * command and predecessor.
   */
  private checkAppended(
    node: NodeId,
    { role }: ZabState,
    index: Index,
    transaction: Transaction,
    before: Zxid,
  ): InvariantFinding | null {
    const { zxid, command } = transaction;
    const name = formatZxid(zxid);
    if (compareZxids(zxid, nextZxid(before, zxid.epoch)) !== 0 || zxid.epoch < before.epoch)
      return ['primary-order', `${name} follows ${formatZxid(before)}`];
    let logged = this.logged.get(index);
    if (logged === undefined) {
      logged = [];
      this.logged.set(index, logged);
    }
    const same = logged.find((other) => compareZxids(other.transaction.zxid, zxid) === 0);
    if (same !== undefined) {
      const isEqual =
        compareZxids(same.before, before) === 0 && equalBytes(same.transaction.command, command);
      return isEqual
        ? null
        : ['prefix-consistency', `two histories contain ${name} at ${index}, but differ at or before it`];
    }
    logged.push({ transaction, before });
    const isProposed = role.name === 'leading' && role.phase === 'broadcast' && role.epoch === zxid.epoch;
    return isProposed ? null : ['integrity', `${node} has ${name}, which no leader has proposed`];
  }

  private checkCommit(node: NodeId, tracked: NodeHistory, state: ZabState): InvariantFinding | null {
    const { commitIndex, history, role } = state;
    if (commitIndex <= tracked.commitIndex) return null;
    if (role.name !== 'leading') {
      if (commitIndex <= this.highestCommit.index) return null;
      return ['commit-needs-quorum', `${node} commits ${commitIndex}, which no leader has committed`];
    }
    const zxid = getZxidAtIndex(history, commitIndex) ?? initialZxid;
    const holders = this.holdersOf(role.epoch, commitIndex);
    if (holders.length < majority(this.voters.length)) {
      const who = holders.join(', ');
      return [
        'commit-needs-quorum',
        `${node} commits ${commitIndex}, which is durable in its epoch only on (${who})`,
      ];
    }
    if (commitIndex > this.highestCommit.index)
      this.highestCommit = { index: commitIndex, zxid, epoch: role.epoch };
    return null;
  }
}

/**
 * Number of epochs for which durable indexes are retained. A deposed leader may still commit with
 * acknowledgements from its own epoch.
 */
const maxEpochs = 256;
/** Maximum number of promises retained. An epoch ends long before its promises are evicted. */
const maxPromises = 1_024;

function epochsOn({ values }: DiskMirror): PersistedEpochs {
  return (values.get(epochsDiskKey) as PersistedEpochs | undefined) ?? noEpochs;
}

function checkEpochs({ epochs: before }: NodeHistory, { epochs }: ZabState): InvariantFinding | null {
  const { acceptedEpoch, currentEpoch } = epochs;
  const previous = `acceptedEpoch ${before.acceptedEpoch} and currentEpoch ${before.currentEpoch}`;
  if (acceptedEpoch < before.acceptedEpoch || currentEpoch < before.currentEpoch)
    return ['epochs-monotonic', `its epochs fell from ${previous} to ${acceptedEpoch} and ${currentEpoch}`];
  if (currentEpoch <= acceptedEpoch) return null;
  return ['epochs-monotonic', `its currentEpoch ${currentEpoch} is above its acceptedEpoch ${acceptedEpoch}`];
}

/**
 * Checks a server's outgoing messages. None may carry an epoch below the one that it has promised, and a
 * promise may go only to the leader recorded for that epoch.
 */
function checkSentEpochs(
  { epochs }: ZabState,
  effects: readonly Effect<ZabMessage>[],
): InvariantFinding | null {
  const { acceptedEpoch, acceptedFrom } = epochs;
  for (const effect of effects) {
    if (effect.type !== 'send' || !('epoch' in effect.message)) continue;
    const { to, message } = effect;
    if (message.epoch < acceptedEpoch)
      return [
        'epochs-monotonic',
        `${message.type} of epoch ${message.epoch}, after ${acceptedEpoch} was promised`,
      ];
    if (message.type === 'ackEpoch' && message.isPromise && acceptedFrom !== to)
      return ['one-promise-per-epoch', `epoch ${message.epoch} is promised to ${acceptedFrom} and ${to}`];
  }
  return null;
}

/** Checks that no message is sent before the epoch or transactions that it acknowledges are on disk. */
function checkDurableBeforeSend(
  mirror: DiskMirror,
  effects: readonly Effect<ZabMessage>[],
): InvariantFinding | null {
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    const { message, after = 0 } = effect;
    const held =
      (getDurableValueAfterWrite(mirror, after, epochsDiskKey) as PersistedEpochs | undefined) ?? noEpochs;
    if ('epoch' in message && message.epoch > held.acceptedEpoch)
      return [
        'durable-before-send',
        `${message.type} of epoch ${message.epoch} is sent with epoch ${held.acceptedEpoch} on disk`,
      ];
    if (message.type !== 'ack') continue;
    if (message.follows && held.currentEpoch !== message.epoch)
      return [
        'durable-before-send',
        `epoch ${message.epoch} is acknowledged as adopted with epoch ${held.currentEpoch} on disk`,
      ];
    const last = getDurableLastIndexAfterWrite(mirror, after);
    if (message.index > last)
      return [
        'durable-before-send',
        `transactions up to ${message.index} are acknowledged with ${last} on disk`,
      ];
  }
  return null;
}
