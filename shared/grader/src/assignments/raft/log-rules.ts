import { getMajority, listSends, type ViolationText } from '../common/rules.js';
import { compareLogs } from '../election/voter-rules.js';
import type { NodeRules, Violation } from '../harness/types.js';
import { formatCommand } from './checker.js';
import { type Command, type Entry, isSameCommand, type RaftMessage, type RaftStep } from './formats.js';
import type { RaftText } from './text.js';

type AppendEntries = RaftMessage<'AppendEntries'>;

/** An entry known to be in a node's log. `lossCause` is the likely cause to report if the node loses it. */
type KnownEntry = {
  readonly term: number;
  /** Undefined if the entry has appeared only as a `prevLogTerm`. */
  readonly command: Command | undefined;
  lossCause: keyof RaftText['lossCauses'];
  mayBeDeleted: boolean;
};

/** The highest index that each follower has acknowledged. */
type Acknowledgements = Map<string, number>;

type Leadership = {
  readonly term: number;
  readonly matchIndex: Acknowledgements;
  /** The acknowledgements of earlier terms that arrived during this one. */
  readonly late: Acknowledgements;
};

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
  private leadership: Leadership | null = null;
  /** The acknowledgements of all terms that the node has led. They only serve to explain a wrong commit. */
  private readonly everAcknowledged: Acknowledgements = new Map();
  /** How far the log is known to match that of the leader of `term`, and how far that leader has committed. */
  private following = { term: 0, matched: 0, leaderCommit: 0 };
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
    const outputs = actions.filter((action) => action.kind === 'output');
    const sends = listSends(actions);
    for (const { output } of outputs) if (output.type === 'leader') this.becomeLeader(output.term);
    if (
      input.kind === 'message' &&
      input.message.type === 'AppendEntries' &&
      !sends.some(({ to, message }) => to === input.from && message.type === 'AppendEntriesReply')
    )
      return { ...this.text.noReply(this.node, input.from), kind: 'liveness', nodes: [this.node] };
    // Messages come first, because a reply shows which entries an output in the same step refers to.
    for (const { to, message, line, callerLine } of sends) {
      const finding = this.checkSend(to, message, received);
      if (finding !== null) return { ...finding, nodes: [this.node], line, callerLine };
    }
    for (const { output, line } of outputs) {
      const finding = output.type === 'committed' ? this.checkApply(output.index, output) : null;
      if (finding !== null) return { ...finding, nodes: [this.node], line };
    }
    return null;
  }

  /** Returns the position of the last entry that the node must still have. */
  getEnd(): { readonly lastLogIndex: number; readonly lastLogTerm: number } {
    const lastLogIndex = this.getLastIndex();
    return { lastLogIndex, lastLogTerm: this.termAt(lastLogIndex) ?? 0 };
  }

  hasRequest(id: string): boolean {
    return [...this.log.values()].some(({ command }) => command?.id === id);
  }

  private restart(): void {
    this.leadership = null;
    this.hasRestarted = true;
    for (const entry of this.log.values()) entry.lossCause = 'restart';
  }

  private becomeLeader(term: number): void {
    this.termsAsLeader.add(term);
    if (this.leadership?.term !== term) this.leadership = { term, matchIndex: new Map(), late: new Map() };
  }

  private receive(from: string, message: RaftMessage): void {
    if (this.leadership === null) return;
    const { term, matchIndex, late } = this.leadership;
    if (message.type === 'AppendEntries' && message.term > term) this.leadership = null;
    if (message.type !== 'AppendEntriesReply' || !message.success) return;
    for (const indexes of message.term === term ? [matchIndex, this.everAcknowledged] : [late])
      indexes.set(from, Math.max(message.matchIndex, indexes.get(from) ?? 0));
    for (const index of matchIndex.values()) {
      // An entry that every node stores is safe in any term (§5.4.2).
      const needed = this.termAt(index) === term ? getMajority(this.nodes) : this.nodes.length;
      if (this.countReplicas(index, matchIndex) >= needed)
        this.commitLimit = Math.max(this.commitLimit, index);
    }
  }

  private checkSend(to: string, message: RaftMessage, received: RaftMessage | null): ViolationText | null {
    switch (message.type) {
      case 'RequestVote':
        return this.checkCandidacy(message);
      case 'RequestVoteReply':
        return message.voteGranted && received?.type === 'RequestVote' ? this.checkVote(to, received) : null;
      case 'AppendEntries':
        return this.checkSentEntries(message) ?? this.checkCommit(message.leaderCommit);
      case 'AppendEntriesReply':
        if (received?.type !== 'AppendEntries') return null;
        if (message.term !== received.term)
          return message.success ? this.text.staleLeader(this.node, to, received.term, message.term) : null;
        this.follow(received, message.success);
        return message.success
          ? this.checkAcceptance(received, message.matchIndex)
          : this.checkRejection(received);
    }
  }

  private checkCandidacy({
    lastLogIndex,
    lastLogTerm,
    type,
  }: RaftMessage<'RequestVote'>): ViolationText | null {
    const lastIndex = this.getLastIndex();
    if (lastLogIndex < lastIndex) return this.reportLoss(lastIndex, type);
    const term = this.termAt(lastLogIndex);
    if (term === lastLogTerm || (lastLogIndex > lastIndex && this.termsAsLeader.has(lastLogTerm)))
      return null;
    return this.text.inventedEntry(this.node, this.text.position(lastLogIndex, lastLogTerm));
  }

  private checkVote(candidate: string, request: RaftMessage<'RequestVote'>): ViolationText | null {
    const own = this.getEnd();
    if (compareLogs(request, own) >= 0) return null;
    const describe = (end: typeof own) => this.text.position(end.lastLogIndex, end.lastLogTerm);
    return this.text.electionRestriction(this.node, candidate, describe(own), describe(request));
  }

  private checkSentEntries({
    prevLogIndex,
    prevLogTerm,
    entries,
    type,
  }: AppendEntries): ViolationText | null {
    const { node, text } = this;
    for (const [offset, { term, command }] of [
      { term: prevLogTerm, command: undefined },
      ...entries,
    ].entries()) {
      const index = prevLogIndex + offset;
      const known = this.log.get(index);
      if (known?.mayBeDeleted === false && known.term !== term) return this.reportLoss(index, type);
      if (index > 0 && known?.term !== term && !this.termsAsLeader.has(term))
        return text.sentUnknownEntry(node, text.position(index, term));
      const finding =
        known?.term === term && command !== undefined ? this.checkEntry(index, { term, command }) : null;
      if (finding !== null) return finding;
      this.store(index, term, command);
    }
    return null;
  }

  /** Checks an entry that the node sends or applies against the one that it has stored. */
  private checkEntry(index: number, entry: Entry): ViolationText | null {
    const { term, command = entry.command } = this.log.get(index) ?? entry;
    if (term === entry.term && isSameCommand(command, entry.command)) return null;
    const { changedEntry, position } = this.text;
    return changedEntry(
      this.node,
      position(index, term),
      formatCommand(command),
      position(index, entry.term),
      formatCommand(entry.command),
    );
  }

  private follow({ term, prevLogIndex, entries, leaderCommit }: AppendEntries, isAccepted: boolean): void {
    if (this.following.term !== term) this.following = { term, matched: 0, leaderCommit: 0 };
    const { following } = this;
    if (isAccepted) following.matched = Math.max(following.matched, prevLogIndex + entries.length);
    following.leaderCommit = Math.max(following.leaderCommit, leaderCommit);
    this.commitLimit = Math.max(this.commitLimit, Math.min(following.leaderCommit, following.matched));
  }

  private checkAcceptance(request: AppendEntries, matchIndex: number): ViolationText | null {
    const { prevLogIndex, prevLogTerm, entries } = request;
    const { node, text } = this;
    if (prevLogIndex > 0 && this.termAt(prevLogIndex) !== prevLogTerm)
      return text.consistencyCheck(node, text.position(prevLogIndex, prevLogTerm));
    this.store(prevLogIndex, prevLogTerm);
    for (const [offset, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + offset;
      if (this.termAt(index) !== entry.term) this.truncateFrom(index);
      this.store(index, entry.term, entry.command);
    }
    const end = prevLogIndex + entries.length;
    for (const [index, entry] of this.log) if (index > end) entry.lossCause = 'staleAppend';
    const { matched } = this.following;
    return matchIndex < end || matchIndex > matched ? text.wrongMatchIndex(node, matchIndex, end) : null;
  }

  private checkRejection({ prevLogIndex, prevLogTerm }: AppendEntries): ViolationText | null {
    if (prevLogIndex === 0) return { ...this.text.rejectedEmptyPrefix(this.node), kind: 'liveness' };
    const known = this.log.get(prevLogIndex);
    if (known?.term === prevLogTerm && !known.mayBeDeleted)
      return this.reportLoss(prevLogIndex, 'AppendEntriesReply');
    // These entries conflict with the leader's, so the node may delete them now or when it gets the replacements.
    for (const [index, entry] of this.log) if (index >= prevLogIndex) entry.mayBeDeleted = true;
    return null;
  }

  private checkApply(index: number, entry: Entry): ViolationText | null {
    const { node, text } = this;
    const next = this.lastApplied + 1;
    if (index !== next && !(this.hasRestarted && index >= 1 && index < next))
      return text.applyOrder(node, index, next);
    this.lastApplied = index;
    this.hasRestarted = false;
    return this.checkCommit(index) ?? this.checkEntry(index, entry);
  }

  private checkCommit(index: number): ViolationText | null {
    const { node, text, leadership } = this;
    if (index <= this.commitLimit) return null;
    if (leadership === null) return text.followerCommit(node, index, this.commitLimit);
    const [replicas, needed] = [this.countReplicas(index, leadership.matchIndex), getMajority(this.nodes)];
    if (replicas >= needed)
      return text.oldTermCommit(node, leadership.term, text.position(index, this.termAt(index) ?? 0));
    return text.minorityCommit(
      node,
      index,
      replicas,
      needed,
      text.minorityCauses[this.findMiscount(index, leadership)],
    );
  }

  /** Returns the mistake that would have made this index appear to be on a majority. */
  private findMiscount(index: number, { matchIndex, late }: Leadership): keyof RaftText['minorityCauses'] {
    const { nodes } = this;
    const needed = getMajority(nodes);
    if (this.countReplicas(index, matchIndex, late) >= needed) return 'lateReply';
    if (this.countReplicas(index, this.everAcknowledged) >= needed) return 'notReset';
    const indexes = nodes.map((id) => (id === this.node ? this.getLastIndex() : (matchIndex.get(id) ?? 0)));
    if (Number(indexes.map(String).sort().at(-needed)) >= index) return 'stringOrder';
    return 2 * this.countReplicas(index, matchIndex) === nodes.length ? 'half' : 'unknown';
  }

  private reportLoss(index: number, type: string): ViolationText {
    const { lostEntry, position, lossCauses } = this.text;
    const { term = 0, lossCause = 'unknown' } = this.log.get(index) ?? {};
    return lostEntry(this.node, position(index, term), type, lossCauses[lossCause]);
  }

  private store(index: number, term: number, sent?: Command): void {
    const known = this.log.get(index);
    const command = sent === undefined && known?.term === term ? known.command : sent;
    if (index > 0) this.log.set(index, { term, command, lossCause: 'unknown', mayBeDeleted: false });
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

  private countReplicas(index: number, ...sources: Acknowledgements[]): number {
    const hasEntry = (id: string) =>
      id === this.node || sources.some((source) => (source.get(id) ?? 0) >= index);
    return this.nodes.filter(hasEntry).length;
  }
}
