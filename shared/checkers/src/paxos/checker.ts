import {
  type DiskContents,
  type Effect,
  type Epoch,
  type InvariantChecker,
  isDeliveredBroadcast,
  majority,
  type NodeId,
  type ProcessEvent,
  type Violation,
  type WriteId,
} from '@quorate/protocols/core';
import { acceptorStorageKey } from '@quorate/protocols/paxos/acceptor.js';
import type {
  Accept,
  Accepted,
  PaxosMessage,
  PaxosValue,
  Prepare,
  PromiseMessage,
  Proposal,
} from '@quorate/protocols/paxos/messages.js';
import type { PaxosOptions } from '@quorate/protocols/paxos/options.js';
import { assignRoles } from '@quorate/protocols/paxos/roles.js';
import type { Acceptor, PaxosState } from '@quorate/protocols/paxos/state.js';
import { decodeDecision } from '@quorate/protocols/paxos/value.js';
import { computeValueId } from '@quorate/protocols/paxos/value-id.js';
import { type InvariantName, paxosInvariants } from './invariants.js';

/** A message that must wait for a disk write, and is never sent if the node crashes first. */
type DurableMessage = Prepare | PromiseMessage | Accepted;
type HeldMessage = { readonly after: WriteId; readonly message: DurableMessage };

type NodeHistory = {
  /** The highest ballot for which the node has sent a promise. */
  promised: Epoch;
  /** The value that the node accepted in each ballot. These records survive its crashes. */
  readonly votes: Map<Epoch, string>;
  waiting: HeldMessage[];
  durable: WriteId;
  /** For each ballot that the node has started, the node's incarnation (restart count) at that time. */
  readonly begun: Map<Epoch, number>;
  incarnation: number;
  /** True if the node's user has proposed a value in the current incarnation. */
  hasProposed: boolean;
  hasLearned: boolean;
};

/** Checks the Paxos invariants from the nodes' messages and disks, without trusting their in-memory state. */
export class PaxosInvariantChecker implements InvariantChecker<PaxosState, PaxosMessage> {
  readonly invariants = paxosInvariants;
  private readonly acceptors: readonly NodeId[];
  /** The number of acceptances in one ballot that choose a value. */
  private readonly quorum: number;
  private readonly histories = new Map<NodeId, NodeHistory>();
  private readonly byzantineNodes = new Set<NodeId>();
  /** The value proposed in each ballot. */
  private readonly proposed = new Map<Epoch, string>();
  private readonly submitted = new Set<string>();
  private readonly chosen = new Set<string>();
  /** The first value that any correct node learned. */
  private learned: string | null = null;
  /** The highest ballot that was in use before the run began. */
  private highestEarlierBallot: Epoch = 0;

  constructor(voters: readonly NodeId[], options: PaxosOptions) {
    this.acceptors = assignRoles(voters, options).acceptors;
    this.quorum = options.phase2QuorumSize || majority(this.acceptors.length);
  }

  assumeHistory(node: NodeId, { values }: DiskContents): void {
    const { promised = 0, accepted = null } = (values[acceptorStorageKey] ?? {}) as Partial<Acceptor>;
    const member = this.historyOf(node);
    member.promised = promised;
    this.highestEarlierBallot = Math.max(this.highestEarlierBallot, promised);
    if (accepted === null) return;
    const name = computeValueId(accepted.value);
    member.votes.set(accepted.ballot, name);
    this.proposed.set(accepted.ballot, name);
    this.submitted.add(name);
  }

  markByzantine(node: NodeId): void {
    this.byzantineNodes.add(node);
  }

  afterStep(
    node: NodeId,
    state: PaxosState,
    event: ProcessEvent<PaxosMessage>,
    effects: readonly Effect<PaxosMessage>[],
  ): Violation | null {
    const member = this.historyOf(node);
    if (event.type === 'propose') {
      member.hasProposed = true;
      this.submitted.add(computeValueId({ by: node, payload: event.operation }));
    }
    if (this.byzantineNodes.has(node)) return null;
    let first: Violation | null = null;
    const found = (violation: Violation | null): void => {
      first ??= violation;
    };
    const held = event.type === 'start' ? state.acceptor.accepted : null;
    // The acceptance is durable, even if the node crashed before sending Accepted.
    if (held !== null) found(this.checkVote(node, member, held));
    const written = lastDurableWrite(node, member, event);
    if (written > member.durable) {
      member.durable = written;
      const due = member.waiting.filter(({ after }) => after <= written);
      member.waiting = member.waiting.filter(({ after }) => after > written);
      for (const { message } of due) found(this.checkSent(node, member, message));
    }
    for (const effect of effects) {
      if (effect.type === 'send') found(this.onSend(node, member, effect.message, effect.after ?? 0));
      if (effect.type === 'indicate' && isDeliveredBroadcast(effect.output))
        found(this.checkLearned(node, member, { by: effect.output.origin, payload: effect.output.payload }));
      if (effect.type === 'indicate' && !isDeliveredBroadcast(effect.output)) member.hasLearned = true;
      if (effect.type === 'reply') found(this.checkLearned(node, member, decodeDecision(effect.result)));
    }
    return first;
  }

  afterCrash(node: NodeId): void {
    const member = this.historyOf(node);
    member.waiting = [];
    member.durable = 0;
    member.incarnation += 1;
    member.hasProposed = false;
    member.hasLearned = false;
  }

  afterDiskLoss(node: NodeId): void {
    const member = this.historyOf(node);
    member.promised = 0;
    member.votes.clear();
    member.begun.clear();
    this.highestEarlierBallot = 0;
  }

  atQuiescence(remaining: readonly NodeId[]): Violation | null {
    const correct = remaining.filter((node) => !this.byzantineNodes.has(node));
    const members = correct.map((node) => [node, this.historyOf(node)] as const);
    const isDue =
      this.chosen.size > 0 || members.some(([, { hasProposed, votes }]) => hasProposed || votes.size > 0);
    if (!isDue) return null;
    const [late] = members.find(([, { hasLearned }]) => !hasLearned) ?? [];
    return late === undefined ? null : violationOf('all-learn', late, 'it has not learned a chosen value');
  }

  private onSend(node: NodeId, member: NodeHistory, message: PaxosMessage, after: WriteId): Violation | null {
    if (message.type === 'accept') return this.checkProposal(node, message);
    if (message.type !== 'prepare' && message.type !== 'promise' && message.type !== 'accepted') return null;
    if (after <= member.durable) return this.checkSent(node, member, message);
    member.waiting.push({ after, message });
    return null;
  }

  private checkSent(node: NodeId, member: NodeHistory, message: DurableMessage): Violation | null {
    switch (message.type) {
      case 'prepare':
        return this.checkPrepare(node, member, message.ballot);
      case 'promise':
        return this.checkPromise(node, member, message);
      case 'accepted':
        return this.checkVote(node, member, message);
    }
  }

  private checkPrepare(node: NodeId, { begun, incarnation }: NodeHistory, ballot: Epoch): Violation | null {
    const before = begun.get(ballot) ?? incarnation;
    begun.set(ballot, before);
    return before === incarnation && ballot > this.highestEarlierBallot
      ? null
      : violationOf('new-ballot', node, `it reuses ballot ${ballot} after a restart`);
  }

  private checkPromise(
    node: NodeId,
    member: NodeHistory,
    { ballot, accepted }: PromiseMessage,
  ): Violation | null {
    const highest = Math.max(0, ...member.votes.keys());
    member.promised = Math.max(member.promised, ballot);
    // The node may have accepted this proposal in an earlier incarnation and crashed before sending Accepted.
    const reported = accepted?.ballot ?? 0;
    const isSame =
      accepted === null ||
      (member.votes.get(reported) ?? computeValueId(accepted.value)) === computeValueId(accepted.value);
    if (accepted !== null && isSame) member.votes.set(reported, computeValueId(accepted.value));
    if (reported >= highest && isSame) return null;
    return violationOf(
      'highest-reported',
      node,
      `its promise for ballot ${ballot} reports ballot ${reported}${isSame ? '' : ' with another value'}, but it had accepted ballot ${highest}`,
    );
  }

  private checkVote(node: NodeId, member: NodeHistory, { ballot, value }: Proposal): Violation | null {
    const name = computeValueId(value);
    const isNew = !member.votes.has(ballot);
    const before = member.votes.get(ballot) ?? name;
    if (before !== name)
      return violationOf(
        'one-value-per-ballot',
        node,
        `it accepts ${name} in ballot ${ballot} after accepting ${before}`,
      );
    member.votes.set(ballot, name);
    if (isNew && ballot < member.promised)
      return violationOf(
        'promise-kept',
        node,
        `it accepts ballot ${ballot} after it promised ${member.promised}`,
      );
    return this.checkChosen(node, ballot, name);
  }

  /**
   * Checks a value that a majority has accepted in one ballot. The value is chosen even if no node has
   * learned that yet.
   */
  private checkChosen(node: NodeId, ballot: Epoch, value: string): Violation | null {
    const votes = this.acceptors.filter((each) => this.historyOf(each).votes.get(ballot) === value);
    if (votes.length < this.quorum) return null;
    this.chosen.add(value);
    if (this.chosen.size > 1)
      return violationOf(
        'one-value-chosen',
        node,
        `its vote makes ${value} chosen, although ${[...this.chosen][0]} was already chosen`,
      );
    return this.submitted.has(value)
      ? null
      : violationOf('chosen-was-proposed', node, `no user proposed ${value}`);
  }

  /**
   * Checks Lamport's P2c: no majority has accepted, or can still accept, a different value in a lower ballot.
   */
  private checkProposal(node: NodeId, { ballot, value }: Accept): Violation | null {
    const name = computeValueId(value);
    const before = this.proposed.get(ballot);
    if (before === name) return null;
    if (before !== undefined)
      return violationOf(
        'one-value-per-ballot',
        node,
        `ballot ${ballot} proposes both ${name} and ${before}`,
      );
    this.proposed.set(ballot, name);
    // Compare in both directions, because a lower ballot may propose its value after a higher one has.
    for (const [known, other] of this.proposed) {
      if (other === name) continue;
      const lower = Math.min(known, ballot);
      const possible = this.acceptors.filter((each) => {
        const { votes, promised } = this.historyOf(each);
        return votes.has(lower) || promised <= lower;
      });
      if (possible.length < this.quorum) continue;
      const who = possible.join(' ');
      return violationOf(
        'safe-proposal',
        node,
        `it proposes ${name} in ballot ${ballot} after ${other} in ballot ${known}, while the value of ballot ${lower} can still be chosen by ${who}`,
      );
    }
    return null;
  }

  private checkLearned(node: NodeId, member: NodeHistory, value: PaxosValue): Violation | null {
    member.hasLearned = true;
    const name = computeValueId(value);
    this.learned ??= name;
    if (this.learned !== name)
      return violationOf(
        'one-value-chosen',
        node,
        `it learns ${name}, but another node has learned ${this.learned}`,
      );
    return this.chosen.has(name) || this.mayBeChosen(name)
      ? null
      : violationOf('learned-is-chosen', node, `it learns ${name}, which is not chosen`);
  }

  /**
   * Returns whether a value could appear chosen, assuming that every Byzantine acceptor claims to have
   * accepted it.
   */
  private mayBeChosen(value: string): boolean {
    if (this.byzantineNodes.size === 0) return false;
    const byzantineCount = this.acceptors.filter((each) => this.byzantineNodes.has(each)).length;
    const votes = new Map<Epoch, number>();
    for (const each of this.acceptors) {
      if (this.byzantineNodes.has(each)) continue;
      for (const [ballot, vote] of this.historyOf(each).votes)
        if (vote === value) votes.set(ballot, (votes.get(ballot) ?? 0) + 1);
    }
    return Math.max(0, ...votes.values()) + byzantineCount >= this.quorum;
  }

  private historyOf(node: NodeId): NodeHistory {
    let member = this.histories.get(node);
    if (member === undefined) {
      member = {
        promised: 0,
        votes: new Map(),
        waiting: [],
        durable: 0,
        begun: new Map(),
        incarnation: 1,
        hasProposed: false,
        hasLearned: false,
      };
      this.histories.set(node, member);
    }
    return member;
  }
}

/**
 * Returns the id of the node's latest disk write that is known to be complete. A message that the node sends
 * to itself also counts as evidence, because it is delivered only after the write.
 */
function lastDurableWrite(
  node: NodeId,
  { waiting, durable }: NodeHistory,
  event: ProcessEvent<PaxosMessage>,
): WriteId {
  if (event.type === 'persisted') return event.write;
  if (event.type !== 'deliver' || event.from !== node) return durable;
  const { message } = event;
  const received = waiting.findLast(
    ({ message: { type, ballot } }) =>
      type === message.type && 'ballot' in message && ballot === message.ballot,
  );
  return received?.after ?? durable;
}

function violationOf(invariant: InvariantName, node: NodeId, reason: string): Violation {
  return { invariant, node, reason };
}
