import { evictOldest } from '@quorate/protocols/core';
import { getMajority, listSends } from '../common/rules.js';
import { atStep, first, last, outputs, receives, sends, setsTimeout, starts } from '../harness/cause.js';
import type { Cause, Causes, Checker, LateViolation, Violation } from '../harness/types.js';
import { type ElectionStep, type ElectionText, isFromLeader, type TermMessage } from './rules.js';

/** Maximum number of terms whose leader is remembered in a live cluster. */
const maxTerms = 1_000;
/** A node that has not requested votes for this long is no longer counted as a candidate. */
const candidacyMs = 1_500;
/** A leader is stable once no node has started an election for this long. */
export const stableMs = 700;
/** A correct node never starts an election this soon after a heartbeat. */
const recentHeartbeatMs = 100;

type Candidacy = {
  readonly node: string;
  readonly term: number;
  readonly timeMs: number;
  readonly step: ElectionStep;
  /** The leader of the preceding term, if it had one. */
  readonly challenged: Leader | undefined;
  /** What would have kept the node from starting this election. */
  readonly mistake: 'leaderCandidate' | 'ignoredHeartbeat' | 'noHeartbeats';
  readonly voters: Set<string>;
  /** The step in which the node received the deciding vote. */
  victory: ElectionStep | null;
  /** The first step in which a peer received the request and did not reply. */
  ignored: ElectionStep | null;
};
type Leader = { readonly node: string; readonly sinceMs: number };
type NodeRecord = {
  term: number;
  isLeader: boolean;
  lastHeartbeatMs: number;
  candidacy: Candidacy | null;
  /** False once the node has restarted, or has learned of a later term or of a leader. */
  isCandidate: boolean;
  /** The last step that should have started a new election timeout. */
  waitStart: ElectionStep | null;
};
type Diagnosis = Pick<LateViolation, 'explanation' | 'causes'>;

export const sendsHeartbeat = (to?: string) => sends({ type: (type: string) => isFromLeader({ type }) }, to);
export const requestsVotes = sends({ type: 'RequestVote' });

/** Checks Election Safety, and explains why a cluster has no leader or no stable one. */
export class ElectionChecker implements Checker<ElectionStep> {
  private readonly leaders = new Map<number, Leader>();
  /** Every election so far. A live cluster keeps none. */
  private readonly candidacies: Candidacy[] = [];
  private readonly records = new Map<string, NodeRecord>();
  private lastVictory: Candidacy | null = null;
  /** The most recent election that challenged a leader, meaning that the preceding term had one. */
  private lastChallenge: Candidacy | null = null;
  /** The last time that a message from an outdated leader reset an election timer. */
  private lastStaleReset: { node: string; leader: string; term: number; timeMs: number } | null = null;
  private lastElectionMs = 0;
  private lastLeaderTerm = 0;
  private nowMs = 0;

  constructor(
    private readonly nodes: readonly string[],
    private readonly text: ElectionText,
    private readonly isLive: boolean,
  ) {}

  afterStep(step: ElectionStep): Violation | null {
    const { node, timeMs, actions } = step;
    const record = this.recordOf(node);
    this.nowMs = timeMs;
    this.recordInput(record, step);
    for (const action of actions) {
      if (action.kind === 'send') this.recordSend(record, step, action.message);
      if (action.kind !== 'output' || action.output.type !== 'leader') continue;
      const { term } = action.output;
      const other = this.leaders.get(term)?.node ?? node;
      if (other !== node)
        return { ...this.text.twoLeaders(other, node, term), nodes: [other, node], line: action.line };
      if (!this.leaders.has(term)) this.leaders.set(term, { node, sinceMs: timeMs });
      if (this.isLive) evictOldest(this.leaders, maxTerms);
      this.lastLeaderTerm = Math.max(this.lastLeaderTerm, term);
      record.term = term;
      record.isLeader = true;
    }
    return null;
  }

  /** Returns the highest term that a node has sent. */
  getTerm(node: string): number {
    return this.recordOf(node).term;
  }

  /** Returns the last term in which a node requested votes, or -1. */
  getCandidacyTerm(node: string): number {
    return this.recordOf(node).candidacy?.term ?? -1;
  }

  /** Returns whether a node won the highest term that has had a leader. */
  leadsLatestTerm(node: string): boolean {
    return this.leaders.get(this.lastLeaderTerm)?.node === node;
  }

  /** Returns the given nodes that have become leader and have not stepped down, including stale leaders. */
  listLeaders(nodes: readonly string[]): string[] {
    return nodes.filter((node) => this.recordOf(node).isLeader);
  }

  /** Returns the leader of the highest term among these nodes, if that term has one. */
  findLeader(nodes: readonly string[]): string | undefined {
    return this.listLeaders(nodes).find((node) => this.recordOf(node).term === this.getHighestTerm(nodes));
  }

  /** Describes the step after which a node should have timed out. */
  findWaitStart(node: string): Cause {
    const { waitStart } = this.recordOf(node);
    return waitStart === null ? last('noTimeout', node, starts) : atStep('noTimeout', waitStart);
  }

  /** `sinceMs` is when the faults stopped. The earliest mistake since then is explained. */
  findPending(
    nodes: readonly string[],
    nowMs = this.nowMs,
    sinceMs = nowMs - candidacyMs,
  ): LateViolation | null {
    if (this.findLeader(nodes) !== undefined) return null;
    return { title: this.text.noLeader, ...this.explainNoLeader(nodes, nowMs, sinceMs), nodes };
  }

  /**
   * Returns why these nodes have no stable leader, or null if they have a leader and no election has started
   * recently. `sinceMs` is when the faults stopped.
   */
  findInstability(nodes: readonly string[], nowMs: number, sinceMs: number): LateViolation | null {
    const { lastChallenge, text } = this;
    const hasLeader = this.findLeader(nodes) !== undefined;
    if (hasLeader && nowMs - this.lastElectionMs >= stableMs) return null;
    if (lastChallenge === null || nowMs - lastChallenge.timeMs > candidacyMs)
      return hasLeader
        ? { title: text.unstable, ...this.explainSplitVotes(nodes, sinceMs), nodes }
        : this.findPending(nodes, nowMs, sinceMs);
    // A fault can justify a challenge to a leader that was elected before the faults stopped.
    const { node, term, timeMs, step, mistake, challenged } =
      this.findCandidacy(
        sinceMs,
        (each) => each.mistake === lastChallenge.mistake && (each.challenged?.sinceMs ?? -1) >= sinceMs,
      ) ?? lastChallenge;
    const election = atStep('extraElection', step, requestsVotes);
    const silence = last('noHeartbeat', challenged?.node ?? null, {
      ...sendsHeartbeat(node),
      fromMs: challenged?.sinceMs ?? 0,
      toMs: timeMs,
    });
    const victory = first(
      'noReaction',
      challenged?.node ?? null,
      outputs({ type: 'leader', term: term - 1 }),
    );
    const causes: Causes = mistake === 'noHeartbeats' ? [silence, victory] : [election];
    return { title: text.unstable, explanation: text[mistake](node, term), nodes: [node], causes };
  }

  private findCandidacy(sinceMs: number, matches: (candidacy: Candidacy) => boolean): Candidacy | undefined {
    return this.candidacies.find((candidacy) => candidacy.timeMs >= sinceMs && matches(candidacy));
  }

  private explainNoLeader(nodes: readonly string[], nowMs: number, sinceMs: number): Diagnosis {
    const { lastVictory, lastStaleReset, text } = this;
    const isRecent = ({ timeMs }: { timeMs: number }) => nowMs - timeMs < candidacyMs;
    const isUnclaimed = ({ term }: Candidacy) => !this.leaders.has(term);
    if (lastVictory !== null && isRecent(lastVictory) && isUnclaimed(lastVictory)) {
      const { node, term, victory } =
        this.findCandidacy(sinceMs, (each) => each.victory !== null && isUnclaimed(each)) ?? lastVictory;
      const cause =
        victory === null
          ? last('noReaction', node, receives({ term, voteGranted: true }))
          : atStep('noReaction', victory);
      return { explanation: text.unclaimedVictory(node, term), causes: [cause] };
    }
    const candidacies = nodes.flatMap((node) => this.recordOf(node).candidacy ?? []).filter(isRecent);
    const highestTerm = this.getHighestTerm(nodes);
    if (candidacies.filter(({ term }) => term === highestTerm).length === nodes.length)
      return this.explainSplitVotes(nodes, sinceMs);
    const [latest] = candidacies;
    if (latest !== undefined) {
      const { step, ignored } = this.findCandidacy(sinceMs, isUnclaimed) ?? latest;
      const cause = ignored === null ? atStep('noSuccess', step) : atStep('noReaction', ignored);
      return {
        explanation: text.noVotes(nodes.join(', '), highestTerm),
        causes: [cause],
      };
    }
    if (lastStaleReset !== null && isRecent(lastStaleReset)) {
      const { node, leader, term } = lastStaleReset;
      const reset = {
        ...receives({ term }, leader),
        action: { kind: 'setTimer', name: 'election' },
        fromMs: sinceMs,
      };
      return { explanation: text.staleHeartbeat(node, leader), causes: [first('extraReset', node, reset)] };
    }
    const idle = nodes.find((node) => !this.recordOf(node).isLeader);
    const cause = idle === undefined ? last('noReaction', null, receives({})) : this.findWaitStart(idle);
    return { explanation: text.noCandidate(nodes.join(', ')), causes: [cause] };
  }

  private explainSplitVotes(nodes: readonly string[], sinceMs: number): Diagnosis {
    const explanation = this.text.splitVotes(nodes.join(', '), this.getHighestTerm(nodes));
    const split = this.findCandidacy(sinceMs, ({ term }) => !this.leaders.has(term));
    if (split === undefined) return { explanation, causes: [last('noSuccess', null, requestsVotes)] };
    return {
      explanation,
      causes: [atStep('timeoutChoice', split.step, setsTimeout), atStep('timeoutChoice', split.step)],
    };
  }

  private recordInput(record: NodeRecord, step: ElectionStep): void {
    const { node, input, actions, timeMs } = step;
    if (input.kind === 'start') {
      record.isLeader = false;
      record.isCandidate = false;
      record.waitStart = step;
    }
    if (input.kind !== 'message') return;
    const { message, from } = input;
    if (isFromLeader(message)) record.lastHeartbeatMs = timeMs;
    if (
      isFromLeader(message) &&
      message.term < record.term &&
      actions.some((action) => action.kind === 'setTimer' && action.name === 'election')
    )
      this.lastStaleReset = { node, leader: from, term: message.term, timeMs };
    const isFromCurrentLeader = isFromLeader(message) && message.term >= record.term;
    if (isFromCurrentLeader || (record.isLeader && message.term > record.term)) record.waitStart = step;
    if (isFromCurrentLeader || message.term > record.term) record.isCandidate = false;
    // A leader may disregard a vote request (§6). Its reply shows whether it did.
    if (message.term > record.term && message.type !== 'RequestVote') record.isLeader = false;
    const rival = message.type === 'RequestVote' ? this.records.get(from)?.candidacy : null;
    if (rival?.term === message.term && listSends(actions).length === 0) rival.ignored ??= step;
    const { candidacy } = record;
    if (!message.voteGranted || message.term !== candidacy?.term) return;
    if (candidacy.voters.add(from).size < getMajority(this.nodes)) return;
    this.lastVictory = candidacy;
    if (record.isCandidate) candidacy.victory ??= step;
  }

  private recordSend(record: NodeRecord, step: ElectionStep, message: TermMessage): void {
    const { node, timeMs } = step;
    const { type, term } = message;
    const wasLeader = record.isLeader;
    record.isLeader = isFromLeader(message) || (wasLeader && term <= record.term);
    record.term = Math.max(record.term, term);
    if (isFromLeader(message)) record.lastHeartbeatMs = timeMs;
    if (isFromLeader(message) || message.voteGranted) record.waitStart = step;
    if (type !== 'RequestVote' || record.candidacy?.term === term) return;
    const hadHeartbeat = timeMs - record.lastHeartbeatMs < recentHeartbeatMs;
    const mistake = wasLeader ? 'leaderCandidate' : hadHeartbeat ? 'ignoredHeartbeat' : 'noHeartbeats';
    const challenged = this.leaders.get(term - 1);
    const candidacy: Candidacy = {
      node,
      term,
      timeMs,
      step,
      challenged,
      mistake,
      voters: new Set([node]),
      victory: null,
      ignored: null,
    };
    record.candidacy = candidacy;
    record.isCandidate = true;
    record.waitStart = step;
    if (!this.isLive) this.candidacies.push(candidacy);
    this.lastElectionMs = timeMs;
    if (challenged !== undefined) this.lastChallenge = candidacy;
  }

  private getHighestTerm(nodes: readonly string[]): number {
    return Math.max(...nodes.map((node) => this.recordOf(node).term));
  }

  private recordOf(node: string): NodeRecord {
    const record = this.records.get(node) ?? {
      term: 0,
      isLeader: false,
      lastHeartbeatMs: -Infinity,
      candidacy: null,
      isCandidate: false,
      waitStart: null,
    };
    this.records.set(node, record);
    return record;
  }
}
