import { getMajority } from '../election/rules.js';
import type { NodeRules, Violation } from '../harness/types.js';
import type { RaftMessage, RaftStep } from './formats.js';
import type { RaftText } from './text.js';

type Finding = Pick<Violation, 'title' | 'explanation'>;
type AppendEntries = RaftMessage<'AppendEntries'>;

/** An entry known to be in a node's log. `lossCause` is the likely cause to report if the node loses it. */
type KnownEntry = { readonly term: number; lossCause: keyof RaftText['lossCauses']; mayBeDeleted: boolean };

/**
 * Reconstructs a node's log from the entries that it acknowledges and sends, and checks its votes, replies and
 * commits against Figure 2. This reports a mistake when it is made, even if it does no harm in this run.
 * It needs every step since the node's first start, and peers that have followed the rules so far.
 */
export class LogRules implements NodeRules<RaftStep> {
  /**
   * The node's reconstructed log, by index. It lacks entries that the node appended as leader but never sent.
   */
  private readonly log = new Map<number, KnownEntry>();
  private readonly termsAsLeader = new Set<number>();
  private leadership: { readonly term: number; readonly matchIndex: Map<string, number> } | null = null;
  /** The highest index that the node may apply. */
  private commitLimit = 0;
  private lastApplied = 0;
  private hasRestarted = false;

  constructor(
    private readonly node: string,
    private readonly nodes: readonly string[],
    private readonly text: RaftText,
  ) {}

  afterStep({ input, actions }: RaftStep): Violation | null {
    const received = input.kind === 'message' ? input.message : null;
    if (input.kind === 'start') this.restart();
    if (input.kind === 'message') this.receive(input.from, input.message);
    // Messages come first, because a reply shows which entries an output in the same step refers to.
    for (const { to, message, line } of actions.filter((action) => action.kind === 'send')) {
      const finding = this.checkSend(to, message, received);
      if (finding !== null) return { ...finding, nodes: [this.node], line };
    }
    for (const { output, line } of actions.filter((action) => action.kind === 'output')) {
      if (output.type === 'leader') this.becomeLeader(output.term);
      const finding = output.type === 'committed' ? this.checkApply(output.index, output.term) : null;
      if (finding !== null) return { ...finding, nodes: [this.node], line };
    }
    return null;
  }

  private restart(): void {
    this.leadership = null;
    this.hasRestarted = true;
    for (const entry of this.log.values()) entry.lossCause = 'restart';
  }

  private becomeLeader(term: number): void {
    this.termsAsLeader.add(term);
    if (this.leadership?.term !== term) this.leadership = { term, matchIndex: new Map() };
  }

  private receive(from: string, message: RaftMessage): void {
    if (this.leadership === null) return;
    const { term, matchIndex } = this.leadership;
    if (message.type === 'AppendEntries' && message.term > term) this.leadership = null;
    if (message.type !== 'AppendEntriesReply' || !message.success || message.term !== term) return;
    matchIndex.set(from, Math.max(message.matchIndex, matchIndex.get(from) ?? 0));
    for (const index of matchIndex.values()) {
      // An entry that every node stores is safe in any term (§5.4.2).
      const needed = this.termAt(index) === term ? getMajority(this.nodes) : this.nodes.length;
      if (this.countReplicas(index) >= needed) this.commitLimit = Math.max(this.commitLimit, index);
    }
  }

  private checkSend(to: string, message: RaftMessage, received: RaftMessage | null): Finding | null {
    switch (message.type) {
      case 'RequestVote':
        return this.checkCandidacy(message);
      case 'RequestVoteReply':
        return message.voteGranted && received?.type === 'RequestVote' ? this.checkVote(to, received) : null;
      case 'AppendEntries':
        return this.checkSentEntries(message);
      case 'AppendEntriesReply':
        if (received?.type !== 'AppendEntries') return null;
        if (message.term !== received.term)
          return message.success ? this.text.staleLeader(this.node, to, received.term, message.term) : null;
        return message.success
          ? this.checkAcceptance(received, message.matchIndex)
          : this.checkRejection(received);
    }
  }

  private checkCandidacy({ lastLogIndex, lastLogTerm, type }: RaftMessage<'RequestVote'>): Finding | null {
    const lastIndex = this.getLastIndex();
    if (lastLogIndex < lastIndex) return this.reportLoss(lastIndex, type);
    const term = this.termAt(lastLogIndex);
    if (term === lastLogTerm || (lastLogIndex > lastIndex && this.termsAsLeader.has(lastLogTerm)))
      return null;
    return this.text.inventedEntry(this.node, this.text.position(lastLogIndex, lastLogTerm));
  }

  private checkVote(
    candidate: string,
    { lastLogIndex, lastLogTerm }: RaftMessage<'RequestVote'>,
  ): Finding | null {
    const index = this.getLastIndex();
    const term = this.termAt(index) ?? 0;
    if (lastLogTerm > term || (lastLogTerm === term && lastLogIndex >= index)) return null;
    const { position, electionRestriction } = this.text;
    return electionRestriction(
      this.node,
      candidate,
      position(index, term),
      position(lastLogIndex, lastLogTerm),
    );
  }

  private checkSentEntries({ prevLogIndex, prevLogTerm, entries, type }: AppendEntries): Finding | null {
    for (const [offset, term] of [prevLogTerm, ...entries.map((entry) => entry.term)].entries()) {
      const index = prevLogIndex + offset;
      const known = this.log.get(index);
      if (known?.mayBeDeleted === false && known.term !== term) return this.reportLoss(index, type);
      this.store(index, term);
    }
    return null;
  }

  private checkAcceptance(request: AppendEntries, matchIndex: number): Finding | null {
    const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    const { node, text } = this;
    if (prevLogIndex > 0 && this.termAt(prevLogIndex) !== prevLogTerm)
      return text.consistencyCheck(node, text.position(prevLogIndex, prevLogTerm));
    this.store(prevLogIndex, prevLogTerm);
    for (const [offset, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + offset;
      if (this.termAt(index) !== entry.term) this.truncateFrom(index);
      this.store(index, entry.term);
    }
    const end = prevLogIndex + entries.length;
    for (const [index, entry] of this.log) if (index > end) entry.lossCause = 'staleAppend';
    // An entry of the leader's own term proves that the logs match up to it, whichever request carried it.
    const lastIndex = this.getLastIndex();
    const matched = this.termAt(lastIndex) === term ? lastIndex : end;
    this.commitLimit = Math.max(this.commitLimit, Math.min(leaderCommit, matched));
    return matchIndex < end || matchIndex > matched ? text.wrongMatchIndex(node, matchIndex, end) : null;
  }

  private checkRejection({ prevLogIndex, prevLogTerm }: AppendEntries): Finding | null {
    if (prevLogIndex === 0) return this.text.rejectedEmptyPrefix(this.node);
    const known = this.log.get(prevLogIndex);
    if (known?.term === prevLogTerm && !known.mayBeDeleted)
      return this.reportLoss(prevLogIndex, 'AppendEntriesReply');
    // These entries conflict with the leader's, so the node may delete them now or when it gets the replacements.
    for (const [index, entry] of this.log) if (index >= prevLogIndex) entry.mayBeDeleted = true;
    return null;
  }

  private checkApply(index: number, term: number): Finding | null {
    const { node, text, leadership } = this;
    const next = this.lastApplied + 1;
    if (index !== next && !(this.hasRestarted && index >= 1 && index < next))
      return text.applyOrder(node, index, next);
    this.lastApplied = index;
    this.hasRestarted = false;
    if (index <= this.commitLimit) return null;
    if (leadership === null) return text.followerCommit(node, index, this.commitLimit);
    const [replicas, needed] = [this.countReplicas(index), getMajority(this.nodes)];
    if (replicas < needed) return text.minorityCommit(node, index, replicas, needed);
    return text.oldTermCommit(node, leadership.term, text.position(index, term));
  }

  private reportLoss(index: number, type: string): Finding {
    const { lostEntry, position, lossCauses } = this.text;
    const { term = 0, lossCause = 'unknown' } = this.log.get(index) ?? {};
    return lostEntry(this.node, position(index, term), type, lossCauses[lossCause]);
  }

  private store(index: number, term: number): void {
    if (index > 0) this.log.set(index, { term, lossCause: 'unknown', mayBeDeleted: false });
  }

  private truncateFrom(first: number): void {
    for (const index of this.log.keys()) if (index >= first) this.log.delete(index);
  }

  private termAt(index: number): number | undefined {
    return index === 0 ? 0 : this.log.get(index)?.term;
  }

  /** Returns the index of the last entry that the node must still have. */
  private getLastIndex(): number {
    let last = 0;
    for (const [index, { mayBeDeleted }] of this.log) if (!mayBeDeleted) last = Math.max(last, index);
    return last;
  }

  private countReplicas(index: number): number {
    const acknowledged = [...(this.leadership?.matchIndex ?? [])];
    return 1 + acknowledged.filter(([node, matchIndex]) => node !== this.node && matchIndex >= index).length;
  }
}
