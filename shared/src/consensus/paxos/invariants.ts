import {
  type Effect,
  type InvariantChecker,
  isDelivery,
  majority,
  type NodeId,
  type ProcessEvent,
  type Reign,
  type Violation,
  type WriteId,
} from '../../core/index.js';
import type { Accept, Accepted, PaxosMessage, Prepare, Promised, Proposal, Value } from './messages.js';
import type { PaxosOptions } from './options.js';
import { rolesOf } from './roles.js';
import { type RuleName, rules } from './rules.js';
import type { PaxosState } from './state.js';
import { decodeDecision, valueName } from './value.js';

/** A message that must wait for a disk write, and is never sent if the node crashes first. */
type Binding = Prepare | Promised | Accepted;
type Word = { readonly after: WriteId; readonly message: Binding };

type Member = {
  /** The highest ballot for which the node has sent a promise. */
  promised: Reign;
  /** The value that the node accepted in each ballot. These records survive its crashes. */
  readonly votes: Map<Reign, string>;
  waiting: Word[];
  durable: WriteId;
  /** Maps each ballot that the node has started to the incarnation that started it. */
  readonly begun: Map<Reign, number>;
  life: number;
  /** True if the node's user has proposed a value in the current incarnation. */
  hasAsked: boolean;
  hasLearned: boolean;
};

/** Checks the Paxos invariants from the nodes' messages and disks, without trusting their in-memory state. */
export class PaxosChecker implements InvariantChecker<PaxosState, PaxosMessage> {
  readonly rules = rules;
  readonly #acceptors: readonly NodeId[];
  readonly #members = new Map<NodeId, Member>();
  readonly #liars = new Set<NodeId>();
  /** The value proposed in each ballot. */
  readonly #proposed = new Map<Reign, string>();
  readonly #asked = new Set<string>();
  readonly #chosen = new Set<string>();
  /** The first value that any correct node learned. */
  #learned: string | null = null;

  constructor(voters: readonly NodeId[], options: PaxosOptions) {
    this.#acceptors = rolesOf(voters, options).acceptors;
  }

  lies(node: NodeId): void {
    this.#liars.add(node);
  }

  afterStep(
    node: NodeId,
    state: PaxosState,
    event: ProcessEvent<PaxosMessage>,
    effects: readonly Effect<PaxosMessage>[],
  ): Violation | null {
    const member = this.#memberOf(node);
    if (event.type === 'propose') {
      member.hasAsked = true;
      this.#asked.add(valueName({ by: node, payload: event.operation }));
    }
    if (this.#liars.has(node)) return null;
    let first: Violation | null = null;
    const found = (violation: Violation | null): void => {
      first ??= violation;
    };
    const held = event.type === 'start' ? state.acceptor.accepted : null;
    // The acceptance is durable, even if the node crashed before sending Accepted.
    if (held !== null) found(this.#vote(node, member, held));
    const written = writtenBy(node, member, event);
    if (written > member.durable) {
      member.durable = written;
      const due = member.waiting.filter(({ after }) => after <= written);
      member.waiting = member.waiting.filter(({ after }) => after > written);
      for (const { message } of due) found(this.#hear(node, member, message));
    }
    for (const effect of effects) {
      if (effect.type === 'send') found(this.#take(node, member, effect.message, effect.after ?? 0));
      if (effect.type === 'indicate' && isDelivery(effect.output))
        found(this.#learn(node, member, { by: effect.output.origin, payload: effect.output.payload }));
      if (effect.type === 'indicate' && !isDelivery(effect.output)) member.hasLearned = true;
      if (effect.type === 'reply') found(this.#learn(node, member, decodeDecision(effect.result)));
    }
    return first;
  }

  afterCrash(node: NodeId): void {
    const member = this.#memberOf(node);
    member.waiting = [];
    member.durable = 0;
    member.life += 1;
    member.hasAsked = false;
    member.hasLearned = false;
  }

  atQuiescence(remaining: readonly NodeId[]): Violation | null {
    const honest = remaining.filter((node) => !this.#liars.has(node));
    const members = honest.map((node) => [node, this.#memberOf(node)] as const);
    const isDue =
      this.#chosen.size > 0 || members.some(([, { hasAsked, votes }]) => hasAsked || votes.size > 0);
    if (!isDue) return null;
    const [late] = members.find(([, { hasLearned }]) => !hasLearned) ?? [];
    return late === undefined ? null : broken('all-learn', late, 'it has not learned a chosen value');
  }

  #take(node: NodeId, member: Member, message: PaxosMessage, after: WriteId): Violation | null {
    if (message.type === 'accept') return this.#propose(node, message);
    if (message.type !== 'prepare' && message.type !== 'promise' && message.type !== 'accepted') return null;
    if (after <= member.durable) return this.#hear(node, member, message);
    member.waiting.push({ after, message });
    return null;
  }

  #hear(node: NodeId, member: Member, message: Binding): Violation | null {
    switch (message.type) {
      case 'prepare':
        return this.#begin(node, member, message.ballot);
      case 'promise':
        return this.#promise(node, member, message);
      case 'accepted':
        return this.#vote(node, member, message);
    }
  }

  #begin(node: NodeId, { begun, life }: Member, ballot: Reign): Violation | null {
    const before = begun.get(ballot) ?? life;
    begun.set(ballot, before);
    return before === life
      ? null
      : broken('new-ballot', node, `it reuses ballot ${ballot} after a restart`);
  }

  #promise(node: NodeId, member: Member, { ballot, accepted }: Promised): Violation | null {
    const highest = Math.max(0, ...member.votes.keys());
    member.promised = Math.max(member.promised, ballot);
    // The node may have accepted this proposal in an earlier incarnation and crashed before sending Accepted.
    const told = accepted?.ballot ?? 0;
    const isSame =
      accepted === null ||
      (member.votes.get(told) ?? valueName(accepted.value)) === valueName(accepted.value);
    if (accepted !== null && isSame) member.votes.set(told, valueName(accepted.value));
    if (told >= highest && isSame) return null;
    return broken(
      'highest-reported',
      node,
      `its promise for ballot ${ballot} reports ballot ${told}${isSame ? '' : ' with another value'}, but it had accepted ballot ${highest}`,
    );
  }

  #vote(node: NodeId, member: Member, { ballot, value }: Proposal): Violation | null {
    const name = valueName(value);
    const isNew = !member.votes.has(ballot);
    const before = member.votes.get(ballot) ?? name;
    if (before !== name)
      return broken('one-value-a-ballot', node, `it accepts ${name} in ballot ${ballot} after accepting ${before}`);
    member.votes.set(ballot, name);
    if (isNew && ballot < member.promised)
      return broken('promise-kept', node, `it accepts ballot ${ballot} after it promised ${member.promised}`);
    return this.#count(node, ballot, name);
  }

  /**
   * Checks a value that a majority has accepted in one ballot. The value is chosen even if no node has
   * learned that yet.
   */
  #count(node: NodeId, ballot: Reign, value: string): Violation | null {
    const votes = this.#acceptors.filter((each) => this.#memberOf(each).votes.get(ballot) === value);
    if (votes.length < majority(this.#acceptors.length)) return null;
    this.#chosen.add(value);
    if (this.#chosen.size > 1)
      return broken(
        'one-value-chosen',
        node,
        `its vote makes ${value} chosen, although ${[...this.#chosen][0]} was already chosen`,
      );
    return this.#asked.has(value) ? null : broken('proposed-by-somebody', node, `no user proposed ${value}`);
  }

  /**
   * Checks Lamport's P2c: no majority has accepted, or can still accept, a different value in a lower ballot.
   */
  #propose(node: NodeId, { ballot, value }: Accept): Violation | null {
    const name = valueName(value);
    const before = this.#proposed.get(ballot);
    if (before === name) return null;
    if (before !== undefined)
      return broken('one-value-a-ballot', node, `ballot ${ballot} proposes both ${name} and ${before}`);
    this.#proposed.set(ballot, name);
    // Compare in both directions, because a lower ballot may propose its value after a higher one has.
    for (const [known, other] of this.#proposed) {
      if (other === name) continue;
      const lower = Math.min(known, ballot);
      const possible = this.#acceptors.filter((each) => {
        const { votes, promised } = this.#memberOf(each);
        return votes.has(lower) || promised <= lower;
      });
      if (possible.length < majority(this.#acceptors.length)) continue;
      const who = possible.join(' ');
      return broken(
        'safe-proposal',
        node,
        `it proposes ${name} in ballot ${ballot} after ${other} in ballot ${known}, while the value of ballot ${lower} can still be chosen by ${who}`,
      );
    }
    return null;
  }

  #learn(node: NodeId, member: Member, value: Value): Violation | null {
    member.hasLearned = true;
    const name = valueName(value);
    this.#learned ??= name;
    if (this.#learned !== name)
      return broken('one-value-chosen', node, `it learns ${name}, but another node has learned ${this.#learned}`);
    return this.#chosen.has(name) || this.#mayBeChosen(name)
      ? null
      : broken('learned-is-chosen', node, `it learns ${name}, which is not chosen`);
  }

  /**
   * Returns whether a value could appear chosen, assuming that every Byzantine acceptor claims to have
   * accepted it.
   */
  #mayBeChosen(value: string): boolean {
    if (this.#liars.size === 0) return false;
    const liars = this.#acceptors.filter((each) => this.#liars.has(each)).length;
    const votes = new Map<Reign, number>();
    for (const each of this.#acceptors) {
      if (this.#liars.has(each)) continue;
      for (const [ballot, vote] of this.#memberOf(each).votes)
        if (vote === value) votes.set(ballot, (votes.get(ballot) ?? 0) + 1);
    }
    return Math.max(0, ...votes.values()) + liars >= majority(this.#acceptors.length);
  }

  #memberOf(node: NodeId): Member {
    let member = this.#members.get(node);
    if (member === undefined) {
      member = {
        promised: 0,
        votes: new Map(),
        waiting: [],
        durable: 0,
        begun: new Map(),
        life: 1,
        hasAsked: false,
        hasLearned: false,
      };
      this.#members.set(node, member);
    }
    return member;
  }
}

/**
 * Returns the latest write known to be durable. A node's message to itself proves that its write is durable,
 * even before the `persisted` event.
 */
function writtenBy(node: NodeId, { waiting, durable }: Member, event: ProcessEvent<PaxosMessage>): WriteId {
  if (event.type === 'persisted') return event.write;
  if (event.type !== 'deliver' || event.from !== node) return durable;
  const { message } = event;
  const heard = waiting.findLast(
    ({ message: { type, ballot } }) =>
      type === message.type && 'ballot' in message && ballot === message.ballot,
  );
  return heard?.after ?? durable;
}

function broken(rule: RuleName, node: NodeId, why: string): Violation {
  return { rule, node, why };
}
