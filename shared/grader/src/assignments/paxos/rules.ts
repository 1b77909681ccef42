import { evictOldest } from '@quorate/protocols/core';
import { NodeHistory } from '../common/history.js';
import { checkEmitted, getMajority, quote, type ViolationText } from '../common/rules.js';
import type { NodeRules, Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import { getOwner, type PaxosMessage, type PaxosStep, type Proposal } from './formats.js';

/**
 * The highest ballot that is checked strictly in a live cluster, whose nodes reject higher ones. Above it, even a
 * correct proposer may make rounding errors.
 */
const maxExactBallot = 2 ** 52;
const maxRememberedBallots = 200;

/**
 * Checks one node's proposer, acceptor and learner. A node may call its own acceptor without sending a message, so
 * its own vote is assumed, and binds the acceptor whenever a majority depends on it. A node may also delay or
 * repeat messages, so no rule depends on their order between restarts.
 */
export class PaxosRules implements NodeRules<PaxosStep> {
  private readonly history: NodeHistory;
  /** The promises sent, by ballot. `reported` is the ballot of the reported proposal, or 0. */
  private readonly promises = new Map<number, { reported: number; incarnation: number }>();
  /** The incarnation in which each ballot was accepted. */
  private readonly acceptances = new Map<number, number>();
  /** The own promises that a majority depended on, each with the highest ballot that it can have reported. */
  private readonly ownPromises = new Map<number, number>();
  /** The ballot in which a decision depended on the node's own acceptance. */
  private ownAcceptance: number | null = null;
  /** The highest ballot in an `Accept` that the node has sent, so far and before its last restart. */
  private readonly highestProposed = { now: 0, beforeRestart: 0 };
  private readonly majority: number;

  constructor(
    private readonly node: string,
    private readonly nodes: readonly string[],
    private readonly text: AssignmentsText['paxos'],
    private readonly isLive: boolean,
  ) {
    this.history = new NodeHistory(isLive);
    this.majority = getMajority(nodes);
  }

  afterStep(step: PaxosStep): Violation | null {
    const { input } = step;
    this.history.beginStep(step);
    if (input.kind === 'start') this.highestProposed.beforeRestart = this.highestProposed.now;
    if (input.kind === 'request') this.history.add(['values'], input.request.value);
    if (input.kind === 'message') this.receive(input.from, input.message);
    return checkEmitted(step, (emitted) => {
      switch (emitted.type) {
        case 'Prepare':
          return this.checkOwner(emitted.ballot) ?? this.checkNewBallot(emitted.ballot);
        case 'Promise':
          return this.checkPromise(emitted.ballot, emitted.accepted);
        case 'Accept':
          return (
            this.checkOwner(emitted.ballot) ?? this.checkValue(emitted.value) ?? this.checkAccept(emitted)
          );
        case 'Accepted':
          return this.checkAccepted(emitted);
        case 'Nack':
          return emitted.promised < emitted.ballot
            ? { ...this.text.wrongNack(this.node, emitted.ballot, emitted.promised), kind: 'liveness' }
            : null;
        default:
          return this.checkValue(emitted.value) ?? this.checkDecision(emitted.value);
      }
    });
  }

  private receive(from: string, message: PaxosMessage): void {
    const { history } = this;
    if (message.type === 'Decided') {
      history.add(['values'], message.value);
      history.add(['decided'], message.value);
    }
    if (message.type === 'Accept') this.addProposal(message);
    if (message.type === 'Accepted') this.addAcceptance(from, message);
    if (message.type !== 'Promise') return;
    history.add(['promisedBy', message.ballot], from);
    history.add(['reports', message.ballot, from], String(message.accepted?.ballot ?? 0));
    if (this.listVoters('promisedBy', message.ballot).length >= this.majority)
      history.add(['prepared'], String(message.ballot));
    if (message.accepted !== null) this.addAcceptance(from, message.accepted);
  }

  private addProposal({ ballot, value }: Proposal): void {
    this.history.add(['values'], value);
    this.history.add(['ballots', value], String(ballot));
  }

  private addAcceptance(from: string, proposal: Proposal): void {
    this.addProposal(proposal);
    this.history.add(['acceptedBy', proposal.ballot], from);
  }

  private listVoters(kind: 'promisedBy' | 'acceptedBy', ballot: number): string[] {
    return [...new Set([this.node, ...this.history.get([kind, ballot])])];
  }

  private listBallots(...key: (string | number)[]): number[] {
    return [...this.history.get(key)].map(Number);
  }

  private isExact(ballot: number): boolean {
    return !this.isLive || ballot <= maxExactBallot;
  }

  private mayOwn(ballot: number): boolean {
    return !this.isExact(ballot) || getOwner(ballot, this.nodes) === this.node;
  }

  private checkOwner(ballot: number): ViolationText | null {
    if (!this.mayOwn(ballot)) return this.text.foreignBallot(this.node, ballot, getOwner(ballot, this.nodes));
    this.history.add(['tried'], String(ballot));
    return null;
  }

  private checkNewBallot(ballot: number): ViolationText | null {
    const used = this.highestProposed.beforeRestart;
    return ballot > used || used > maxExactBallot ? null : this.text.reusedBallot(this.node, ballot, used);
  }

  private checkValue(value: string): ViolationText | null {
    if (!this.history.isComplete || this.history.get(['values']).has(value)) return null;
    return this.text.invalidValue(this.node, quote(value));
  }

  private checkProposalExists({ ballot, value }: Proposal): ViolationText | null {
    if (this.mayOwn(ballot)) return this.checkValue(value);
    if (!this.history.isComplete || this.history.get(['ballots', value]).has(String(ballot))) return null;
    return this.text.unknownProposal(this.node, ballot, quote(value));
  }

  /**
   * Records a promise that the node sends. Checks that the proposal that it reports exists, and that the node
   * has not accepted a ballot between the reported one and the promised one.
   */
  private checkPromise(ballot: number, accepted: Proposal | null): ViolationText | null {
    const { incarnation } = this.history;
    const reported = accepted?.ballot ?? 0;
    if (!this.promises.has(ballot)) this.promises.set(ballot, { reported, incarnation });
    if (this.isLive) evictOldest(this.promises, maxRememberedBallots);
    for (const [omitted, acceptedIn] of this.acceptances)
      if (reported < omitted && omitted < ballot)
        return this.text.omittedProposal(this.node, omitted, ballot, acceptedIn < incarnation);
    return (accepted && this.checkReported(accepted)) ?? this.checkOwnAcceptance();
  }

  /** A report reveals an acceptance that needed no message. Storing a chosen value is always safe, however. */
  private checkReported(proposal: Proposal): ViolationText | null {
    const isChosen = this.history.get(['decided']).has(proposal.value);
    return this.checkProposalExists(proposal) ?? (isChosen ? null : this.checkAccepted(proposal));
  }

  private checkAccepted(proposal: Proposal): ViolationText | null {
    const { ballot } = proposal;
    this.acceptances.set(ballot, this.history.incarnation);
    if (this.isLive) evictOldest(this.acceptances, maxRememberedBallots);
    for (const [promised, { reported, incarnation }] of this.promises)
      if (reported < ballot && ballot < promised)
        return this.text.brokenPromise(this.node, promised, ballot, incarnation < this.history.incarnation);
    return this.checkProposalExists(proposal) ?? this.checkOwnPromises();
  }

  private checkOwnPromises(): ViolationText | null {
    for (const [promised, reported] of this.ownPromises)
      for (const accepted of this.acceptances.keys())
        if (reported < accepted && accepted < promised)
          return this.text.ownPromise(this.node, promised, accepted);
    return null;
  }

  private checkOwnAcceptance(): ViolationText | null {
    const accepted = this.ownAcceptance;
    if (accepted === null) return null;
    for (const [promised, { reported }] of this.promises)
      if (reported < accepted && accepted < promised)
        return this.text.ownAcceptance(this.node, accepted, promised, this.mayOwn(accepted));
    return null;
  }

  private checkAccept(proposal: Proposal): ViolationText | null {
    const { ballot, value } = proposal;
    const [earlier] = this.history.get(['proposed', ballot]);
    if (earlier === value) return null;
    const report =
      earlier === undefined
        ? this.checkPhaseOne(proposal)
        : this.text.twoValues(this.node, ballot, quote(earlier), quote(value));
    this.history.add(['proposed', ballot], value);
    this.highestProposed.now = Math.max(this.highestProposed.now, ballot);
    this.addProposal(proposal);
    return this.isExact(ballot) ? report : null;
  }

  /**
   * Checks that phase 1 allows the node to propose this value. A majority must have promised the ballot
   * without reporting a proposal newer than the latest one known to have this value.
   */
  private checkPhaseOne({ ballot, value }: Proposal): ViolationText | null {
    const { history, node, majority, text } = this;
    if (!history.isComplete) return null;
    const voters = this.listVoters('promisedBy', ballot);
    if (voters.length < majority) return text.earlyAccept(node, ballot, voters.join(', '), majority);
    if (history.get(['decided']).has(value)) return null;
    // The node may have accepted a proposal of its own, and crashed before it sent the Accept.
    const unsent = this.listBallots('prepared').filter(
      (own) => own < ballot && history.get(['proposed', own]).size === 0,
    );
    const known = [...this.listBallots('ballots', value), ...unsent].reduce((a, b) => Math.max(a, b), 0);
    const ignored = voters.filter(
      (voter) =>
        voter !== node && this.listBallots('reports', ballot, voter).every((reported) => reported > known),
    );
    const support = voters.length - ignored.length;
    if (support < majority) return text.wrongValue(node, ballot, quote(value), ignored.join(', '));
    if (support === majority && this.isExact(ballot)) this.ownPromises.set(ballot, known);
    if (this.isLive) evictOldest(this.ownPromises, maxRememberedBallots);
    return this.checkOwnPromises();
  }

  private checkDecision(value: string): ViolationText | null {
    const { history, node, majority } = this;
    if (!history.isComplete || history.get(['decided']).has(value)) return null;
    // Faulty peers can acknowledge one of the node's ballots before it has sent the Accept.
    const unsent = this.listBallots('tried').filter((own) => history.get(['proposed', own]).size === 0);
    const ballots = [...new Set([...this.listBallots('ballots', value), ...unsent])];
    const voters = ballots
      .map((ballot) => this.listVoters('acceptedBy', ballot))
      .reduce((a, b) => (b.length > a.length ? b : a), [node]);
    if (voters.length < majority) return this.text.notChosen(node, quote(value), voters.join(', '), majority);
    history.add(['decided'], value);
    const [chosen, ...others] = ballots.filter(
      (ballot) => this.listVoters('acceptedBy', ballot).length >= majority,
    );
    if (voters.length === majority && others.length === 0) this.ownAcceptance = chosen ?? null;
    return this.checkOwnAcceptance();
  }
}
