import type { Tagged } from '../../sdk/index.js';
import { getMajority, type ViolationText } from '../common/rules.js';
import type { NodeRules, Step, Violation } from '../harness/types.js';
import type { election } from './text.js';

export type ElectionText = typeof election;

/** The message fields that the election rules read. The election and Raft assignments both use them. */
export type TermMessage = Tagged & {
  readonly term: number;
  readonly voteGranted?: boolean;
  readonly success?: boolean;
  readonly lastLogIndex?: number;
  readonly lastLogTerm?: number;
};
export type ElectionStep = Step<TermMessage, Tagged, Tagged & { readonly term: number }>;

export function isFromLeader({ type }: Tagged): boolean {
  return type === 'Heartbeat' || type === 'AppendEntries';
}

/** Checks that a node votes once per term, never returns to an earlier term, and leads only with a majority. */
export class ElectionRules implements NodeRules<ElectionStep> {
  private incarnation = 0;
  /** The highest term that the node has sent, or has received in anything but a vote request. */
  private highest = { term: 0, incarnation: 0 };
  private vote = { term: -1, candidate: '', incarnation: 0 };
  private candidacy = { term: -1, voters: new Set<string>(), hasDuplicate: false };
  private announcedTerm = -1;
  /**
   * The highest term in which the node may have received votes before checking began. The majority check is
   * skipped up to this term.
   */
  private lastUnobservedTerm = Infinity;

  constructor(
    private readonly nodes: readonly string[],
    private readonly text: ElectionText,
  ) {}

  afterStep(step: ElectionStep): Violation | null {
    const { node, input, actions } = step;
    if (input.kind === 'start') {
      this.incarnation += 1;
      this.lastUnobservedTerm = -1;
    }
    // A candidate's own vote is already counted, even if it also sends that vote to itself.
    if (input.kind === 'message' && input.from !== node) this.receive(input.from, input.message);
    for (const action of actions)
      if (action.kind === 'output' && action.output.type === 'leader')
        this.announcedTerm = action.output.term;
    for (const action of actions) {
      let finding: ViolationText | null = null;
      if (action.kind === 'send') finding = this.checkSend(step, action.to, action.message);
      if (action.kind === 'output' && action.output.type === 'leader')
        finding = this.checkLeadership(step, action.output.term);
      if (finding !== null)
        return { ...finding, nodes: [node], line: action.line, callerLine: action.callerLine };
    }
    return null;
  }

  private receive(from: string, message: TermMessage): void {
    // A higher term in a RequestVote does not count, because a node that has a leader may ignore it (§6).
    if (message.type !== 'RequestVote') this.observeTerm(message.term);
    if (message.type !== 'RequestVoteReply' || !message.voteGranted || message.term !== this.candidacy.term)
      return;
    this.candidacy.hasDuplicate ||= this.candidacy.voters.has(from);
    this.candidacy.voters.add(from);
  }

  private observeTerm(term: number): void {
    if (term >= this.highest.term) this.highest = { term, incarnation: this.incarnation };
  }

  private checkSend(step: ElectionStep, to: string, message: TermMessage): ViolationText | null {
    const { node, input } = step;
    const { type, term } = message;
    const { highest, text } = this;
    // A refusal promises nothing. An outdated term in it only keeps its receiver from catching up.
    const kind = (message.voteGranted ?? message.success) === false ? 'liveness' : 'safety';
    if (term < highest.term)
      return highest.incarnation < this.incarnation
        ? text.forgottenTerm(node, highest.term, term)
        : { ...text.staleTerm(node, highest.term, term, type), kind };
    this.observeTerm(term);
    this.lastUnobservedTerm = Math.min(this.lastUnobservedTerm, term);
    if (isFromLeader(message)) return this.checkLeadership(step, term);
    if (type === 'RequestVote') {
      if (term !== this.candidacy.term)
        this.candidacy = { term, voters: new Set([node]), hasDuplicate: false };
      return this.checkVote(node, node, term);
    }
    if (type !== 'RequestVoteReply' || !message.voteGranted) return null;
    if (input.kind === 'message' && input.from === to && input.message.term !== term)
      return text.staleVote(node, to, input.message.term, term);
    return this.checkVote(node, to, term);
  }

  private checkVote(node: string, candidate: string, term: number): ViolationText | null {
    const { vote, incarnation } = this;
    this.vote = { term, candidate, incarnation };
    if (vote.term !== term || vote.candidate === candidate) return null;
    return this.text.doubleVote(node, vote.candidate, candidate, term, vote.incarnation < incarnation);
  }

  private checkLeadership({ node, input }: ElectionStep, term: number): ViolationText | null {
    const { candidacy, text } = this;
    if (term <= this.lastUnobservedTerm || this.nodes.length === 1) return null;
    const votes = candidacy.term === term ? candidacy.voters.size : 0;
    const needed = getMajority(this.nodes);
    if (term < this.highest.term) return text.staleTerm(node, this.highest.term, term, 'leader');
    if (votes >= needed) return this.announcedTerm === term ? null : text.missingOutput(node, term);
    return text.noMajority(node, term, votes, needed, text.noMajorityCauses[this.findMiscount(input, term)]);
  }

  private findMiscount(input: ElectionStep['input'], term: number): keyof ElectionText['noMajorityCauses'] {
    if (input.kind !== 'message' || input.message.type !== 'RequestVoteReply')
      return this.announcedTerm === term ? 'tooFew' : 'notLeader';
    if (this.candidacy.term !== term) return 'notCandidate';
    if (!input.message.voteGranted) return 'refusal';
    if (input.message.term !== term) return 'otherTerm';
    return this.candidacy.hasDuplicate ? 'duplicate' : 'tooFew';
  }
}
