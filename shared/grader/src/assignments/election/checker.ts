import { evictOldest } from '@quorate/protocols/core';
import { getMajority } from '../common/rules.js';
import type { Checker, Violation } from '../harness/types.js';
import { type ElectionStep, type ElectionText, isFromLeader } from './rules.js';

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
  readonly hadHeartbeat: boolean;
  readonly voters: Set<string>;
};
type NodeRecord = { term: number; isLeader: boolean; lastHeartbeatMs: number; candidacy: Candidacy | null };

/** Checks Election Safety, and explains why a cluster has no leader or no stable one. */
export class ElectionChecker implements Checker<ElectionStep> {
  private readonly leaders = new Map<number, string>();
  private readonly records = new Map<string, NodeRecord>();
  private lastVictory: Candidacy | null = null;
  /** The most recent election that challenged a leader, meaning that the preceding term had one. */
  private lastChallenge: Candidacy | null = null;
  /** The last time that a message from an outdated leader reset an election timer. */
  private lastStaleReset: { node: string; leader: string; timeMs: number } | null = null;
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
      const other = this.leaders.get(term) ?? node;
      if (other !== node)
        return { ...this.text.twoLeaders(other, node, term), nodes: [other, node], line: action.line };
      this.leaders.set(term, node);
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
    return this.leaders.get(this.lastLeaderTerm) === node;
  }

  /** Returns the given nodes that have become leader and have not stepped down, including stale leaders. */
  listLeaders(nodes: readonly string[]): string[] {
    return nodes.filter((node) => this.recordOf(node).isLeader);
  }

  /** Returns the leader of the highest term among these nodes, if that term has one. */
  findLeader(nodes: readonly string[]): string | undefined {
    return this.listLeaders(nodes).find((node) => this.recordOf(node).term === this.getHighestTerm(nodes));
  }

  findPending(nodes: readonly string[], nowMs = this.nowMs): Violation | null {
    if (this.findLeader(nodes) !== undefined) return null;
    return { title: this.text.noLeader, explanation: this.explainNoLeader(nodes, nowMs), nodes };
  }

  /**
   * Returns why these nodes have no stable leader, or null if they have a leader and no election has started
   * recently.
   */
  findInstability(nodes: readonly string[], nowMs: number): Violation | null {
    const { lastChallenge, text } = this;
    const pending = this.findPending(nodes, nowMs);
    if (pending === null && nowMs - this.lastElectionMs >= stableMs) return null;
    if (lastChallenge === null || nowMs - lastChallenge.timeMs > candidacyMs)
      return (
        pending ?? {
          title: text.unstable,
          explanation: text.splitVotes(nodes.join(', '), this.getHighestTerm(nodes)),
          nodes,
        }
      );
    const { node, term, hadHeartbeat } = lastChallenge;
    const explain = hadHeartbeat ? text.ignoredHeartbeat : text.noHeartbeats;
    return { title: text.unstable, explanation: explain(node, term), nodes: [node] };
  }

  private explainNoLeader(nodes: readonly string[], nowMs: number): string {
    const { lastVictory, lastStaleReset, text } = this;
    const isRecent = ({ timeMs }: { timeMs: number }) => nowMs - timeMs < candidacyMs;
    if (lastVictory !== null && isRecent(lastVictory) && !this.leaders.has(lastVictory.term))
      return text.unclaimedVictory(lastVictory.node, lastVictory.term);
    const term = this.getHighestTerm(nodes);
    const candidacies = nodes.flatMap((node) => this.recordOf(node).candidacy ?? []).filter(isRecent);
    if (candidacies.length === 0)
      return lastStaleReset !== null && isRecent(lastStaleReset)
        ? text.staleHeartbeat(lastStaleReset.node, lastStaleReset.leader)
        : text.noCandidate(nodes.join(', '));
    const isSplit = candidacies.filter((candidacy) => candidacy.term === term).length === nodes.length;
    return (isSplit ? text.splitVotes : text.noVotes)(nodes.join(', '), term);
  }

  private recordInput(record: NodeRecord, { node, input, actions, timeMs }: ElectionStep): void {
    if (input.kind === 'start') record.isLeader = false;
    if (input.kind !== 'message') return;
    const { message, from } = input;
    if (isFromLeader(message)) record.lastHeartbeatMs = timeMs;
    if (
      isFromLeader(message) &&
      message.term < record.term &&
      actions.some((action) => action.kind === 'setTimer' && action.name === 'election')
    )
      this.lastStaleReset = { node, leader: from, timeMs };
    // A leader may disregard a vote request (§6). Its reply shows whether it did.
    if (message.term > record.term && message.type !== 'RequestVote') record.isLeader = false;
    const { candidacy } = record;
    if (
      message.voteGranted &&
      message.term === candidacy?.term &&
      candidacy.voters.add(from).size >= getMajority(this.nodes)
    )
      this.lastVictory = candidacy;
  }

  private recordSend(
    record: NodeRecord,
    { node, timeMs }: ElectionStep,
    message: { type: string; term: number },
  ): void {
    const { type, term } = message;
    record.isLeader = isFromLeader(message) || (record.isLeader && term <= record.term);
    record.term = Math.max(record.term, term);
    if (isFromLeader(message)) record.lastHeartbeatMs = timeMs;
    if (type !== 'RequestVote' || record.candidacy?.term === term) return;
    const hadHeartbeat = timeMs - record.lastHeartbeatMs < recentHeartbeatMs;
    record.candidacy = { node, term, timeMs, hadHeartbeat, voters: new Set([node]) };
    this.lastElectionMs = timeMs;
    if (this.leaders.has(term - 1)) this.lastChallenge = record.candidacy;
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
    };
    this.records.set(node, record);
    return record;
  }
}
